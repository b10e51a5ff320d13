//! The bootstrap token of a join.

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api,
    api::{DeleteParams, ObjectMeta},
};
use ring::{digest, rand};
use upkeep::{Error, Result};
use upkeep_drain::post_params;

use super::{Permitted, records::is_missing};

/// kubeadm itself gives up earlier. It matters only if this program is killed.
const LIFETIME: SignedDuration = SignedDuration::from_mins(15);

fn token_text(bytes: &[u8]) -> String {
    bytes
        .iter()
        .filter_map(|byte| char::from_digit(u32::from(byte % 32), 32))
        .collect()
}

/// The public part of the token. It follows from the node, so that a second run finds the token of a killed one.
fn token_id(node: &str) -> String {
    token_text(&digest::digest(&digest::SHA256, node.as_bytes()).as_ref()[..6])
}

impl Permitted<'_> {
    pub(super) async fn create_token(&self, node: &str) -> Result<String> {
        let random = rand::generate::<[u8; 16]>(&rand::SystemRandom::new())
            .map_err(|_| Error::failed("the system gives no random numbers"))?;
        let (id, secret) = (token_id(node), token_text(&random.expose()));
        let fields = [
            ("token-id", id.as_str()),
            ("token-secret", &secret),
            (
                "description",
                &format!("kubectl evacuate {node} --{}", self.options.operation.name()),
            ),
            ("expiration", &format!("{:.0}", Timestamp::now() + LIFETIME)),
            ("usage-bootstrap-authentication", "true"),
            ("auth-extra-groups", "system:bootstrappers:kubeadm:default-node-token"),
        ];
        let object = Secret {
            metadata: ObjectMeta {
                name: Some(format!("bootstrap-token-{id}")),
                ..ObjectMeta::default()
            },
            type_: Some("bootstrap.kubernetes.io/token".to_owned()),
            string_data: Some(fields.map(|(key, value)| (key.to_owned(), value.to_owned())).into()),
            ..Secret::default()
        };
        self.delete_token(node).await?;
        self.explained(self.secrets().create(&post_params(), &object).await)?;
        Ok(format!("{id}.{secret}"))
    }

    fn secrets(&self) -> Api<Secret> {
        Api::namespaced(self.lists.client(), "kube-system")
    }

    pub(super) async fn delete_token(&self, node: &str) -> Result<()> {
        match self
            .secrets()
            .delete(&format!("bootstrap-token-{}", token_id(node)), &DeleteParams::default())
            .await
        {
            Err(error) if is_missing(&error) => Ok(()),
            answer => self.explained(answer).map(drop),
        }
    }
}

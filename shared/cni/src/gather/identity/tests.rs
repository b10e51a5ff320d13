use k8s_openapi::api::authentication::v1::UserInfo;
use kube::core::Status;
use serde_json::{Value, json};

use super::*;

const CLUSTER: &str = "clusterinformations";

#[test]
fn the_address_of_the_service() {
    for server in [
        "https://10.96.0.1:443",
        "https://10.96.0.1:443/",
        "https://[10.96.0.1]:443",
    ] {
        assert!(is_at(server, "10.96.0.1", 443), "{server}");
    }
    assert!(is_at("https://[fd00::1]:443", "fd00::1", 443));
    for server in [
        "https://10.96.0.10:443",
        "https://10.96.0.1:6443",
        "http://10.96.0.1:443",
        "",
    ] {
        assert!(!is_at(server, "10.96.0.1", 443), "{server}");
    }
}

#[test]
fn reviews_of_tokens() {
    let refused = |error: &str| {
        verdict(TokenReviewStatus {
            error: Some(error.to_owned()),
            ..TokenReviewStatus::default()
        })
    };
    let expired = "service account token has expired";
    assert_eq!(refused(&format!("[{REFUSED}, {expired}]")), Err(expired.to_owned()));
    assert_eq!(refused(REFUSED), Err(String::new()));
    let user = "system:serviceaccount:kube-system:calico-cni-plugin".to_owned();
    let accepted = TokenReviewStatus {
        authenticated: Some(true),
        user: Some(UserInfo {
            username: Some(user.clone()),
            ..UserInfo::default()
        }),
        ..TokenReviewStatus::default()
    };
    assert_eq!(verdict(accepted), Ok(user));
}

fn refusal(status: Value) -> Result<Login, String> {
    let status: Status = serde_json::from_value(status).unwrap();
    answer(CLUSTER, Err(kube::Error::Api(status.boxed())))
}

#[test]
fn answers_to_a_plugin() {
    let object = |spec: Value| answer(CLUSTER, Ok(serde_json::from_value(json!({"spec": spec})).unwrap()));
    assert_eq!(object(json!({"datastoreReady": true})), Ok(Login::Works));
    assert_eq!(object(json!({"datastoreReady": false})), Ok(Login::Locked));

    let forbidden = |kind: &str| refusal(json!({"code": 403, "message": "no", "details": {"kind": kind}}));
    assert_eq!(forbidden(CLUSTER), Ok(Login::Forbidden("no".to_owned())));
    assert_eq!(forbidden("users"), Err("no".to_owned()));
    assert_eq!(
        refusal(json!({"code": 401, "message": "Unauthorized"})),
        Ok(Login::Invalid(String::new()))
    );
    assert_eq!(refusal(json!({"code": 404})), Ok(Login::NotFound));
    assert_eq!(refusal(json!({"code": 503, "message": "down"})), Err("down".to_owned()));
}

//! etcd authentication with a user and a password.

use std::{net::IpAddr, time::Duration};

use upkeep::args::Secret;

use super::{Fault, grpc::Connection};
use crate::wire;

/// A user of etcd.
#[derive(Debug, Clone)]
pub struct Login {
    /// `root`.
    pub user: String,
    /// Its password.
    pub password: Secret,
}

impl Login {
    /// The text of the fault after a wrong password.
    pub(crate) const REJECTED: &str = "etcd rejects the user or the password";

    /// Whether a connection to this host does not leave the machine.
    pub(crate) fn stays_local(host: &str) -> bool {
        host == "localhost" || host.parse().is_ok_and(|address: IpAddr| address.is_loopback())
    }

    /// Only a wrong password is an error. A login also fails without a quorum, on a learner, and if authentication is
    /// off. Then the requests that need none still work.
    pub(super) async fn authenticate(&self, connection: &mut Connection, limit: Duration) -> Result<(), Fault> {
        let request = wire::AuthenticateRequest {
            name: self.user.clone(),
            password: self.password.0.clone(),
        };
        match tokio::time::timeout(limit, connection.unary("/etcdserverpb.Auth/Authenticate", request)).await {
            Ok(Ok(wire::AuthenticateResponse { token })) => connection.set_token(&token),
            Ok(Err(fault)) if fault.is_auth() => return Err(Fault::Other(Self::REJECTED.to_owned())),
            _ => {}
        }
        Ok(())
    }
}

//! How CNI plugins log in to the API server.

use serde::{Deserialize, Serialize};

/// The kubeconfig of a CNI plugin without its token, and what the API server answers to the plugin.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    /// The CNI in the catalogue: `calico`.
    pub cni: String,
    /// `/etc/cni/net.d/calico-kubeconfig`.
    pub path: String,
    /// `server` in the file. The node has written it, so it is only a hint.
    pub server: String,
    /// Whether `server` is the Service `kubernetes`. Nothing if that is unknown.
    pub uses_service: Option<bool>,
    /// Why the node cannot connect to this Service.
    pub no_connection: Option<String>,
    /// Whether the node has just connected to this Service.
    pub connects: bool,
    /// When the token expires, in seconds since 1970. The token itself says so.
    pub expires: Option<i64>,
    /// What the API server answers.
    pub login: Login,
}

/// What the API server answers to a CNI plugin.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Login {
    /// There was no answer, or nobody could ask.
    #[default]
    Unknown,
    /// It accepts the token. If the plugin needs an object, it returns that as well.
    Works,
    /// The plugin has no token: what is wrong with the file.
    NoToken(#[serde(deserialize_with = "upkeep::record::word")] upkeep::record::Word),
    /// It does not accept the token (401). The reason can be empty.
    Invalid(String),
    /// The plugin may not read the object that it needs (403): the message of the server.
    Forbidden(String),
    /// This object or its kind does not exist (404).
    NotFound,
    /// `datastoreReady` of this object is false.
    Locked,
}

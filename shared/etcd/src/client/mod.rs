//! A client for single members: every answer comes from the member that was asked.

mod calls;
mod download;
mod fault;
mod grpc;
mod health;
mod login;
mod plain;
mod request;
mod route;
mod tls;

pub use self::{
    calls::{Client, Read, Status, StoredHash},
    download::Download,
    fault::Fault,
    health::Health,
    login::Login,
    plain::Answer,
    request::{Reply, Request},
    route::{Route, Stream},
    tls::{Handshakes, Protocol},
};

//! The requests and answers of the shell function `cri`. `runtime.v1` and `runtime.v1alpha2` have the same messages.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use prost::{Message, encoding};

/// Stands for an ID, which the script fills in. All runtimes use 64 hexadecimal digits.
const ID: [u8; 64] = [b'#'; 64];
/// `ContainerState`.
const RUNNING: u64 = 1;
/// The usual grace period of a pod, in seconds.
const GRACE: u64 = 30;

/// Reads an answer of the shell function `cri`. A failed call prints nothing, which must not look like an empty list.
///
/// # Errors
/// The answer is incomplete.
pub fn cri_answer<T: Message + Default>(text: &str) -> Result<T, String> {
    let bytes = STANDARD
        .decode(text.replace('\n', ""))
        .map_err(|error| error.to_string())?;
    match bytes.split_first_chunk::<5>() {
        Some(([0, length @ ..], message)) if u32::from_be_bytes(*length) as usize == message.len() => {
            T::decode(message).map_err(|error| error.to_string())
        }
        _ => Err("the container runtime sent no complete answer".to_owned()),
    }
}

/// A field with a string or a message.
fn field(tag: u32, content: &[u8]) -> Vec<u8> {
    let mut bytes: Vec<u8> = Vec::new();
    encoding::bytes::encode(tag, &content.to_vec(), &mut bytes);
    bytes
}

fn number(tag: u32, value: u64) -> Vec<u8> {
    let mut bytes: Vec<u8> = Vec::new();
    encoding::uint64::encode(tag, &value, &mut bytes);
    bytes
}

/// A gRPC frame as a format of `printf`.
fn format(message: &[u8]) -> String {
    let octal = |bytes: &[u8]| bytes.iter().map(|byte| format!("\\{byte:03o}")).collect::<String>();
    octal(&[&[0][..], &(message.len() as u32).to_be_bytes(), message].concat()).replace(&octal(&ID), "%s")
}

/// Defines `cri_request NAME`, which sets `$method` and `$request`.
pub fn function() -> String {
    let (id, in_sandbox) = (field(1, &ID), field(3, &ID));
    let plain: [(&str, Vec<u8>); 10] = [
        ("Version", Vec::new()),
        ("Status", true.encode_to_vec()),
        ("ListPodSandbox", Vec::new()),
        ("PodSandboxStatus", id.clone()),
        ("StopPodSandbox", id.clone()),
        ("RemovePodSandbox", id.clone()),
        ("ListContainers", Vec::new()),
        ("StopContainer", [id.clone(), number(2, GRACE)].concat()),
        ("ListImages", Vec::new()),
        ("RemoveImage", field(1, &id)),
    ];
    let filters: [(&str, Vec<u8>); 3] = [
        ("RunningContainers", field(2, &number(1, RUNNING))),
        ("ContainersOfSandbox", in_sandbox.clone()),
        ("ContainerInSandbox", [id, in_sandbox].concat()),
    ];
    let case = |name: &str, method: &str, message: &[u8]| {
        let service: &str = if method.contains("Image") { "Image" } else { "Runtime" };
        format!(
            "{name}) method={service}Service/{method} request='{}' ;;\n",
            format(message)
        )
    };
    let plain = plain.map(|(name, message)| case(name, name, &message)).concat();
    let filters = filters
        .map(|(name, filter)| case(name, "ListContainers", &field(1, &filter)))
        .concat();
    // Only CRI-O lists images without this prefix. dockershim ignores a request without it.
    let prefixed = case(
        "RemovePrefixedImage",
        "RemoveImage",
        &field(1, &field(1, &[&b"sha256:"[..], &ID].concat())),
    );
    format!("cri_request() {{\ncase $1 in\n{plain}{filters}{prefixed}esac\n}}\n")
}

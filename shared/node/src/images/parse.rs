//! The images and containers of a runtime: JSON from crictl, or messages of `runtime.v1` from curl.

use prost::Message;
use serde::{Deserialize, Deserializer, de::DeserializeOwned};
use upkeep::{machine::cri_answer, ssh::sections};

use super::{Image, Images};

#[derive(Message, Deserialize)]
struct ImageList {
    #[prost(message, repeated, tag = "1")]
    images: Vec<Listed>,
}

#[derive(Message, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Listed {
    #[prost(string, tag = "1")]
    id: String,
    #[prost(string, repeated, tag = "2")]
    repo_tags: Vec<String>,
    #[prost(string, repeated, tag = "3")]
    repo_digests: Vec<String>,
    #[prost(uint64, tag = "4")]
    #[serde(deserialize_with = "number")]
    size: u64,
    #[prost(bool, tag = "8")]
    pinned: bool,
}

#[derive(Message, Deserialize)]
struct ContainerList {
    #[prost(message, repeated, tag = "1")]
    containers: Vec<Container>,
}

#[derive(Message, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Container {
    #[prost(string, tag = "5")]
    image_ref: String,
}

fn number<'de, D: Deserializer<'de>>(text: D) -> Result<u64, D::Error> {
    String::deserialize(text)?.parse().map_err(serde::de::Error::custom)
}

fn answer<T: Message + Default + DeserializeOwned>(text: &str) -> Result<T, String> {
    match text.starts_with('{') {
        true => serde_json::from_str(text).map_err(|error| error.to_string()),
        false => cri_answer(text),
    }
}

/// Takes the output of the shell function `images`.
///
/// # Errors
/// The output is incomplete.
pub fn parse(output: &[u8]) -> Result<Images, String> {
    let all = sections(output);
    let text = |kind: &str| {
        let section = all.iter().find(|section| section.kind == kind);
        String::from_utf8_lossy(section.map_or(&[], |section| section.content.trim_ascii()))
    };
    let ImageList { images } = answer(&text("images"))?;
    let ContainerList { containers } = answer(&text("containers"))?;
    // Docker has these placeholders for an image without a name.
    let real = |names: Vec<String>| names.into_iter().filter(|name| !name.starts_with("<none>")).collect();
    let image = |listed: Listed| Image {
        id: listed.id,
        tags: real(listed.repo_tags),
        digests: real(listed.repo_digests),
        size: listed.size,
        is_pinned: listed.pinned,
    };
    Ok(Images {
        all: images.into_iter().map(image).collect(),
        used: containers
            .into_iter()
            .map(|container| container.image_ref)
            .chain(text("docker").split_whitespace().map(str::to_owned))
            .collect(),
        hides_origin: text("docker-store").contains("io.containerd.snapshotter") || text("socket").contains("crio"),
        pause: text("pause").lines().map(str::to_owned).collect(),
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn cri_o_does_not_show_where_an_image_came_from() {
        for (socket, hides_origin) in [
            ("/run/crio/crio.sock", true),
            ("/run/containerd/containerd.sock", false),
        ] {
            let sections = [
                ("socket", socket),
                ("images", r#"{"images": []}"#),
                ("containers", r#"{"containers": []}"#),
            ];
            let output = sections.map(|(kind, text)| format!("{kind} {} \n{text}\n", text.len()));
            let found = super::parse(output.concat().as_bytes()).map(|images| images.hides_origin);
            assert_eq!(found, Ok(hides_origin));
        }
    }
}

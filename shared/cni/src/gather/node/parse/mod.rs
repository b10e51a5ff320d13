//! Turns the output of `gather.sh` into facts.

mod cni;
pub mod cri;
mod crictl;
mod hidden;
mod ip;
mod ip_text;
mod ipset;
mod iptables;
mod nft;
mod system;
mod tc;

use std::{
    borrow::Cow,
    io::{self, BufRead, BufReader, Read as _, Write},
};

use flate2::read::GzDecoder;
use upkeep::ssh::{Section, sections};

use crate::facts::{Backend, Family, Link, Local, Runtime, Table};

/// How much output is read, in bytes. A small file can contain far more when it is compressed.
const MAX: u64 = 64_000_000;
/// How many lines and values are read. Real ones have about 20 bytes or more; empty ones need far more memory than their
/// text.
const VALUES: usize = 3_000_000;
/// How many links, sandboxes, tables and CNI configurations are read. Real nodes have far fewer. They are compared with each
/// other, so a hostile node could occupy the command for hours.
const LINKS: usize = 10_000;
const SANDBOXES: usize = 5_000;
const TABLES: usize = 100;
const CONFIGS: usize = 1_000;
/// The first bytes of compressed output.
const GZIP: [u8; 2] = [0x1f, 0x8b];

/// The facts in the output of the script. What is damaged or missing is in `unread`.
pub fn local(output: &[u8]) -> Local {
    let output = unpack(output, MAX);
    let mut sections = sections(cut(&output, VALUES));
    let machine = upkeep::machine::Machine::from_sections(&sections);
    let mut local = Local {
        is_root: machine.is_root,
        kernel: machine.kernel,
        machine_id: machine.id,
        clock: machine.clock.unwrap_or_default(),
        tools: machine.tools,
        joined_by: machine.kubeconfig,
        runtime: Runtime {
            socket: machine.socket,
            ..crictl::defaults()
        },
        ..Local::default()
    };
    let is_complete = sections.pop_if(|last| last.kind == "end").is_some();
    for section in sections {
        if let Err(reason) = add(&mut local, &section) {
            local.unread.insert(section.name, reason);
        }
    }
    if !is_complete {
        let reason = "the output of the node is incomplete";
        local.unread.insert("everything".to_owned(), reason.to_owned());
    }
    let unread = cni::unread_results(&local.files, &local.cache);
    local.cache.extend(unread);
    local.configs.sort_by(|a, b| a.path.cmp(&b.path));
    local
}

/// Writes the rules of iptables in the output of the script, as text for people: what each program has printed, and why it
/// failed. It never holds all rules in memory.
pub fn write_rules(output: &[u8], mut to: impl Write) -> io::Result<()> {
    let mut from: Box<dyn BufRead + '_> = match output.starts_with(&GZIP) {
        true => Box::new(BufReader::new(GzDecoder::new(output).take(MAX))),
        false => Box::new(output),
    };
    let mut head = Vec::new();
    while from.read_until(b'\n', &mut head)? > 0 {
        // As in `upkeep::ssh::sections`: the kind, the length and the name.
        let text = String::from_utf8_lossy(&head);
        let mut words = text.trim_end().splitn(3, ' ').skip(1);
        let length: u64 = words.next().and_then(|length| length.parse().ok()).unwrap_or(0);
        let name = words.next().unwrap_or_default();
        let mut content = from.by_ref().take(length.saturating_add(1));
        if name.starts_with("ip") && name.ends_with("-save") {
            write!(to, "\n# {name}\n")?;
            io::copy(&mut content, &mut to)?;
        } else {
            io::copy(&mut content, &mut io::sink())?;
        }
        head.clear();
    }
    Ok(())
}

/// Decompresses the output, up to this length. If it is damaged, the last section is incomplete.
fn unpack(output: &[u8], max: u64) -> Cow<'_, [u8]> {
    if !output.starts_with(&GZIP) {
        return output.into();
    }
    // The last four bytes are the length of the text. A buffer that grows would need twice as much.
    let length = output.last_chunk().map_or(0, |bytes| u32::from_le_bytes(*bytes));
    let mut text = Vec::with_capacity(u64::from(length).min(max) as usize + 1);
    // What comes before an error is in `text`. Only the checksum at the end shows some errors.
    if GzDecoder::new(output).take(max).read_to_end(&mut text).is_err() {
        text.pop();
    }
    text.into()
}

/// The output up to so many line breaks and commas.
fn cut(output: &[u8], max: usize) -> &[u8] {
    let mut ends = output
        .iter()
        .enumerate()
        .filter(|(_, byte)| matches!(**byte, b'\n' | b','));
    let end = ends.nth(max).map_or(output.len(), |(end, _)| end);
    &output[..end]
}

/// Adds the facts of a section. An error is the reason why they are missing.
fn add(local: &mut Local, section: &Section<'_>) -> Result<(), String> {
    let bytes = section.content;
    let text = String::from_utf8_lossy(bytes);
    let (kind, family) = match section.kind.strip_suffix('6') {
        Some(kind) => (kind, Family::V6),
        None => (section.kind.trim_end_matches('4'), Family::V4),
    };
    match kind {
        "busy" => local.is_busy = true,

        // The client, its port, the node, its port.
        "ssh" => {
            let mut words = text.split(' ').map(str::to_owned);
            local.ssh_client = words.next().filter(|client| !client.is_empty());
            local.ssh_address = words.nth(1);
        }

        "links" => {
            local.links = up_to(LINKS, ip::links(bytes)?)?;
            local.filters.extend(ip::programs(bytes)?);
        }
        "textlinks" => local.links = up_to(LINKS, ip_text::links(&text)?)?,
        "gateway" => {
            for link in local
                .links
                .iter_mut()
                .filter(|link| link.addresses.iter().any(|address| *address == text))
            {
                link.settings
                    .insert(Link::ADDRESS_FILE.to_owned(), section.name.clone());
            }
        }
        "kinds" => ip_text::kinds(&mut local.links, &text),
        "addresses" => ip_text::addresses(&mut local.links, &text),
        "textroutes" => local.routes.extend(ip_text::routes(family, &text, "boot")?),
        "bareroutes" => local.routes.extend(ip_text::routes(family, &text, "")?),
        "hidden" => hidden::add(&mut local.tables, family, &text),
        "hostports" => local.tables.push(hidden::host_ports(family, &text)),
        "cgroup" => tc::add_cgroup(&mut local.filters, &section.name, &text),
        "module" => drop(local.modules.insert(section.name.clone())),
        "program" => local.programs.push(section.name.clone()),

        "k3s" => local.k3s = text.into_owned(),
        "criversion" => local.runtime.version = cri::version(&text)?,
        "crisandboxes" => local.runtime.sandboxes = up_to(SANDBOXES, cri::sandboxes(&text)?)?,
        "cristatus" => cri::status(&mut local.runtime.sandboxes, &text),
        "containers" if local.runtime.version.starts_with("containerd") => {
            local.runtime.with_containers = Some(text.lines().map(str::to_owned).collect())
        }
        "routes" => local.routes.extend(ip::routes(bytes)?),
        "policy" => local.policy_rules.extend(ip::policy_rules(family, bytes)?),
        "legacy" | "nft" => {
            let backend = if kind == "nft" { Backend::Nft } else { Backend::Legacy };
            let tables = iptables::tables(backend, family, bytes)?;
            local.tables.extend(up_to(TABLES, tables)?);
        }
        "chains" => complete(&mut local.tables, iptables::tables(Backend::Nft, family, bytes)?),
        "tables" => local.nft = nft::tables(bytes)?,
        "sets" => local.sets = ipset::sets(bytes)?,
        "listeners" => local.listeners = system::listeners(&text),
        "filters" => local.filters.extend(tc::filters(bytes)?),
        "pins" => local.pins = text.lines().map(str::to_owned).collect(),
        "sysctls" => local.sysctls = system::sysctls(&text),
        "networkd" => local.networkd = Some(system::settings(&text)),
        "notready" => local.runtime.not_ready = Some(text.into_owned()),
        "pluginfolders" => local.runtime.plugin_folders = text.lines().map(str::to_owned).collect(),
        "version" => local.runtime.version = crictl::version(&text),
        "info" => crictl::info(&mut local.runtime, &text)?,
        "sandboxes" => local.runtime.sandboxes = up_to(SANDBOXES, crictl::sandboxes(&text)?)?,
        "namespaces" => crictl::namespaces(&mut local.runtime.sandboxes, &text)?,
        "folder" => local.runtime.config_folder = text.into_owned(),
        "config" if local.configs.len() < CONFIGS => local.configs.push(cni::config(&section.name, &text)),
        "results" => local.cache = cni::results(&text),
        "files" => local.files = system::files(&text),
        "plugins" => {
            let files = local.plugin_files.get_or_insert_default();
            files.extend(system::files(&text));
        }
        "mount" if !text.is_empty() => {
            local.mounts.insert(section.name.clone(), text.into_owned());
        }
        "real" => drop(local.real_paths.insert(section.name.clone(), text.into_owned())),
        "mounts" => local.mount_points = text.lines().map(unescaped).collect(),
        "configmount" if !text.is_empty() => local.config_mount = Some(text.into_owned()),
        "process" => local.processes.push(system::process(&section.name, &text)),
        "error" => return Err(last_line(&text)),
        _ => {}
    }
    Ok(())
}

/// Fails if there are more.
fn up_to<T>(most: usize, items: Vec<T>) -> Result<Vec<T>, String> {
    match items.len() {
        count if count > most => Err(format!("the node reports {count} of them, which cannot be right")),
        _ => Ok(items),
    }
}

/// Adds chains to the tables of which iptables-save shows nothing.
fn complete(tables: &mut [Table], shown: Vec<Table>) {
    for part in shown {
        if let Some(table) = tables.iter_mut().find(|table| table.id == part.id) {
            table.chains.extend(part.chains);
            table.rules.extend(part.rules);
        }
    }
}

/// A path from `/proc/self/mounts`. The kernel prints a space there as `\040`.
fn unescaped(path: &str) -> String {
    let mut parts = path.split('\\');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.get(..3).and_then(|code| u8::from_str_radix(code, 8).ok()) {
            Some(code) => {
                text.push(char::from(code));
                text.push_str(&part[3..]);
            }
            None => text.extend(["\\", part]),
        }
    }
    text
}

/// The reason is at the end. Other lines are warnings.
fn last_line(text: &str) -> String {
    let mut lines = text.lines().rev().map(str::trim);
    let last = lines.find(|line| !line.is_empty());
    last.unwrap_or("it failed without a reason").to_owned()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

//! A wait for some links of one node. It polls only the first one that is broken, so a starting control plane keeps its CPU.

use std::{collections::BTreeSet, ops::RangeInclusive};

use upkeep::ssh::{Host, HostError};

use super::{
    Link, Reading, View, chain,
    gather::{Source, settle},
    proofs,
    reading::Question,
};

/// A poll sees no other failure, so a change needs a whole diagnosis first.
pub struct Watch {
    host: Host,
    view: View,
    /// Those that have not yet worked, in their order.
    links: Vec<Link>,
    /// The questions of the last poll. They let the next one end with one call.
    expected: BTreeSet<Question>,
    pace: u32,
}

impl Watch {
    /// `pace` is that of the last diagnosis.
    pub fn new(host: Host, links: RangeInclusive<Link>, view: View, pace: u32) -> Self {
        Self {
            host,
            view,
            links: chain::LINKS.into_iter().filter(|link| links.contains(link)).collect(),
            expected: BTreeSet::new(),
            pace: pace.max(1),
        }
    }

    /// The link that is still broken, and its symptom, which is not escaped. Nothing when the last one has worked.
    ///
    /// # Errors
    /// The node cannot be read.
    pub async fn poll(&mut self) -> Result<Option<(Link, String)>, HostError> {
        while let Some(&link) = self.links.first() {
            let mut source = Source::new(&self.host, std::mem::take(&mut self.expected));
            source.reading.pace = self.pace;
            if let Some(text) = settle(&mut source, Vec::new(), |own, _| symptom(own, &self.view, link)).await? {
                self.expected = source.asked;
                return Ok(Some((link, text)));
            }
            self.links.remove(0);
        }
        Ok(None)
    }
}

fn symptom(node: &Reading, view: &View, link: Link) -> Option<String> {
    node.ask("clock", "")?;
    let found = chain::of_link(node, view, link).filter(|symptom| symptom.link != Link::PodNetwork);
    found
        .map(|symptom| symptom.text)
        .or_else(|| Some(proofs::of_link(node, view, link)?.summary))
}

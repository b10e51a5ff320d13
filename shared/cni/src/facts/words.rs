//! The words of a line of `iptables-save`.

use std::borrow::Cow;

/// Reads the words of a line, without quotes and escapes. It ends at the end of the line.
///
/// iptables puts quotes around a text that has other characters than letters, digits, `-` and `_`, and a backslash
/// before `"`, `'` and `\`. It does not escape line breaks, so the line ends at the first one outside of quotes.
/// It prints the names of links, chains and sets as they are: they can contain a quote, but have none around them.
pub struct Words<'a> {
    /// The text after the last word.
    pub rest: &'a [u8],
}

impl<'a> Words<'a> {
    /// Continues with the next line.
    pub(crate) fn next_line(&mut self) {
        self.skip_words();
        self.rest = self.rest.strip_prefix(b"\n").unwrap_or(self.rest);
    }

    /// Continues at the end of the line.
    pub(crate) fn skip_words(&mut self) {
        while self.next_bytes().is_some() {}
    }

    /// The next word, not decoded: 50,000 rules have a million words, and most are only skipped.
    pub(super) fn next_bytes(&mut self) -> Option<Cow<'a, [u8]>> {
        while let [b' ', rest @ ..] = self.rest {
            self.rest = rest;
        }
        if matches!(self.rest, [] | [b'\n', ..]) {
            return None;
        }
        let (word, rest) = quoted(self.rest).unwrap_or_else(|| plain(self.rest));
        self.rest = rest;
        Some(word)
    }
}

impl<'a> Iterator for Words<'a> {
    type Item = Cow<'a, str>;

    fn next(&mut self) -> Option<Cow<'a, str>> {
        Some(match self.next_bytes()? {
            Cow::Borrowed(word) => String::from_utf8_lossy(word),
            Cow::Owned(word) => String::from_utf8_lossy(&word).into_owned().into(),
        })
    }
}

/// A word in quotes, and the text after it. Nothing if the first quote belongs to a name.
fn quoted(text: &[u8]) -> Option<(Cow<'_, [u8]>, &[u8])> {
    let [b'"', text @ ..] = text else { return None };
    let (mut end, mut has_escapes) = (0, false);
    loop {
        match &text[end..] {
            [b'"'] | [b'"', b' ' | b'\n', ..] => break,
            [b'"', ..] | [] => return None,
            [b'\\', _, ..] => {
                has_escapes = true;
                end += 2;
            }
            _ => end += 1,
        }
    }
    let (word, rest) = (&text[..end], &text[end + 1..]);
    // Nearly all have none, and nodes can have 50,000 rules.
    if !has_escapes {
        return Some((word.into(), rest));
    }
    let mut bytes = word.iter().copied();
    let unescaped = std::iter::from_fn(|| match bytes.next()? {
        b'\\' => bytes.next(),
        byte => Some(byte),
    });
    Some((unescaped.collect(), rest))
}

/// A word without quotes, and the text after it.
fn plain(text: &[u8]) -> (Cow<'_, [u8]>, &[u8]) {
    let end = text.iter().position(|byte| matches!(byte, b' ' | b'\n'));
    let (word, rest) = text.split_at(end.unwrap_or(text.len()));
    (word.into(), rest)
}

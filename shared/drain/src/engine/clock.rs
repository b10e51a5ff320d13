//! Retry delays: doubling, with jitter from a seed, so that a run can be replayed.

use super::event::{Millis, Reply};

/// The first delay after a temporary failure, in milliseconds.
const FIRST: i64 = 250;
/// The longest delay, in milliseconds.
const LONGEST: i64 = 10_000;

/// A small generator (xorshift64*): jitter needs no more.
#[derive(Debug, Clone)]
pub struct Jitter(u64);

impl Default for Jitter {
    fn default() -> Self {
        Self::new(0)
    }
}

impl Jitter {
    /// Any seed works.
    pub fn new(seed: u64) -> Self {
        Self(seed | 1)
    }

    fn next(&mut self) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        self.0.wrapping_mul(0x2545_F491_4F6C_DD1D)
    }

    /// When to retry after `tries` failures. The delay doubles from `first` up to ten seconds; a random half of it is
    /// jitter, so that many clients do not retry at once.
    pub fn backoff(&mut self, now: Millis, first: i64, tries: u32) -> Millis {
        let full = first.saturating_mul(1 << tries.min(16)).min(LONGEST);
        let half = u64::try_from(full / 2).unwrap_or(0);
        let jitter = i64::try_from(self.next() % (half + 1)).unwrap_or(0);
        now.saturating_add(full / 2).saturating_add(jitter)
    }

    /// The same for failures of the server or the connection.
    pub fn retry(&mut self, now: Millis, tries: u32) -> Millis {
        self.backoff(now, FIRST, tries)
    }

    /// When to send a request again after `tries` failures and this reply. Honours the server's Retry-After.
    pub fn again(&mut self, reply: &Reply, now: Millis, tries: u32) -> Millis {
        let allowed = now.saturating_add(reply.pause());
        self.retry(now, tries).max(self.retry(allowed, 0))
    }

    /// Another generator, for a part of the run.
    pub fn fork(&mut self) -> Self {
        Self::new(self.next())
    }
}

#[cfg(test)]
mod tests {
    use super::{Jitter, LONGEST};

    #[test]
    fn delays_double_and_stay_within_bounds() {
        let mut jitter = Jitter::new(7);
        for tries in 0..40 {
            let full = (1_000_i64 << tries.min(16)).min(LONGEST);
            for _ in 0..100 {
                let at = jitter.backoff(5, 1_000, tries) - 5;
                assert!((full / 2..=full).contains(&at), "{tries}: {at}");
            }
        }
    }
}

//! The choices of a seed.

/// The ends of lines that choose the default.
pub const UNSET: [&str; 6] = ["=", ": 0s", ": 0", ": \"0\"", ": {}", ": null"];

/// SplitMix64.
pub struct Dice(pub u64);

impl Dice {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed: u64 = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed: u64 = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % limit as u64) as usize
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    /// Changes a digit or drops a letter, at `start` or later. Returns its position, and what replaces it.
    pub fn slip(&mut self, line: &str, start: usize) -> (usize, &'static str) {
        let places = line
            .char_indices()
            .filter(|(at, c)| *at >= start && c.is_ascii_alphanumeric());
        match self.pick(&Vec::from_iter(places)) {
            (at, '7') => (at, "3"),
            (at, '0'..='9') => (at, "7"),
            (at, _) => (at, ""),
        }
    }
}

//! Histograms of durations, as in Prometheus metrics.

/// How many observations took at most how long.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Histogram {
    /// Upper bounds in seconds, the smallest first, each with the number of observations up to it. The last is infinite.
    buckets: Vec<(f64, f64)>,
    /// All observations together, in seconds.
    pub sum: f64,
}

/// etcd has at most 30 in a histogram.
const MAX_BUCKETS: usize = 1_000;

/// The bucket that contains a quantile.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Range {
    /// In seconds.
    pub from: f64,
    /// In seconds; infinite beyond the last bucket.
    pub to: f64,
}

impl Histogram {
    /// Adds a bucket, with its label `le`.
    pub fn bucket(&mut self, le: &str, count: f64) {
        // The rest is ignored: a page can have any number of lines.
        if self.buckets.len() < MAX_BUCKETS
            && let Ok(bound) = le.parse::<f64>()
            && !bound.is_nan()
            && (0.0..f64::INFINITY).contains(&count)
        {
            let at = self.buckets.partition_point(|(known, _)| *known < bound);
            self.buckets.insert(at, (bound, count));
        }
    }

    /// The number of observations.
    pub fn count(&self) -> f64 {
        self.buckets.last().map_or(0.0, |(_, count)| *count)
    }

    /// The observations since an earlier sample. Nothing if the server restarted in between.
    pub fn since(&self, earlier: &Self) -> Option<Self> {
        if self.buckets.len() != earlier.buckets.len() || self.count() < earlier.count() {
            return None;
        }
        let pairs = self.buckets.iter().zip(&earlier.buckets);
        let buckets = pairs.map(|((bound, now), (_, then))| (*bound, now - then)).collect();
        Some(Self {
            buckets,
            sum: self.sum - earlier.sum,
        })
    }

    /// The bucket that contains a quantile such as 0.99. Nothing without observations.
    pub fn quantile(&self, share: f64) -> Option<Range> {
        let wanted = self.count() * share;
        if self.count() <= 0.0 {
            return None;
        }
        let at = self.buckets.iter().position(|(_, count)| *count >= wanted)?;
        let from = at.checked_sub(1).and_then(|below| self.buckets.get(below));
        Some(Range {
            from: from.map_or(0.0, |(bound, _)| *bound),
            to: self.buckets.get(at)?.0,
        })
    }

    /// Whether all observations took zero seconds: etcd records failed probes of a peer that way.
    pub(crate) fn is_all_zero(&self) -> bool {
        self.count() > 0.0 && self.sum <= 0.0
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A page of a hostile member can have any number of lines.
    #[test]
    fn the_number_of_buckets_is_limited() {
        let mut histogram = Histogram::default();
        (0..1_000_000)
            .rev()
            .for_each(|bound| histogram.bucket(&bound.to_string(), 1.0));
        assert_eq!(histogram.buckets.len(), MAX_BUCKETS);
    }

    fn histogram(counts: &[(&str, f64)]) -> Histogram {
        let mut histogram = Histogram::default();
        for (le, count) in counts {
            histogram.bucket(le, *count);
        }
        histogram
    }

    #[test]
    fn a_quantile_is_a_bucket() {
        let all = histogram(&[("+Inf", 1000.0), ("0.001", 900.0), ("0.002", 980.0), ("0.004", 995.0)]);
        assert_eq!(all.quantile(0.5), Some(Range { from: 0.0, to: 0.001 }));
        assert_eq!(all.quantile(0.99), Some(Range { from: 0.002, to: 0.004 }));
        let beyond = all.quantile(0.999).unwrap();
        assert!(beyond.from == 0.004 && beyond.to.is_infinite());
        assert_eq!(Histogram::default().quantile(0.99), None);
        // What was slow an hour ago is not slow now.
        let later = histogram(&[
            ("+Inf", 1100.0),
            ("0.001", 1000.0),
            ("0.002", 1080.0),
            ("0.004", 1095.0),
        ]);
        let now = later.since(&all).unwrap();
        assert_eq!(now.quantile(0.99), Some(Range { from: 0.0, to: 0.001 }));
        assert_eq!(all.since(&later), None, "it was started again");
    }

    proptest! {
        #[test]
        fn a_quantile_lies_where_the_observations_are(mut seen in proptest::collection::vec(0.0_f64..10.0, 1..50), share in 0.01_f64..1.0) {
            let bounds = [0.001, 0.01, 0.1, 1.0, f64::INFINITY];
            let mut histogram = Histogram::default();
            for bound in bounds {
                let count = seen.iter().filter(|value| **value <= bound).count();
                histogram.bucket(&bound.to_string(), count as f64);
            }
            seen.sort_by(f64::total_cmp);
            let rank = ((seen.len() as f64 * share).ceil() as usize).clamp(1, seen.len());
            let exact = seen[rank - 1];
            let range = histogram.quantile(share).unwrap();
            prop_assert!(range.from <= exact && exact <= range.to, "{range:?} {exact}");
        }
    }
}

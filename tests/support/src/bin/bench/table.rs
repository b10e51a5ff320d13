//! The table that compares the tools which empty nodes.

use super::round::{Taken, Tool};

pub fn header() {
    println!("| scenario | tool | seconds | phases | x drain | CPU s | CPU ms per pod | requests | peak MiB |");
    println!("|---|---|---|---|---|---|---|---|---|");
}

/// Runs the tools in turn, and prints the median of each.
pub fn compare(title: &str, pods: usize, tools: &[Tool<'_>], times: usize, run: impl Fn(Tool<'_>) -> Taken) {
    let mut drain = None;
    let mut taken: Vec<(Tool, Vec<Taken>)> = tools.iter().map(|tool| (*tool, Vec::new())).collect();
    for turn in 0..times {
        for (tool, taken) in &mut taken {
            if turn == 0 || *tool != Tool::Drain {
                taken.push(run(*tool));
            }
        }
        // The servers get slower with each round, so no tool is always the last.
        taken.reverse();
    }
    if times % 2 == 1 {
        taken.reverse();
    }
    for (tool, mut taken) in taken {
        taken.sort_by_key(|t| t.took);
        let range = match taken.as_slice() {
            [fastest, .., slowest] => format!(
                " ({:.2} - {:.2})",
                fastest.took.as_secs_f64(),
                slowest.took.as_secs_f64()
            ),
            _ => String::new(),
        };
        let phases: String = phases(&taken);
        let result = taken.swap_remove(taken.len() / 2);
        if tool == Tool::Drain {
            drain = Some(result.took);
        }
        let ratio = drain.map_or("-".into(), |d| {
            format!("{:.1}", d.as_secs_f64() / result.took.as_secs_f64())
        });
        println!(
            "| {} | {} | {:.2}{range} | {phases} | {ratio} | {:.2} | {:.2} | {} | {:.1} |",
            title,
            tool.title(),
            result.took.as_secs_f64(),
            result.usage.cpu,
            result.usage.cpu * 1_000.0 / pods as f64,
            result.requests.map_or("-".into(), |n| n.to_string()),
            result.usage.peak_mib,
        );
    }
}

/// The medians of the seconds before the first eviction, from there to the last one, and after that.
fn phases(taken: &[Taken]) -> String {
    let median = |phase: fn(&Taken) -> f64| {
        let mut seconds: Vec<f64> = taken.iter().map(phase).collect();
        seconds.sort_by(f64::total_cmp);
        seconds[seconds.len() / 2]
    };
    format!(
        "{:.3} + {:.3} + {:.3}",
        median(|run| run.evictions[0]),
        median(|run| run.evictions[1] - run.evictions[0]),
        median(|run| run.took.as_secs_f64() - run.evictions[1])
    )
}

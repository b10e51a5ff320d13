//! Flags for a command that continues this run: the force that it needs, and what was given to this one.

use upkeep::ui::quoted;

use crate::{ladder::Limits, options::Options, remedy::Force};

/// How much force, with what the user has confirmed.
pub fn force(force: Option<Force>, limits: &Limits) -> Vec<String> {
    let mut flags = Vec::new();
    flags.extend(force.map(|force| format!("--force-up-to={}", force.name())));
    for (flag, names) in [
        ("powered-off", &limits.powered_off),
        ("leave-behind", &limits.leave_behind),
    ] {
        flags.extend((!names.is_empty()).then(|| format!("--{flag}={}", names.join(","))));
    }
    flags.extend(limits.consents.clone());
    flags.extend(limits.even_if_alive.then(|| "--even-if-alive".to_owned()));
    flags
}

/// Where the object is, and what is known about finalizers. `namespace`: nothing else names it.
pub fn place(options: &Options, namespace: bool) -> Vec<String> {
    let given = options.namespace.as_ref().filter(|_| namespace);
    let given = given.map(|name| format!("--namespace={name}"));
    given.into_iter().chain(options.repeated.clone()).collect()
}

/// Quoted for a shell.
pub fn line(flags: impl IntoIterator<Item = String>) -> String {
    let flags: Vec<String> = flags.into_iter().map(|flag| quoted(&flag)).collect();
    flags.join(" ")
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;
    use crate::cli::Cli;

    #[test]
    fn what_was_given_is_given_again() {
        let words = "kubectl-finalize cm/a -n shop --powered-off=n1 --even-if-alive";
        let mut options = Cli::parse_from(words.split(' ')).options();
        options.repeated = vec!["--context=prod".into(), "--knowledge=/tmp/p 3;id".into()];
        let limits = Limits {
            force: Force::Wait,
            even_if_alive: options.even_if_alive,
            powered_off: options.powered_off.clone(),
            consents: Vec::new(),
            leave_behind: vec!["a.example.com".into(), "b.example.com".into()],
            planned: None,
        };
        let flags = force(Some(Force::Neutralise), &limits).into_iter();
        assert_eq!(
            line(flags.chain(place(&options, true))),
            "--force-up-to=neutralise --powered-off=n1 --leave-behind=a.example.com,b.example.com --even-if-alive \
             --namespace=shop --context=prod '--knowledge=/tmp/p 3;id'"
        );
        assert_eq!(line(place(&options, false)), "--context=prod '--knowledge=/tmp/p 3;id'");
    }
}

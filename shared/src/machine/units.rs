//! The output of `systemctl show`.

/// A service of systemd: the kubelet, a distribution that contains it, or a container runtime.
#[derive(Debug, Clone, Default)]
pub struct Unit {
    /// Without `.service`.
    pub name: String,
    /// `ActiveState`: `active`, `inactive`, `failed`, `activating`.
    pub state: String,
    /// It is enabled; or it is a runtime that its socket or another service starts.
    pub starts_at_boot: bool,
}

impl Unit {
    /// Whether it is no container runtime.
    pub fn is_kubelet(&self) -> bool {
        !matches!(self.name.as_str(), "containerd" | "crio" | "docker" | "cri-docker")
    }

    /// Not while systemd waits to start it again.
    pub fn is_active(&self) -> bool {
        self.state == "active"
    }
}

/// A value in the output of `systemctl show`, or an empty text.
pub fn property<'a>(unit: &'a str, key: &str) -> &'a str {
    unit.lines()
        .find_map(|line| line.strip_prefix(key)?.strip_prefix('='))
        .unwrap_or_default()
}

pub fn parse(text: &str) -> Vec<Unit> {
    // `read_machine` asks for fewer.
    let all: Vec<&str> = text.split("\n\n").take(32).collect();
    let is_enabled = |name: &str| {
        all.iter().any(|unit| {
            property(unit, "Id").rsplit_once('.').is_some_and(|(id, _)| id == name)
                && property(unit, "UnitFileState") == "enabled"
        })
    };
    let service = |text: &&str| {
        let name: &str = property(text, "Id").strip_suffix(".service")?;
        let mut unit = Unit {
            name: name.to_owned(),
            state: property(text, "ActiveState").to_owned(),
            starts_at_boot: is_enabled(name),
        };
        // Docker starts its containerd.
        unit.starts_at_boot |= !unit.is_kubelet()
            && ["WantedBy", "RequiredBy", "BoundBy"]
                .iter()
                .any(|key| property(text, key).contains(".service"));
        Some(unit)
    };
    all.iter().filter_map(service).collect()
}

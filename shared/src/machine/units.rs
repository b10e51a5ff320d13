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

/// One unit in the output of `systemctl show`.
#[derive(Debug, Clone, Copy)]
pub struct Properties<'a>(pub &'a str);

impl<'a> Properties<'a> {
    /// Those of several units.
    pub fn all(text: &'a str) -> impl Iterator<Item = Self> {
        text.split("\n\n").map(Self)
    }

    /// Empty if it has no such property.
    pub fn get(self, key: &str) -> &'a str {
        let mut lines = self.0.lines();
        lines
            .find_map(|line| line.strip_prefix(key)?.strip_prefix('='))
            .unwrap_or_default()
    }

    /// Not while systemd waits to start it again.
    pub fn is_active(self) -> bool {
        self.get("ActiveState") == "active"
    }

    /// Whether `systemctl enable` has linked it for each boot.
    pub fn is_enabled(self) -> bool {
        self.get("UnitFileState") == "enabled"
    }

    /// Whether another service starts it, as Docker starts its containerd.
    pub fn is_wanted_by_service(self) -> bool {
        ["WantedBy", "RequiredBy", "BoundBy"]
            .iter()
            .any(|key| self.get(key).contains(".service"))
    }
}

pub fn parse(text: &str) -> Vec<Unit> {
    // `read_machine` asks for fewer.
    let all: Vec<Properties<'_>> = Properties::all(text).take(32).collect();
    let is_enabled = |name: &str| {
        all.iter()
            .any(|unit| unit.get("Id").rsplit_once('.').is_some_and(|(id, _)| id == name) && unit.is_enabled())
    };
    let service = |shown: &Properties<'_>| {
        let name: &str = shown.get("Id").strip_suffix(".service")?;
        let mut unit = Unit {
            name: name.to_owned(),
            state: shown.get("ActiveState").to_owned(),
            starts_at_boot: is_enabled(name),
        };
        unit.starts_at_boot |= !unit.is_kubelet() && shown.is_wanted_by_service();
        Some(unit)
    };
    all.iter().filter_map(service).collect()
}

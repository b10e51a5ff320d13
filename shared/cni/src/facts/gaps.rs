//! Which facts of a node are complete. Only in those does the absence of something mean that the node lacks it.

use super::Local;

impl Local {
    /// Whether all interfaces were read, with their addresses.
    pub fn has_all_links(&self) -> bool {
        !self.links.is_empty() && !self.has_failed("ip", "link") && !self.has_failed("ip", "addr")
    }

    /// Whether all routes of IPv4 were read.
    pub fn has_all_ipv4_routes(&self) -> bool {
        let mut commands = self.unread.keys();
        !commands.any(|command| command.starts_with("ip -4 ") && command.contains(" route "))
    }

    /// Whether all files below `/sys/fs/bpf` were read.
    pub fn has_all_pins(&self) -> bool {
        !self.has_failed("find", "/sys/fs/bpf")
    }

    /// Whether a call of a program with this argument is unread.
    pub fn has_failed(&self, program: &str, argument: &str) -> bool {
        self.unread.keys().any(|command| {
            let mut words = command.split(' ');
            words.next() == Some(program) && words.any(|word| word == argument)
        })
    }
}

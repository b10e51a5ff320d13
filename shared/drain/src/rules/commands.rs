//! The commands about a node that several messages propose.

use upkeep::ui::command;

use crate::facts::OUT_OF_SERVICE_TAINT;

/// Undoes an evacuation.
pub fn restore(node: &str) -> String {
    command("kubectl evacuate", [node, "--uncordon"])
}

/// `kubectl uncordon`, for a cordon that no evacuation has set.
pub fn uncordon(node: &str) -> String {
    command("kubectl uncordon", [node])
}

/// Removes the out-of-service taint.
pub fn untaint(node: &str) -> String {
    command("kubectl taint node", [node, &format!("{OUT_OF_SERVICE_TAINT}-")])
}

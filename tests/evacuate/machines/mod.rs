//! Work on machines. Reboots and resets need a cluster of kubeadm: see `tests/drills`.

mod images;
mod input;

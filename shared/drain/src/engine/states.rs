//! The states of nodes and pods, as users see them in tables and documents.

/// An enum whose variants are shown by their names.
macro_rules! states {
    ($(#[$about:meta])* $name:ident { $($(#[$why:meta])* $state:ident,)* }) => {
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
        pub enum $name {
            $($(#[$why])* $state,)*
        }

        impl $name {
            /// The name that is shown.
            pub fn word(self) -> &'static str {
                match self {
                    $(Self::$state => stringify!($state),)*
                }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(self.word())
            }
        }
    };
}

states! {
    /// State of a node.
    #[derive(Default)]
    NodeState {
        /// Being marked unschedulable.
        #[default]
        Cordoning,
        /// Cordoned; other nodes come first.
        Queued,
        /// Cordoned; its pods are being listed.
        Listing,
        /// Budgets allow none of the evictions that remain.
        Blocked,
        /// Pods are being evicted.
        Draining,
        /// No pod is left; one more list has to confirm that.
        Confirming,
        /// Empty; volumes are still attached.
        Detaching,
        /// Empty; the out-of-service taint is being removed.
        Untainting,
        /// Empty; replacements of its pods are not Ready yet.
        Replacing,
        /// Empty; the step of the caller is under way.
        RunningStep,
        /// Empty; the Node object is being deleted.
        Deleting,
        /// Empty, but the step of the caller failed.
        StepFailed,
        /// Empty, but the Node object was not deleted.
        NotDeleted,
        /// Empty, and deleted.
        Deleted,
        /// Pods stay that a whole evacuation would evict.
        PartlyDrained,
        /// Empty.
        Drained,
        /// Empty; replacements did not become Ready in time.
        ReplacementsNotReady,
        /// Given up.
        NotDrained,
    }
}

impl NodeState {
    /// Whether all pods that were to be evicted have left it, and nothing went wrong since.
    pub fn is_drained(self) -> bool {
        matches!(self, Self::Drained | Self::PartlyDrained | Self::Deleted)
    }

    /// Whether the work on it ended with an error.
    pub(crate) fn has_failed(self) -> bool {
        matches!(
            self,
            Self::NotDrained | Self::ReplacementsNotReady | Self::NotDeleted | Self::StepFailed
        )
    }
}

states! {
    /// State of a pod that has not left.
    PodState {
        /// A budget allows no eviction now.
        Blocked,
        /// Its eviction was not requested yet.
        NotStarted,
        /// The request failed and is sent again.
        Retrying,
        /// Its deletion was requested.
        Deleting,
        /// Its eviction was requested.
        Evicting,
        /// A response was lost: the cluster tells whether it was evicted.
        Checking,
        /// Its replacement is being started first.
        Surging,
        /// Shutting down.
        Terminating,
        /// Given up.
        Failed,
        /// Its Job may finish first.
        WaitingForJob,
        /// It came back to the node.
        Returned,
        /// It stays on purpose.
        Skipped,
    }
}

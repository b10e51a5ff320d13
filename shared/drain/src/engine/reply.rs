//! The responses of the server, and what each of them means for a request.

use super::event::Millis;

/// The longest Retry-After that is honoured, in seconds.
const LONGEST_PAUSE: u64 = 60;

/// A response of the server, as far as the engine cares.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reply {
    /// 2xx.
    Accepted,
    /// 404: the object no longer exists.
    NotFound,
    /// 409: the name now belongs to another object, or another write came first.
    Conflict(String),
    /// 429 with the cause DisruptionBudget.
    OverBudget {
        /// The server's message about the budget.
        message: String,
        /// Seconds of Retry-After, if the server set it.
        retry_after: Option<u64>,
    },
    /// 429 without such a cause: the API server is throttling requests.
    Throttled {
        /// Seconds of Retry-After, if the server set it.
        retry_after: Option<u64>,
    },
    /// 500 because more than one budget matches.
    Overlap(String),
    /// 403 with the cause NamespaceTerminating.
    NamespaceTerminating,
    /// Nothing happened, but the same request may succeed later: 504 after conflicting writes of the budget, or 403 from
    /// a control plane that has just failed.
    Contended(String),
    /// An admission webhook or policy denied it.
    Denied(String),
    /// 403 by authorization.
    Forbidden(String),
    /// Another error that a retry will not fix.
    Rejected(String),
    /// It has begun, and completes once others have acted.
    Underway(String),
    /// A 5xx that may be temporary.
    Unavailable(String),
    /// The response was lost: the request may have taken effect.
    Lost(String),
}

/// What a response means for any request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Answer {
    Accepted,
    /// The object no longer exists.
    Gone,
    /// Another write came first.
    Conflict,
    /// A temporary failure: [`super::clock::Jitter::again`] says when to send the request again.
    Retry,
    /// For good: [`Reply::text`] says why.
    Refused,
}

impl Reply {
    pub fn answer(&self) -> Answer {
        match self {
            Self::Accepted => Answer::Accepted,
            Self::NotFound => Answer::Gone,
            // The server's words for a UID precondition that fails: the name belongs to another object now.
            Self::Conflict(text) if text.contains("UID in precondition") || text.contains("uid mismatch") => {
                Answer::Gone
            }
            Self::Conflict(_) => Answer::Conflict,
            Self::Throttled { .. } | Self::Contended(_) | Self::Unavailable(_) | Self::Lost(_) => Answer::Retry,
            _ => Answer::Refused,
        }
    }

    /// Whether a rule protects a running pod. It refuses evictions only for now: budgets recover, and webhooks move data
    /// away first.
    pub fn protects_pod(&self) -> bool {
        matches!(self, Self::OverBudget { .. } | Self::Overlap(_) | Self::Denied(_))
    }

    /// Whether a webhook or policy has decided against the request. One that cannot be called has not.
    pub fn is_denial(&self) -> bool {
        matches!(self, Self::Denied(text) if !text.contains("failed calling webhook"))
    }

    /// Whether the server or the connection failed, so that the request may have taken effect.
    pub fn is_failure(&self) -> bool {
        matches!(self, Self::Unavailable(_) | Self::Lost(_))
    }

    /// The server's message.
    pub fn text(&self) -> String {
        match self {
            Self::Accepted => "accepted".into(),
            Self::NotFound => "it does not exist".into(),
            Self::Throttled { .. } => "the API server is throttling requests (429)".into(),
            Self::NamespaceTerminating => "its namespace is Terminating".into(),
            Self::OverBudget { message, .. } => message.clone(),
            Self::Conflict(text)
            | Self::Overlap(text)
            | Self::Contended(text)
            | Self::Denied(text)
            | Self::Forbidden(text)
            | Self::Rejected(text)
            | Self::Underway(text)
            | Self::Unavailable(text)
            | Self::Lost(text) => text.clone(),
        }
    }

    /// The server's Retry-After, in milliseconds.
    pub fn pause(&self) -> Millis {
        let seconds = match self {
            Self::Throttled { retry_after } => retry_after.unwrap_or(1),
            Self::OverBudget { retry_after, .. } => retry_after.unwrap_or(0),
            _ => 0,
        };
        i64::try_from(seconds.min(LONGEST_PAUSE)).unwrap_or(0) * 1_000
    }
}

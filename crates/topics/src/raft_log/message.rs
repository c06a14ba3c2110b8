//! Raft's messages, labeled with what the follower checks.

use crate::leader_election::raft::message::{Appended, Message as RaftMessage, place};
use engine::sim::{MessageKind, Messages};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Message(pub RaftMessage);

impl Messages for Message {
    /// Raft's first five. The others are for snapshots and pre-votes.
    const KINDS: &'static [MessageKind] = RaftMessage::KINDS.split_at(5).0;

    fn kind(&self) -> &'static MessageKind {
        self.0.kind()
    }
    fn describe(&self) -> String {
        self.0.describe()
    }
    fn label(&self) -> String {
        match &self.0 {
            RaftMessage::AppendEntries { prev_log_index: 0, entries, .. }
                if !entries.is_empty() =>
            {
                "Append from start".to_owned()
            }
            RaftMessage::AppendEntries { prev_log_index, prev_log_term, entries, .. } => {
                let previous = place(*prev_log_index, *prev_log_term);
                match entries.len() {
                    0 => format!("Heartbeat {previous}"),
                    _ => format!("Append after {previous}"),
                }
            }
            RaftMessage::AppendReply { appended: Appended::Matches(index), .. } => {
                format!("OK up to {index}")
            }
            RaftMessage::RequestVote { last_log_index, last_log_term, .. } => {
                format!("Vote? Last {}", place(*last_log_index, *last_log_term))
            }
            other => other.label(),
        }
    }
}

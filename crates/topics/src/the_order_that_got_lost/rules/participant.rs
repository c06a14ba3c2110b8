//! A replica's part of a change that a service [coordinates](super::checkout).

use super::checkout::{Step, Work};
use super::replica::{Record, Row, publish};
use crate::the_order_that_got_lost::message::{Event, Request, RequestId};
use crate::the_order_that_got_lost::params::OUTBOX;
use crate::the_order_that_got_lost::{Account, Cx, REPLICAS};
use engine::sim::NodeId;

const STOCK: NodeId = REPLICAS[1];

/// Two customers in five want a book that is out of stock.
fn is_in_stock(account: Account) -> bool {
    account % 5 < 3
}

/// Where a part stands. The last two states are final.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Part {
    Prepared,
    Committed,
    Aborted,
}

impl Part {
    /// In words, for a purchase by gift card.
    pub fn text(self, replica: NodeId) -> &'static str {
        match (self, replica == STOCK) {
            (Part::Prepared, _) => "prepared",
            (Part::Committed, false) => "card spent",
            (Part::Aborted, false) => "card intact",
            (Part::Committed, true) => "book taken",
            (Part::Aborted, true) => "no book",
        }
    }
}

/// A replica's part of a write. No read sees it before the commit.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Staged {
    pub part: Part,
    record: Record,
    /// What goes into the outbox with the commit.
    event: Option<Event>,
    /// Repeated whenever the service asks again.
    vote: Step,
}

impl Staged {
    fn prepared(record: Record, event: Option<Event>, vote: Step) -> Self {
        Staged { part: Part::Prepared, record, event, vote }
    }

    fn aborted() -> Self {
        Staged { part: Part::Aborted, ..Self::prepared(Record::default(), None, Step::Vote(false)) }
    }

    /// Whether this replica has executed the write, and waits for the decision.
    fn locks_row(&self) -> bool {
        self.part == Part::Prepared && matches!(self.vote, Step::Staged(..))
    }
}

/// A replica's answer to the coordinator. It stays silent while the row is locked, and the service
/// retries.
pub fn take_part(
    row: &mut Row,
    outbox: &mut Vec<Event>,
    id: RequestId,
    step: &Step,
    cx: &mut Cx<'_>,
) -> Option<Step> {
    cx.rule("take part in a change");
    let place = id.step as usize;
    match step {
        Step::Apply => Some(purchase(row, id.account, Part::Committed, cx)),
        Step::Prepare(Work::Purchase) => Some(purchase(row, id.account, Part::Prepared, cx)),
        Step::Prepare(work) => {
            if row.staged.get(place)?.is_none() {
                row.staged[place] = Some(match work {
                    Work::Write(request) => stage(row, request, cx)?,
                    Work::Copy(record) => Staged::prepared(record.clone(), None, Step::Vote(true)),
                    Work::Purchase | Work::Enqueue(_) => return None,
                });
            }
            row.staged[place].as_ref().map(|staged| staged.vote.clone())
        }
        Step::Decision(commits) => {
            let end = if *commits { Part::Committed } else { Part::Aborted };
            if row.part == Some(Part::Prepared) {
                row.part = Some(end);
            }
            // An abort may overtake the request to prepare.
            let staged = row.staged.get_mut(place)?.get_or_insert_with(Staged::aborted);
            if staged.part == Part::Prepared {
                staged.part = end;
                if *commits {
                    row.record.merge(&staged.record, cx);
                    staged.event.into_iter().for_each(|event| publish(event, outbox, cx));
                }
            }
            Some(Step::Done)
        }
        Step::Vote(_) | Step::Staged(..) | Step::Done => None,
    }
}

fn purchase(row: &mut Row, account: Account, wanted: Part, cx: &Cx<'_>) -> Step {
    let is_decided = row.staged.iter().any(Option::is_some);
    let is_refused = is_decided || cx.me() == STOCK && !is_in_stock(account);
    let first = if is_refused { Part::Aborted } else { wanted };
    Step::Vote(*row.part.get_or_insert(first) != Part::Aborted)
}

/// With an outbox, the event is part of this replica's commit, and the queue needs no vote.
fn stage(row: &Row, request: &Request, cx: &mut Cx<'_>) -> Option<Staged> {
    if row.staged.iter().flatten().any(Staged::locks_row) {
        cx.say(|| "Another write to this account is prepared, so this one waits.".to_owned());
        return None;
    }
    let Some((record, event)) = row.record.after(request, cx) else {
        return Some(Staged::aborted());
    };
    let vote = Step::Staged(record.clone(), event.filter(|_| !cx.on(OUTBOX)));
    Some(Staged::prepared(record, event.filter(|_| cx.on(OUTBOX)), vote))
}

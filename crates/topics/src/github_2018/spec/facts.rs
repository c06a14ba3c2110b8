//! The moments of the outage and of the recovery, for stations, captions, and goals.

use super::{is_slow, primary, took_us};
use crate::common::text::whole_ms;
use crate::github_2018::{APP, Copying, DATABASES, EAST, Failover, Message, Volatile, WEST, other};
use engine::sim::{Bindings, Fact, Observation};

type Seen<'a> = Observation<'a, Failover>;

pub const FACTS: &[Fact<Failover>] = &[
    Fact::milestone("promoted", "Node {node} becomes the primary.", |seen| {
        let acted = seen.acted()?;
        let epoch = acted.after.stable.epoch;
        let is_new = epoch > acted.before.stable.epoch && epoch.primary() == acted.node;
        is_new.then(|| Bindings::node(acted.node))
    }),
    Fact::milestone(
        "stranded",
        "Node {node} has confirmed writes that the primary lacks.",
        |seen| {
            let replica = other(primary(seen)?);
            (!seen.ghost().stranded(seen).is_empty()).then(|| Bindings::node(replica))
        },
    ),
    Fact::milestone("diverged", "Node {node} can't copy the primary: their logs differ.", |seen| {
        became(seen, |memory| memory.copying == Copying::Diverged)
    }),
    Fact::milestone("slow", "A write takes {time}, which is too long.", |seen| {
        let before = seen.acted().filter(|acted| acted.node == APP)?.before.volatile.as_ref()?;
        let time = whole_ms(took_us(seen)?);
        (is_slow(seen) && before.took_us != took_us(seen))
            .then(|| Bindings::node(APP).with("time", time))
    }),
    Fact::milestone("resigned", "Node {node} stops taking writes.", |seen| {
        let resigned = became(seen, |memory| memory.has_resigned)?;
        (seen.actor()? == seen.disk(seen.actor()?)?.epoch.primary()).then_some(resigned)
    }),
    Fact::detail("gave-up", "Node {node} stops waiting for the copy, and confirms.", |seen| {
        let (id, _) = seen.sent().find(|(_, sent)| matches!(sent, Message::Confirm { .. }))?;
        seen.delivered().is_none().then(|| Bindings::node(id.from))
    }),
    Fact::milestone("saved", "Node {node} saves its log.", |seen| {
        let acted = seen.acted()?;
        let has_grown = !acted.before.stable.saved.includes(&acted.after.stable.saved);
        has_grown.then(|| Bindings::node(acted.node))
    }),
    Fact::milestone("rebuilt", "Node {node} starts over from the backup.", |seen| {
        let (id, _) = seen.sent().find(|(_, sent)| **sent == Message::More)?;
        seen.delivered().is_none().then(|| Bindings::node(id.from))
    }),
    Fact::milestone("caught-up", "Node {node} has caught up with the primary.", |seen| {
        let before = seen.acted()?.before;
        let is_same_epoch = before.stable.epoch == seen.disk(seen.actor()?)?.epoch;
        let was_behind = before.volatile.as_ref()?.copying == Copying::Behind;
        became(seen, |memory| memory.copying == Copying::InStep)
            .filter(|_| was_behind && is_same_epoch)
    }),
    Fact::milestone(
        "restored",
        "The east is the primary again, with all of the west's writes, and no write is lost.",
        |seen| is_whole_at_home(seen)?.then(|| Bindings::nodes(DATABASES)),
    ),
    Fact::milestone("stepped-down", "Node {node} hands over to the other database.", |seen| {
        let acted = seen.acted()?;
        let (before, after) = (acted.before.stable.epoch, acted.after.stable.epoch);
        let is_by_hand = seen.delivered().is_none() && after > before;
        (is_by_hand && before.primary() == acted.node).then(|| Bindings::node(acted.node))
    }),
    Fact::milestone(
        "incomplete",
        "The east is the primary again, but confirmed writes are missing.",
        |seen| (!is_whole_at_home(seen)?).then(|| Bindings::nodes(DATABASES)),
    ),
];

/// The node of which this became true in this step.
fn became(seen: &Seen<'_>, is_so: fn(&Volatile) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let was = is_so(acted.before.volatile.as_ref()?);
    (!was && is_so(acted.after.volatile.as_ref()?)).then(|| Bindings::node(acted.node))
}

/// Whether no write is missing, once the east is the primary again and writes are fast. Writes that the
/// east once stranded may be only saved. Those of the west must be served.
fn is_whole_at_home(seen: &Seen<'_>) -> Option<bool> {
    let east = seen.disk(EAST).filter(|_| primary(seen) == Some(EAST))?;
    let ghost = seen.ghost();
    let is_back = east.epoch.0 > 0 && took_us(seen).is_some() && !is_slow(seen);
    let is_whole = east.log.includes(&seen.disk(WEST)?.log)
        && ghost.confirmed.without(&east.log).all(|write| write.epoch.primary() == EAST);
    is_back.then(|| is_whole && ghost.lost(seen) == 0)
}

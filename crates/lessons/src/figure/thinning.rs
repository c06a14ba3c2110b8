//! What a span that is too long for a slide can best do without.

use super::span::{End, Message, Span};

/// A round of messages on one link is at most this long.
const ROUND_MAX: usize = 4;
/// So many messages on each side of a fault stay, whatever their kind.
const NEAR_FAULT: usize = 4;
/// A kind of message that was sent before a fault is routine if it is sent this often after it.
const ROUTINE_MIN: usize = 4;

/// When each message was sent and each note written, in order.
pub fn times_us(span: &Span) -> Vec<u64> {
    let notes = span.moments.iter().filter(|moment| !moment.notes.is_empty());
    let sent = span.messages.iter().map(|message| message.sent_us.max(span.span_us.0));
    let mut times_us = Vec::from_iter(notes.map(|moment| moment.time_us).chain(sent));
    times_us.sort_unstable();
    times_us
}

fn is_lost(message: &Message) -> bool {
    matches!(message.end, End::Lost(_))
}

/// Takes out each message that says the same as one of the last on its link, and fares the same. One that
/// was overtaken stays, and so does the first of each after a node has stopped or started.
pub fn drop_repeats(span: &mut Span) {
    let changes =
        span.moments.iter().filter(|moment| moment.status.is_some() || moment.cuts.is_some());
    let changes_us = Vec::from_iter(changes.map(|moment| moment.time_us));
    let phase =
        |message: &Message| changes_us.partition_point(|time_us| *time_us <= message.sent_us);

    for message in std::mem::take(&mut span.messages) {
        let link = (message.from, message.to);
        let on_link = span.messages.iter().rev().filter(|other| (other.from, other.to) == link);
        let is_repeat = on_link.take(ROUND_MAX).enumerate().any(|(back, before)| {
            before.words == message.words
                && before.sent_us <= message.sent_us
                && (back == 0 || phase(before) == phase(&message))
                && (message.end == End::Open || is_lost(before) == is_lost(&message))
        });
        if !is_repeat {
            span.messages.push(message);
        }
    }
    span.drop_idle_moments();
}

/// Takes out the traffic that goes on as before a fault, if the fault has led to messages of other kinds.
pub fn drop_routine(span: &mut Span, fault_us: u64) {
    let mut sent_us = Vec::from_iter(span.messages.iter().map(|message| message.sent_us));
    sent_us.sort_unstable();
    let first_after = sent_us.partition_point(|time_us| *time_us < fault_us);
    let from_us = sent_us.get(first_after.saturating_sub(NEAR_FAULT)).copied().unwrap_or(0);
    let near = from_us..sent_us.get(first_after + NEAR_FAULT).copied().unwrap_or(u64::MAX);

    let (before, after): (Vec<_>, Vec<_>) =
        span.messages.iter().partition(|message| message.sent_us < fault_us);
    let mut routine = Vec::from_iter(before.iter().map(|message| message.kind.name));
    routine.sort_unstable();
    routine.dedup();
    routine.retain(|kind| {
        after.iter().filter(|message| message.kind.name == *kind).count() >= ROUTINE_MIN
    });
    if after.iter().all(|message| routine.contains(&message.kind.name)) {
        return;
    }

    span.messages
        .retain(|message| near.contains(&message.sent_us) || !routine.contains(&message.kind.name));
    span.drop_idle_moments();
}

/// The stretch with so many of these items: the last ones, unless the fault lies before them.
pub fn around(
    fault_us: Option<u64>,
    times_us: &[u64],
    items: usize,
    whole: (u64, u64),
) -> (u64, u64) {
    let last_start = times_us.len() - items;
    let before_fault = fault_us.filter(|time_us| *time_us >= whole.0).map(|fault_us| {
        times_us.partition_point(|time_us| *time_us < fault_us).saturating_sub(items / 4)
    });

    let start = before_fault.map_or(last_start, |start| start.min(last_start));
    let from_us = if start == 0 { whole.0 } else { times_us[start] };
    (from_us, times_us.get(start + items).copied().unwrap_or(whole.1))
}

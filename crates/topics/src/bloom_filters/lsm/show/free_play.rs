//! What a fault does to the store: filters are lost with its memory, and a "probably present" needs
//! its file.

use crate::bloom_filters::lsm::params::{FILTERS, PERHAPS_UNTIL_LOADED};
use crate::bloom_filters::lsm::spec::seen::memory;
use crate::bloom_filters::lsm::{Lsm, Memory, Message, STORE};
use crate::common::absence::{absent, lost_anyway, out_of_reach};
use engine::sim::NodeId;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Lsm>;

/// After this long, it is worth saying that a fault has held up no lookup.
const UNNOTICED_US: u64 = 1_000_000;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let Some(store) = memory(after) else { return no_store(after) };
    if after.dropped().is_some() {
        return lost_anyway(after).or_else(|| asked_again(after));
    }
    reloaded(after)
        .or_else(|| readable_again(after))
        .or_else(|| unreadable(after, store))
        .or_else(|| unnoticed(after, store))
}

fn no_store(after: &After<'_>) -> Option<String> {
    let down = out_of_reach(after, STORE, STORE)?;
    Some(format!("{down}, so no lookup runs. Its filters are gone, but the files keep their keys."))
}

fn asked_again(after: &After<'_>) -> Option<String> {
    let (lost, dropped) = after.dropped()?;
    let file = lost.from.max(lost.to);
    let (_, reply) = after.delivered().filter(|(id, _)| id.from == file)?;
    match (dropped, reply) {
        (Message::Read(lookup, _) | Message::Value(lookup, ..), Message::Value(number, key, _))
            if lookup == number =>
        {
            Some(format!(
                "Only a delay: silence isn't a “no”, so the store has read node {file} again for key {key}."
            ))
        }
        (Message::LoadFilter(_) | Message::Filter(..), Message::Filter(..)) => {
            Some(format!("The store has asked again, and node {file}'s filter has arrived."))
        }
        _ => None,
    }
}

fn reloaded(after: &After<'_>) -> Option<String> {
    after.fired("filters-loaded").filter(|_| after.fault().is_repair())?;
    let meanwhile = if !after.params().on(FILTERS) {
        "They are turned off, so it skips no file"
    } else if after.params().on(PERHAPS_UNTIL_LOADED) {
        "Until then, a missing filter meant “read the file”, so it hid no key"
    } else {
        "Until then, a missing filter meant “no”, even for stored keys"
    };
    Some(format!("The store has reloaded its filters. {meanwhile}."))
}

/// The file of the oldest lookup that could go on after the repair. Those that lost a message come first.
fn awaited_file(after: &After<'_>) -> Option<NodeId> {
    let then = after.at_fault();
    let is_in_flight = |lookup: u32| {
        then.messages().any(|(_, message)| match message {
            Message::Read(number, _) | Message::Value(number, ..) => *number == lookup,
            _ => false,
        })
    };

    let open = memory(&then)?.open.iter();
    let reading = open.filter_map(|lookup| Some((lookup.number, lookup.path.last()?.0)));
    let freed = reading.filter(|(_, file)| {
        after.can_talk(STORE, *file)
            && [Fault::Heal, Fault::Restart(*file)].contains(&after.fault())
    });
    freed.min_by_key(|(number, _)| is_in_flight(*number)).map(|(_, file)| file)
}

fn readable_again(after: &After<'_>) -> Option<String> {
    let then = memory(&after.at_fault())?;
    let outcome = match (awaited_file(after), after.fault()) {
        (Some(file), _) => {
            let (id, Message::Value(number, key, _)) = after.delivered()? else { return None };
            then.open.iter().find(|lookup| id.from == file && lookup.number == *number)?;
            format!("The waiting lookup of key {key} gets its answer from node {file}")
        }
        (None, Fault::Heal) => "The link is back, and frees no waiting lookup".to_owned(),
        (None, Fault::Restart(file)) if file != STORE && after.can_talk(STORE, file) => {
            format!("Node {file} is back before any lookup needs it")
        }
        _ => return None,
    };
    Some(format!("{outcome}. Files never change, so no filter needs rebuilding."))
}

fn unreadable(after: &After<'_>, store: &Memory) -> Option<String> {
    let (id, Message::Read(_, key)) = after.lost()? else { return None };
    let is_other_file = matches!(after.fault(), Fault::Crash(file) if file != id.to);
    if is_other_file || awaited_file(after).is_some() {
        return None;
    }

    let absent = out_of_reach(after, STORE, id.to)?;
    let has_filter = after.params().on(FILTERS) && store.filters.get(id.to.index() - 1)?.is_some();
    let why = if has_filter {
        "that file's filter says “probably present”. A “no” would skip it"
    } else {
        "without a filter, no lookup can skip that file"
    };
    Some(format!("{absent}, so key {key} waits: {why}."))
}

/// A file whose absence no lookup has met.
fn unnoticed(after: &After<'_>, store: &Memory) -> Option<String> {
    let lookups = store.count.checked_sub(memory(&after.at_fault())?.count)?;
    if lookups == 0 || after.elapsed_us() < UNNOTICED_US {
        return None;
    }

    let files = after.ids().filter(|file| {
        [Fault::Cut, Fault::Crash(*file), Fault::Restart(*file)].contains(&after.fault())
    });
    let files = Vec::from_iter(files.filter(|file| !after.can_talk(STORE, *file)));
    let mut reading = store.open.iter().filter_map(|lookup| lookup.path.last());
    if reading.any(|(file, _)| files.contains(file)) {
        return None;
    }
    let absent = absent(after.world(), STORE, files)?;
    Some(format!("{absent}, but no lookup is waiting to read there."))
}

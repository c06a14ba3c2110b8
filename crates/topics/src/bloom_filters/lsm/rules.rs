//! The rules of the store.

use super::params::{self, BITS_PER_KEY, FILTERS, NEWEST_FIRST, PERHAPS_UNTIL_LOADED, RATE};
use super::{Cx, Lookup, Memory, Message, NO_SUCH_KEY, Timer, Visit, hashing};
use engine::sim::{CommandId, NodeId, Outcome, Packed};

/// How many lookups may be under way; a further one replaces the oldest.
const OPEN_MAX: usize = 128;
/// How long the store waits for an answer before it asks again.
const PATIENCE_US: u64 = 500_000;

pub fn wait_for_lookup(cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Next, 1_000_000 / u64::from(cx.params().count(RATE)).max(1));
}

impl Memory {
    /// Asks all files for their filters.
    pub(super) fn load_filters(&mut self, cx: &mut Cx<'_>) {
        cx.rule("load the filters");
        self.bits_per_key = cx.params().count(BITS_PER_KEY).into();
        self.asked_us = cx.monotonic_us();
        self.filters = vec![None; usize::from(cx.nodes().saturating_sub(1))];
        cx.broadcast(Message::LoadFilter(self.bits_per_key));
    }

    /// Asks again for what was lost on its way, and for new filters if their size has changed.
    pub(super) fn try_again(&mut self, cx: &mut Cx<'_>) {
        if self.bits_per_key != u64::from(cx.params().count(BITS_PER_KEY)) {
            cx.say(|| "The filter size has changed: it loads new ones.".to_owned());
            return self.load_filters(cx);
        }
        let now_us = cx.monotonic_us();
        let is_late = |asked_us: &mut i64| {
            let is_late = now_us.abs_diff(*asked_us) >= PATIENCE_US;
            if is_late {
                *asked_us = now_us;
            }
            is_late
        };
        if self.filters.iter().any(Option::is_none) && is_late(&mut self.asked_us) {
            for (file, _) in
                (1..).map(NodeId).zip(&self.filters).filter(|(_, filter)| filter.is_none())
            {
                cx.send(file, Message::LoadFilter(self.bits_per_key));
            }
        }
        for lookup in &mut self.open {
            if let (true, Some((file, Visit::Reading))) =
                (is_late(&mut lookup.asked_us), lookup.path.last())
            {
                cx.send(*file, Message::Read(lookup.number, lookup.key));
            }
        }
    }

    pub(super) fn handle_filter(
        &mut self,
        from: NodeId,
        bits_per_key: u64,
        filter: &Packed,
        cx: &mut Cx<'_>,
    ) {
        let place = usize::from(from.0).checked_sub(1).and_then(|at| self.filters.get_mut(at));
        if let Some(place) = place.filter(|_| bits_per_key == self.bits_per_key) {
            *place = Some(filter.clone());
            cx.say(|| format!("It has loaded the filter of file {from}: {} bits.", filter.len()));
        }
    }

    /// Whether it need not read a file.
    fn may_skip(&self, file: NodeId, key: u32, cx: &Cx<'_>) -> bool {
        if !cx.on(FILTERS) {
            return false;
        }
        match usize::from(file.0).checked_sub(1).and_then(|at| self.filters.get(at)) {
            Some(Some(filter)) => !hashing(self.bits_per_key)
                .cells(u64::from(key), filter.len())
                .all(|cell| filter.get(cell) == 1),
            // A missing filter counts as an empty one, unless the rule says that it means
            // "probably present".
            _ => !cx.on(PERHAPS_UNTIL_LOADED),
        }
    }

    pub(super) fn look_up(&mut self, key: u32, id: Option<CommandId>, cx: &mut Cx<'_>) {
        if self.open.len() >= OPEN_MAX
            && let Some(id) = self.open.remove(0).id
        {
            cx.reply(id, Outcome::Refused("too many lookups are under way"));
        }
        self.count += 1;
        self.open.push(Lookup {
            number: self.count,
            key,
            path: Vec::new(),
            bits_per_key: params::bits_asked(cx.params()),
            id,
            began_us: cx.monotonic_us(),
            asked_us: cx.monotonic_us(),
        });
        self.go_on(self.count, cx);
    }

    pub(super) fn handle_value(
        &mut self,
        from: NodeId,
        (number, key): (u32, u32),
        found: bool,
        cx: &mut Cx<'_>,
    ) {
        // Numbers begin again after a crash, so the number alone may be that of another key's lookup.
        let is_it = |lookup: &&mut Lookup| (lookup.number, lookup.key) == (number, key);
        let Some(lookup) = self.open.iter_mut().find(is_it) else { return };
        match lookup.path.last_mut() {
            Some((file, visit)) if *file == from && *visit == Visit::Reading => {
                *visit = if found { Visit::Found } else { Visit::Wasted }
            }
            _ => return,
        }
        self.go_on(number, cx);
    }

    /// From file to file, the newest first, until one has the key.
    fn go_on(&mut self, number: u32, cx: &mut Cx<'_>) {
        let Some(at) = self.open.iter().position(|lookup| lookup.number == number) else { return };
        cx.rule("go through the files");
        let mut lookup = self.open.remove(at);
        let files = cx.nodes().saturating_sub(1);
        while lookup.found().is_none() {
            let Some(next) = u16::try_from(lookup.path.len()).ok().filter(|passed| *passed < files)
            else {
                break;
            };
            let file = NodeId(if cx.on(NEWEST_FIRST) { next + 1 } else { files - next });
            if self.may_skip(file, lookup.key, cx) {
                lookup.path.push((file, Visit::Skipped));
                continue;
            }
            lookup.path.push((file, Visit::Reading));
            lookup.asked_us = cx.monotonic_us();
            cx.send(file, Message::Read(number, lookup.key));
            return self.open.insert(at, lookup);
        }
        let (key, found, reads) = (lookup.key, lookup.found(), lookup.reads());
        cx.say(|| match found {
            Some(file) => format!("Key {key} was in file {file}; files read: {reads}."),
            None => format!("Key {key} is in no file; files read: {reads}."),
        });
        if let Some(id) = lookup.id {
            cx.reply(
                id,
                found.map_or(Outcome::Refused(NO_SUCH_KEY), |file| Outcome::Done(file.0.into())),
            );
        }
        self.last = Some(lookup);
        self.ended += 1;
    }
}

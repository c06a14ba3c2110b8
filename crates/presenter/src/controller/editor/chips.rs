//! The faults and repairs of a journal, each as one thing that the reader can take hold of.

use crate::controller::Controller;
use crate::controller::move_list::is_one_gesture;
use crate::controller::setup::scope_of;
use crate::customers::regions::{repair_of, struck};
use crate::narrator::intervention_words::as_noun;
use engine::sim::timeline::Entry;
use engine::sim::{Intervention, World};
use lessons::goal;
use scenario::compare::gesture::Gesture;
use scenario::customers::duration;
use scenario::deed::{Deed, Effect, Target};
use std::ops::Range;

/// A fault or a repair.
#[derive(Clone, Debug)]
pub struct Chip {
    /// Its entries.
    pub gesture: Gesture,
    /// Their kind.
    pub deed: &'static Deed,
    /// The first of them.
    pub what: Intervention,
}

impl Chip {
    /// The chip that has these entries of a journal.
    pub fn at(gesture: Gesture, journal: &[Entry]) -> Option<Self> {
        let first = journal[gesture.range(journal)].first()?;
        Some(Chip { gesture, deed: deed_of(first)?, what: first.what.clone() })
    }

    /// When it comes, in virtual microseconds.
    pub fn time_us(&self) -> u64 {
        self.gesture.time_us
    }

    /// The id of its button in the page.
    pub fn id(&self) -> String {
        format!("chip-{}-{}", self.gesture.time_us, self.gesture.skip)
    }

    /// Whether it undoes a fault.
    pub fn is_repair(&self) -> bool {
        self.deed.effect == Effect::Fix
            || matches!(self.what, Intervention::Network { conditions: None, .. })
    }

    /// A move on one message has no other moment.
    pub fn slides(&self) -> bool {
        !is_on_message(&self.what)
    }

    /// If it strikes a whole region and this next chip repairs it: "East cut off for 20 s".
    pub fn timed_words(&self, next: &Chip, journal: &[Entry], world: &World) -> Option<String> {
        let moves =
            |chip: &Chip| journal[chip.gesture.range(journal)].iter().map(|entry| &entry.what);
        let (region, deed) = struck(moves(self), world)?;
        let is_repaired = moves(self).filter_map(repair_of).eq(moves(next).cloned());
        is_repaired
            .then(|| format!("{region} {deed} for {}", duration(next.time_us() - self.time_us())))
    }

    /// What it is, without an article: "crash of the coordinator".
    pub fn noun(&self, world: &World) -> String {
        match (Target::of(&self.what), self.gesture.count) {
            (Target::Node(_), count @ 2..) => as_noun(&self.what, &format!("{count} nodes"), world),
            (Target::Message(_), count @ 2..) => {
                as_noun(&self.what, &format!("{count} messages"), world)
            }
            _ => noun(&self.what, world),
        }
    }
}

/// The same for a single move.
pub fn noun(what: &Intervention, world: &World) -> String {
    let names = world.names();
    let object = match Target::of(what) {
        Target::Node(node) => names.full(node),
        Target::Message(id) => format!("a message to {}", names.full(id.to)),
        Target::Link(..) | Target::Cluster => String::new(),
    };
    as_noun(what, &object, world)
}

pub fn is_on_message(what: &Intervention) -> bool {
    matches!(Target::of(what), Target::Message(_))
}

/// From when on a move of this kind is a chip, in virtual microseconds. A clock or a link that is set
/// in the first millisecond is a condition of the run, and no fault.
fn earliest_us(deed: &Deed) -> u64 {
    if matches!(deed.name, "clock" | "network") { 1_001 } else { 0 }
}

/// The kind of an entry that is part of a chip.
pub fn deed_of(entry: &Entry) -> Option<&'static Deed> {
    let deed = Deed::of(&entry.what)?;
    let is_condition = entry.at.time_us < earliest_us(deed);
    (deed.effect != Effect::Neither && !is_condition).then_some(deed)
}

/// The chips of a journal, in order.
pub fn of(journal: &[Entry]) -> Vec<Chip> {
    let mut chips = Vec::new();
    for instant in journal.chunk_by(|entry, next| entry.at.time_us == next.at.time_us) {
        let mut skip = 0;
        for entries in instant.chunk_by(is_one_gesture) {
            let time_us = entries[0].at.time_us;
            let gesture = Gesture { time_us, skip, count: entries.len() as u16 };
            chips.extend(Chip::at(gesture, instant));
            skip += gesture.count;
        }
    }
    chips
}

/// A chip with those that go wherever it goes: a fault's repair, and what is done to its subject in between.
pub struct Group {
    /// The chip itself comes first.
    pub chips: Vec<Chip>,
    /// The moments to which it can slide without passing another move on its subject.
    pub room_us: Range<u64>,
}

impl Group {
    /// `None` if the journal has no such chip.
    pub fn of(gesture: Gesture, journal: &[Entry]) -> Option<Self> {
        let all = of(journal);
        let place = all.iter().position(|chip| chip.gesture == gesture)?;
        let chip = &all[place];
        let is_related = |other: &&Chip| any_pair(chip, other, journal, concern_one_subject);
        let later = Vec::from_iter(all[place + 1..].iter().filter(is_related));

        let mut until_next_alike =
            later.iter().take_while(|other| other.deed.name != chip.deed.name || other.is_repair());
        let repair = until_next_alike.position(|other| repairs_only(other, chip, &all, journal));
        let (carried, beyond) = later.split_at(repair.map_or(0, |repair| repair + 1));

        let length_us = carried.last().map_or(0, |last| last.time_us() - chip.time_us());
        let start_us = all[..place].iter().rfind(is_related).map_or(0, Chip::time_us) + 1;
        let end_us = beyond.first().map_or(u64::MAX, |next| next.time_us() - length_us);
        let chips = Vec::from_iter([chip].iter().chain(carried).map(|chip| (*chip).clone()));
        Some(Group { chips, room_us: start_us.max(earliest_us(chip.deed))..end_us })
    }
}

fn any_pair(
    chip: &Chip,
    other: &Chip,
    journal: &[Entry],
    holds: fn(&Intervention, &Intervention) -> bool,
) -> bool {
    let others = &journal[other.gesture.range(journal)];
    let mut own = journal[chip.gesture.range(journal)].iter();
    own.any(|entry| others.iter().any(|other| holds(&entry.what, &other.what)))
}

/// Whether all of `repair` undoes `fault`, and no other fault relies on it, as two cuts do on one Heal.
fn repairs_only(repair: &Chip, fault: &Chip, all: &[Chip], journal: &[Entry]) -> bool {
    let faults = &journal[fault.gesture.range(journal)];
    let mut entries = journal[repair.gesture.range(journal)].iter();
    if !entries.all(|entry| faults.iter().any(|fault| undoes(&entry.what, &fault.what))) {
        return false;
    }

    let before = all.iter().rev().skip_while(|other| other.gesture != repair.gesture).skip(1);
    let since_last_repair = before.take_while(|other| {
        !(other.is_repair() && any_pair(repair, other, journal, concern_one_subject))
    });
    since_last_repair.filter(|other| any_pair(repair, other, journal, undoes)).count() == 1
}

fn undoes(repair: &Intervention, fault: &Intervention) -> bool {
    match (goal::deed(fault), goal::deed(repair)) {
        ("crash", "restart") | ("pause", "resume") | ("cut", "mend") | ("hold", "release") => {
            Target::of(fault) == Target::of(repair)
        }
        ("cut" | "partition", "heal") => true,
        ("network", "network") => {
            matches!(repair, Intervention::Network { conditions: None, .. })
                && scope_of(fault) == scope_of(repair)
        }
        _ => false,
    }
}

/// Whether the order of two moves matters to what they mean.
fn concern_one_subject(what: &Intervention, other: &Intervention) -> bool {
    let subject = |what| (Target::of(what), scope_of(what), goal::deed(what) == "clock");
    subject(what) == subject(other) || undoes(what, other) || undoes(other, what)
}

impl Controller {
    /// The chips on the time bar. There are none where a task leads, or the reader is to find a fault.
    pub fn chips(&self) -> Vec<Chip> {
        let session = &self.session;
        let is_hidden = session.panels.hides_network || session.local_viewer.is_some();
        if !self.is_free_play() || is_hidden || self.is_ahead_of_bet() {
            return Vec::new();
        }
        of(&session.run.timeline.borrow().branch().journal)
    }

    /// Whether the transport keeps room for chips, so that the first one moves nothing.
    pub fn has_room_for_chips(&self) -> bool {
        self.is_free_play()
    }

    /// Whether the page should say that a chip slides: the reader has made a move, and has never
    /// selected a chip.
    pub fn suggests_sliding(&self) -> bool {
        !self.has_selected_chip && self.undo_offer().is_some_and(|offer| offer.can_undo)
    }
}

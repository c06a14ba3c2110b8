//! All data types of a replica, and what an update does to them. Each update goes to every type
//! that supports it.

use super::counter::{GCounter, PnCounter};
use super::orswot::Orswot;
use super::params::Rules;
use super::register::{LwwRegister, MvRegister};
use super::set::{GSet, OrSet, TwoPhaseSet};
use super::text::{Dot, Fragment, Piece, Text};

/// What a client asks for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Update {
    /// Raises both counters.
    Increment(u32),
    /// Lowers the PN-Counter.
    Decrement(u32),
    /// Adds an element to all sets.
    Add(String),
    /// Removes an element from all sets but the G-Set.
    Remove(String),
    /// Writes to both registers.
    Assign(String),
    /// Inserts letters into the text.
    Insert {
        /// The position of the letter that they go in front of.
        at: u32,
        /// The letters.
        letters: String,
    },
    /// Deletes letters from the text.
    Delete {
        /// The position of the first.
        at: u32,
        /// How many.
        count: u32,
    },
}

/// What an update does, in terms that mean the same at every replica: an operation (the
/// downstream phase of Shapiro et al., RR-7506, 2011, §2).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Effect {
    /// To counters.
    Count {
        /// Up, or down.
        is_up: bool,
        /// How much.
        amount: u32,
    },
    /// To sets.
    Add {
        /// What.
        element: String,
        /// The add's own tag.
        tag: Dot,
        /// What it changes in the ORSWOT.
        orswot: Orswot,
    },
    /// To sets.
    Remove {
        /// What.
        element: String,
        /// Whether the 2P-Set held it.
        is_held: bool,
        /// The tags that were seen.
        tags: Vec<Dot>,
        /// What it changes in the ORSWOT.
        orswot: Orswot,
    },
    /// To registers.
    Assign {
        /// What.
        value: String,
        /// Of the LWW-Register.
        stamp: (u64, u16),
        /// Of the MV-Register.
        version: Vec<u32>,
    },
    /// To the text.
    Insert(Piece),
    /// To the text.
    Delete(Vec<Dot>),
}

/// All but the text.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Small {
    /// A counter that only grows.
    pub g_counter: GCounter,
    /// One that can also go down.
    pub pn_counter: PnCounter,
    /// A set that only grows.
    pub g_set: GSet,
    /// One to which a removed element never returns.
    pub two_phase_set: TwoPhaseSet,
    /// One where the last writer wins.
    pub lww_register: LwwRegister,
    /// One that keeps all values that no write has overwritten.
    pub mv_register: MvRegister,
    /// A set in which an add wins over a concurrent remove.
    pub or_set: OrSet,
    /// The same set without tombstones.
    pub orswot: Orswot,
}

/// What a replica holds.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Data {
    /// All but the text.
    pub small: Small,
    /// The text.
    pub text: Text,
}

/// A part of what a replica holds: a delta (Almeida et al. 2018, §4). It is of the same kind as the
/// whole, and merges as the whole does.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Delta {
    /// All but the text.
    pub small: Small,
    /// A part of the text.
    pub text: Fragment,
}

/// Where and when an update is made.
#[derive(Clone, Copy, Debug)]
pub struct Origin {
    /// Which replica.
    pub replica: u16,
    /// Out of how many.
    pub replicas: u16,
    /// By its clock.
    pub now_ms: u64,
    /// The next free name, above all that it has seen.
    pub next: Dot,
}

impl Small {
    /// Applies an operation. `remembers`: whether the OR-Set keeps tombstones; the 2P-Set always
    /// needs them.
    pub fn apply(&mut self, effect: &Effect, replica: u16, remembers: bool, rules: &Rules) {
        match effect {
            Effect::Count { is_up, amount } => {
                let amount = u64::from(*amount);
                if *is_up {
                    self.g_counter.increment(replica, amount);
                    self.pn_counter.up.increment(replica, amount);
                } else {
                    self.pn_counter.down.increment(replica, amount);
                }
            }
            Effect::Add { element, tag, orswot } => {
                self.orswot.merge(orswot);
                self.g_set.add(element);
                self.two_phase_set.add(element);
                self.or_set.add(element, *tag);
            }
            Effect::Remove { element, is_held, tags, orswot } => {
                self.orswot.merge(orswot);
                if *is_held {
                    self.two_phase_set.remove(element, rules.tombstones);
                }
                self.or_set.remove(element, tags, remembers);
            }
            Effect::Assign { value, stamp, version } => {
                self.lww_register.assign(value, *stamp, rules.tie_break);
                self.mv_register.assign(value.clone(), version.clone());
            }
            Effect::Insert(_) | Effect::Delete(_) => {}
        }
    }

    /// Merges each type.
    pub fn merge(&mut self, other: &Self, rules: &Rules) {
        self.g_counter.merge(&other.g_counter, rules.max_merge);
        self.pn_counter.merge(&other.pn_counter, rules.max_merge);
        self.g_set.merge(&other.g_set);
        self.two_phase_set.merge(&other.two_phase_set);
        self.lww_register.merge(&other.lww_register, rules.tie_break);
        self.mv_register.merge(&other.mv_register);
        self.or_set.merge(&other.or_set);
        self.orswot.merge(&other.orswot);
    }
}

impl Data {
    /// Turns an update into an operation: what it means at its origin, in terms that mean the same
    /// everywhere (the phase at the source).
    pub fn prepare(&self, update: &Update, origin: Origin, rules: &Rules) -> Effect {
        let Origin { replica, replicas, now_ms, next } = origin;
        match update {
            Update::Increment(amount) => Effect::Count { is_up: true, amount: *amount },
            Update::Decrement(amount) => Effect::Count { is_up: false, amount: *amount },
            Update::Add(element) => {
                // Without tags of their own all adds of an element are the same add.
                Effect::Add {
                    element: element.clone(),
                    tag: if rules.tags { next } else { Dot::default() },
                    orswot: self.small.orswot.add_delta(element, replica),
                }
            }
            Update::Remove(element) => Effect::Remove {
                element: element.clone(),
                is_held: self.small.two_phase_set.contains(element),
                tags: self.small.or_set.tags(element),
                orswot: self.small.orswot.remove_delta(element),
            },
            Update::Assign(value) => Effect::Assign {
                value: value.clone(),
                stamp: self.small.lww_register.next_stamp(now_ms, replica),
                version: self.small.mv_register.next_vector(replica, replicas),
            },
            Update::Insert { at, letters } => {
                let place = self.text.place_at((*at).min(self.text.len()), rules.follow);
                Effect::Insert(Piece {
                    first: next,
                    place,
                    is_chain: rules.follow,
                    letters: letters.clone(),
                })
            }
            Update::Delete { at, count } => Effect::Delete(self.text.dots_at(*at, *count)),
        }
    }

    /// Applies an operation; see [`Small::apply`].
    pub fn apply(&mut self, effect: &Effect, replica: u16, remembers: bool, rules: &Rules) {
        self.small.apply(effect, replica, remembers, rules);
        match effect {
            Effect::Insert(piece) => {
                self.text.insert(piece);
            }
            Effect::Delete(dots) => {
                for dot in dots {
                    self.text.remove(*dot);
                }
            }
            _ => {}
        }
    }

    /// The delta of an operation that was just applied here: the smallest part of the state that
    /// contains it.
    pub fn delta(&self, effect: &Effect, replica: u16, rules: &Rules) -> Delta {
        let mut delta = Delta::default();
        match effect {
            Effect::Count { .. } => {
                delta.small.g_counter = self.small.g_counter.only(replica);
                delta.small.pn_counter = self.small.pn_counter.only(replica);
            }
            Effect::Insert(piece) => delta.text.pieces.push(piece.clone()),
            Effect::Delete(dots) => delta.text.removed.clone_from(dots),
            _ => delta.small.apply(effect, replica, rules.tombstones, rules),
        }
        delta
    }

    /// Merges another replica's state (Shapiro et al., RR-7506, 2011, §2): the least upper bound.
    pub fn merge(&mut self, other: &Self, rules: &Rules) {
        self.small.merge(&other.small, rules);
        self.text.merge(&other.text);
    }

    /// Merges a delta. Says whether that changed anything.
    pub fn absorb(&mut self, delta: &Delta, rules: &Rules) -> bool {
        let before = self.small.clone();
        self.small.merge(&delta.small, rules);
        self.text.absorb(&delta.text) || self.small != before
    }

    /// The whole state as a delta.
    pub fn whole(&self) -> Delta {
        Delta { small: self.small.clone(), text: self.text.fragment() }
    }
}

impl Delta {
    /// Merges another delta: a group of deltas is a delta.
    pub fn merge(&mut self, other: &Delta, rules: &Rules) {
        self.small.merge(&other.small, rules);
        self.text.pieces.extend(other.text.pieces.iter().cloned());
        self.text.removed.extend(&other.text.removed);
    }
}

impl Effect {
    /// How many names it uses up.
    pub fn names(&self) -> u32 {
        match self {
            Effect::Add { .. } => 1,
            Effect::Insert(piece) => {
                u32::try_from(piece.letters.chars().count()).unwrap_or(u32::MAX)
            }
            _ => 0,
        }
    }
}

//! A run's setup: the nodes, seed, params, and network that it starts from. A reader's own setup keeps as
//! much of the lesson's script as still applies.

use super::extra_work;
use super::open_run::{OpenRun, SEED_USUAL};
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Intervention, NodeId, Position, Scope};
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

const NOTE: &str = "A new run, with your settings.";
const REGIONS_NOTE: &str = "Press a region's name to cut it off, or to crash it.";

/// Whether an intervention sets a param or the network's conditions.
pub fn is_setting(what: &Intervention) -> bool {
    matches!(what, Intervention::Do(Choice::Param { .. }) | Intervention::Network { .. })
}

pub(super) fn start_alike(a: &Scenario, b: &Scenario) -> bool {
    (a.nodes, a.seed, &a.params, a.network) == (b.nodes, b.seed, &b.params, b.network)
}

/// Makes a setting part of a setup. The conditions of one node or link can only stand in its journal.
pub fn fold_in(setup: &mut Scenario, setting: &Intervention) {
    match *setting {
        Intervention::Do(Choice::Param { index, value }) => _ = setup.params.set(index, value),
        Intervention::Network { scope: Scope::Everywhere, conditions } => {
            setup.network = conditions.unwrap_or_default();
        }
        Intervention::Network { scope, .. } => {
            setup.journal.retain(|entry| scope_of(&entry.what) != Some(scope));
            setup.journal.push(Entry { at: Position::default(), what: setting.clone() });
        }
        _ => {}
    }
}

/// Whether two interventions set the same param, or the conditions of the same links.
pub(super) fn is_same_switch(a: &Intervention, b: &Intervention) -> bool {
    is_setting(a) && (param_of(a), scope_of(a)) == (param_of(b), scope_of(b))
}

pub(super) fn param_of(what: &Intervention) -> Option<u16> {
    if let Intervention::Do(Choice::Param { index, .. }) = what { Some(*index) } else { None }
}

pub(super) fn scope_of(what: &Intervention) -> Option<Scope> {
    if let Intervention::Network { scope, .. } = what { Some(*scope) } else { None }
}

/// A step of the `base` script under another setup; `None` if it makes no sense there.
fn adapted(step: &Entry, base: &Scenario, setup: &Scenario) -> Option<Entry> {
    let mut step = step.clone();
    let applies = match &mut step.what {
        // It would undo what the reader has set.
        Intervention::Do(Choice::Param { index, .. }) => {
            setup.params.value(*index) == base.params.value(*index)
        }
        Intervention::Network { scope: Scope::Everywhere, .. } => setup.network == base.network,
        Intervention::Do(Choice::ClockJump { node, .. } | Choice::ClockDrift { node, .. }) => {
            *node = counterpart(*node, base, setup)?;
            true
        }
        // Customers take the place of the script's clients, and regions change what its faults hit.
        _ if setup.params.has_places() && !base.params.has_places() => false,
        // In a cluster of another size, a node's number may belong to another role.
        _ => setup.nodes == base.nodes,
    };
    applies.then_some(step)
}

/// The node of `setup` that is, say, the second client, if `node` is that in `base`. If its kind
/// is gone, the node with its number.
fn counterpart(node: NodeId, base: &Scenario, setup: &Scenario) -> Option<NodeId> {
    let before = base.timeline().ok()?.clock().world().names();
    let now = setup.timeline().ok()?.clock().world().names();

    let kind = before.noun(node);
    let is_gone = (0..setup.nodes).all(|other| now.noun(NodeId(other)) != kind);
    if is_gone {
        return (node.0 < setup.nodes).then_some(node);
    }

    let rank = (0..node.0).filter(|earlier| before.noun(NodeId(*earlier)) == kind).count();
    (0..setup.nodes).map(NodeId).filter(|other| now.noun(*other) == kind).nth(rank)
}

/// The algorithm's own first requests, which stand in for those of the `base` script.
fn requests_at_another_size(base: &Scenario, setup: &Scenario) -> Vec<Entry> {
    let first = base.journal.iter().find(|step| command_of(step).is_some());
    let usual = extra_work::first_round(setup, first.is_some()).unwrap_or_default();

    // An algorithm of several data types goes on with the one that was last used. So the script's
    // first request stays if it changes the subject, as from a text to a counter.
    let after_first = first.and_then(|first| {
        let begun = Scenario { journal: vec![first.clone()], ..setup.clone() };
        let round = extra_work::first_round(&begun, true)?;
        let is_like_first = |step: &Entry| command_of(step) == command_of(first);
        let changes_subject = round.iter().any(is_like_first) && !usual.iter().any(is_like_first);
        changes_subject.then(|| [begun.journal, round].concat())
    });
    after_first.unwrap_or(usual)
}

pub(super) fn command_of(step: &Entry) -> Option<u16> {
    match &step.what {
        Intervention::Do(Choice::Command { call, .. }) => Some(call.command),
        _ => None,
    }
}

/// Puts entries into a journal, each after those of its moment.
fn merge(journal: &mut Vec<Entry>, entries: Vec<Entry>) {
    for entry in entries {
        journal.insert(journal.partition_point(|earlier| earlier.at <= entry.at), entry);
    }
}

impl OpenRun {
    /// A lesson's scenario with the nodes, seed, params, and network of `setup`. If any of them differs,
    /// it opens at its beginning.
    pub fn scripted(base: &Scenario, setup: &Scenario) -> Scenario {
        if start_alike(base, setup) {
            return base.clone();
        }

        let bare = Scenario { journal: Vec::new(), moment: Bookmark::default(), ..setup.clone() };
        let steps = base.journal.iter().filter_map(|step| adapted(step, base, &bare));
        let mut journal = Vec::from_iter(steps);
        if setup.nodes != base.nodes
            && !base.journal.is_empty()
            && setup.params.customers().is_none()
        {
            merge(&mut journal, requests_at_another_size(base, &bare));
        }
        Scenario { journal, ..bare }
    }

    /// What it would be without the reader: the lesson's scenario, or else the algorithm's defaults.
    pub fn as_given(&self) -> Rc<Scenario> {
        let Scenario { topic, algorithm, .. } = *self.scenario;
        let defaults = || Scenario::new(topic, algorithm, SEED_USUAL).ok().map(Rc::new);
        self.source.base.clone().or_else(defaults).unwrap_or_else(|| Rc::clone(&self.scenario))
    }

    /// Whether it starts from other nodes, params, network, or seed than it was given with.
    pub fn has_own_setup(&self) -> bool {
        !start_alike(&self.scenario, &self.as_given())
    }

    /// Whether it starts as the lesson's scenario of this name does.
    pub fn is_scenario(&self, name: &str) -> bool {
        self.source.name.as_deref() == Some(name) && !self.has_own_setup()
    }

    /// The settings that the reader has made as moves, up to the present.
    pub(super) fn own_settings(&self) -> Vec<Entry> {
        let now = self.timeline.borrow().at();
        let mut moves = self.readers_moves();
        moves.retain(|entry| entry.at < now && is_setting(&entry.what));
        moves
    }

    /// Whether the reader has set anything, at the start or as a move.
    pub fn has_own_settings(&self) -> bool {
        self.has_own_setup() || !self.own_settings().is_empty()
    }

    /// Its setup, with each of the reader's settings [folded in](fold_in).
    pub(super) fn own_setup(&self) -> Scenario {
        let mut setup = Scenario { journal: Vec::new(), ..(*self.scenario).clone() };
        for entry in self.own_settings() {
            fold_in(&mut setup, &entry.what);
        }
        setup
    }

    /// Whether time has passed since it began, or the reader has done more than set it up.
    pub fn has_started(&self) -> bool {
        let start_us = if self.source.name.is_some() { self.opened_us() } else { 0 };
        let (_, end_us) = self.timeline.borrow().end();
        end_us > start_us || self.readers_moves().iter().any(|entry| !is_setting(&entry.what))
    }

    /// A new run from a setup, whose journal has only the conditions of single nodes and links.
    pub(super) fn with_setup(&self, setup: Scenario) -> Result<Self, String> {
        let scenario = Self::scripted(&self.as_given(), &setup);
        let note = note_for(&scenario);
        let mut with_links = scenario.clone();
        merge(&mut with_links.journal, setup.journal);

        Ok(OpenRun {
            scenario: Rc::new(scenario),
            source: self.source.after_new_setup(),
            ..Self::new(with_links, "", note)?
        })
    }
}

/// The caption with which a run of the reader's own setup opens.
pub(super) fn note_for(setup: &Scenario) -> &'static str {
    if setup.params.regions().is_some() { REGIONS_NOTE } else { NOTE }
}

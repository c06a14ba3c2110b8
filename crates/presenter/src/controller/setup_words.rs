//! Settings in words, always with their numbers.

use super::Controller;
use super::same_moves::is_setup;
use super::setup::{fold_in, start_alike};
use crate::narrator::network_words::differences;
use crate::units::param_in_words;
use crate::words::{self, thousands};
use engine::sim::tuning::Size;
use engine::sim::{Choice, Intervention, ParamKind, ParamSpec, Scope};
use scenario::Scenario;

/// A setting that the reader has switched in mid-run, and that the run is named or judged by.
pub(super) struct LateSwitch {
    pub index: u16,
    pub spec: &'static ParamSpec,
    pub value: i64,
    /// When it got this value, in virtual microseconds.
    pub time_us: u64,
}

impl Controller {
    /// The setup at the present moment: its size, and all that differs from the run as it was given.
    /// A rule that was switched in mid-run comes first, and says from when.
    pub fn setup_in_words(&self) -> Vec<String> {
        let given = self.session.run.as_given();
        let opening = given.opening_params();
        let switches = self.late_switches();
        let timeline = self.session.run.timeline.borrow();
        let world = timeline.clock().world();

        let from_then = |switch: &LateSwitch| {
            let words = world.names().within(&param(switch.spec, switch.value));
            format!("from {}: {words}", moment(switch.time_us))
        };
        let mut parts = Vec::from_iter(switches.iter().map(from_then));

        let present = Scenario {
            params: world.params().clone(),
            network: *timeline.clock().network().at(Scope::Everywhere),
            ..self.session.run.own_setup()
        };
        parts.extend(self.parts_of(&present, &|index, value| {
            let differs = value != given.params.value(index) || value != opening.value(index);
            differs && switches.iter().all(|switch| switch.index != index)
        }));
        parts
    }

    /// The setup before any time had passed; `None` if that is the one that the run was given with.
    pub(super) fn start_in_words(&self) -> Option<Vec<String>> {
        let run = &self.session.run;
        let given = run.as_given();
        let mut start = Scenario { journal: Vec::new(), ..(*run.scenario).clone() };
        for entry in run.readers_moves().iter().filter(|entry| is_setup(entry)) {
            fold_in(&mut start, &entry.what);
        }

        let has_set = !start_alike(&start, &given) || !start.journal.is_empty();
        has_set.then(|| self.parts_of(&start, &|index, value| value != given.params.value(index)))
    }

    /// A setup's size, those of its params that are told and not in the preset's name, and how its
    /// network and seed differ from the given ones.
    fn parts_of(&self, setup: &Scenario, is_told: &dyn Fn(u16, i64) -> bool) -> Vec<String> {
        let given = self.session.run.as_given();
        let in_name = self.preset().map(|preset| preset.settings).unwrap_or_default();
        let timeline = self.session.run.timeline.borrow();
        let world = timeline.clock().world();

        let can_grow = given.entry().is_ok_and(|entry| entry.nodes.0 < entry.nodes.2);
        let size = world.algorithm().tuning().size.filter(|_| can_grow);
        let mut parts = Vec::from_iter(size.map(|size| cluster(size, world.nodes())));

        for (index, spec) in (0..).zip(world.algorithm().params()) {
            let value = setup.params.value(index);
            if is_told(index, value) && !in_name.contains(&(index, value)) {
                parts.push(world.names().within(&param(spec, value)));
            }
        }

        parts.extend(crate::customers::words::setup(&setup.params, &given.params));
        parts.extend(differences(&given.network, &setup.network));
        for entry in &setup.journal {
            if let Intervention::Network { scope, conditions: Some(own) } = entry.what {
                let place = words::scope(scope, world.names());
                let changes = differences(&setup.network, &own);
                parts.extend(changes.iter().map(|change| format!("{change} on {place}")));
            }
        }

        parts.extend((setup.seed != given.seed).then(|| format!("seed {}", setup.seed)));
        parts
    }

    /// The rules, and the settings in the preset's name, that have their present value only because
    /// the reader switched them after time had passed.
    pub(super) fn late_switches(&self) -> Vec<LateSwitch> {
        let settings = self.session.run.own_settings();
        if settings.is_empty() {
            return Vec::new();
        }
        let in_name = self.preset().map(|preset| preset.settings).unwrap_or_default();
        let timeline = self.session.run.timeline.borrow();
        let world = timeline.clock().world();

        let late_switch = |(index, spec): (u16, &'static ParamSpec)| {
            let value = world.params().value(index);
            let switch = Intervention::Do(Choice::Param { index, value });
            let time_us = settings.iter().rfind(|entry| entry.what == switch)?.at.time_us;
            let matters = spec.protects().is_some() || in_name.contains(&(index, value));
            (matters && time_us > 0).then_some(LateSwitch { index, spec, value, time_us })
        };
        (0..).zip(world.algorithm().params()).filter_map(late_switch).collect()
    }

    /// What the title bar says in place of the scenario's title, once the reader has set something.
    pub fn setup_title(&self) -> Option<String> {
        // An imported run, an exercise's, or one of a thousand has a title that says more.
        let is_titled =
            self.session.run.source.base.is_none() && !self.session.run.title.is_empty();
        let is_stated = self.session.run.title.is_empty() || self.session.run.has_own_settings();
        let parts =
            (self.has_free_setup() && is_stated && !is_titled).then(|| self.setup_in_words())?;
        (!parts.is_empty()).then(|| parts.join(" \u{b7} "))
    }
}

/// "4 servers", of a cluster with so many nodes in all.
pub(super) fn cluster(size: Size, nodes: u16) -> String {
    let count = nodes.saturating_sub(size.supporting);
    format!("{} {}", thousands(count.into()), if count == 1 { size.one } else { size.many })
}

/// "mean service time 10 ms", or "N = 5" for a label that ends with its symbol.
pub(crate) fn param(spec: &ParamSpec, value: i64) -> String {
    let words = param_in_words(spec, value);
    let bracketed = spec.label.strip_suffix(')').and_then(|label| label.rsplit('(').next());
    if let Some(symbol) = bracketed.filter(|text| text.chars().count() == 1) {
        return format!("{symbol} = {words}");
    }
    match spec.kind {
        ParamKind::Range { .. } => format!("{} {words}", within_sentence(spec.label)),
        ParamKind::Choice(_) if spec.label.ends_with(" is") => {
            format!("{} {words}", within_sentence(spec.label))
        }
        ParamKind::Choice(_) => format!("{}: {words}", within_sentence(spec.label)),
        ParamKind::Toggle | ParamKind::Rule(_) => format!("\u{201c}{}\u{201d} {words}", spec.label),
    }
}

/// A moment of the run, to the millisecond: "17 s", "0.25 s".
pub(super) fn moment(time_us: u64) -> String {
    let seconds = format!("{}.{:03}", time_us / 1_000_000, time_us / 1_000 % 1_000);
    format!("{} s", seconds.trim_end_matches('0').trim_end_matches('.'))
}

/// A label without its capital, unless it begins with a symbol such as "N" or "TTL".
pub(super) fn within_sentence(label: &str) -> String {
    let mut label = label.to_owned();
    let is_word = label.chars().nth(1).is_some_and(char::is_lowercase) || label.starts_with("A ");
    if let Some(first) = label.get_mut(..1).filter(|_| is_word) {
        first.make_ascii_lowercase();
    }
    label
}

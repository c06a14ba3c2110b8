//! A setting is either part of the setup, or a move. "Settings" in `docs/playground.md` has the rule.

use super::opening::OldRun;
use crate::action::{Action, Setting};
use crate::controller::open_run::OpenRun;
use crate::controller::setup::fold_in;
use crate::controller::setup_words::LateSwitch;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Session, setup_words};
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Choice, Intervention, Params, Regions, placed};
use scenario::Scenario;
use scenario::compare::Difference;

const OTHER_NODES: &str =
    "With that setting, the run starts with other nodes. Press Reset instead.";

impl Controller {
    /// The numbers that Settings opens on.
    pub fn main_numbers(&self) -> Vec<Changed> {
        let Ok(entry) = self.session.run.scenario.entry() else { return Vec::new() };
        let tuning = entry.algorithm.tuning();

        // The algorithm's own list suits its default settings in any scenario. A preset's list may
        // rely on the preset's scenario, but a variant has no other.
        let defaults = Params::defaults(entry.algorithm.params());
        let preset = match self.views.presets.iter().find(|preset| self.session.began_as(preset)) {
            Some(began_as) => self.preset().or_else(|| Some(began_as.clone())),
            None => self.preset().filter(|preset| !preset.describes(preset.algorithm, &defaults)),
        };
        let own = preset.map(|preset| preset.numbers).unwrap_or_default();
        let mut names = Vec::from_iter(own.iter().map(String::as_str));
        if names.is_empty() {
            names.extend(tuning.main);
        }

        let has_size = tuning.size.is_some() && entry.nodes.0 < entry.nodes.2;
        let find = |name: &str| {
            if name == SIZE {
                return has_size.then_some(Changed::Size);
            }
            let mut specs = (0..).zip(entry.algorithm.params());
            specs.find(|(_, spec)| spec.name == name).map(|(index, _)| Changed::Param(index))
        };
        if let Some(store) = entry.algorithm.store()
            && self.session.run.scenario.params.customers().is_some()
        {
            names.retain(|name| !store.replaced.contains(name));
        }
        names.into_iter().filter_map(find).collect()
    }

    pub(crate) fn set(&mut self, setting: Setting) -> Done {
        // The value may yet be refused.
        self.session.run.revert_controls();
        if self.session.leader().is_some() {
            self.take_over()?;
        }
        if let Some(what) = setting.as_move().filter(|_| !self.has_free_setup()) {
            return match self.correction_index(&what) {
                Some(index) => self.correct(what, index),
                None => self.perform(Action::Do(what)),
            };
        }

        let followers = self.session.followers_of(setting)?;
        let notice = self.session.followers_in_words(&followers);
        let changes = [vec![setting], followers].concat();

        let before = self.session.run.own_setup();
        let setup = changes.iter().fold(before.clone(), with);
        let is_live = changes.iter().all(|change| self.session.is_live(*change));
        // Only a move can take back what the scenario's script has set.
        let undoes_script = setup == before && setting.as_move().is_some();
        if undoes_script || (is_live && self.session.run.has_started()) {
            self.intervene(changes.into_iter().filter_map(Setting::as_move).collect())?;
        } else if self.has_free_setup()
            && let Some(run) = self.session.run.with_same_moves_after(&changes)?
        {
            self.replay_with(run)?;
        } else {
            self.restart_with(self.session.run.with_setup(setup)?)?;
        }

        let notices = Vec::from_iter(notice.into_iter().chain(self.notice.take()));
        self.notice = (!notices.is_empty()).then(|| notices.join(" "));
        Ok(())
    }

    /// The label of the button that replays the run with what the reader has switched in mid-run.
    pub fn offer_to_switch_from_start(&self) -> Option<&'static str> {
        if !self.is_free_play() {
            return None;
        }
        Some(match &self.late_switches()[..] {
            [] => return None,
            [switch] if switch.spec.protects().is_none() => "Replay with this setting throughout",
            [switch] if switch.value == 0 => "Replay with the rule off throughout",
            [_] => "Replay with the rule on throughout",
            _ => "Replay with these rules throughout",
        })
    }

    /// Replays the reader's other moves, with those switches made at the start.
    pub(crate) fn switch_from_start(&mut self) -> Done {
        if self.offer_to_switch_from_start().is_none() {
            return Ok(());
        }
        let at_start = |LateSwitch { index, value, .. }| Difference::Param { index, value };
        let differences = Vec::from_iter(self.late_switches().into_iter().map(at_start));
        let run = self.session.run.with_same_moves(&differences)?.ok_or(OTHER_NODES)?;

        self.effects.push(Effect::Focus("play".to_owned()));
        self.replay_with(run)
    }

    /// The run without the reader's faults and requests, but with their settings.
    pub(crate) fn run_with_own_settings(&self) -> Result<OpenRun, String> {
        // A link's settings are its sender's, and the link is what Reset goes back to.
        let sent = &self.session.run.scenario.journal;
        let has_set = self.session.run.own_settings().iter().any(|entry| !sent.contains(entry));
        if has_set && self.has_free_setup() {
            self.session.run.with_setup(self.session.run.own_setup())
        } else {
            self.session.run.reset()
        }
    }

    /// Goes back to the run as the lesson or the catalog gives it.
    pub(crate) fn restore_preset(&mut self) -> Done {
        let run = match self.base_run() {
            Some(run) => run?,
            None => self.plain(self.session.run.scenario.algorithm)?,
        };
        self.restart_with(run)
    }

    /// The lesson's run that the open one began as. A section's run stays that section's.
    pub(super) fn base_run(&self) -> Option<Result<OpenRun, String>> {
        let source = &self.session.run.source;
        let opened_by = if source.is_section() { OpenedBy::Section } else { OpenedBy::Page };
        let run = self.named(source.base_name()?);
        Some(run.map(|run| run.opened_by(opened_by)))
    }

    /// Opens a run that has the reader's moves. Time stays stopped if they had stopped it.
    pub(super) fn replay_with(&mut self, run: OpenRun) -> Done {
        let was_paused = self.session.player.is_paused();
        self.restart_with(run)?;
        if was_paused {
            self.session.player.pause();
        }
        Ok(())
    }

    /// Opens a run at rest in the present view, and keeps the old one if it has been played.
    pub(super) fn restart_with(&mut self, run: OpenRun) -> Done {
        let is_same_cluster = run.scenario.nodes == self.session.run.scenario.nodes;
        let mut next = self.variant(run);
        next.view_state.stage_mode = self.session.view_state.stage_mode;
        next.view_state.selected = self.session.view_state.selected.filter(|_| is_same_cluster);

        let has_started = self.session.run.has_started();
        self.open(next, if has_started { OldRun::Previous } else { OldRun::Dropped })
    }

    /// Opens a run that a tool has made, from which one press leads back.
    pub(crate) fn open_instead(&mut self, run: OpenRun) -> Done {
        self.open(self.variant(run), OldRun::Previous)
    }
}

impl OpenRun {
    /// This run with other settings; `None` if it has no moves to keep, or gets other nodes.
    fn with_same_moves_after(&self, changes: &[Setting]) -> Result<Option<Self>, String> {
        let difference = |change: &Setting| match *change {
            Setting::Param(index, value) => Some(Difference::Param { index, value }),
            Setting::Seed(seed) => Some(Difference::Seed(seed)),
            Setting::Nodes(_) | Setting::Network(..) => None,
        };
        match changes.iter().map(difference).collect::<Option<Vec<_>>>() {
            Some(differences) if self.has_moves_to_replay() => self.with_same_moves(&differences),
            _ => Ok(None),
        }
    }
}

impl Session {
    /// The settings that have to change with this one. The error says why it is refused.
    fn followers_of(&self, setting: Setting) -> Result<Vec<Setting>, String> {
        let timeline = self.run.timeline.borrow();
        let world = timeline.clock().world();
        let mut typed = Settings::new(world.nodes(), world.params().clone());
        let changed = match setting {
            Setting::Nodes(nodes) => {
                typed.nodes = nodes;
                Changed::Size
            }
            Setting::Param(index, value) => {
                typed.params.set(index, value);
                Changed::Param(index)
            }
            Setting::Seed(_) | Setting::Network(..) => return Ok(Vec::new()),
        };

        let mut fitted = typed.clone();
        (world.algorithm().tuning().fit)(&mut fitted, changed)?;

        let nodes = (fitted.nodes != typed.nodes).then_some(Setting::Nodes(fitted.nodes));
        let values = (0..).zip(fitted.params.values().iter().copied());
        let params = values.filter(|(index, value)| typed.params.value(*index) != *value);
        Ok(nodes
            .into_iter()
            .chain(params.map(|(index, value)| Setting::Param(index, value)))
            .collect())
    }

    fn followers_in_words(&self, followers: &[Setting]) -> Option<String> {
        let algorithm = self.run.timeline.borrow().setup().algorithm;
        let in_words = |follower: &Setting| match *follower {
            Setting::Nodes(nodes) => Some(setup_words::cluster(algorithm.tuning().size?, nodes)),
            Setting::Param(index, value) => {
                Some(setup_words::param(algorithm.params().get(usize::from(index))?, value))
            }
            Setting::Seed(_) | Setting::Network(..) => None,
        };
        let parts = Vec::from_iter(followers.iter().filter_map(in_words));
        (!parts.is_empty()).then(|| format!("Also changed, to fit: {}.", parts.join("; ")))
    }

    fn is_live(&self, setting: Setting) -> bool {
        let algorithm = self.run.timeline.borrow().setup().algorithm;
        match setting {
            Setting::Nodes(_) | Setting::Seed(_) => false,
            Setting::Network(..) => true,
            Setting::Param(index, _) => {
                let spec = algorithm.params().get(usize::from(index));
                spec.is_some_and(|spec| algorithm.tuning().is_live(spec))
            }
        }
    }
}

impl Setting {
    /// The intervention that makes it in a running system, if there is one.
    pub fn as_move(self) -> Option<Intervention> {
        match self {
            Setting::Nodes(_) | Setting::Seed(_) => None,
            Setting::Param(index, value) => Some(Intervention::Do(Choice::Param { index, value })),
            Setting::Network(scope, conditions) => {
                Some(Intervention::Network { scope, conditions })
            }
        }
    }
}

/// Deals a new number of nodes out to the setup's regions.
fn spread_over_regions(setup: &mut Scenario) {
    let (Ok(entry), Some(old)) = (setup.entry(), setup.params.regions()) else { return };
    let nodes = placed(entry.algorithm, setup.nodes);
    let count = nodes.min(old.all.len() as u16);
    setup.params.set_regions((count > 1).then(|| old.resized(&Regions::even(nodes, count))));
}

/// A setup with one more setting.
fn with(mut setup: Scenario, setting: &Setting) -> Scenario {
    match (*setting, setting.as_move()) {
        (_, Some(what)) => fold_in(&mut setup, &what),
        (Setting::Seed(seed), _) => setup.seed = seed,
        (Setting::Nodes(nodes), _) => {
            setup.nodes = nodes;
            spread_over_regions(&mut setup);
            // The conditions of single links name nodes that may be gone.
            setup.journal.clear();
        }
        _ => {}
    }
    setup
}

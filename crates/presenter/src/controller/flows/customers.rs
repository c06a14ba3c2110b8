//! Regions and customers: setting them, a fault that repairs itself, and going to a request.

use super::free_play::is_request;
use crate::action::Tab;
use crate::controller::open_run::OpenRun;
use crate::controller::player::Trigger;
use crate::controller::setup::note_for;
use crate::controller::{Controller, Done, error_text};
use crate::customers::regions::{nodes_for, repair_of};
use engine::sim::account::Grade;
use engine::sim::customers::{Leg, Visit};
use engine::sim::timeline::Entry;
use engine::sim::tuning::{Changed, Settings};
use engine::sim::{Choice, Customers, Intervention, Position, Regions, capital};
use lessons::views::Views;
use scenario::customers::visit_in_words;
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

const TITLE: &str = "Customers keep asking";
const NOT_NOW: &str = "Regions and customers belong to free play. Leave this task first.";
const NO_SUCH_SIZE: &str = "This algorithm can't run with that many nodes.";

/// What the page says if the [`HOST`] is missing.
pub const NO_HOST: &str =
    "Regions and customers could not be loaded. Check the connection, and try again.";

/// What carries out the actions on regions and customers.
pub struct Host {
    pub(crate) set_customers: fn(&mut Controller, Option<Customers>) -> Done,
    pub(crate) set_regions: fn(&mut Controller, Option<Regions>) -> Done,
    pub(crate) cause_for: fn(&mut Controller, Vec<Intervention>, u64) -> Done,
    pub(crate) seek_request: fn(&mut Controller, u64) -> Done,
}

/// A browser loads this on first use, so the controller reaches it only through its environment.
pub static HOST: Host = Host {
    set_customers: Controller::set_customers,
    set_regions: Controller::set_regions,
    cause_for: Controller::cause_for,
    seek_request: Controller::seek_request,
};

impl Controller {
    pub(crate) fn host(&self) -> Result<&'static Host, &'static str> {
        self.env.host.ok_or(NO_HOST)
    }

    /// Whether the page offers to replay the run with customers. The opening has no room for that.
    pub fn offers_customers(&self) -> bool {
        let scenario = &self.session.run.scenario;
        let is_store = scenario.entry().is_ok_and(|entry| entry.algorithm.store().is_some());
        is_store
            && scenario.params.customers().is_none()
            && !self.views.is_sandbox
            && self.is_free_play()
            && self.session.comparison.difference().is_none()
            && (self.has_time_passed() || !self.session.own_faults_us().is_empty())
    }

    /// Whether the strip leads to Compare.
    pub fn offers_review(&self) -> bool {
        self.is_free_play()
            && self.session.open_tool() != Some(Tab::Compare)
            && !self.session.run.timeline.borrow().journal().is_empty()
    }

    fn set_customers(&mut self, customers: Option<Customers>) -> Done {
        let mut setup = self.session.run.own_setup();
        let is_turned_on = customers.is_some() && setup.params.customers().is_none();
        setup.params.set_customers(customers);
        if self.views.is_sandbox && self.has_free_setup() {
            // Without customers, the preset's script has to do the asking.
            let name = self.session.run.source.base_name();
            let base = name.and_then(|name| self.as_page_gives(name, customers.is_some()));
            let source = &mut self.session.run.source;
            source.base = base.map(Rc::new).or(source.base.take());
        }
        self.set_places(setup)?;
        // The reader has asked to see them ask.
        if is_turned_on && self.session.open_tool().is_none() {
            self.session.player.unpause();
            match self.session.run.replay {
                Some(_) => self.session.player.start_once_open(),
                None => self.session.player.start(Trigger::Play),
            }
        }
        Ok(())
    }

    fn set_regions(&mut self, regions: Option<Regions>) -> Done {
        let mut setup = self.session.run.own_setup();
        let nodes = match &regions {
            Some(regions) => nodes_for(&regions.sizes(), &setup).ok_or(NO_SUCH_SIZE)?,
            None => setup.nodes,
        };
        if nodes != setup.nodes {
            let mut fitted = Settings::new(nodes, setup.params);
            (self.session.run.timeline.borrow().setup().algorithm.tuning().fit)(
                &mut fitted,
                Changed::Size,
            )?;
            // The conditions of single links name nodes that may be gone.
            setup = Scenario {
                nodes: fitted.nodes,
                params: fitted.params,
                journal: Vec::new(),
                ..setup
            };
        }
        setup.params.set_regions(regions);
        self.set_places(setup)
    }

    /// Starts again with other regions or customers. The reader's moves stay if they hit the same nodes.
    fn set_places(&mut self, setup: Scenario) -> Done {
        self.session.run.revert_controls();
        if !self.has_free_setup() {
            return Err(NOT_NOW.to_owned());
        }
        setup.validate().map_err(|why| why.to_string())?;

        let old = &self.session.run;
        let sizes =
            |scenario: &Scenario| (scenario.nodes, scenario.params.regions().map(Regions::sizes));
        let was_playing = self.session.player.is_playing();
        if sizes(&setup) == sizes(&old.scenario) && old.has_moves_to_replay() {
            self.replay_with(old.with_places_of(&setup)?)?;
        } else {
            self.restart_with(old.with_setup(setup)?)?;
        }
        if was_playing && self.session.run.replay.is_none() {
            self.session.player.start(Trigger::Play);
        }
        Ok(())
    }

    /// Causes faults now, and puts their repairs into the run's script.
    fn cause_for(&mut self, faults: Vec<Intervention>, for_us: u64) -> Done {
        let repairs = Vec::from_iter(faults.iter().filter_map(repair_of));
        let done_before = self.session.run.timeline.borrow().journal().len();
        self.intervene(faults)?;
        if self.session.run.timeline.borrow().journal().len() == done_before {
            return Ok(());
        }

        let at = Position { time_us: self.session.run.now_us() + for_us, after: 0 };
        let added = self.session.run.change(|timeline| {
            let mut script = timeline.script().to_vec();
            let place = script.partition_point(|entry| entry.at <= at);
            script.splice(place..place, repairs.into_iter().map(|what| Entry { at, what }));
            timeline.forget_script();
            timeline.schedule(script)
        });
        added.map_err(error_text)?;
        match self.session.comparison.difference() {
            Some(difference) => self.session.comparison.begin(&self.session.run, difference),
            None => Ok(()),
        }
    }

    /// Goes to the end of a request, and says what it got.
    fn seek_request(&mut self, step: u64) -> Done {
        let timeline = self.session.run.timeline.borrow();
        let mut cells =
            timeline.final_account().into_iter().flat_map(|all| all.strip().rows.iter().flatten());
        let is_wrong = cells.any(|cell| {
            cell.worst.is_some_and(|(grade, at)| (grade, at.step) == (Grade::Wrong, step))
        });
        drop(cells);
        drop(timeline);

        self.seek(|timeline| timeline.seek_step(step + 1))?;
        self.session.player.pause();
        let timeline = self.session.run.timeline.borrow();
        if let Some(Choice::Customer(visit @ Visit { leg: Leg::Ends(ending), .. })) =
            timeline.record().trace.last().and_then(|event| event.choice())
        {
            let loss =
                if is_wrong && ending.is_write { " The store goes on without it." } else { "" };
            let words = capital(&visit_in_words(*visit, timeline.clock().world()));
            self.notice = Some(format!("{words}.{loss}"));
        }
        Ok(())
    }
}

impl OpenRun {
    /// The run as a page gives it. In the sandbox, a store has its usual numbers, and customers in place
    /// of a script.
    pub(crate) fn for_page(self, views: &Views) -> Result<Self, String> {
        let given = &*self.scenario;
        let entry = given.entry().map_err(|why| why.to_string())?;
        let preset = views.presets.iter().find(|preset| preset.scenario == self.source.name);
        // Any other run is there for its script.
        let is_listed = preset.is_some() || self.source.name.is_none();
        if !views.is_sandbox || !is_listed || entry.algorithm.store().is_none() {
            return Ok(self);
        }

        // A lesson's run has numbers that are chosen to be watched, such as a heartbeat every 3 s.
        let usual = Scenario::new(given.topic, given.algorithm, given.seed);
        let mut scenario = Scenario { nodes: given.nodes, ..usual.map_err(|why| why.to_string())? };
        for (index, value) in preset.into_iter().flat_map(|preset| &preset.settings) {
            scenario.params.set(*index, *value);
        }
        scenario.params.set_customers(Some(Customers::default()));

        let mut run = OpenRun { source: self.source, ..Self::new(scenario, TITLE, entry.summary)? };
        run.source.base = Some(Rc::clone(&run.scenario));
        Ok(run)
    }

    /// This run with the regions and customers of another setup, at the same moment. It keeps the
    /// reader's moves, but no requests: with customers on or off, those may find nobody to take them.
    fn with_places_of(&self, setup: &Scenario) -> Result<Self, String> {
        let mut other = (*self.scenario).clone();
        other.params.set_regions(setup.params.regions().cloned());
        other.params.set_customers(setup.params.customers());
        let note = note_for(&other);
        let clean = Self::scripted(&self.as_given(), &other);

        let timeline = self.timeline.borrow();
        let is_switched =
            setup.params.customers().is_some() != self.scenario.params.customers().is_some();
        other.journal.clone_from(&timeline.branch().journal);
        other.journal.retain(|entry| !(is_switched && is_request(&entry.what)));
        other.moment = Bookmark { at: timeline.at(), fingerprint: None };
        Ok(OpenRun {
            scenario: Rc::new(clean),
            source: self.source.after_new_setup(),
            ..Self::new(other, "", note)?
        })
    }
}

//! Free play: the reader breaks a run without a task. The world goes on, and each fault gets its answer.

use super::opening::OldRun;
use crate::controller::extra_work::{self, Clients};
use crate::controller::open_run::opening;
use crate::controller::player::Trigger;
use crate::controller::setup::param_of;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Halt, Place, Session, error_text};
use crate::customers::regions::is_due_repair;
use crate::director::Rest;
use crate::narrator::is_fault;
use engine::sim::free_play::Work;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Intervention, NodeId, Status, Timeline};
use lessons::views::Again;
use scenario::compare::Difference;

const STANDSTILL: &str = "Nothing more can happen in this run. Repair it, or press Reset.";
const IDLE: &str = "Nothing more happens by itself. Press a node, and make a request.";
const SPARED: &str = "The clients leave your value alone. Write again to see what this changes.";

impl Controller {
    /// Whether this is free play on the run that the lesson or a preset opens with, or that such a run
    /// offers at its end, also with another setup.
    pub(crate) fn is_on_opening(&self) -> bool {
        let names = opening(&self.lesson, &self.views).zip(self.session.run.source.origin.as_ref());
        let is_first = names.is_some_and(|(first, origin)| first.id == origin.scenario);
        let is_preset = self.views.presets.iter().any(|preset| self.session.began_as(preset));
        // A link may name a scenario that it does not start from.
        let is_genuine =
            self.session.run.source.base.is_some() || !self.session.run.source.is_shared();
        self.is_free_play() && is_genuine && (is_first || is_preset || self.is_on_offered_run())
    }

    fn is_on_offered_run(&self) -> bool {
        self.session.run.source.base_name().is_some_and(|name| self.views.is_offered(name))
    }

    /// Whether Play has to add work, or start again. The text describes what its own runs do, so
    /// those get more only once they have come to a standstill.
    pub(crate) fn needs_work(&self) -> bool {
        let stands_still = self.is_free_play()
            && self.session.run.source.is_section()
            && self.session.run.timeline.borrow_mut().next_us().is_none();
        // No text describes a run with the reader's setup, or with the algorithm's defaults.
        let is_senders_setup = self.session.run.source.is_shared()
            && self.session.run.source.base.is_some()
            && self.session.run.has_own_setup();
        let is_undescribed =
            self.is_free_play() && (self.session.run.title.is_empty() || is_senders_setup);
        let is_due = self.session.has_run_out() && self.frame_ahead_us().is_none();
        is_due && (self.is_on_opening() || stands_still || is_undescribed)
    }

    /// Whether captions tell what came of faults. A scenario's own faults have its author's captions,
    /// unless the reader has asked for them by taking an offer, or by comparing without one.
    pub(crate) fn answers_faults(&self) -> bool {
        let is_answered = |entry: &Entry| is_fault(&entry.what);
        if let Some(Difference::Without(..)) = self.session.comparison.difference() {
            return true;
        }
        self.is_free_play()
            && (self.is_on_offered_run()
                || self.session.run.readers_moves().iter().any(is_answered))
    }

    /// What the scenario has yet to do and still will after these moves: its requests and settings. A
    /// reader who makes a request takes over from its clients.
    pub(crate) fn surviving_script(&self, moves: &[Intervention]) -> Vec<Entry> {
        if !self.is_free_play() {
            return Vec::new();
        }

        let timeline = self.session.run.timeline.borrow();
        let world = timeline.clock().world();
        let survives = |entry: &&Entry| {
            // A region's fault that was to last for a given time still ends then.
            if world.params().regions().is_some() && is_due_repair(entry, moves, world) {
                return true;
            }
            // The script must not undo what the reader sets.
            let is_setting = param_of(&entry.what)
                .is_some_and(|index| moves.iter().all(|what| param_of(what) != Some(index)));
            (is_setting || is_request(&entry.what))
                && !moves.iter().any(is_request)
                && self.session.run.scenario.journal.contains(entry)
        };
        timeline.script().iter().filter(survives).cloned().collect()
    }

    /// Lets the world go on after these moves. Returns how the run plays, if they get an answer.
    pub(crate) fn go_on_after(
        &mut self,
        moves: &[Intervention],
    ) -> Result<Option<Trigger>, String> {
        if !self.is_free_play() || !moves.iter().any(is_fault) {
            return Ok(None);
        }

        // Most readers pause only to take aim. In the lab, or in a run from the text, they may want a race.
        let is_from_link = self.session.run.source.opened_by == OpenedBy::LessonLink;
        if self.session.player.is_paused() && (self.session.panels.is_lab || is_from_link) {
            return Ok(None);
        }
        // A reader who has chosen to schedule a run by hand keeps it in hand.
        let is_manual = self.session.run.timeline.borrow().clock().is_manual();
        if is_manual && !self.is_on_opening() && !self.session.run.source.is_section() {
            return Ok(None);
        }

        self.session.player.unpause();
        let clients = self.clients();
        let rest_us = self.session.run.head_for_answer(clients).map_err(error_text)?;
        let work = extra_work::next_work(&self.session.run.timeline.borrow());
        if rest_us.is_none() && matches!(work, Work::Requests(_)) && clients == Clients::Careful {
            self.notice = Some(SPARED.to_owned());
        }
        Ok(rest_us.map(|rest_us| Trigger::Move(Rest::AtLimit, rest_us)))
    }

    /// How a run that has just given its answer goes on, if its view wants the reader to see what follows.
    pub(super) fn lingering(&self) -> Option<Trigger> {
        let Trigger::Move(Rest::AtLimit, answer_us) = self.session.player.trigger() else {
            return None;
        };
        let end_us = answer_us + self.session.panels.lingers_us;
        let next_us = self.session.run.timeline.borrow_mut().next_us()?;
        let lingers = next_us <= end_us && !self.session.run.source.is_shared();
        lingers.then_some(Trigger::Move(Rest::AfterAnswer, end_us))
    }

    /// Sees to it that Play has something to show in an opening that has run out.
    pub(crate) fn find_work(&mut self) -> Done {
        let round = extra_work::next_round(&self.session.run.timeline.borrow(), self.clients())
            .map_err(error_text)?;
        self.session.run.add(round).map_err(error_text)?;
        self.session.director.drop_course();
        let next_us = self.session.run.timeline.borrow_mut().next_us();
        let why = if self.clients() == Clients::Busy { STANDSTILL } else { IDLE };
        next_us.map(drop).ok_or_else(|| why.to_owned())
    }

    pub(crate) fn clients(&self) -> Clients {
        if !self.has_extra_requests {
            return Clients::Silent;
        }
        Clients::after(&self.session.run.readers_moves(), &self.session.run.timeline.borrow())
    }

    /// The label of the button that runs it again, if that is on offer.
    pub fn offer_to_run_again(&self) -> Option<&'static str> {
        // A still has Play to show it again, but a fault may have come too late for it.
        let may_repeat = match self.session.frame {
            Some(_) => self.is_free_play() && self.is_changed(),
            None => self.is_on_opening(),
        };
        let is_over = !self.session.player.is_playing()
            && may_repeat
            && self.session.has_run_out()
            && self.session.is_over();
        let is_offered = is_over || self.is_free_play() && self.halt() == Some(Halt::Ended);
        is_offered.then(|| match standing_faults(&self.session.run.timeline.borrow()).len() {
            0 => "Run again",
            1 => "Run again with this fault",
            _ => "Run again with these faults",
        })
    }

    /// The move that the lesson's author offers next, once the reader has watched a run to its end.
    pub fn offer(&self) -> Option<&Again> {
        let offer = self.views.offer_after(self.session.run.source.name.as_ref()?)?;
        let has_ended = self.session.player.has_made_its_point() && self.session.has_run_out()
            || self.offer_to_run_again().is_some()
            || offer.at_us.is_some_and(|at_us| self.session.run.now_us() >= at_us);
        let is_untouched = self.is_free_play() && !self.is_changed();
        (has_ended && is_untouched && self.session.frame.is_none()).then_some(offer)
    }

    pub(crate) fn take_offer(&mut self) -> Done {
        let Some(name) = self.offer().map(|offer| offer.scenario.clone()) else { return Ok(()) };
        let mut next = self.session_at(Place::Scenario(name.clone()), self.named(&name)?);
        next.player.start_once_open();
        self.effects.push(Effect::Focus("play".to_owned()));
        self.open(next, OldRun::Kept)
    }

    /// Play, in a run that is over. It starts again only if that loses nothing of the reader's.
    pub(crate) fn play_again(&mut self) -> Done {
        if self.session.run.readers_moves().is_empty() {
            return self.run_again();
        }
        let button = self.offer_to_run_again().unwrap_or("Reset");
        Err(format!("This run is over. For a new one, press \u{201c}{button}\u{201d}."))
    }

    /// Plays the run from its start, with the nodes down and the links cut that are so now.
    pub(crate) fn run_again(&mut self) -> Done {
        let run = if self.session.run.has_own_settings() {
            self.session.run.with_setup(self.session.run.own_setup())?
        } else {
            self.base_run().unwrap_or_else(|| self.session.run.reset())?
        };
        let mut faults = standing_faults(&self.session.run.timeline.borrow());

        let view_state = self.session.view_state;
        self.open(self.variant(run), OldRun::Dropped)?;
        self.finish_replay()?;
        self.session.view_state = view_state;

        // A scenario may open after some of them.
        let given = standing_faults(&self.session.run.timeline.borrow());
        faults.retain(|fault| !given.contains(fault));
        if !faults.is_empty() {
            return self.intervene(faults.into_iter().map(Intervention::Do).collect());
        }
        if self.session.has_run_out() {
            self.find_work()?;
        }
        self.session.player.start(Trigger::Play);
        Ok(())
    }
}

impl Session {
    /// Whether the run is at its end, and its script has nothing left to do.
    pub(crate) fn has_run_out(&self) -> bool {
        let timeline = self.run.timeline.borrow();
        self.run.replay.is_none()
            && timeline.script().is_empty()
            && timeline.step_count() >= timeline.end().0
    }

    /// Whether an algorithm that decides only once is done, and its last messages have arrived.
    pub(crate) fn is_over(&self) -> bool {
        let timeline = self.run.timeline.borrow();
        let mut flights = timeline.clock().world().in_flight_unordered();
        flights.all(|flight| flight.ends_us == u64::MAX)
            && extra_work::next_work(&timeline) == Work::Over
    }
}

pub(super) fn is_request(what: &Intervention) -> bool {
    matches!(what, Intervention::Do(Choice::Command { .. }))
}

/// The cuts and crashes that have not been repaired.
pub(super) fn standing_faults(run: &Timeline) -> Vec<Choice> {
    let world = run.clock().world();
    let mut faults = Vec::new();
    if !world.groups().is_empty() {
        faults.push(Choice::Partition(world.groups().to_vec()));
    }
    for entry in run.journal() {
        if let Intervention::Do(cut @ Choice::Cut { from, to }) = &entry.what
            && world.is_cut(*from, *to)
            && !faults.contains(cut)
        {
            faults.push(cut.clone());
        }
    }

    let down = (0..world.nodes()).map(NodeId).filter(|node| world.status(*node) == Status::Down);
    faults.extend(down.map(Choice::Crash));
    faults
}

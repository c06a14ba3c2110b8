//! Going from stop to stop of a walkthrough, and handing the run back to the reader.

use super::opening::OldRun;
use crate::action::Walking;
use crate::controller::walkthrough::Walkthrough;
use crate::controller::{Controller, Done, Effect, Overlay, Place, Session};
use std::mem::{replace, take};

impl Controller {
    /// Whether the walkthrough has a stop after this one.
    pub fn can_go_on(&self) -> bool {
        let has_more = self.session.walkthrough().is_some_and(|walk| !walk.is_at_end());
        has_more && self.beat().is_none_or(|beat| beat.onward.is_none())
    }

    /// Whether its stop follows from the one before.
    pub fn can_go_back(&self) -> bool {
        let before = self.session.walkthrough().and_then(|walk| walk.index.checked_sub(1));
        let beat =
            before.and_then(|index| self.beats().get(index)).filter(|_| self.beat().is_some());
        before.is_some() && beat.is_none_or(|beat| beat.onward.is_none())
    }

    pub(crate) fn walk(&mut self, walking: Walking) -> Done {
        let Some(&Walkthrough { index, .. }) = self.session.walkthrough() else { return Ok(()) };
        if self.is_in_story() {
            return self.walk_story(walking);
        }
        if walking == Walking::Next
            && self.story_bet().is_some()
            && let Overlay::Tour { asks: asks @ false, .. } = &mut self.session.overlay
        {
            *asks = true;
            // On a projector, the answer that has the focus looks chosen.
            let focused = if self.is_presenting() { "play" } else { "story-bet" };
            self.effects.push(Effect::Focus(focused.to_owned()));
            return Ok(());
        }

        match walking {
            Walking::Next if self.can_go_on() => self.go_to_stop(index + 1, true),
            Walking::Back if self.can_go_back() => self.go_to_stop(index - 1, false),
            Walking::Next | Walking::Back | Walking::Take(_) => Ok(()),
            Walking::Leave | Walking::Close => self.leave_walkthrough(),
        }
    }

    /// Goes to a stop, playing up to it if `shows_way` and jumping there otherwise.
    fn go_to_stop(&mut self, index: usize, shows_way: bool) -> Done {
        match &self.session.overlay {
            Overlay::Tour { .. } => self.visit_station(index, shows_way),
            Overlay::Why { .. } => self.replay_to(index, shows_way),
            Overlay::Found { walk, .. } => {
                let Some(moment) = walk.stops.get(index).map(|stop| stop.moment()) else {
                    return Ok(());
                };
                self.seek(|timeline| moment.seek(timeline))
            }
            _ => Ok(()),
        }
    }

    fn leave_walkthrough(&mut self) -> Done {
        if self.session.why().is_some() {
            return self.leave_why();
        }
        self.note_leaving();
        self.take_over()
    }

    /// A tour that is left at its end begins again next time.
    pub(super) fn note_leaving(&mut self) {
        if !self.can_go_on() {
            (self.last_station, self.trail) = Default::default();
            self.has_finished_tour |= self.session.tour().is_some();
        }
    }

    /// Hands the run to the reader, if the page leads. What the scenario had yet to do is
    /// dropped, so that from here on only the reader intervenes.
    pub(crate) fn take_over(&mut self) -> Done {
        self.session.end_why();
        self.session.end_decision();
        if self.session.tour().is_none() {
            return Ok(());
        }
        if self.is_in_story() {
            return self.hand_over_story();
        }
        self.session.overlay.lift();

        let Some(run) = self.session.run.without_future() else {
            self.session.show_as_in(&self.views);
            return self.replay();
        };
        let mut next = self.session.followed_by(Place::Elsewhere, run?);
        next.view_state = self.session.view_state;
        next.show_as_in(&self.views);
        if self.session.player.is_paused() {
            next.player.pause();
        }
        self.open(next, OldRun::Dropped)
    }
}

impl Session {
    /// Keeps the walkthrough of a found run at the run's present moment, while its branch is shown.
    pub(crate) fn follow_story(&mut self) {
        if self.leader().is_some() {
            return;
        }
        let Some(story) = self.story().cloned() else {
            if let Overlay::Found { .. } = self.overlay {
                self.overlay.lift();
            }
            return;
        };

        if self.walkthrough().is_none() {
            let beneath = Box::new(take(&mut self.overlay));
            self.overlay = Overlay::Found { walk: story.walkthrough(), beneath };
        }
        let Overlay::Found { walk, .. } = &mut self.overlay else { return };
        let told = story.told(&self.run.timeline.borrow());
        let is_new = replace(&mut walk.index, told) != told;
        if let Some(stop) = walk.stop().filter(|_| is_new && story.is_short()) {
            self.director.allow_reading(&format!("{} {}", stop.say, stop.means));
        }
    }
}

//! The one sentence under the picture. "Which sentence wins" in `docs/playground.md` has the order.

use crate::action::SPEED_AUTO;
use crate::controller::authors::is_extra_request;
use crate::controller::experiment::Cause;
use crate::controller::{Controller, Session};
use crate::moment::Moment;
use crate::narrator::caption;
use crate::narrator::is_fault;
use crate::narrator::{Record, Sentence, What};
use engine::sim::Timeline;
use engine::sim::timeline::Entry;
use lessons::Caption;

/// A sentence that is still being read becomes earlier only after news at so many instants.
const NEWS_WHILE_READING: usize = 3;

impl Controller {
    /// Lets the director choose the key moments of what has happened without a plan.
    pub(crate) fn look_back(&mut self) {
        if self.session.leader().is_none() {
            let brief = self.brief();
            self.session.director.look_back(&self.session.run.timeline.borrow(), &brief);
        }
    }

    /// Updates the sentence. A directed run goes from one key moment to the next. A reader who steps, seeks,
    /// or chooses the speed gets the latest news.
    pub(crate) fn tell(&mut self, cause: Cause) {
        self.tell_of_other();
        if cause != Cause::Frame || !self.session.player.is_playing() {
            self.look_back();
        }

        if self.session.is_directed(cause) {
            self.tell_next_key_moment();
        } else {
            self.tell_of_present(cause);
        }
    }

    /// Only a newer key moment replaces the sentence.
    fn tell_next_key_moment(&mut self) {
        let key = self
            .session
            .last_key_moment()
            .filter(|key| Some(key.moment()) > self.session.told_until());
        if key.is_some() {
            self.replace_sentence(key, Cause::Frame, true);
        } else if self.session.is_sentence_spent(&self.lesson.captions) {
            self.session.run.said = self.session.run.said.take().map(Sentence::outdated);
        }
    }

    /// A key moment at this very instant wins over the latest news.
    fn tell_of_present(&mut self, cause: Cause) {
        let key =
            self.session.last_key_moment().filter(|key| key.time_us() == self.session.run.now_us());
        let allows_reading = key.is_some() && self.session.walkthrough().is_none();

        // The director knows only the reader's run. Its words would make two equal runs read differently.
        let said = if key.is_some() && self.session.comparison.difference().is_none() {
            key
        } else {
            self.latest_news(&self.session.run.timeline.borrow())
        };
        self.replace_sentence(said, cause, allows_reading);
    }

    /// With `allows_reading`, the director leaves time to read a sentence that is new.
    fn replace_sentence(&mut self, said: Option<Sentence>, cause: Cause, allows_reading: bool) {
        let said = said.map(|said| self.without_secret(self.senders_answer(&said).unwrap_or(said)));
        if let Some(new) = said.as_ref().filter(|_| said != self.session.run.said) {
            if allows_reading {
                self.session.director.allow_reading(&new.say);
                if self.session.tells_amount(new) {
                    let headline = caption::headline(&self.session.run.timeline.borrow());
                    self.session.director.note_headline(headline);
                }
            }
            if new.is_highlight && !self.env.reduces_motion {
                self.session.director.slow_down();
            }
            // A notice stands in the sentence's place until there is something newer to say.
            if cause == Cause::Frame {
                self.notice = None;
            }
        }
        self.session.run.said = said;
    }

    /// The answer that a link's sender read in place of this routine sentence, while the run lingered.
    fn senders_answer(&self, said: &Sentence) -> Option<Sentence> {
        let run = &self.session.run;
        if !run.source.is_shared() || said.is_highlight || said.record.is_harm() {
            return None;
        }
        let timeline = run.timeline.borrow();
        let answer = self.latest_answer(&timeline).filter(|it| self.session.lingers_after(it))?;
        let is_last = run.readers_moves().last()?.at.time_us <= answer.moment.time_us;
        answer.captioned(&timeline, &[]).filter(|_| is_last)
    }

    /// Updates the sentence of the other run in a comparison.
    pub(crate) fn tell_of_other(&mut self) {
        let Some(split) = self.session.comparison.split(&self.session.run) else { return };
        let said = self.latest_news(&split.there.timeline());
        self.session.comparison.say(said.map(|said| self.without_secret(said)));
    }

    fn without_secret(&self, said: Sentence) -> Sentence {
        if self.is_secret() { caption::without_cause(said) } else { said }
    }

    /// Whether an answer or a refusal has come due, which can happen between two steps.
    pub(crate) fn has_untold_news(&self) -> bool {
        let latest = self.latest_answer(&self.session.run.timeline.borrow());
        latest.map(|answer| answer.moment) > self.session.told_until()
    }

    /// After a jump past the answer to a fault, that answer says more than the latest routine caption.
    pub(crate) fn tell_answer_since(&mut self, from_us: u64) {
        let is_routine = |said: &Sentence| said.record.fact().is_some() && !said.is_highlight;
        if !self.session.run.said.as_ref().is_some_and(is_routine) {
            return;
        }
        let timeline = self.session.run.timeline.borrow();
        let answer = self.latest_answer(&timeline).filter(|answer| answer.moment.time_us > from_us);
        if let Some(answer) = answer.and_then(|answer| answer.captioned(&timeline, &[])) {
            self.session.run.said = Some(answer.outdated());
        }
    }

    fn latest_answer(&self, timeline: &Timeline) -> Option<Record> {
        Record::of_free_play(timeline, self.answers_faults()).max_by_key(|record| record.moment)
    }

    /// Each step may overrule the one before it.
    fn latest_news(&self, timeline: &Timeline) -> Option<Sentence> {
        let said = self.harm_or_caption(timeline);
        let said = self.unless_answered(said, timeline);
        let said = self.session.unless_changed(said, timeline);
        // The text is about what is to come, and the note says that.
        let is_prelude = |said: &Sentence| {
            let is_past = said.time_us() < self.session.run.opened_us();
            is_past && !said.record.is_harm() && self.awaits_play()
        };
        said.filter(|said| !self.session.yields_to_note(said) && !is_prelude(said))
    }

    fn harm_or_caption(&self, timeline: &Timeline) -> Option<Sentence> {
        if self.is_outage() {
            // The promise is already broken, and what matters is what happens next.
            return caption::news(timeline, &self.lesson.captions);
        }
        caption::latest(timeline, &self.lesson.captions)
    }

    /// The answer to a fault wins unless it is older: at one instant, it says more than any caption.
    fn unless_answered(&self, said: Option<Sentence>, timeline: &Timeline) -> Option<Sentence> {
        let answer = self
            .latest_answer(timeline)
            .filter(|answer| Some(answer.moment.time_us) >= said.as_ref().map(Sentence::time_us));
        answer.and_then(|answer| answer.captioned(timeline, &[])).or(said)
    }
}

impl Session {
    /// The key moments of the run, as far as it has been played. A node knows of none.
    pub fn key_moments(&self) -> &[Sentence] {
        if self.local_viewer.is_some() {
            return &[];
        }
        self.director.moments(Moment::end(&self.run.timeline.borrow()))
    }

    /// How many extra requests the clients have made between the reader's last fault and the sentence.
    pub fn extra_requests(&self) -> u64 {
        let Some(said) = &self.run.said else { return 0 };
        let timeline = self.run.timeline.borrow();
        let journal = timeline.journal();
        let last_fault = journal.iter().rposition(|entry| is_fault(&entry.what));
        let since = last_fault.map_or(&[][..], |place| &journal[place..]);

        let is_told =
            |entry: &&Entry| is_extra_request(&entry.what) && entry.at.time_us <= said.time_us();
        since.iter().filter(is_told).count() as u64
    }

    /// Whether the run plays forward at the director's pace.
    fn is_directed(&self, cause: Cause) -> bool {
        let now = Moment::now(&self.run.timeline.borrow());
        cause == Cause::Frame
            && self.view_state.speed == SPEED_AUTO
            && self.told_until() <= Some(now)
            && self.comparison.difference().is_none()
            && self.walkthrough().is_none()
            && !self.plays_in_real_time()
    }

    fn last_key_moment(&self) -> Option<Sentence> {
        self.director.moments(Moment::now(&self.run.timeline.borrow())).last().cloned()
    }

    fn told_until(&self) -> Option<Moment> {
        self.run.said.as_ref().map(Sentence::moment)
    }

    fn lingers_after(&self, record: &Record) -> bool {
        matches!(record.what, What::Consequence(_))
            && self.run.now_us() <= record.moment.time_us + 1 + self.panels.lingers_us
    }

    /// Whether a sentence answers a fault in a run whose numbers keep moving.
    fn tells_amount(&self, said: &Sentence) -> bool {
        matches!(said.record.what, What::Consequence(_)) && self.panels.lasts_us.is_some()
    }

    /// Whether the picture has moved on from the sentence. A harm stays news.
    fn is_sentence_spent(&self, captions: &[Caption]) -> bool {
        let Some(said) = self.run.said.as_ref().filter(|said| !said.is_outdated()) else {
            return false;
        };
        // An answer tells of what follows it, unless that is an amount, whose numbers move on.
        let lingers = self.lingers_after(&said.record) && self.panels.lasts_us.is_none();
        if lingers || said.record.is_harm() {
            return false;
        }

        let timeline = self.run.timeline.borrow();
        if self.player.is_playing() && self.director.is_reading() {
            let then = self.director.headline_of_sentence().filter(|_| self.tells_amount(said));
            return then.is_some_and(|then| caption::headline(&timeline).as_ref() != Some(then))
                || said.record.is_overtaken(NEWS_WHILE_READING, &timeline, captions);
        }
        said.record.has_ended(&timeline) || said.record.is_overtaken(1, &timeline, captions)
    }

    /// A later change to a node, the network, or a setting wins over all but a broken promise.
    fn unless_changed(&self, said: Option<Sentence>, timeline: &Timeline) -> Option<Sentence> {
        let given = self.run.given_entries(said.is_some(), self.panels.hides_network);
        caption::unless_outdated(said, timeline, given)
    }

    /// A scenario's note says more than outdated news from before it opened.
    fn yields_to_note(&self, said: &Sentence) -> bool {
        said.is_outdated()
            && self.run.source.name.is_some()
            && said.time_us() <= self.run.opened_us()
    }
}

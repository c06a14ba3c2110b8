//! The playground's logic, without a page: an [`Input`] goes in, the state changes, and [`Effect`]s
//! come out. Each part keeps its own state and knows nothing of the controller; `flows` ties them together.

pub mod account;
pub mod achievement;
mod alternative;
pub mod caption;
mod challenge;
mod chances;
pub mod comparison;
mod cue;
pub mod decision;
mod deed_words;
pub mod director;
mod effect;
pub mod encore;
pub mod experiment;
mod flows;
mod kept;
pub mod moment;
pub mod narrator;
pub mod open_run;
mod player;
pub mod promise;
mod replay;
pub mod search;
mod setup;
mod setup_words;
pub mod showing;
pub mod story;
pub mod teach;
pub mod walkthrough;
pub mod why;

pub use effect::{Effect, Input, Worker};
pub use flows::following::{OwnPassage, Passage};
pub use flows::hosting::Hosted;
pub use flows::moves::MovePlace;
pub use flows::receiving::Recap;
pub use flows::terms::Terms;
pub use flows::why::{EXPLAINER, Explainer, NOT_LOADED};
pub use kept::{Kept, KeptRun};
pub use lessons::bet;

use crate::action::{Action, Cue, Dock, Lit, Look, SPEED_AUTO, Sight};
use comparison::{Comparison, in_both};
use decision::{Deciding, Phase};
use director::Director;
use engine::sim::Error;
use experiment::{Attempt, Cause};
use flows::eyes::Eyes;
use flows::own_run::OwnRun;
use flows::resuming::Resuming;
use kept::Aside;
use lessons::objective::Objective;
use lessons::progress::Progress;
use lessons::views::Views;
use lessons::{Experiment, LessonData};
use open_run::OpenRun;
use player::Player;
use promise::Verdict;
use replay::Stopwatch;
use scenario::Scenario;
use scenario::compare::Difference;
use search::Explore;
use showing::Showing;
use std::collections::BTreeMap;
use std::rc::Rc;
use story::Story;
use teach::Teach;
use topics::Topic;
use walkthrough::Walkthrough;

/// A failure is a sentence for the reader.
type Done = Result<(), String>;

/// What is done as soon as the run has been replayed to its opening moment.
#[derive(Default)]
struct OnceOpen {
    searches: bool,
    compares: Option<Difference>,
    plays_until_us: Option<u64>,
    shows_section: bool,
    resumes: Option<Box<Resuming>>,
}

/// The state of a playground.
pub struct Controller {
    /// The lesson around it.
    pub lesson: Rc<LessonData>,
    /// The algorithms that it runs.
    pub topic: &'static Topic,
    /// The reader's progress in the lesson.
    pub progress: Progress,
    /// The experiments whose bet the reader has passed over during this visit.
    pub skipped_bets: Vec<String>,
    /// The experiments whose bet a run has decided during this visit.
    decided_bets: Vec<String>,
    /// The bets of the audience, by experiment; `None` outside presentation mode.
    audience_bets: Option<BTreeMap<String, u8>>,
    /// Whether the reader wants as little motion as possible.
    pub is_still: bool,
    /// Whether the clients make extra requests in free play.
    pub asks_again: bool,
    /// What a replay is sliced by. Until the page sets it, each is done in one piece.
    pub stopwatch: Stopwatch,
    /// The open run.
    pub run: OpenRun,
    /// What the reader points at. It also tells the views whether time passes.
    pub look: Look,
    /// The picture and the tabs.
    pub showing: Showing,
    /// The experiment under way.
    pub attempt: Option<Attempt>,
    /// The choice that the reader makes in a node's place, once it has come up in that experiment.
    pub deciding: Option<Deciding>,
    /// The index of the station at which the tour is, or was left.
    last_station: usize,
    /// The search.
    pub explore: Rc<Explore>,
    /// The runs beside the reader's.
    pub comparison: Comparison,
    /// The extras to include when the run is shared.
    pub teach: Rc<Teach>,
    /// Something to tell the reader that is not part of the run.
    pub notice: Option<String>,
    /// What the page has supplied in place of a lesson's runs.
    pub hosted: Option<Rc<Hosted>>,
    /// What answers "Why?". In a browser, the page sets it once it has loaded.
    pub explainer: Option<&'static Explainer>,
    /// What earns each of the lesson's experiments, in their order.
    objectives: Vec<Rc<Objective>>,
    /// How the lesson shows and accompanies its runs.
    pub views: Rc<Views>,
    director: Director,
    eyes: Option<Eyes>,
    player: Player,
    story: Option<Rc<Story>>,
    once_open: OnceOpen,
    /// Whether this visit to the lesson has been recorded.
    is_visited: bool,
    /// Whether the page's address names a preset.
    is_preset_addressed: bool,
    /// What the page's address has opened: a run, and the difference of the one beside it.
    addressed: (Rc<Scenario>, Option<Difference>),
    /// The passage to which the reader has scrolled while the run was playing.
    waiting_passage: Option<Passage>,
    /// The last run of the reader's that the text or a setting has replaced.
    aside: Option<Aside>,
    /// That run itself. After a reload it is gone, and is replayed on request.
    aside_run: Option<Box<OwnRun>>,
    effects: Vec<Effect>,
}

fn told(error: Error) -> String {
    error.to_string()
}

impl Controller {
    /// A playground with the lesson's first run, or else its first algorithm.
    pub fn new(
        lesson: Rc<LessonData>,
        views: Rc<Views>,
        topic: &'static Topic,
    ) -> Result<Self, String> {
        let run = OpenRun::first(&lesson, topic)?;
        let mut controller = Controller {
            // A lesson without experiments has nothing to resume, and an outage is not on the path.
            is_visited: lesson.experiments.is_empty() || !views.beats.is_empty(),
            objectives: experiment::objectives(&lesson, &views),
            lesson,
            topic,
            progress: Progress::default(),
            skipped_bets: Vec::new(),
            decided_bets: Vec::new(),
            audience_bets: None,
            is_still: false,
            asks_again: true,
            stopwatch: || 0.0,
            addressed: (Rc::clone(&run.scenario), None),
            run,
            look: Look { speed: SPEED_AUTO, ..Look::default() },
            showing: Showing::default(),
            attempt: None,
            deciding: None,
            last_station: 0,
            explore: Rc::default(),
            comparison: Comparison::default(),
            teach: Rc::default(),
            notice: None,
            hosted: None,
            #[cfg(target_arch = "wasm32")]
            explainer: None,
            #[cfg(not(target_arch = "wasm32"))]
            explainer: Some(&EXPLAINER),
            views,
            director: Director::default(),
            eyes: None,
            player: Player::default(),
            story: None,
            once_open: OnceOpen::default(),
            is_preset_addressed: false,
            waiting_passage: None,
            aside: None,
            aside_run: None,
            effects: Vec::new(),
        };
        controller.show_run();
        controller.conceal();
        controller.replay()?;
        Ok(controller)
    }

    /// Takes in what has happened, and returns what the page has to do besides drawing the state.
    pub fn handle(&mut self, input: Input) -> Vec<Effect> {
        let done = match input {
            Input::Act(action) => self.take(action),
            Input::Frame(now_ms) => self.frame(now_ms).and_then(|()| self.catch_up_with_text()),
            Input::Address(fragment) => self.follow_address(&fragment),
            Input::Resume(kept, fragment) => self.resume(*kept, &fragment),
            Input::InView(passage, own) => self.follow_text(passage, own),
            Input::ShowThis(name) => self.resume_following(&name),
            Input::Presenting(is_on) => {
                self.set_presenting(is_on);
                Ok(())
            }
            Input::Host(hosted) => self.host(hosted),
            Input::Heard(Worker::Search, news, elapsed_ms) => self.hear_search(news, elapsed_ms),
            Input::Heard(Worker::Count, news, _) => self.hear_count(news),
        };
        if let Err(sentence) = done.and(self.follow_eyes()) {
            self.notice = Some(sentence);
        }
        self.run.note_motion();
        self.follow_story();
        if !self.wants_frames() {
            self.director.rest();
        }
        self.follow_aim();
        self.credit_beat();
        self.credit_search();
        if let Some(attempt) = &mut self.attempt {
            attempt.achievement.go_on();
        }
        self.conceal();
        self.point();
        self.direct();
        self.grow_scale();
        self.look.playing = self.player.is_playing();
        self.look.is_paused = self.player.is_paused();
        std::mem::take(&mut self.effects)
    }

    /// Marks the next move, or dims all but the nodes that the page is talking about.
    fn point(&mut self) {
        let timeline = self.run.timeline.borrow();
        let attempt =
            self.attempt.as_ref().filter(|_| !self.is_bet_open() && self.decision().is_none());
        let attempt = attempt.filter(|_| self.why().is_none());
        let cue = attempt.and_then(|attempt| attempt.cue(&timeline));
        // A drawing that takes the whole stage has its nodes, and nothing else of the network.
        if cue.is_some_and(cue::needs_network) {
            self.look.sight = Sight::Network;
        }
        let cue = cue.map(|cue| match cue {
            Cue::Slider(index, _) if self.showing.picture().is_some() => Cue::Setting(index),
            cue => cue,
        });
        self.look.cue = cue.filter(|_| attempt.is_some_and(|one| one.is_guided(&timeline)));
        if self.player.is_solution() && attempt.is_some_and(|attempt| !attempt.is_reached()) {
            let next = timeline.branch().journal.get(timeline.journal().len());
            let near = next.filter(|next| self.director.is_just_before(next.at.time_us));
            self.look.cue = near.and_then(|next| cue::of(&next.what, &timeline));
        }

        let stop = self.player.walkthrough().and_then(Walkthrough::stop);
        self.look.lit = stop.map_or(Lit::default(), |stop| stop.lit_in(timeline.clock().world()));
        self.look.model = stop.and_then(|stop| stop.model);
    }

    /// What the page is explaining, stop by stop.
    pub fn walkthrough(&self) -> Option<&Walkthrough> {
        self.player.walkthrough()
    }

    /// The decision that the experiment waits at.
    pub fn decision(&self) -> Option<&Deciding> {
        self.deciding.as_ref().filter(|decision| decision.phase != Phase::Over)
    }

    /// Hides what the reader is to find out: the answer to an open bet, and a faulty network.
    fn conceal(&mut self) {
        self.showing.wait_for_bet(self.is_bet_open() || self.is_ahead_of_bet());
        let hides = self.showing.hides_network && !self.showing.is_lab;
        self.run.hides_network = hides;
        self.comparison.other_side().into_iter().for_each(|(run, _)| run.hides_network = hides);
    }

    /// What the picture says of the algorithm's promises.
    pub fn verdict(&self) -> Option<Verdict> {
        if self.eyes.is_some() {
            return None;
        }
        let failing = self.hosted.as_ref().and_then(|hosted| hosted.promise.as_ref());
        let (main, timeline) =
            (failing.or(self.showing.promise.as_ref()), self.run.timeline.borrow());
        let repair = self.attempt.as_ref().and_then(|attempt| {
            Some((attempt.last_setting(&timeline)?.1, attempt.reached.reached_us?))
        });
        let earlier = main.zip(repair).and_then(|(main, at)| promise::earlier(main, &timeline, at));
        let on_call = self.attempt.as_ref().filter(|_| !self.beats().is_empty());
        let restored = || promise::restored(main?, &timeline, on_call?.reached.reached_us?);
        // The promise is about the run, and not about the reader's copy of its history.
        let verdict = earlier.or_else(restored).or_else(|| promise::verdict(main, &timeline));
        let verdict = verdict.map(|verdict| self.qualified(verdict));
        // That something is not promised tells how a bet will end.
        let tells = matches!(verdict, Some(Verdict::NotPromised(_)))
            && (self.is_bet_undecided() || self.is_ahead_of_bet());
        verdict.filter(|_| self.run.edited.is_none() && !tells && !self.is_secret())
    }

    /// Whether there is something to do in the next animation frame.
    pub fn wants_frames(&self) -> bool {
        self.player.is_playing()
            || self.run.opening.is_some()
            || self.comparison.is_catching_up()
            || self.attempt.as_ref().is_some_and(|attempt| attempt.achievement.is_pending())
    }

    /// Whether time in which nothing matters is being wound forward.
    pub fn is_winding(&self) -> bool {
        self.player.is_playing()
            && self.look.speed == SPEED_AUTO
            && self.director.is_winding()
            && self.eyes.is_none()
    }

    /// The experiment under way.
    pub fn experiment(&self) -> Option<(&Experiment, &Attempt)> {
        let attempt = self.attempt.as_ref()?;
        Some((self.lesson.experiments.get(attempt.index)?, attempt))
    }

    /// The steps of the run that a search has found, while the reader is on its branch.
    pub fn story(&self) -> Option<&Rc<Story>> {
        let timeline = self.run.timeline.borrow();
        let branch = timeline.branch();
        // A move after its end stays on its branch, and makes the run the reader's all the same.
        let story = self.story.as_ref()?;
        (story.branch == branch.id && story.journal.len() == branch.journal.len()).then_some(story)
    }

    /// Carries out an action, unless it is the host's business or forbidden.
    fn take(&mut self, action: Action) -> Done {
        if self.chooses(&action) {
            return Ok(());
        }
        self.admit(&action)?;
        self.act(action)
    }

    /// Refuses what the run's puzzle or challenge forbids.
    fn admit(&mut self, action: &Action) -> Done {
        let challenge = self.run.sent.challenge.as_ref();
        let why = self
            .forbids(action)
            .or_else(|| challenge::refuses(challenge?, &self.run.timeline.borrow(), action));
        // A new revision makes edited controls revert to their actual values.
        self.run.edits += u64::from(why.is_some());
        why.map_or(Ok(()), Err)
    }

    fn act(&mut self, action: Action) -> Done {
        let action = self.adapt_to_eyes(action)?;
        let action = self.adapt_to_copy(action)?;
        self.end_aim_at(&action);
        if !matches!(action, Action::Point(_) | Action::Cone(_)) {
            self.showing.is_listing = false;
            self.waiting_passage = None;
            if !std::mem::replace(&mut self.is_visited, true) {
                self.effects.push(Effect::Visit);
            }
        }
        if matches!(
            action,
            Action::Explore(_) | Action::Compare(_) | Action::History(_) | Action::Reset
        ) {
            self.end_why();
        }
        // A notice is about the last thing that the reader tried, and goes with the next.
        if !matches!(action, Action::Point(_) | Action::Menu(None) | Action::Dock(_)) {
            self.notice = None;
        }
        // Another picture may draw other messages.
        if matches!(action, Action::Sight(_) | Action::SwapPicture | Action::Lab(_)) {
            self.director.drop_course();
        }
        match action {
            Action::TogglePlay if self.player.is_playing() => self.act(Action::Pause)?,
            Action::Pause => {
                self.player.pause();
                self.interrupt();
            }
            Action::Interrupt => self.interrupt(),
            Action::NextMoment => self.next_moment()?,
            Action::PreviousMoment => self.previous_moment()?,
            Action::Play | Action::TogglePlay => self.play()?,
            Action::Step => self.step(false)?,
            Action::StepBack => self.step(true)?,
            Action::SeekStep(steps) => self.travel(|timeline| timeline.seek_step(steps))?,
            Action::SeekTime(time_us) => self.travel(|timeline| timeline.seek_time(time_us))?,
            Action::PauseAt(time_us) => self.pause_at(time_us)?,
            Action::Branch(id) => self.travel(|timeline| timeline.switch(id))?,
            Action::Speed(speed) => self.look.speed = speed.min(SPEED_AUTO),
            Action::Point(is_pointing) => self.director.is_pointing = is_pointing,
            Action::Do(intervention) => {
                self.intervene(vec![intervention])?;
                self.close_card();
            }
            Action::DoAll(interventions) => self.intervene(interventions)?,
            Action::Reset => self.reset()?,
            Action::RunAgain => {
                self.effects.push(Effect::Focus("play".to_owned()));
                self.run_again()?;
            }
            Action::WatchFromStart => self.watch_from_start()?,
            Action::BackToOwnRun => self.return_to_own_run()?,
            Action::Algorithm(id) => self.choose_preset(&id)?,
            Action::Set(setting) => self.set(setting)?,
            Action::RestorePreset => self.restore_preset()?,
            Action::AskAgain(asks_again) => self.asks_again = asks_again,
            Action::Open(scenario, title) => {
                self.open_variant(OpenRun::new(*scenario, &title, "")?)?
            }
            Action::OpenNamed(name) => self.open_named(&name)?,
            Action::OpenText(text, source) => self.open_text(&text, source)?,
            Action::StopReplay => self.stop_replay()?,
            Action::Select(selected) => {
                self.look.selected = selected;
                self.comparison
                    .other_side()
                    .into_iter()
                    .for_each(|(_, look)| look.selected = in_both(selected));
            }
            Action::Menu(menu) => self.set_menu(menu),
            Action::Tool(tool) => self.aim(tool)?,
            Action::Cone(step) => self.look.cone = step,
            Action::Tab(tab) => self.open_tab(tab),
            Action::CloseTab => self.close_tool(),
            Action::TallTool(is_tall) => self.showing.is_tool_tall = is_tall,
            Action::SwapPicture => self.look.tab = self.showing.swap(),
            Action::Sight(sight) => self.look.sight = sight,
            Action::Eyes(node) => self.switch_eyes(node),
            Action::Tools(is_open) => self.showing.is_listing = is_open,
            Action::Lab(is_lab) => {
                self.set_lab(is_lab);
                self.effects
                    .extend([Effect::RememberLab(is_lab), Effect::Focus("tools".to_owned())]);
            }
            Action::Escape if self.showing.tool().is_some() => self.close_tool(),
            Action::Escape => self.look.dock = Dock::Bar,
            Action::Dock(dock) => self.look.dock = dock,
            Action::Notice(notice) => self.notice = notice,
            Action::SetUp(id) => self.start_experiment(&id)?,
            Action::Solution(id) => self.play_solution(&id)?,
            Action::Undo => self.undo()?,
            Action::SkipBet(id) => self.skip_bet(id),
            Action::Bet(_, option) if self.beat().is_some() => self.bet_on_story(option)?,
            Action::Bet(id, option) => self.place_bet(id, option)?,
            Action::ShowMe => self.show_me()?,
            Action::Decide(option) => self.decide(option)?,
            Action::Why => self.explain(None)?,
            Action::Ask(question) => self.explain(Some(question))?,
            Action::Answer(id, answer) => {
                self.progress.answers.insert(id, answer);
                self.effects.push(Effect::Save);
            }
            Action::History(history) => {
                (self.run.edited, self.run.edits) = (history, self.run.edits + 1);
                self.changed(Cause::Deed);
            }
            Action::Explore(exploring) => self.explore(exploring)?,
            Action::Tour => self.begin_tour_at(self.last_station)?,
            Action::Walk(walking) => self.walk(walking)?,
            Action::Compare(comparing) => self.compare(comparing)?,
            Action::OnOther(action) => self.act_on_other(*action)?,
            Action::Teach(teaching) => Rc::make_mut(&mut self.teach).hear(teaching, &self.lesson),
            Action::CloseNote => {
                self.run.dismiss(|sent| sent.note.clear());
                self.focus_frame();
            }
            Action::LeaveChallenge => {
                self.run.dismiss(|sent| sent.challenge = None);
                self.focus_frame();
                self.notice = Some("You have left the challenge: everything is unlocked. Open its link again to return.".into());
            }
        }
        Ok(())
    }

    /// Shows everything at once, or the lesson's view again.
    pub fn set_lab(&mut self, is_lab: bool) {
        let tool = self.showing.tool();
        self.showing.is_lab = is_lab;
        let own = self.showing.close();
        self.look.tab = tool.filter(|_| is_lab).unwrap_or(own);
        self.conceal();
    }

    /// Moves the focus from a button that is about to go: to Reset, or on a phone to the dock.
    fn focus_frame(&mut self) {
        self.effects.extend(["dock-open", "reset"].map(|id| Effect::Focus(id.to_owned())));
    }

    /// On a phone: fills the screen, so that what the reader asked for is in sight.
    fn raise_dock(&mut self) {
        self.look.dock = Dock::Full;
    }
}

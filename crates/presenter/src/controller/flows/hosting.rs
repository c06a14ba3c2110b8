//! Running an algorithm that the page around the playground supplies, and may replace at any time.

use crate::action::Tab;
use crate::controller::experiment::Cause;
use crate::controller::open_run::OpenRun;
use crate::controller::search::Explore;
use crate::controller::story::Story;
use crate::controller::{Controller, Done, Terms, told};
use engine::sim::{Error, World};
use lessons::views::Promise;
use scenario::Scenario;
use scenario::challenge::Extras;
use scenario::search::Search;
use std::any::Any;
use std::rc::Rc;

/// A run that the page supplies.
pub struct Hosted {
    /// The run. Its topic replaces the playground's.
    pub scenario: Scenario,
    /// What the title bar calls it.
    pub title: &'static str,
    /// What the caption says at first.
    pub note: &'static str,
    /// If it shows a promise failing: when, in virtual microseconds.
    pub fails_us: Option<u64>,
    /// The steps that lead to that, in order. They are told beside requests and faults.
    pub causes: Vec<u64>,
    /// The promise that fails, which the picture then names throughout.
    pub promise: Option<Promise>,
    /// What is overdue in a world, if anything is.
    pub overdue: fn(&World) -> Option<String>,
    /// What the Explorer is asked at first.
    pub search: Search,
    /// What its algorithm needs to stay alive.
    pub owner: Box<dyn Any>,
    /// Whether it plays as soon as it is open.
    pub plays: bool,
    /// The tools that make no sense for it. A puzzle's follow from its terms.
    pub lacks: &'static [Tab],
    /// What makes it a puzzle.
    pub terms: Option<Terms>,
}

impl Controller {
    pub(crate) fn host(&mut self, hosted: Rc<Hosted>) -> Done {
        let was_playing = self.player.is_playing() && self.story.is_none();
        let tab = self.open_tool();
        self.topic = hosted.scenario.topic;
        self.hosted = Some(Rc::clone(&hosted));
        self.put(OpenRun::new(hosted.scenario.clone(), hosted.title, hosted.note)?);
        self.explore = Rc::new(Explore::given("as in the check", hosted.search.clone()));
        self.comparison = Default::default();
        if hosted.plays {
            self.raise_dock();
        }
        let plays = hosted.plays && !self.is_still;
        if let Some(terms) = &hosted.terms {
            let is_setting = !terms.rules.settings.is_empty();
            return self.pose(terms, tab, plays || (was_playing && is_setting));
        }
        self.show_run();
        let Some(fails_us) = hosted.fails_us else {
            if let Some(tab) = tab.filter(|tab| *tab != Tab::Steps) {
                self.look.tab = self.showing.open(tab);
            }
            if plays || was_playing {
                self.player.start_once_open();
            }
            return self.replay();
        };
        self.story = Some(Rc::new(self.story_of(&hosted, fails_us).map_err(told)?));
        if self.showing.below().is_some() || self.showing.is_lab {
            self.showing.put_below(Tab::Steps);
            self.look.tab = Tab::Steps;
        }
        self.start_story_nodes()?;
        self.play_story();
        self.raise_dock();
        self.changed(Cause::Seek);
        Ok(())
    }

    /// Plays the steps of the first instant that the story doesn't tell. The nodes start in them.
    fn start_story_nodes(&mut self) -> Done {
        let first = self.story.as_ref().and_then(|story| story.lines.first());
        match first.filter(|line| line.time_us() == 0).map(|line| line.record.step()) {
            Some(step) => self.run.change(|timeline| timeline.seek_step(step)).map_err(told),
            None => self.start_nodes(),
        }
    }

    fn story_of(&self, hosted: &Hosted, fails_us: u64) -> Result<Story, Error> {
        let timeline = self.run.timeline.borrow();
        match &self.lesson.captions[..] {
            [] => Story::of_failure(&timeline, fails_us, &hosted.causes, hosted.overdue),
            captions => Story::of_captions(&timeline, fails_us, captions, hosted.overdue),
        }
    }

    /// Makes a puzzle of the run that was just put there. The `tab` of an earlier attempt stays open.
    fn pose(&mut self, terms: &Terms, tab: Option<Tab>, plays: bool) -> Done {
        let challenge = Some(terms.rules.challenge());
        self.run.sent = Rc::new(Extras { challenge, ..Extras::default() });
        self.run.rules = Some(Rc::clone(&terms.rules));
        self.show(Some(&terms.view));
        if let Some(tab) = tab.filter(|tab| terms.offers(*tab)) {
            self.look.tab = self.showing.open(tab);
        }
        if plays {
            self.player.start_once_open();
        }
        self.replay()?;
        terms.attempt.take().map_or(Ok(()), |attempt| self.resume_attempt(&attempt))
    }
}

//! Every core makes its reader choose: which node, when, or how much. A goal that falls to the
//! obvious press, or to a slider at its end, asks for no thought.

use super::Sweep;
use super::moves::{self, Move};
use crate::every_lesson::in_each_lesson;
use crate::page::Page;
use faultline::sim::{Choice, Intervention, ParamKind, ParamSpec, Timeline};

/// How many experiments of a core, after its first, need a choice that can be wrong.
const CHOICES_MIN: usize = 2;

impl Sweep {
    fn spec(&self, index: u16) -> &'static ParamSpec {
        &self.page.session().run.timeline.borrow().setup().algorithm.params()[usize::from(index)]
    }

    /// The flip of the card's setting, if that is its only one and has two positions.
    fn only_switch(&self, all: &[Move]) -> Option<Move> {
        let [index] = self.experiment.controls[..] else { return None };
        let spec = self.spec(index);
        let is_switch = match spec.kind {
            ParamKind::Toggle | ParamKind::Rule(_) => true,
            ParamKind::Choice(options) => options.len() == 2,
            ParamKind::Range { .. } => false,
        };
        let sets_it = |one: &&Move| one.name.starts_with(&format!("{}=", spec.name));
        all.iter().find(sets_it).filter(|_| is_switch).cloned()
    }

    /// A try without a choice that earns the goal: Play, a big button, the only switch, or both of those.
    fn obvious_win(&self) -> Option<String> {
        let start = self.start();
        let all = moves::all(&start, &self.experiment, self.length_us);
        let switch = self.only_switch(&all);
        let presses = moves::presses(&start);

        let mut tries = vec![Vec::new()];
        tries.extend(switch.iter().map(|switch| vec![switch]));
        for button in &presses {
            tries.push(vec![button]);
            tries.extend(switch.iter().map(|switch| vec![switch, button]));
        }

        let wins = |moves: &&Vec<&Move>| {
            let mut run = start.fork();
            moves.iter().all(|one| one.make(&mut run)) && self.earns(run)
        };
        tries.iter().find(wins).map(|moves| moves::row(moves.iter().copied()))
    }

    /// An end of a slider with which the solution still earns the goal, in place of its own value.
    fn extreme_win(&self) -> Option<String> {
        let given = self.page.session().run.scenario.journal.len();
        for (place, entry) in self.solution.journal.iter().enumerate().skip(given) {
            let Intervention::Do(Choice::Param { index, .. }) = entry.what else { continue };
            let spec = self.spec(index);
            let ParamKind::Range { min, max, .. } = spec.kind else { continue };

            let wins = |value: &i64| self.earns(self.solution_with(place, index, *value));
            if let Some(value) = [min, max].into_iter().find(wins) {
                return Some(format!("{}={value}", spec.name));
            }
        }
        None
    }

    /// The solution at its opening, with another setting at a place of its journal.
    fn solution_with(&self, place: usize, index: u16, value: i64) -> Timeline {
        let mut scenario = self.solution.clone();
        scenario.journal[place].what = Intervention::Do(Choice::Param { index, value });
        let mut run = scenario.timeline().unwrap();
        run.seek_time(self.since_us).unwrap();
        run
    }
}

#[test]
#[ignore = "slow: tries other moves in every experiment"]
fn every_core_has_two_choices_that_can_be_wrong_and_no_price_is_won_at_an_extreme() {
    in_each_lesson(|slug| {
        let page = Page::of(slug);
        let Some(core) = &page.views().core else { return Vec::new() };
        let mut complaints = Vec::new();
        let mut choices = 0;
        let mut easy = Vec::new();

        for (id, _) in core.experiments.iter().skip(1) {
            let coaching = page.coaching(id);
            if !coaching.is_open() {
                // Which operation to drag, and where to, is a choice. A search is one press.
                choices += usize::from(page.lesson().experiment(id).unwrap().history.is_some());
                continue;
            }

            let sweep = Sweep::new(slug, id);
            let extreme = sweep.extreme_win();
            // A win that shows two figures claims a trade-off between them.
            if let Some(setting) = extreme.as_ref().filter(|_| coaching.compares.len() > 1) {
                complaints.push(format!("{id}: its setting has a price, and {setting} wins"));
            }
            match extreme.or_else(|| sweep.obvious_win()) {
                Some(way) => easy.push(format!("{id} falls to {way}")),
                None => choices += 1,
            }
        }

        let summary = format!("{choices} experiments need a choice; {}", easy.join("; "));
        println!("{slug}: {summary}");
        complaints.extend((choices < CHOICES_MIN).then_some(summary));
        complaints
    });
}

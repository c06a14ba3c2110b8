//! Stories: every path through each, how a reader comes back to one, and its three endings. The build has
//! checked each sentence's conditions against the runs that it played; here the page must play the same.

use crate::every_lesson::in_each_lesson;
use crate::page::{Page, views, written_story};
use faultline::lessons::path;
use faultline::lessons::story::{Mood, Trail};
use faultline::scenario::link;
use faultline::sim::DisplayNames;
use faultline::topics::TOPICS;
use presenter::action::{Action, Walking};
use presenter::controller::{Effect, Input, TextPart, UsedPart};

/// The longest that a step may play, in real milliseconds.
pub const STEP_MS_MAX: f64 = 12_000.0;

fn at(lesson: &str, trail: &str) -> Page {
    let mut page = Page::of(lesson);
    page.controller.env_mut().reduces_motion = true;
    page.tell(Input::Address(format!("#story={trail}")));
    page
}

fn walk(page: &mut Page, walking: Walking) {
    page.act(Action::Walk(walking));
}

fn at_end(lesson: &str) -> Page {
    let mut page = at(lesson, "");
    while page.can_go_on() {
        walk(&mut page, Walking::Next);
    }
    page
}

fn fingerprint(page: &Page) -> u64 {
    page.session().run.timeline.borrow().clock().world().fingerprint()
}

/// Takes every way from here, and comes back. `ends` has the state of the run at each step.
fn explore(page: &mut Page, ends: &[u64], complaints: &mut Vec<String>) {
    let trail = page.trail().clone();
    let shown = page.story_step().unwrap();
    if !shown.has_arrived || fingerprint(page) != ends[trail.at()] || page.notice().is_some() {
        complaints.push(format!("#story={} shows another run than was checked", trail.text()));
    }
    for position in Vec::from_iter(shown.ways.iter().map(|(position, _)| *position)) {
        walk(page, Walking::Take(position));
        assert_eq!(page.trail().text(), format!("{}{position}", trail.text()));
        explore(page, ends, complaints);
        walk(page, Walking::Back);
        assert_eq!(*page.trail(), trail);
    }
}

fn of_every_path(slug: &str) -> Vec<String> {
    let mut page = at(slug, "");
    if !page.is_in_story() {
        return Vec::new();
    }
    let ends = Vec::from_iter(page.lesson().tour.iter().map(|station| {
        let written = page.lesson().scenarios.iter().find(|run| run.id == station.scenario);
        let link = if station.link.is_empty() { &written.unwrap().link } else { &station.link };
        let mut run = link::decode(link, TOPICS).unwrap().timeline().unwrap();
        run.seek_time(station.at_us).unwrap();
        run.clock().world().fingerprint()
    }));
    let mut complaints = Vec::new();
    explore(&mut page, &ends, &mut complaints);
    complaints
}

#[test]
fn every_path_through_the_first_story_shows_the_runs_that_were_checked() {
    assert_eq!(of_every_path("01"), [""; 0]);
}

#[test]
#[ignore = "slow: replays a run at each step of each path"]
fn every_path_through_every_story_shows_the_runs_that_were_checked() {
    in_each_lesson(of_every_path);
}

#[test]
fn every_lesson_of_the_path_has_a_story_with_people() {
    in_each_lesson(|slug| {
        let lacks = path::find(slug).is_some() && views(slug).story.people.is_empty();
        Vec::from_iter(lacks.then(|| "it has no story.toml".to_owned()))
    });
}

#[test]
fn a_sentence_and_its_ways_wait_for_the_run() {
    let mut page = Page::of("01");
    page.act(Action::Tour);
    assert!(!page.story_step().unwrap().has_arrived);
    walk(&mut page, Walking::Take(0));
    assert_eq!(page.trail().text(), "");

    // Next skips to the end of a step that still plays.
    walk(&mut page, Walking::Next);
    assert!(page.story_step().unwrap().has_arrived && !page.session().view_state.playing);
    assert_eq!(page.trail().text(), "");
}

#[test]
fn a_bet_gets_its_verdict_from_the_run_and_a_presenter_places_none() {
    let story = &views("01").story;
    let bet = Trail::all(story).into_iter().find(|trail| story.steps[trail.at()].is_bet).unwrap();
    let verdict = |walking| {
        let mut page = at("01", bet.text());
        walk(&mut page, walking);
        page.story_step().unwrap().verdict
    };

    let mut verdicts = [0, 1].map(|position| verdict(Walking::Take(position)).unwrap());
    verdicts.sort_unstable();
    assert_eq!(verdicts, [("You called it.", true), ("You lost your bet.", false)]);
    assert_eq!(verdict(Walking::Next), None);

    let mut page = at("01", bet.text());
    walk(&mut page, Walking::Take(1));
    let label = &story.steps[bet.at()].ways[1].label;
    assert_eq!(page.story_step().unwrap().taken, Some(format!("Your bet: {label}")));
}

#[test]
fn an_option_that_was_tried_is_not_offered_again_and_the_other_starts_again() {
    let story = &views("01").story;
    let is_choice =
        |trail: &Trail| !story.steps[trail.at()].asks() && trail.offered(story).len() > 1;
    let mut page = at("01", Trail::all(story).into_iter().find(is_choice).unwrap().text());
    let options = Vec::from_iter(page.story_step().unwrap().ways.iter().map(|(_, way)| way.to));

    let mut seen = vec![page.trail().at()];
    let mut restarts = 0;
    while page.can_go_on() {
        walk(&mut page, Walking::Next);
        assert!(!seen.contains(&page.trail().at()));
        seen.push(page.trail().at());
        restarts += usize::from(page.story_step().unwrap().starts_again);
    }
    assert!(options.iter().all(|option| seen.contains(option)) && restarts > 0);
}

#[test]
fn a_person_is_wronged_only_once_the_run_has_wronged_them() {
    in_each_lesson(|slug| {
        let Some(written) = written_story(slug) else { return Vec::new() };
        let page = Page::of(slug);
        let mut complaints = Vec::new();
        let mut count = 0;
        for (index, station) in page.lesson().tour.iter().enumerate() {
            let step = &views(slug).story.steps[index];
            for cue in written.cues[index].iter().filter(|cue| cue.line.mood == Mood::Wronged) {
                let shown = step.lines.iter().rfind(|line| line.say == cue.line.say).unwrap();
                let names = views(slug).names.iter().find(|(id, _)| *id == station.scenario);
                let mut run = link::decode(&station.link, TOPICS).unwrap().timeline().unwrap();
                run.show_names(names.map_or(DisplayNames::NONE, |(_, names)| *names));
                run.seek_time(shown.from_us).unwrap();

                count += 1;
                if !cue.checks.last().unwrap().holds(&run, cue.since_us) {
                    complaints.push(format!("“{}” comes before its condition", shown.say));
                }
            }
        }
        assert_ne!(count, 0, "{slug}");
        complaints
    });
}

#[test]
fn a_reload_keeps_the_step_and_a_later_visit_goes_on_from_the_farthest() {
    let mut page = at("01", "");
    (0..3).for_each(|_| walk(&mut page, Walking::Next));
    let farthest = page.trail().clone();
    walk(&mut page, Walking::Back);
    let kept = page.keep().unwrap();
    assert_eq!(kept.fragment(), Some(format!("#story={}", page.trail().text())));
    assert!(page.effects.contains(&Effect::Save) && page.keep_places().iter().next().is_none());

    let mut reloaded = Page::of("01");
    reloaded.tell(Input::Resume(Box::new(kept), "#story".to_owned()));
    assert_eq!((reloaded.trail(), fingerprint(&reloaded)), (page.trail(), fingerprint(&page)));

    for address in ["#story", "#tour"] {
        let mut later = Page::of("01");
        *later.controller.progress_mut() = page.progress().clone();
        later.tell(Input::Address(address.to_owned()));
        assert_eq!(*later.trail(), farthest);
    }
}

#[test]
fn a_trail_that_leads_nowhere_opens_as_far_as_it_does() {
    assert_eq!(at("01", "07é0").trail().text(), "0");
    assert_eq!(at("01", "é").trail().text(), "");
}

#[test]
fn a_story_is_done_at_its_end_and_reaches_no_goal() {
    let progress = at_end("01").progress().clone();
    assert!(progress.story.done && progress.story.trail.is_empty());
    assert!(!progress.has_begun_lesson());
}

#[test]
fn free_play_goes_on_with_the_very_run_whose_moves_are_the_readers() {
    in_each_lesson(|slug| {
        if views(slug).story.people.is_empty() {
            return Vec::new();
        }
        let mut page = at_end(slug);
        let last = (fingerprint(&page), page.session().run.now_us());
        walk(&mut page, Walking::Leave);

        let run = &page.session().run;
        let is_same = (fingerprint(&page), run.now_us()) == last && page.notice().is_none();
        let is_free = page.has_free_setup() && run.trimming.is_none();
        let is_kept = page.keep().unwrap().fragment().is_some_and(|it| it.starts_with("#s="));
        let is_right = is_same && is_free && is_kept;
        Vec::from_iter(
            (!is_right).then(|| format!("same {is_same}, free {is_free}, kept {is_kept}")),
        )
    });
}

#[test]
fn a_story_stays_while_the_text_scrolls_and_gives_it_its_run_back() {
    let opening = Page::of("01").followed_run().map(str::to_owned);
    let ways_out = [
        Input::Act(Action::Walk(Walking::Close)),
        Input::Act(Action::Escape),
        Input::Address(String::new()),
    ];
    for way_out in ways_out {
        let mut page = at_end("01");
        page.tell(Input::InView(TextPart::Opening, UsedPart::Left));
        assert!(page.is_in_story());

        page.tell(way_out);
        assert_eq!(page.followed_run(), opening.as_deref());
        assert_eq!(page.keep().unwrap().fragment(), None);
    }
}

#[test]
fn a_tour_is_a_story_that_is_only_watched() {
    let mut page = at("25", "");
    let stations = page.lesson().tour.clone();
    for (index, station) in stations.iter().enumerate() {
        let shown = page.story_step().unwrap();
        assert_eq!((shown.say, shown.number), (station.say.as_str(), index));
        assert_eq!(shown.ways.len(), usize::from(index + 1 < stations.len()));
        walk(&mut page, Walking::Next);
    }
}

//! A design's runs, as the playground needs them.

use crate::lessons::views::{Promise, View, Views};
use crate::lessons::{LessonData, ScenarioData};
use crate::scenario::{Bookmark, Scenario, link};
use design::check::Failure;
use design::{Brief, Design, PROMISE, TOPIC};
use presenter::action::Tab;
use presenter::controller::Hosted;

/// The page has its own editor, check, and link.
const LACKS: &[Tab] = &[Tab::Rules, Tab::Explore, Tab::Compare, Tab::Settings, Tab::Share];

/// What the playground starts with.
pub fn lesson(brief: &Brief) -> (LessonData, Views) {
    let first = ScenarioData {
        id: "start".to_owned(),
        title: String::new(),
        note: String::new(),
        link: brief.spec.link(&brief.start),
    };
    let lesson = LessonData {
        number: TOPIC.number,
        slug: brief.slug(),
        scenarios: vec![first],
        captions: design::captions(),
        ..LessonData::default()
    };

    let mut promise = Promise::default();
    promise.broken_by = format!("broken:{PROMISE}");
    promise.holds.clone_from(&brief.holds);
    promise.broken.clone_from(&brief.broken);
    let mut view = View::default();
    view.promise = Some(promise);
    let mut views = Views::default();
    views.algorithms.push(view);
    (lesson, views)
}

pub fn good_day(brief: &Brief, design: &Design) -> Hosted {
    let note =
        "Press Play to watch these steps on a good day. \u{201c}Check\u{201d} looks for a bad one.";
    hosted(brief.spec.good_day(design), "A good day", note)
}

pub fn rush(brief: &Brief, design: &Design) -> Option<Hosted> {
    let note = "A crowd reads faster than the database can serve it.";
    Some(hosted(brief.spec.rush(design, 0)?, "The rush", note))
}

pub fn failing(failure: &Failure) -> Option<Hosted> {
    let run = link::decode(&failure.run, std::slice::from_ref(&TOPIC)).ok()?;
    let run = Scenario { moment: Bookmark::default(), ..run };
    Some(Hosted { fails_us: Some(failure.fails_us), ..hosted(run, "A run that breaks it", "") })
}

pub fn rematch(failure: &Failure, design: &Design) -> Option<Hosted> {
    let note =
        "The requests and faults that broke your earlier design, as far as they apply to this one.";
    Some(hosted(design::check::rematch(failure, design)?, "The same bad day", note))
}

fn hosted(scenario: Scenario, title: &'static str, note: &'static str) -> Hosted {
    Hosted {
        scenario,
        title,
        note,
        fails_us: None,
        causes: Vec::new(),
        promise: None,
        overdue: design::owed,
        search: Default::default(),
        owner: Box::new(()),
        plays: false,
        lacks: LACKS,
        terms: None,
    }
}

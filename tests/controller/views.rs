//! What is on screen: as a lesson's `views.toml` says, and as the reader changes it.

use crate::page::{Page, root};
use faultline::lessons::source::mistake::Source;
use faultline::lessons::source::{Lesson, read_lesson, views};
use presenter::action::{Action, Tab};
use presenter::controller::Effect;
use std::sync::LazyLock;

static LESSON: LazyLock<Lesson> =
    LazyLock::new(|| read_lesson(&root(), "12-exactly-once").unwrap());

fn page(text: &str) -> Result<Page, String> {
    let views = views::read(&LESSON, Source { file: "views.toml", text })
        .map_err(|wrong| wrong.to_string())?;
    Ok(Page::with(LESSON.data.clone(), views))
}

const TABLE_FIRST: &str = r#"
[algorithm.idempotency-key]
picture = "Orders and charges"
tabs = ["Timeline", "Rules", "Cost"]
[scenario.with-key]
tabs = ["Events"]
"#;

#[test]
fn a_scenario_inherits_what_it_does_not_name() {
    let mut page = page(TABLE_FIRST).unwrap();
    assert_eq!(page.showing.tabs(), [Tab::Timeline, Tab::Rules, Tab::Cost]);
    page.act(Action::OpenNamed("with-key".to_owned()));
    assert_eq!(
        (page.showing.picture(), page.showing.tabs(), page.look.tab),
        (Some(Tab::Exhibit(0)), vec![Tab::Log], Tab::Log)
    );
}

#[test]
fn an_experiment_shows_the_stage_that_it_needs_and_puts_its_deeds_first() {
    let mut page = page(TABLE_FIRST).unwrap();
    page.act(Action::SetUp("late-receipt".to_owned()));
    assert_eq!((page.showing.picture(), page.look.tab), (None, Tab::Exhibit(0)));
    assert_eq!(*page.run.first, ["hold"]);
}

#[test]
fn a_tool_takes_the_third_tab_until_it_is_closed() {
    let mut page = page(TABLE_FIRST).unwrap();
    page.act(Action::Tab(Tab::Share));
    assert_eq!(
        (page.showing.tabs(), page.look.tab),
        (vec![Tab::Timeline, Tab::Rules, Tab::Share], Tab::Share)
    );
    page.act(Action::CloseTab);
    assert_eq!(
        (page.showing.tabs(), page.look.tab),
        (vec![Tab::Timeline, Tab::Rules, Tab::Cost], Tab::Timeline)
    );
}

#[test]
fn the_stage_and_the_lessons_picture_trade_places() {
    let mut page = page(TABLE_FIRST).unwrap();
    page.act(Action::SwapPicture);
    assert_eq!(
        (page.showing.picture(), page.look.tab, page.showing.tabs().len()),
        (None, Tab::Exhibit(0), 3)
    );
}

#[test]
fn the_lab_shows_the_stage_beside_the_lessons_picture_and_is_remembered() {
    let mut page = page(TABLE_FIRST).unwrap();
    page.act(Action::Lab(true));
    assert_eq!((page.showing.picture(), page.look.tab), (None, Tab::Exhibit(0)));
    assert!(page.effects.contains(&Effect::RememberLab(true)));
}

#[test]
fn a_mistake_in_the_views_is_named_with_its_line() {
    for (text, says) in [
        ("[scenario.with-kee]\n", "views.toml:1: there is no scenario “with-kee”"),
        ("[scenario.with-key]\npicture = \"Rules\"", "views.toml:2: there is no view “Rules”"),
        (
            "[station.1]\ntabs = [\"Cost\", \"Rules\", \"Events\", \"Timeline\"]",
            "views.toml:2: a view has at most 3 tabs",
        ),
        (
            "[experiment.late-receipt]\nactions = [\"sell\"]",
            "views.toml:2: there is no action “sell”",
        ),
        (
            "[algorithm.outbox.promise]\nbroken_by = \"broken:all\"",
            "views.toml:2: there is no condition “broken:all”",
        ),
        ("[algorithm.outbox]\ntab = []", "there is no field “tab”"),
    ] {
        let wrong = page(text).err().unwrap();
        assert!(wrong.contains(says), "{wrong}");
    }
}

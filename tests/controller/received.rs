//! A link tells its recipient what its sender saw.

use crate::coaching::{attempt, begin, play_until};
use crate::page::{Page, root};
use faultline::lessons::LessonData;
use faultline::lessons::path::{self, CAPSTONE};
use faultline::lessons::source::read_shaped;
use faultline::lessons::views::Verdict;
use presenter::action::{Action, Setting};
use presenter::controller::{Input, Reading, TextPart};
use presenter::narrator::caption::headline;

fn link(sender: &Page) -> String {
    sender.session().run.handle().link(String::new(), None).unwrap()
}

fn recipient(sender: &Page) -> Page {
    let mut page = Page::of(&sender.lesson().slug);
    page.tell(Input::Address(format!("#s={}", link(sender))));
    page
}

/// The headline, the verdict, and the picture with what stands under it.
fn sight(page: &Page) -> String {
    let session = page.session();
    let headline = headline(&session.run.timeline.borrow()).filter(|_| !page.hides_headline());
    format!("{:?}", (headline, page.verdict(), session.panels.picture(), session.panels.below()))
}

/// For the pass over all solutions. A search or an edited history is no part of a link.
pub fn agrees_with_its_recipient(sender: &Page) -> Result<(), String> {
    if sender.session().run.edited.is_some() || sender.session().explore.asked.is_some() {
        return Ok(());
    }
    let [sent, received] = [sight(sender), sight(&recipient(sender))];
    if sent == received { Ok(()) } else { Err(format!("sent {sent}, and received {received}")) }
}

fn with_a_helper() -> Page {
    let mut sender = begin("13", "bad-cable");
    sender.act(Action::Set(Setting::Param(sender.param("helpers"), 1)));
    play_until(&mut sender, |page| attempt(page).is_reached());
    sender
}

#[test]
fn a_move_that_cures_is_not_blamed_for_the_breach_before_it() {
    let mut page = recipient(&with_a_helper());
    assert!(matches!(page.verdict(), Some(Verdict::Earlier(_))), "{:?}", page.verdict());
    let words = page.link_summary().unwrap().words.clone();
    assert!(words.ends_with("set to 1. That reaches the experiment’s goal."), "{words}");

    page.watch(2_000.0, |_| false);
    assert!(page.fix().is_none() && !page.is_why_on_picture());
}

#[test]
fn a_card_has_the_settings_of_the_run_that_was_sent_from_it() {
    let page = recipient(&with_a_helper());
    let card = page.lesson().experiments.iter().position(|card| card.id == "bad-cable").unwrap();
    let run = page.settings_of(card).unwrap();
    assert_eq!(run.timeline().clock().world().params().value(page.param("helpers")), 1);
}

#[test]
fn a_link_from_below_a_card_names_that_paragraph() {
    let mut sender = with_a_helper();
    let text_part = TextPart::Card("bad-cable".to_owned());
    sender.read(Reading { heading: "top".to_owned(), paragraph: "p=abc".to_owned(), text_part });
    sender.act(Action::Pause);

    let origin = faultline::scenario::link::origin(&link(&sender)).unwrap();
    assert_eq!([origin.anchor, origin.paragraph], ["experiment-bad-cable", "p=abc"]);
}

#[test]
fn each_link_of_the_closing_design_plays_to_its_failure_in_its_own_words() {
    let (_, shape) = read_shaped(&root(), CAPSTONE.slug).unwrap();
    assert_eq!(shape.loans.len(), 6);
    for loan in &shape.loans {
        let slug = path::owners().find(|stop| stop.number == loan.topic).unwrap().slug;
        let sandbox = Page::of_sandbox(slug);
        let mut lesson = LessonData::clone(sandbox.lesson());
        let mut views = crate::page::views(slug).without_lesson();
        loan.lend(&mut lesson, &mut views);

        let mut page = Page::with(lesson, views);
        assert_eq!(page.session().run.scenario, sandbox.session().run.scenario);
        page.tell(Input::Address(format!("#play={}", loan.frame.id)));
        assert!(page.session().view_state.playing, "{}", loan.frame.id);
        page.watch(60_000.0, |page| !page.session().view_state.playing);

        let run = &page.session().run;
        assert_eq!(run.said.as_ref().map(|said| &said.say), Some(&loan.frame.say));
        assert!(!run.source.is_shared() && !page.session().has_customers());
        let names = run.timeline.borrow().clock().world().names();
        assert!(loan.topic == 21 || names.full(faultline::sim::NodeId(0)) == "zone A");
    }
}

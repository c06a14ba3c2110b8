//! What a reader sees on scrolling back: the run that they left there, however it began.

use crate::keeping::{address, reloaded};
use crate::page::{Page, passage};
use crate::places::{RUN, card, figure, offstage, section, toggle};
use faultline::sim::timeline::Entry;
use presenter::action::{Action, PhoneSheet, Setting};
use presenter::controller::{Effect, Input, Reading, TextPart, UsedPart};

/// What tells the runs on the stage apart.
#[derive(Clone, PartialEq, Debug)]
struct Seen {
    algorithm: u8,
    nodes: u16,
    seed: u64,
    moves: Vec<Entry>,
}

/// A page of lesson 8 with a text, which moves as `assets/following.js` moves it.
struct Reader {
    page: Page,
    at: TextPart,
}

impl Reader {
    fn new() -> Self {
        let mut reader = Reader { page: Page::of("08"), at: TextPart::Opening };
        reader.mark(TextPart::Opening);
        reader
    }

    fn at(text_part: &TextPart) -> Self {
        let mut reader = Reader::new();
        reader.scroll(text_part);
        reader
    }

    fn mark(&mut self, text_part: TextPart) {
        self.at = text_part.clone();
        let reading = Reading { text_part, heading: "at-work".into(), paragraph: "p=1".into() };
        self.page.controller.env_mut().reading = Some(reading);
    }

    fn scroll(&mut self, text_part: &TextPart) {
        self.mark(text_part.clone());
        self.page.tell(Input::InView(text_part.clone(), UsedPart::Left));
    }

    fn reload(&mut self) {
        self.page = reloaded(&self.page);
        self.scroll(&self.at.clone());
    }

    fn go_back(&mut self) {
        self.page.effects.clear();
        self.page.act(Action::BackToOwnRun);
        for effect in self.page.effects.clone() {
            if let Effect::ShowPart(text_part, _) = effect {
                self.mark(text_part);
            }
        }
    }

    fn seen(&self) -> Seen {
        let run = &self.page.session().run;
        Seen {
            algorithm: run.scenario.algorithm,
            nodes: run.scenario.nodes,
            seed: run.scenario.seed,
            moves: run.readers_moves(),
        }
    }
}

/// The address of a run that somebody has made at a part of the text.
fn sent_from(text_part: &TextPart, seed: u64) -> String {
    let mut sender = Reader::at(text_part);
    sender.page.act(Action::Set(Setting::Seed(seed)));
    toggle(&mut sender.page, 1);
    address(&sender.page).unwrap()
}

#[test]
fn after_any_moves_numbers_algorithms_links_taps_and_reloads_each_part_shows_the_run_left_there() {
    // The second part has the opening's scenario. Each preset leads to a passage with another one.
    let parts = [
        TextPart::Opening,
        section("three-elect"),
        section(RUN),
        section("bully-of-four"),
        figure(900_000),
        card("crash"),
        card("two-leaders"),
    ];
    let presets = [("bully", 2), ("textbook-bully", 3)];
    let originals = parts.each_ref().map(|part| Reader::at(part).seen());

    let mut returns = 0;
    for seed in 1..=20_u64 {
        let mut state = seed;
        let mut below = |bound: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) as usize % bound
        };
        let mut reader = Reader::new();
        // For each part, the runs that the reader has had there, the last one last.
        let mut made = vec![Vec::new(); parts.len()];

        for step in 0..50 {
            let here = parts.iter().position(|part| *part == reader.at).unwrap();
            let choice = below(14);
            let what = format!("seed {seed}, step {step}, choice {choice}, at {:?}", reader.at);
            let is_own = match (choice, &parts[here]) {
                (0..=2, _) if reader.page.session().decision().is_none() => {
                    toggle(&mut reader.page, below(3) as u16);
                    reader.page.watch(below(500) as f64, |_| false);
                    true
                }
                (3, _) => {
                    let nodes = if reader.seen().nodes == 6 { 7 } else { 6 };
                    reader.page.act(Action::Set(Setting::Nodes(nodes)));
                    true
                }
                (4, _) => {
                    let (id, leads_to) = presets[below(presets.len())];
                    reader.page.act(Action::Algorithm(id.to_owned()));
                    reader.mark(parts[leads_to].clone());
                    toggle(&mut reader.page, 0);
                    true
                }
                (5, _) => {
                    let from = &parts[below(parts.len())];
                    reader.page.tell(Input::Address(sent_from(from, 100 + step)));
                    reader.mark(from.clone());
                    toggle(&mut reader.page, 2);
                    true
                }
                (6, _) => {
                    reader.page.act(Action::OpenNamed("vote-forgotten".to_owned()));
                    toggle(&mut reader.page, 0);
                    true
                }
                (7, TextPart::Section(id)) => {
                    reader.page.tell(Input::ShowThis(id.clone()));
                    assert_eq!(reader.page.still().map(|frame| &frame.id), Some(id), "{what}");
                    assert!(made[here].is_empty() || reader.page.way_back().is_some(), "{what}");
                    false
                }
                (7, TextPart::Card(id)) => {
                    reader.page.act(Action::OpenCard(id.clone()));
                    true
                }
                (8, _) if reader.page.is_changed() => {
                    let before = (offstage(&reader.page), reader.seen());
                    reader.reload();
                    assert_eq!((offstage(&reader.page), reader.seen()), before, "{what}");
                    false
                }
                (9, _) if reader.page.way_back().is_some_and(|label| label.contains("my")) => {
                    reader.go_back();
                    let there = parts.iter().position(|part| *part == reader.at).unwrap();
                    assert!(made[there].contains(&reader.seen()), "{what}");
                    true
                }
                _ => {
                    let next = (here + 1 + below(parts.len() - 1)) % parts.len();
                    reader.scroll(&parts[next]);
                    assert_eq!(
                        reader.seen(),
                        *made[next].last().unwrap_or(&originals[next]),
                        "{what}"
                    );
                    returns += usize::from(!made[next].is_empty());
                    false
                }
            };
            if is_own {
                let here = parts.iter().position(|part| *part == reader.at).unwrap();
                made[here].push(reader.seen());
            }
        }
    }
    assert!(returns > 100, "{returns}");
}

#[test]
fn a_tap_on_a_still_shows_it_and_one_press_leads_to_the_run_made_there_and_not_to_a_later_one() {
    let mut reader = Reader::at(&section(RUN));
    toggle(&mut reader.page, 0);
    let own = reader.seen();
    reader.scroll(&TextPart::Opening);
    toggle(&mut reader.page, 1);
    reader.scroll(&section(RUN));

    reader.page.tell(Input::ShowThis(passage(RUN)));
    assert_eq!((reader.seen().moves, reader.page.way_back()), (vec![], Some("Back to my run")));
    reader.go_back();
    assert_eq!((reader.seen(), reader.at), (own, section(RUN)));
}

#[test]
fn a_card_has_both_its_try_and_the_run_with_another_number() {
    let mut reader = Reader::at(&card("two-leaders"));
    toggle(&mut reader.page, 1);
    let tried = reader.seen();
    reader.page.act(Action::Set(Setting::Nodes(4)));
    toggle(&mut reader.page, 0);
    let changed = reader.seen();

    assert_eq!(reader.page.way_back(), Some("Back to my earlier run"));
    reader.go_back();
    assert_eq!((reader.seen(), reader.page.experiment().is_some()), (tried, true));
    reader.go_back();
    assert_eq!(reader.seen(), changed);
}

#[test]
fn the_original_of_a_run_from_a_link_is_the_picture_of_its_passage() {
    let mut reader = Reader::new();
    reader.page.tell(Input::Address(sent_from(&section(RUN), 9)));
    reader.mark(section(RUN));
    toggle(&mut reader.page, 2);
    reader.scroll(&TextPart::Opening);
    reader.scroll(&section(RUN));

    reader.page.act(Action::ShowOriginal);
    assert_eq!(reader.page.still().map(|frame| frame.id.clone()), Some(passage(RUN)));
}

#[test]
fn choosing_the_openings_algorithm_leaves_the_openings_run_at_the_top() {
    let mut reader = Reader::new();
    toggle(&mut reader.page, 1);
    let own = reader.seen();
    reader.scroll(&card("crash"));
    reader.page.act(Action::Algorithm("raft".to_owned()));
    assert_eq!(reader.page.session().run.source.name.as_deref(), Some("three-elect"));
    assert_eq!(reader.seen().moves, []);

    reader.mark(section("three-elect"));
    toggle(&mut reader.page, 2);
    reader.scroll(&TextPart::Opening);
    assert_eq!(reader.seen(), own);
}

#[test]
fn a_link_names_its_senders_paragraph_and_their_card_or_figure_or_else_their_passage_and_heading() {
    for (part, names) in [
        (card("two-leaders"), "p=1 experiment-two-leaders a=raft"),
        (figure(900_000), "p=1 picture-900000 a=raft"),
        (section(RUN), "p=1 run=crash-the-leader.opening at-work a=raft"),
        (TextPart::Opening, "p=1 at-work a=raft"),
    ] {
        let mut recipient = Page::of("08");
        recipient.tell(Input::Address(sent_from(&part, 9)));
        let shown = Effect::ShowOrigin(names.split(' ').map(str::to_owned).collect());
        assert!(recipient.effects.contains(&shown), "{names}: {:?}", recipient.effects);
    }
}

#[test]
fn a_damaged_link_opens_the_phones_sheet_to_say_so() {
    let link = sent_from(&section(RUN), 9);
    let mut page = Page::of("08");
    page.tell(Input::Address(link[..link.len() - 8].to_owned()));
    assert!(page.notice().unwrap().contains("cut short"));
    assert_eq!(page.session().view_state.phone_sheet, PhoneSheet::Expanded);
}

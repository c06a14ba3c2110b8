//! Cores, deep dives, moved addresses, and pictures: what the lessons owe, and what a mistake says.

use super::shaped;
use faultline::lessons::path;
use faultline::lessons::source::length::Length;
use faultline::lessons::source::shape::Place;
use faultline::lessons::source::{Block, Draft, moved, read_draft};
use faultline::scenario::link;
use faultline::topics::TOPICS;
use std::fs;
use std::path::Path;

pub const RELEASED: &str = include_str!("../golden/addresses.txt");

#[test]
fn every_released_address_leads_somewhere_and_stored_answers_keep_their_meaning() {
    let broken = shaped().flat_map(|(lesson, shape)| moved::broken(lesson, shape, RELEASED));
    let broken: Vec<String> = broken.collect();
    assert!(broken.is_empty(), "\n{}", broken.join("\n"));
    for line in RELEASED.lines() {
        assert!(line.split(' ').next().and_then(path::stop_in).is_some(), "{line}");
    }
}

#[test]
fn every_core_has_two_pictures_and_those_of_lessons_1_to_21_take_under_ten_hours() {
    let mut minutes = 0;
    for (lesson, shape) in shaped() {
        let (Some(_), slug) = (shape.core_minutes, &lesson.data.slug) else { continue };
        assert!(Length::of(lesson, shape, shape.core(lesson)).pictures >= 2, "{slug}");
        if path::find(slug).is_some_and(|(.., stop)| matches!(stop.number, 1..=21)) {
            minutes += shape.minutes(lesson);
        }
    }
    assert!(minutes < 10 * 60, "{minutes} minutes");
}

#[test]
fn every_core_but_the_exams_has_at_work_before_its_closing_sections() {
    // The format leaves the section optional, so a lesson that is added passes without it.
    let owing = shaped().filter(|(lesson, _)| matches!(lesson.data.number, 1..=23 | 25 | 26));
    let cores: Vec<_> = owing.filter(|(_, shape)| shape.core_minutes.is_some()).collect();
    assert!(!cores.is_empty() || std::env::var_os("FAULTLINE_LESSONS").is_some());
    for (lesson, shape) in cores {
        let slug = &lesson.data.slug;
        let before = shape.sections_in(Place::Core).take_while(|one| one.id != "what-to-remember");
        assert_eq!(before.last().map(|section| &*section.title), Some("At work"), "{slug}");
    }
}

#[test]
fn a_lesson_guides_only_its_first_experiment_and_its_core_explains_each_on_the_readers_run() {
    for (lesson, shape) in shaped() {
        let count = Length::of(lesson, shape, shape.core(lesson)).experiments;
        let all = lesson.data.experiments.iter().zip(&shape.coaching).enumerate();
        for (index, (experiment, coaching)) in all {
            // Neither a deep dive nor an outage guides its first.
            let is_open =
                (index > 0 || lesson.data.slug.contains('/')) && !experiment.goal.is_empty();
            assert_eq!(coaching.is_open(), is_open, "`outcome` of {}", experiment.id);

            // A search that finds nothing has no run to explain, so it has no place in a core.
            // Elsewhere, its "Why?" leads to the card's explanation.
            if experiment.search.as_ref().is_some_and(|search| !search.finds) {
                let is_in_core = shape.core_minutes.is_some() && index < count;
                assert!(!is_in_core, "{} has no run to explain", experiment.id);
                assert!(coaching.why.is_empty(), "{} has `why`, but no run", experiment.id);
                // The attack on an outage's fix has no card: the fix's own text explains it.
                let has_card = !lesson.data.slug.starts_with("outages/");
                assert_eq!(!coaching.moral.is_empty(), has_card, "the moral of {}", experiment.id);
                continue;
            }
            assert!(!coaching.why.is_empty() || index >= count, "{} has no `why`", experiment.id);
        }
    }
}

pub const SLUG: &str = "12-exactly-once";
const START: &str = r#"title = "Start"
note = "A run."
algorithm = "idempotency-key"
nodes = 2
open = "180 ms"
params = { keys = false, every_ms = 0 }
network = { latency = "30 ms" }
do = [{ at = "100 ms", command = { node = 1, name = "buy", amount = 20 } }]
"#;
const END: &str = r#"title = "End"
note = "Its end."
from = "start"
do = [{ at = "185 ms", drop = "0>1 Receipt" }]
"#;
const MOVED: &str = "[moved]\nexperiment-old = \"more\"\n";
const EXPERIMENT: &str = "scenario = \"start\"\nsolution = \"end\"\ngoal = [\"do:drop\"]\n";
const LESSON: &str = r#"+++
description = "A lesson."
hook = "Why?"
core_minutes = 7
scenarios = ["start"]
+++
## First

::: picture lost
scenario = "end"
from = "100 ms"
to = "charged-twice"
[[label]]
on = 0
at = "charged-twice"
say = "Twice <b>"
---
A caption.
:::
@core-a@core-b@core-c
## What to remember

One. Two. Three.

## Which one, when

| a | b |
| --- | --- |
| c | d |

## Check yourself
@question-a@question-b
## Deep dive: More
@deep-d
## Papers

Some.
"#;

/// The lesson above with one replacement, in the first file that has its text. Each test has a `folder` of its own.
pub fn draft(folder: &str, change: (&str, &str)) -> Draft {
    draft_with(folder, &[change])
}

/// The same with several replacements.
pub fn draft_with(folder: &str, changes: &[(&str, &str)]) -> Draft {
    let experiment = |id: &str, core: &str| {
        format!(
            "\n::: experiment {id}\n{core}title = \"Drop\"\n\
             aim = \"Lost.\"\nhint = \"Drop it.\"\n---\nDo it.\n---\nIt happened.\n:::\n"
        )
    };
    let mut text = LESSON.replace("@deep-d", &experiment("d", ""));
    for id in ["a", "b", "c"] {
        let question =
            format!("\n::: question {id}\nWhy?\n\n- [ ] No\n- [x] So\n\nBecause.\n:::\n");
        text = text.replace(&format!("@core-{id}"), &experiment(id, "core = true\n"));
        text = text.replace(&format!("@question-{id}"), &question);
    }
    let mut files = vec![
        ("lesson.md".to_owned(), text),
        ("moved.toml".to_owned(), MOVED.to_owned()),
        ("scenarios/start.toml".to_owned(), START.to_owned()),
        ("scenarios/end.toml".to_owned(), END.to_owned()),
    ];
    for id in ["d", "c", "b", "a"] {
        files.insert(1, (format!("experiments/{id}.toml"), EXPERIMENT.to_owned()));
    }
    for (old, new) in changes {
        let (_, changed) = files.iter_mut().find(|(_, text)| text.contains(old)).expect(old);
        *changed = changed.replacen(old, new, 1);
    }

    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder).join("lessons");
    for (file, text) in files {
        let path = root.join(SLUG).join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    read_draft(&root, SLUG).unwrap_or_else(|mistakes| panic!("{mistakes}"))
}

#[test]
fn a_core_ends_with_its_questions_and_progress_counts_only_the_core() {
    let Draft { lesson, shape, mistakes, .. } = draft("divided", ("", ""));
    assert_eq!(mistakes.to_string(), "");
    let places: Vec<_> = shape.sections.iter().map(|one| (&*one.id, one.place)).skip(3).collect();
    assert_eq!(
        places,
        [("check-yourself", Place::Core), ("more", Place::Dive), ("papers", Place::Appendix)]
    );
    let core = Length::of(&lesson, &shape, shape.core(&lesson));
    // 1 + 4 in the picture, 3 × 6 in experiments, 6 + 7 in the closing sections, 2 + 2 × 4.
    assert_eq!((core.words, core.minutes(), lesson.minutes), (46, 7, 9));
    assert_eq!(shape.outline(&lesson).experiments.len(), 3);
}

#[test]
fn a_core_in_two_halves_may_take_45_minutes_and_each_half_30() {
    let halved = |first: usize, second: usize| {
        let [first, second] = [first, second].map(|words| "word ".repeat(words));
        let text = format!("{first}\n\n## Second half: Later\n\n{second}\n\n## What to remember");
        draft("halved", ("## What to remember", &text))
    };
    let Draft { lesson, shape, mistakes, .. } = halved(2_000, 3_000);
    let [first, second] = shape.halves(&lesson).unwrap();
    assert_eq!((&*shape.sections[1].id, shape.sections[1].blocks.start), ("later", second.start));
    assert_eq!([first, second].map(|half| Length::of(&lesson, &shape, half).minutes()), [16, 17]);
    assert!(mistakes.to_string().contains("set `core_minutes` to 32, or up to 34."), "{mistakes}");

    let said = |first, second| halved(first, second).mistakes.to_string();
    assert!(said(5_200, 0).contains("half of a core takes at most 30 minutes"));
    assert!(said(3_800, 4_400).contains("a core takes at most 45 minutes"));
}

#[test]
fn a_core_has_at_most_one_exercise_which_adds_to_its_minutes() {
    let with = |blocks: &str, heading| draft("exercise", (heading, &format!("{blocks}{heading}")));
    let one = "::: exercise one\n:::\n";
    let Draft { lesson, shape, mistakes, .. } = with(one, "## What to remember");
    assert_eq!(mistakes.to_string(), "");
    assert_eq!((shape.minutes(&lesson), lesson.minutes), (11, 13));

    let two = format!("{one}::: exercise two\n:::\n");
    let said = |blocks, heading| with(blocks, heading).mistakes.to_string();
    assert!(said(&two, "## What to remember").contains("a core has at most one exercise"));
    assert!(said(one, "## Which one, when").contains("no ::: block"));
    assert_eq!(said(&two, "## Papers"), "", "a deep dive may have several");
}

#[test]
fn no_core_has_an_open_listing_or_minutes_for_one() {
    for (lesson, shape) in shaped() {
        let (Some(stated), slug) = (shape.core_minutes, &lesson.data.slug) else { continue };
        let core = Length::of(lesson, shape, shape.core(lesson));
        assert_eq!(core.pseudocode_words, 0, "{slug}");
        assert_eq!(shape.minutes(lesson), stated + 4 * core.exercises, "{slug}");
    }
}

#[test]
fn an_address_that_is_gone_or_whose_options_changed_is_named() {
    let Draft { lesson, shape, .. } = draft("released", ("", ""));
    let broken = |line: &str| moved::broken(&lesson, &shape, &format!("{SLUG} {line}")).concat();
    assert_eq!(["first", "experiment-old", "question-a 2 1"].map(broken), ["", "", ""]);
    assert!(broken("second").contains("#second leads nowhere"));
    assert!(broken("question-a 2 0").contains("have changed"));
}

#[test]
fn a_picture_tells_its_run_and_opens_it_where_it_begins() {
    let Draft { lesson, shape, .. } = draft("told", ("", ""));
    let (block, picture) = &shape.pictures[0];
    let told = picture.told.join("\n");
    for part in ["\n100 ms, Shop: buy 20", "\n185 ms: ", "to Shop is lost", "label: Twice <b>"] {
        assert!(told.contains(part), "{part}:\n{told}");
    }
    let Block::Prose(html) = &lesson.blocks[*block] else { panic!() };
    assert!(html.contains("Twice &lt;b&gt;</text>") && !html.contains("style"), "{html}");
    let text = html.split("#s=").nth(1).unwrap().split('"').next().unwrap();
    assert_eq!(link::decode(text, TOPICS).unwrap().moment.at.time_us, 100_000);
}

#[test]
fn every_mistake_in_a_core_or_a_picture_is_named_with_its_line() {
    let long = "word ".repeat(5_000);
    let diagram =
        "from = \"100 ms\"\nto = \"charged-twice\"\n[[label]]\non = 0\nat = \"charged-twice\"";
    let table = "to = \"2 s\"\nshows = \"Requests\"\n[[label]]\non = \"Shop\"\nat = 2";
    for (old, new, says) in [
        ("core_minutes = 7", "core_minutes = 6", ":4: the core takes 7 minutes (46 words, 3 exp"),
        ("core_minutes = 7", "core_minutes = 10", "set `core_minutes` to 7, or up to 9."),
        ("A caption.", &long, "Cut 244 words"),
        ("core_minutes", "minutes", "a deep dive follows a core"),
        ("hook", "minutes = 3\nhook", ":3: with `core_minutes`"),
        ("core = true\n", "", ":21: this experiment stands in the core"),
        ("experiment d\n", "experiment d\ncore = true\n", "stands after the core"),
        ("Deep dive: More", "More", "begin its heading with"),
        ("## Papers", "## Second half: Papers", "a second half begins once, in the core"),
        ("## Which one, when", "## Which", "a core ends with the sections"),
        ("One. Two. Three.", "One, e.g. this.", "3 to 5 sentences; found 1."),
        ("| --- | --- |\n", "", "needs a table"),
        (
            "= \"more\"",
            "= \"mor\"",
            "moved.toml:2: there is no address “mor”. Did you mean “more”?",
        ),
        ("experiment-old", "first", "moved.toml:2: the lesson still has the address #first"),
        ("to = \"charged-twice\"", "to = \"50 ms\"", ":12: `to` comes before `from`"),
        ("at = \"charged-twice\"", "at = \"9 s\"", ":15: this label is at 9 s"),
        ("[[label]]", "messages = [\"Recipt\"]\n[[label]]", "Did you mean “Receipt”?"),
        ("[[label]]", "lanes = [1]\n[[label]]", "node 0 has no lane"),
        ("Twice <b>", &"w".repeat(90), "too crowded"),
        (
            "goal =",
            "outcome = \"charged-twce\"\ngoal =",
            "a.toml:3: there is no condition “charged-twce”",
        ),
        ("goal =", "why = [{ say = \"So.\" }]\ngoal =", "a.toml:3: `why` needs 2 to 4 stops"),
        ("goal =", "why = [{ say = \"So.\", look = [2] }]\ngoal =", "a node below 2, found 2."),
        (
            "goal =",
            &format!("why = [{{ say = \"{}\" }}]\ngoal =", "so ".repeat(29)),
            "at most 28 words",
        ),
        ("goal =", "compares = [\"nothing\"]\ngoal =", "a.toml:3: there is no row “nothing”"),
        ("goal =", "compares = [\"a\", \"b\", \"c\", \"d\"]\ngoal =", "names 1 to 3 rows"),
        (
            "goal =",
            "rule = { name = \"every_ms\" }\ngoal =",
            "a.toml:3: there is no rule “every_ms”",
        ),
        (
            "goal =",
            "decision = { question = \"?\", because = \".\", options = [] }\ngoal =",
            "two options or more",
        ),
        ("goal =", "why = [{ say = \"So.\", look = 1 }]\ngoal =", "a list of nodes, or a role"),
        (diagram, table, "expected a number from 1 to 1."),
    ] {
        let said = draft("mistaken", (old, new)).mistakes.to_string();
        assert!(said.contains(says), "{old:?}\nexpected: {says}\nsaid: {said}");
    }
}

//! A lesson is read from the files of its folder.

use faultline::lessons::source::mistake::Mistakes;
use faultline::lessons::source::tries::{self, Row, Step};
use faultline::lessons::source::views::read_views;
use faultline::lessons::source::{Lesson, puzzle, read_shaped};
use faultline::lessons::views::Views;
use faultline::sim::{Choice, Intervention, NodeId, Scope};
use std::fs;
use std::path::{Path, PathBuf};

const SLUG: &str = "08-leader-election";
const OWN: &str = "experiments/crash.toml";

const TEXT: &str = r#"+++
description = "A lesson."
hook = "Why?"
minutes = 5
scenarios = ["start"]
+++

::: experiment crash
title = "Crash it"
aim = "A new leader."
hint = "Click it."
---
It takes {{failover}}.
---
It did.
:::
"#;

const EXPERIMENT: &str = r#"scenario = "start"
solution = "end"
goal = ["do:crash", "leader-elected"]
unless = [{ when = "do:wipe", say = "No." }, { when = "do:param(pre_vote=on)", say = "No." }]
endings = [{ id = "paused", when = "do:pause", say = "It only sleeps." }]

[view]
eyes = 1

[tries]
"crash 0" = "won"
"#;

const FIGURES: &str = r#"
[[figure]]
name = "failover"
value = "1 s"
says = "Time to a leader"
scenario = "end"
to = "leader-elected"
"#;

const TOUR: &str = "tour = [
  { scenario = 'end', at = '3 s', say = 'One.' },
  { at = '4 s', say = 'Two.' },
  { at = '5 s', say = 'Three.' },
  { at = '6 s', say = 'Four.' },
]";

const FILES: [(&str, &str); 8] = [
    ("lesson.md", TEXT),
    (OWN, EXPERIMENT),
    ("figures.toml", FIGURES),
    ("captions.toml", "[[caption]]\nwhen = 'leader-elected'\nsay = 'Node {node} leads.'\n"),
    ("tour.toml", TOUR),
    ("moved.toml", "[moved]\nold = 'experiment-crash'\n"),
    ("scenarios/start.toml", "title = 'A'\nnote = 'A.'\nalgorithm = 'raft'\nopen = '2 s'\n"),
    ("scenarios/end.toml", "title = 'B'\nnote = 'B.'\nfrom = 'start'\n"),
];

fn empty_root(test: &str) -> PathBuf {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test).join("lessons");
    _ = fs::remove_dir_all(&root);
    root
}

fn read(root: &Path, slug: &str) -> Result<(Lesson, Views, Vec<Row>), Mistakes> {
    let (lesson, shape) = read_shaped(root, slug)?;
    let views = read_views(root, &lesson, &shape)?;
    puzzle::read(root, slug, &views.algorithms)?;
    let rows = tries::read(&lesson, &shape, &mut Mistakes::default());
    Ok((lesson, views, rows))
}

/// Writes the small lesson with a change in one file, which may be a new one.
fn changed(test: &str, file: &str, old: &str, new: &str) -> PathBuf {
    let root = empty_root(test);
    for (name, text) in FILES {
        let path = root.join(SLUG).join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    let path = root.join(SLUG).join(file);
    let text = fs::read_to_string(&path).unwrap_or_default();
    assert!(text.contains(old), "{old}");
    fs::write(path, text.replacen(old, new, 1)).unwrap();
    root
}

#[test]
fn the_files_beside_the_text_are_part_of_the_lesson() {
    let (lesson, views, rows) = read(&changed("beside", OWN, "", ""), SLUG).unwrap();
    assert_eq!(lesson.data.captions[0].say, "Node {node} leads.");
    assert_eq!(lesson.data.tour[0].at_us, 3_000_000);
    assert_eq!(lesson.data.experiments[0].goal.steps, ["do:crash", "leader-elected"]);
    assert_eq!(views.experiments[0].eyes, Some(1));
    assert_eq!(rows[0].expected, "won");
}

#[test]
fn a_try_means_the_same_by_names_as_by_numbers() {
    let meaning = |row: &str| {
        let root = changed("named-tries", OWN, "\"crash 0\" = \"won\"", row);
        let (lesson, _, rows) = read(&root, SLUG).unwrap();
        let mut run = lesson.scenarios["start"].timeline().unwrap();
        run.seek_time(2_000_000).unwrap();
        let Step::Do(what) = &rows[0].steps[0].1 else { panic!("{row} is no move") };
        (what.deeds(&run, Scope::Everywhere, 0).unwrap(), rows[0].expected.clone(), run)
    };

    let (named, result, _) = meaning("'pre_vote=on' = 'unless do:param(pre_vote=on)'");
    assert_eq!(named, meaning("'pre_vote=1' = 'unless 2'").0);
    assert_eq!(result, "unless 2");

    let (crash, _, run) = meaning("'crash leader' = 'won'");
    let world = run.clock().world();
    let leads = |node: &NodeId| world.algorithm().role(world, *node).unwrap().label == "leader";
    let leader = (0..world.nodes()).map(NodeId).find(leads).unwrap();
    assert_eq!(crash, [Intervention::Do(Choice::Crash(leader))]);
}

#[test]
fn a_mistake_names_the_file_and_the_line_where_it_was_made() {
    for (file, old, new, says) in [
        ("captions.toml", "{node}", "{nod}", "3: there is no binding"),
        ("captions.toml", "say", "look = ['key {key}']\nsay", "3: there is no binding"),
        (
            "captions.toml",
            "'leader-elected'\nsay = 'Node {node}",
            "'do:crash'\nlook = []\nsay = 'It",
            "3: only the",
        ),
        ("captions.toml", "caption", "tour", "1: in this file, there is no field “tour”"),
        ("tour.toml", "'end'", "end", "2: this is not TOML"),
        ("figures.toml", "failover", "unused", "2: the text never says"),
        ("moved.toml", "-crash", "-crush", "2: there is no address"),
        ("lesson.md", "minutes", "tour = []\nminutes", "4: move `tour` to tour.toml."),
        ("lesson.md", "\n+++", "\n[[caption]]\n+++", "6: move `caption` to captions.toml."),
        ("lesson.md", "\n\n:::", "\n::: puzzle a\n:::\n:::", "7: move this block to puzzle.md."),
        ("lesson.md", "Click it.", "[It](#nowhere)", "11: there is no heading"),
        ("lesson.md", "hint", "goal = []\nhint", "11: move `goal` to experiments/crash.toml."),
        ("lesson.md", "---", "[tries]\n---", "12: move `tries` to experiments/crash.toml."),
        ("lesson.md", "t crash", "t other", "9: this experiment needs its `scenario`"),
        ("experiments/other.toml", "", "", "1: lesson.md has no `::: experiment other`"),
        ("views.toml", "", "\n[experiment.crash]", "2: move `experiment` to experiments/NAME"),
        ("tries.toml", "", "[crash]", "1: move each table `[NAME]` to experiments/NAME.toml"),
        ("evidence.toml", "", "", "1: move this file to recorded/evidence.toml."),
        ("puzzle.md", "", "::: puzle a\n:::", "1: expected a `::: puzzle` block"),
        ("puzzle.md", "", "\n::: puzzle a\n:::", "2: a puzzle has four parts"),
        (OWN, "solution", "# solution", "1: an experiment needs `solution`"),
        (OWN, "goal", "aim = 'A.'\ngoal", "3: `aim` is in lessons/"),
        (OWN, "do:pause", "do:pose", "5: there is no condition"),
        (OWN, "[view]", "[veiw]", "7: in an experiment, there is no field “veiw”. Did you mean"),
        (OWN, "eyes = 1", "eyes = 9", "8: expected a node below 5"),
        (OWN, "won", "pased", "11: there is no result “pased”. Did you mean “paused”?"),
        (OWN, "won", "unless 3", "11: there is no `unless`"),
        (OWN, "crash 0", "crsh 0", "11: in “crsh 0”, there is no step “crsh”. Did you mean"),
        (OWN, "crash 0", "crash 5", "11: in “crash 5”, expected a role or a node below 5"),
        (OWN, "crash 0", "play; clock 1", "11: in “clock 1”, expected a step like “clock 2 500”"),
        (OWN, "crash 0", "pre_vote=2", "11: in “pre_vote=2”, there is no option"),
        (OWN, "crash 0", "ask 0 sing", "11: in “ask 0 sing”, there is no command"),
        (OWN, "crash 0", "drop Song", "11: in “drop Song”, there is no kind of message"),
    ] {
        let root = changed("wrong-folder", file, old, new);
        let said = read(&root, SLUG).err().unwrap_or_default().to_string();
        assert!(said.contains(&format!("lessons/{SLUG}/{file}:{says}")), "{new}: {said}");
    }
}

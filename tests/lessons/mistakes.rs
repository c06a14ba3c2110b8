//! Every mistake that an author can make is found, with its line.

use super::opened;
use faultline::lessons::source;
use faultline::lessons::source::Lesson;
use faultline::lessons::source::mistake::Mistakes;
use faultline::scenario::search::{Aim, Search};
use std::collections::BTreeMap;

const SLUG: &str = "08-leader-election";

const START: &str = r#"
title = "Start"
note = "A run."
algorithm = "raft"
seed = 1
open = "1 s"
"#;

const END: &str = r#"
title = "End"
note = "Its end."
from = "start"

[[do]]
at = "1.2 s"
crash = "leader"
"#;

const LESSON: &str = r#"+++
description = "A lesson."
hook = "Why?"
minutes = 5
scenarios = ["start"]
+++

## A heading

Text with [a sign](sign:leader), [a run](scenario:start), [a heading](#a-heading) and {{failover}}.

::: experiment crash
title = "Crash"
aim = "A crash."
hint = "Crash it."
---
Do it.
---
It happened.
:::

::: question why
Why?

- [ ] Not so
- [x] So

Because.
:::
"#;

const CAPTIONS: &str = r#"[[caption]]
when = "leader-elected"
say = "Node {node} leads term {term}."
"#;

const FIGURES: &str = r#"[[figure]]
name = "failover"
value = "1 s"
says = "Time to the next leader"
scenario = "end"
from = "leader-crashed"
to = "leader-elected"
"#;

const CRASH: &str = r#"scenario = "start"
solution = "end"
goal = ["leader-crashed"]
[bet]
question = "Will it hold?"
settles = "2 s"
options = [{ text = "Yes", when = ["leader-elected"] }, { text = "No" }]
"#;

/// Reads the small lesson above, in which the `changed` files replace others or are added.
fn read(changed: &[(&str, &str)]) -> Result<Lesson, Mistakes> {
    let mut files = BTreeMap::from(FILES);
    files.extend(changed.iter().copied());
    source::read(SLUG, &[SLUG.to_owned()], &Vec::from_iter(files))
}

const FILES: [(&str, &str); 6] = [
    ("lesson.md", LESSON),
    ("captions.toml", CAPTIONS),
    ("figures.toml", FIGURES),
    ("experiments/crash.toml", CRASH),
    ("scenarios/start.toml", START),
    ("scenarios/end.toml", END),
];

/// Reads the small lesson with one replacement, in the first file whose path has `part` and whose
/// text has the old words. Looks for the expected complaint: place and words.
fn check(part: &str, (old, new): (&str, &str), expect: &str) {
    let found = FILES.into_iter().find(|(path, text)| path.contains(part) && text.contains(old));
    let (path, text) = found.expect(old);
    let said = match read(&[(path, &text.replacen(old, new, 1))]) {
        Ok(_) => "nothing".to_owned(),
        Err(mistakes) => mistakes.to_string(),
    };
    assert!(said.contains(expect), "{new:?}\nexpected: {expect}\nsaid: {said}");
}

#[test]
fn a_lesson_without_mistakes_is_read() {
    let lesson = read(&[]).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    assert_eq!(lesson.data.experiments.len(), 1);
    assert_eq!(lesson.data.questions[0].right, 1);
    assert_eq!(lesson.contents, [("a-heading".to_owned(), "A heading".to_owned())]);
}

#[test]
fn a_mistake_in_a_scenario_is_named_with_its_line() {
    for (replace, expect) in [
        (("title = \"Start\"", "title = Start"), "scenarios/start.toml:2: this is not TOML"),
        (("note = \"A run.\"\n", ""), "a scenario needs `note`, for example"),
        (
            ("\"raft\"", "\"raff\""),
            "scenarios/start.toml:4: there is no algorithm “raff”. Did you mean “raft”?",
        ),
        (
            ("seed = 1", "sead = 1"),
            "scenarios/start.toml:5: in a scenario, there is no field “sead”. Did you mean “seed”?",
        ),
        (
            ("seed = 1", "seed = -1"),
            "scenarios/start.toml:5: expected a seed, which is a whole number from 0, found -1.",
        ),
        (
            ("\"1 s\"", "\"1 sec\""),
            "scenarios/start.toml:6: expected a duration like \"300 ms\" or \"1.2 s\", found \"1 sec\".",
        ),
        (
            ("seed = 1", "nodes = 40"),
            "scenarios/start.toml:5: Raft runs with 1 to 9 nodes, not 40.",
        ),
        (
            ("seed = 1", "params = { heartbeet_ms = 100 }"),
            "there is no param “heartbeet_ms”. Did you mean “heartbeat_ms”?",
        ),
        (
            ("seed = 1", "params = { heartbeat_ms = 5 }"),
            "`heartbeat_ms` expects a number from 10 to 20000 ms, found 5.",
        ),
        (("seed = 1", "params = { pre_vote = 1 }"), "`pre_vote` expects true or false, found 1."),
        (
            ("seed = 1", "params = { start = \"full\" }"),
            "`start` expects one of \"empty\", \"figure 7\", found \"full\".",
        ),
        (
            ("seed = 1", "network = { loss = \"200%\" }"),
            "expected a rate like \"2%\", from 0 to 100%, found \"200%\".",
        ),
        (("seed = 1", "network = { latency = \"fast\" }"), "expected a latency like"),
        (
            ("seed = 1", "network = { latency = \"40..20 ms\" }"),
            "The shortest latency is longer than the longest.",
        ),
    ] {
        check("start", replace, expect);
    }
}

#[test]
fn a_mistake_in_a_step_is_named_with_its_line() {
    let step = "crash = \"leader\"";
    for (replace, expect) in [
        (
            ("from = \"start\"", "from = \"strat\""),
            "scenarios/end.toml:4: there is no scenario “strat”. Did you mean “start”?",
        ),
        (
            ("from = \"start\"", "from = \"end\""),
            "scenarios/end.toml:4: “end” goes on from this scenario itself.",
        ),
        (
            ("at = \"1.2 s\"\n", ""),
            "scenarios/end.toml:6: a step needs `at`, for example `at = \"1.2 s\"`.",
        ),
        (
            (step, ""),
            "scenarios/end.toml:6: this step does nothing. It needs one of: crash, restart",
        ),
        (
            (step, "crush = 0"),
            "scenarios/end.toml:8: in a step, there is no action “crush”. Did you mean “crash”?",
        ),
        (
            (step, "crash = 0\nheal = true"),
            "a step does one thing, but this one has `crash` and `heal`.",
        ),
        (
            (step, "crash = 9"),
            "scenarios/end.toml:8: there is no node 9: this run has nodes 0 to 4.",
        ),
        (
            (step, "crash = \"boss\""),
            "scenarios/end.toml:6: no node is “boss” at this moment; the roles are: 0 leader, 1 follower",
        ),
        (
            (step, "crash = \"follower\""),
            "several nodes are “follower” at this moment: 1 and 2 and 3 and 4.",
        ),
        ((step, "restart = 0"), "scenarios/end.toml:6: Node 0 "),
        ((step, "heal = false"), "expected `heal = true`."),
        ((step, "partition = \"0 1\""), "expected groups such as \"0 1 | 2 3 4\""),
        ((step, "partition = \"0 1 | 2 3\""), "node 4 is in no group of this partition."),
        ((step, "partition = \"0 1 | 1 rest\""), "is in two groups of this partition."),
        ((step, "cut = \"0-1\""), "expected a link such as \"0>2\" (one direction)"),
        ((step, "drop = \"0>1 Vote\""), "there is no kind of message “Vote”. Did you mean “vote”?"),
        (
            (step, "drop = \"0>1 RequestVote\""),
            "no message \"0>1 RequestVote\" is in flight at this moment; in flight:",
        ),
        (
            (step, "delay = { message = \"0>1 heartbeat\" }"),
            "delay needs `by`, for example `by = \"50 ms\"`.",
        ),
        (
            (step, "timeout = { node = 1, timer = \"lunch\" }"),
            "node 1 has no such timer armed at this moment; armed: election timeout.",
        ),
        (
            (step, "command = { node = 0, name = \"wriet\" }"),
            "there is no command “wriet”. Did you mean “write”?",
        ),
        (
            (step, "command = { node = 0, name = \"write\", value = 1000 }"),
            "expected a number from 0 to 999.",
        ),
        ((step, "clock = { node = 0 }"), "a clock step needs either `jump"),
        (
            (step, "set = { vote_once = false }"),
            "there is no param “vote_once”. Did you mean “vote_once_a_term”?",
        ),
        ((step, "network = { on = \"0>7\", loss = \"2%\" }"), "there is no node 7"),
    ] {
        check("end", replace, expect);
    }
    let step = "crash = \"leader\"\n";
    check(
        "end",
        (step, "crash = \"leader\"\n[[do]]\nat = \"1 s\"\nheal = true\n"),
        "scenarios/end.toml:9: this step comes before the one above it",
    );
}

#[test]
fn a_mistake_in_a_lesson_is_named_with_its_line() {
    for (replace, expect) in [
        (("+++\n", "\n"), "lesson.md:1: a lesson begins with front matter"),
        (("minutes = 5\n", ""), "the front matter needs `minutes`, for example `minutes = 25`."),
        (
            ("[\"start\"]", "[\"strat\"]"),
            "lesson.md:5: there is no scenario “strat”. Did you mean “start”?",
        ),
        (
            ("when = \"leader-elected\"", "when = \"leader-electd\""),
            "captions.toml:2: there is no condition “leader-electd”. Did you mean “leader-elected”?",
        ),
        (
            ("when = \"leader-elected\"", "when = \"broken:log-matching\""),
            "a broken invariant speaks for itself",
        ),
        (
            ("goal =", "steps = [\"One\", \"Two\"]\ngoal ="),
            "one label for each condition of `goal`: 1.",
        ),
        (
            ("goal =", "controls = [\"prevote\"]\ngoal ="),
            "there is no param “prevote”. Did you mean “pre_vote”?",
        ),
        (("{term}", "{trem}"), "captions.toml:3: there is no binding “trem”. Did you mean “term”?"),
        (
            ("value = \"1 s\"", "value = \"one second\""),
            "figures.toml:3: expected a number with its unit",
        ),
        (
            ("to = \"leader-elected\"", "seeds = \"1..9\""),
            "a figure over many seeds needs both `seeds` and `statistic`",
        ),
        (
            ("to = \"leader-elected\"", ""),
            "this figure needs `to`, the condition at which the measurement ends.",
        ),
        (("and {{failover}}", ""), "the text never says {{failover}}"),
        (("{{failover}}", "{{failure}}"), "lesson.md:10: there is no figure “failure”."),
        (("## A heading", "# A heading"), "lesson.md:8: headings of a lesson go from ## to ####"),
        (("Text with", "<b>Text</b> with"), "lesson.md:10: HTML is not for lessons"),
        (("sign:leader", "sign:boss"), "there is no sign “boss”."),
        (("scenario:start", "scenario:stop"), "there is no scenario “stop”."),
        (
            ("(#a-heading)", "(#a-header)"),
            "there is no heading with the address “a-header”. Did you mean “a-heading”?",
        ),
        (("(#a-heading)", "(http://x.org)"), "a link begins with https://"),
        (
            ("::: experiment", "::: experimant"),
            "lesson.md:12: there is no block “experimant”. Did you mean “experiment”?",
        ),
        (
            ("goal = ", "shows = \"Logz\"\ngoal = "),
            "there is no exhibit “Logz”. Did you mean “Logs”?",
        ),
        (
            ("goal = [\"leader-crashed\"]", "goal = [\"leader-crashd\"]"),
            "experiments/crash.toml:3: there is no condition “leader-crashd”.",
        ),
        (("goal = ", "missing = []\ngoal = "), "`missing` needs one sentence for each condition"),
        (
            ("goal = ", "endings = [{ id = 'x', say = '{term}' }]\ngoal = "),
            "there is no value “term”",
        ),
        (("goal = ", "waits = [{ with = 'pre_vote=7' }]\ngoal = "), "`pre_vote` expects on or off"),
        (("goal = ", "waits = [{ when = 'split-vote(later=5ms)' }]\ngoal = "), "write `after"),
        (("goal = ", "or = [[]]\ngoal = "), "expected at least one condition"),
        (("goal = ", "unless = [{ when = \"do:drop\" }]\ngoal = "), "an exclusion needs `say`"),
        (
            ("goal = ", "formerly = [{ goal = [\"gone\"] }]\ngoal = "),
            "there is no condition “gone”",
        ),
        (("hint = \"Crash it.\"\n", ""), "an experiment needs `hint`"),
        (("---\nIt happened.\n", ""), "an experiment has three parts divided by --- lines"),
        (
            ("{ text = \"No\" }", "{ text = \"No\", wen = [] }"),
            "in an option, there is no field “wen”. Did you mean “when”?",
        ),
        ((", { text = \"No\" }", ""), "a bet has two options or more"),
        (("It happened.\n:::", "It happened."), "a block begins inside another"),
        (("- [x] So", "- [ ] So"), "lesson.md:22: a question is followed by two answers or more"),
    ] {
        check("", replace, expect);
    }
}

const SEARCH_CARD: &str = r#"
::: experiment double
title = "Two leaders of a term"
aim = "The search finds two leaders of one term."
hint = "Press Search."
---
Search.
---
Found.
:::
"#;

const SEARCH: &str = r#"scenario = "fresh"
[search]
property = "election-safety"
verdict = "found"
timeouts = 2
crashes = 1
timers = "in order"
clients = [[{ name = "write", value = 7 }, { node = 2, name = "write", value = 8 }], []]
partitions = 1
groups = ["0 | rest", "0 1 | 2"]
states = 500_000
steps = 20
with = { vote_once_a_term = false }
"#;

const FRESH: &str = r#"
title = "Fresh"
note = "Three nodes."
algorithm = "raft"
nodes = 3
"#;

/// The small lesson with an experiment whose goal is a search, with one replacement in it.
fn read_search(replace: (&str, &str)) -> Result<Lesson, Mistakes> {
    assert!(SEARCH.contains(replace.0), "{:?} is not there", replace.0);
    read(&[
        ("lesson.md", &format!("{LESSON}{SEARCH_CARD}")),
        ("experiments/double.toml", &SEARCH.replacen(replace.0, replace.1, 1)),
        ("scenarios/fresh.toml", FRESH),
    ])
}

#[test]
fn a_search_that_is_a_goal_is_read_as_it_was_written() {
    let lesson = read_search(("", "")).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    let experiment = &lesson.data.experiments[1];
    assert!(experiment.goal.is_empty() && experiment.solution.is_empty());
    let goal = experiment.search.as_ref().unwrap();
    let asked = Search::from_text(&goal.search).unwrap();
    assert_eq!((goal.finds, asked.aim), (true, Aim::Invariant(0)));
    assert_eq!((asked.budget.fires, asked.budget.crashes, asked.budget.drops), (Some(2), 1, 0));
    assert_eq!((asked.limits.states_max, asked.limits.depth_max), (500_000, 21));
    assert_eq!(asked.partitions, [vec![0, 1, 1], vec![0, 0, 1]]);
    assert_eq!(
        asked.clients.iter().map(|client| client.requests.len()).collect::<Vec<_>>(),
        [2, 0]
    );
    let start = goal.start(&lesson.scenarios["fresh"]);
    assert_eq!(start.journal.len(), 1);
    let report = source::search_for(goal, &lesson.scenarios["fresh"]).unwrap();
    let params = opened(&start).clock().world().params().clone();
    // What looks at more counts too; what looks at something else does not.
    let any = Search { aim: Aim::AnyInvariant, ..asked.clone() };
    assert!(goal.is_reached_by(&params, &any, &report));
    assert!(!goal.is_reached_by(&params, &Search { aim: Aim::Reach(0), ..asked.clone() }, &report));
    assert!(!goal.is_reached_by(&lesson.scenarios["fresh"].params, &asked, &report));
}

#[test]
fn a_mistake_in_a_search_is_named_with_its_line() {
    for (replace, expect) in [
        (
            ("\"election-safety\"", "\"election-safty\""),
            "double.toml:3: there is no invariant “election-safty”. Did you mean",
        ),
        (("property = \"election-safety\"\n", ""), "a search has exactly one aim"),
        (("property =", "reach = \"two-leaders\"\nproperty ="), "a search has exactly one aim"),
        (
            ("property = \"election-safety\"", "reach = \"two-leader\""),
            "there is no fact “two-leader”. Did you mean “two-leaders”?",
        ),
        (
            ("property = \"election-safety\"", "avoid = \"two-leaders\""),
            "a search needs `within`, for example `within = 12`.",
        ),
        (
            ("verdict = \"found\"\n", ""),
            "a search needs `verdict`, for example `verdict = \"found\"`.",
        ),
        (("\"found\"", "\"proved\""), "double.toml:4: there is no verdict “proved”."),
        (
            ("crashes = 1", "crashes = 1000"),
            "double.toml:6: expected a number of faults, at most 255, found 1000.",
        ),
        (
            ("crashes = 1", "crashs = 1"),
            "in a search, there is no field “crashs”. Did you mean “crashes”?",
        ),
        (("crashes = 1", "jumps = 1"), "clocks that jump need `jump`"),
        (("\"in order\"", "\"ordered\""), "there is no order of timers “ordered”."),
        (
            ("value = 7", "valu = 7"),
            "in a request, there is no field “valu”. Did you mean “value”?",
        ),
        (("node = 2", "node = 3"), "there is no node 3 in this run."),
        (("0 1 | 2", "0 1"), "some node is in no group of “0 1”."),
        (("0 1 | 2", "0 1 | 1 2"), "“1” is not a node of this run that is in no group yet."),
        (("partitions = 1\n", ""), "`groups` are the groups of partitions, but there are none"),
        (
            ("vote_once_a_term", "vote_once"),
            "there is no param “vote_once”. Did you mean “vote_once_a_term”?",
        ),
        (
            ("[search]", "goal = [\"two-leaders\"]\n[search]"),
            "in an experiment, there is no field “goal”.",
        ),
    ] {
        let said = read_search(replace)
            .err()
            .map_or_else(|| "nothing".to_owned(), |mistakes| mistakes.to_string());
        assert!(said.contains(expect), "{replace:?}\nexpected: {expect}\nsaid: {said}");
    }
}

#[test]
fn a_solution_must_go_on_from_its_experiment() {
    check(
        "end",
        ("from = \"start\"", "algorithm = \"raft\"\nseed = 2\nopen = \"1 s\""),
        "the solution must go on from “start”",
    );
    check(
        "start",
        ("open = \"1 s\"", "open = \"1 s\"\n[[do]]\nat = \"2 s\"\ncrash = 1"),
        "this scenario does things after its `open`",
    );
}

#[test]
fn a_mistake_in_a_demonstration_is_named_with_its_line() {
    const DEMO: &str = r#"
::: demo one
title = "One"
slowdown = 5
until = "2 s"
settings = [{ name = "Start", scenario = "start" }, { name = "End", scenario = "end" }]
:::

::: onward
09-distributed-locking
:::
"#;
    let read_demo = |replace: (&str, &str)| {
        assert!(DEMO.contains(replace.0), "{:?} is not there", replace.0);
        read(&[("lesson.md", &format!("{LESSON}{}", DEMO.replacen(replace.0, replace.1, 1)))])
    };
    let lesson = read_demo(("", "")).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    assert_eq!((lesson.demos[0].until_us, lesson.demos[0].settings.len()), (2_000_000, 2));
    for (replace, expect) in [
        (("slowdown = 5\n", ""), "a demonstration needs `slowdown`, for example `slowdown = 5`."),
        (("\"2 s\"", "\"2 sec\""), "lesson.md:34: expected a duration like"),
        (
            ("scenario = \"end\"", "scenario = \"and\""),
            "lesson.md:35: there is no scenario “and”. Did you mean “end”?",
        ),
        (("name = \"End\", ", ""), "a setting needs `name`"),
        (
            ("title = ", "tilte = \"\"\ntitle = "),
            "in a demonstration, there is no field “tilte”. Did you mean “title”?",
        ),
        (
            ("09-distributed-locking", "09-locking"),
            "lesson.md:38: there is no lesson on the path “09-locking”.",
        ),
    ] {
        let said = read_demo(replace)
            .err()
            .map_or_else(|| "nothing".to_owned(), |mistakes| mistakes.to_string());
        assert!(said.contains(expect), "{replace:?}\nexpected: {expect}\nsaid: {said}");
    }
}

#[test]
fn a_wrong_number_is_named_with_what_should_stand_there() {
    let lesson = read(&[]).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    let said = lesson.figures[0].check(&lesson.scripts).unwrap_err().to_string();
    assert!(
        said.starts_with("figures.toml:1: figure “failover” states 1 s, but the runs say 0 s."),
        "{said}"
    );
}

#[test]
fn all_mistakes_are_named_at_once() {
    let mistakes = read(&[
        ("lesson.md", &LESSON.replace("sign:leader", "sign:boss")),
        ("scenarios/start.toml", &START.replace("seed", "sead")),
        ("scenarios/end.toml", &END.replace("1.2 s", "1.2")),
    ])
    .err()
    .unwrap();
    assert!(mistakes.0.len() >= 3, "{mistakes}");
}

/// Runs a trial of this scenario on the seeds from 1 to `seeds`. `rest` has its other keys.
fn run_trial(scenario: &str, seeds: u32, rest: &str) -> Result<u64, String> {
    let figures = format!(
        "{FIGURES}[[trial]]\nsays = \"It holds.\"\nscenario = \"tried\"\nseeds = \"1..{seeds}\"\n{rest}\n"
    );
    let lesson = read(&[("figures.toml", &figures), ("scenarios/tried.toml", scenario)]);
    let lesson = lesson.map_err(|mistakes| mistakes.to_string())?;
    lesson.trials[0].run(&lesson.scripts).map_err(|mistake| mistake.to_string())
}

#[test]
fn a_trial_that_does_not_come_out_is_named_with_its_line() {
    let trial = |rest: &str| run_trial(FRESH, 40, rest);
    assert_eq!(trial(""), Ok(0));
    let off = "with = { votes_persisted = false, vote_once_a_term = false }";
    assert!(
        trial(off).unwrap_err().starts_with("figures.toml:8: the run of seed "),
        "{:?}",
        trial(off)
    );
    assert!(trial(&format!("{off}\nbreaks = \"election-safety\"")).unwrap() > 0);
    assert_eq!(
        trial("breaks = \"election-safety\"").unwrap_err(),
        "figures.toml:8: none of these runs breaks it."
    );
    assert!(
        trial("breaks = \"election-safty\"")
            .unwrap_err()
            .contains("figures.toml:12: there is no invariant “election-safty”.")
    );
}

#[test]
fn a_trial_judges_a_promise_only_while_it_is_in_force() {
    let trial = |rest: &str| run_trial(&FRESH.replace("raft", "bully"), 20, rest);
    // Every one of these schedules ends an assumption of Bully, and many then do harm.
    assert!(trial("breaks = \"one-coordinator\"").unwrap() > 0);
    assert!(trial("").unwrap_err().contains("no promise lasts through any of these runs"));
}

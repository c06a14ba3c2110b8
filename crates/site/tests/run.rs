//! The commands of `pages`, as an author calls them.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

#[test]
fn a_step_with_a_mistake_stops_its_own_scenario_only() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("pages-run");
    let folder = root.join("lessons/08-leader-election/scenarios");
    fs::create_dir_all(&folder).unwrap();
    for (name, node) in [("good", "0"), ("bad", "\"leader.\"")] {
        let text = format!(
            "title = \"A\"\nnote = \"B\"\nalgorithm = \"raft\"\n[[do]]\nat = \"1 s\"\ncrash = {node}\n"
        );
        fs::write(folder.join(format!("{name}.toml")), text).unwrap();
    }
    let run = |name| {
        let mut pages = Command::new(env!("CARGO_BIN_EXE_pages"));
        pages.args(["run", "08-leader-election", name, "2"]).current_dir(&root).output().unwrap()
    };
    let (good, bad) = (run("good"), run("bad"));
    assert!(good.status.success() && String::from_utf8_lossy(&good.stdout).contains("do:crash"));
    assert!(!bad.status.success());
    assert!(String::from_utf8_lossy(&bad.stderr).contains("bad.toml:6: "));
}

fn output(words: &[&str]) -> Output {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut pages = Command::new(env!("CARGO_BIN_EXE_pages"));
    pages.args(words).env_remove("TRUNK_STAGING_DIR").current_dir(root).output().unwrap()
}

fn pages(words: &[&str]) -> (bool, String) {
    let done = output(words);
    (done.status.success(), String::from_utf8([done.stdout, done.stderr].concat()).unwrap())
}

#[test]
fn a_run_lists_what_clients_are_told() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("pages-answers");
    let folder = root.join("lessons/07-paxos/scenarios");
    fs::create_dir_all(&folder).unwrap();
    let text = "title = \"A\"\nnote = \"B\"\nalgorithm = \"multi-paxos\"\n[[do]]\nat = \"1 ms\"\ncommand = { node = 1, name = \"append\", letter = \"A\" }\n";
    fs::write(folder.join("early.toml"), text).unwrap();
    let mut pages = Command::new(env!("CARGO_BIN_EXE_pages"));
    let done = pages.args(["run", "07-paxos", "early", "1"]).current_dir(&root).output().unwrap();
    let text = String::from_utf8_lossy(&done.stdout);
    assert!(text.contains("answer:c0.0") && text.contains("Node 1 refuses"), "{text}");
}

#[test]
fn a_run_ends_with_what_the_picture_says() {
    for (seconds, last) in [
        ("3", "picture: holds  No term has two leaders."),
        ("5", "picture: broken  Two nodes won the same term."),
    ] {
        let (_, text) = pages(&["run", "08-leader-election", "vote-forgotten", seconds]);
        assert_eq!(text.lines().last(), Some(last));
    }
}

#[test]
fn a_run_gives_the_answers_to_its_faults_and_its_headline() {
    let (_, text) = pages(&["run", "04-replication/kafka-partition", "refusing", "12"]);
    let line = |start| text.lines().find(|line| line.starts_with(start)).unwrap_or_default();
    assert!(line("fault: ").starts_with("fault: waiting  Broker 1 refuses writes"), "{text}");
    assert_eq!(line("headline: "), "headline: harm  Writes refused: 1 in sync, 2 needed");
}

#[test]
fn stress_reports_one_algorithm_and_names_a_wrong_word() {
    let (_, text) = pages(&["stress", "07-paxos", "5", "--algorithm", "synod"]);
    assert!(text.contains("synod: 5 runs") && text.contains("in force in"), "{text}");
    assert!(!text.contains("multi-paxos"), "{text}");
    for (words, says) in [
        (&["stress", "paxos"][..], "There is no lesson"),
        (&["stress", "07-paxos", "--algorithm", "raft"], "Known: synod, multi-paxos."),
        (&["stress", "07-paxos", "many"], "is not a whole number"),
        (&["stress", "07-paxos", "0"], "at least one"),
        (&["stress", "07-paxos", "--seed"], "a value is required for '--seed"),
    ] {
        let (is_success, text) = pages(words);
        assert!(!is_success && text.contains(says), "{words:?}: {text}");
    }
}

#[test]
fn exercise_prints_the_same_instance_for_the_same_seed() {
    let [first, again, other] =
        ["1", "1", "2"].map(|seed| pages(&["exercise", "stamps", "3", seed]));
    assert!(first.0 && first.1.contains("review/#x="), "{}", first.1);
    assert_eq!(first, again);
    assert_ne!(first, other);
}

#[test]
fn a_reader_that_stops_early_is_no_error() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut pages = Command::new(env!("CARGO_BIN_EXE_pages"));
    let output = pages.args(["exercise", "stamps", "3", "1"]).stdout(writer).output().unwrap();
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
}

#[test]
fn solve_reads_a_file_however_it_was_saved_and_names_the_line_of_a_mistake() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("diagram.txt");
    let solve = |bytes: &[u8]| {
        fs::write(&file, bytes).unwrap();
        pages(&["solve", "stamps", file.to_str().unwrap()])
    };

    let text = "\u{feff}A: s1 e r2\r\nB: r1 s2\r\n";
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [text.as_bytes(), &utf16] {
        let (is_success, json) = solve(bytes);
        assert!(is_success && json.contains(r#""lamport":{"A":[1,2,4],"B":[2,3]}"#), "{json}");
    }

    let (is_success, says) = solve(b"A: s1\nB: r1 ?");
    assert!(!is_success && says.contains("diagram.txt: Line 2"), "{says}");
}

#[test]
fn search_names_an_unknown_experiment() {
    let (is_success, text) = pages(&["search", "17-byzantine-faults", "five"]);
    assert!(!is_success && text.contains("There is no search") && text.contains("four"), "{text}");
}

#[test]
fn help_lists_every_command_and_explains_each() {
    let (is_success, all) = pages(&["--help"]);
    assert!(is_success && all.contains("FAULTLINE_SITE"), "{all}");
    for command in "run measure story search stress words picture addresses worker".split(' ') {
        assert!(all.contains(&format!("\n  {command} ")), "{command}: {all}");
        let (is_success, text) = pages(&[command, "--help"]);
        assert!(is_success && text.contains(&format!(" {command} ")), "{text}");
        assert!(text.contains("Usage: ") && text.contains("'s folder"), "{text}");
    }
}

#[test]
fn a_wrong_command_line_has_status_1_and_names_its_mistake() {
    for (words, says) in [
        (&[][..], "TRUNK_STAGING_DIR is not set"),
        (&["serach", "07-paxos"], "'search'"),
        (&["run", "07-paxos"], "<SCENARIO>"),
        (&["exercise", "stamp", "1", "1"], "Did you mean “stamps”?"),
        (&["exercise", "stamps", "4", "1"], "no level 4"),
        (&["solve", "stamps", "absent.txt"], "absent.txt"),
        (&["run", "07-paxos", "any", "1.5"], "is not a number of seconds"),
        (&["picture", "07-paxos", "--into", "x"], "'--into'"),
        (&["stress", "07-paxos", "--events", "0"], "at least one"),
    ] {
        let done = output(words);
        let text = String::from_utf8_lossy(&done.stderr);
        assert_eq!(done.status.code(), Some(1), "{words:?}: {text}");
        assert!(done.stdout.is_empty() && text.contains(says), "{words:?}: {text}");
    }
}

#[test]
fn a_number_may_have_underscores_and_the_last_of_a_repeated_flag_counts() {
    let words = "stress 07-paxos 1_0 --events 1_000_000 --algorithm raft --algorithm synod";
    let (_, text) = pages(&words.split(' ').collect::<Vec<_>>());
    assert!(text.contains("synod: 10 runs"), "{text}");
}

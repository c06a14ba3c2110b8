//! Runs the `faultline` program as a CI job would.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use serde_json::{Value, json};
use std::fs;
use std::io::Write as _;
use std::process::{Command, Stdio};
use tempfile::TempDir;

const GOOD: &str = "A: write x 1 @ 0..10\nB: read x 1 @ 20..30\n";
const STALE: &str = "# A stale read.\nA: write x 1 @ 0..10\nB: read x 0 @ 20..30\n";
const FAILED: &str = "A: write x 1 @ 0..10 failed\n";
const WRITE_SKEW: &str =
    "A: txn read x [], append y 1 @ 0..10\nB: txn read y [], append x 1 @ 0..10\n";

struct Ran {
    status: i32,
    stdout: String,
    stderr: String,
}

fn faultline(arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args(arguments.split_whitespace()).env_remove("FAULTLINE_SITE");
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

fn finish(command: &mut Command, input: &str) -> Ran {
    let mut child = command.spawn().unwrap();
    // On bad usage, the program ends without reading.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    let output = child.wait_with_output().unwrap();
    let [stdout, stderr] =
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    Ran { status: output.status.code().unwrap(), stdout, stderr }
}

fn judge(options: &str, input: &str) -> Ran {
    finish(&mut faultline(&format!("judge - {options}")), input)
}

fn folder(files: &[(&str, &str)]) -> TempDir {
    let folder = TempDir::new().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

fn run_in(folder: &TempDir, arguments: &str) -> Ran {
    finish(faultline(arguments).current_dir(folder), "")
}

/// Jepsen's history.txt of operations that succeed one after another: `process function value`.
fn serial(operations: &str) -> String {
    let events = |operation: &str| {
        let [process, f, value] = operation.trim().splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{operation}")
        };
        let argument = if matches!(f, "read" | "generate") { "nil" } else { value };
        format!("{process} :invoke :{f} {argument}\n{process} :ok :{f} {value}\n")
    };
    operations.split(';').map(events).collect()
}

#[test]
fn the_status_is_the_worst_of_all_files() {
    let files = folder(&[("good", GOOD), ("stale", STALE), ("failed", FAILED), ("empty", "")]);
    for (names, status) in [
        ("good", 0),
        ("stale", 1),
        ("empty", 2),
        ("failed", 3),
        ("good failed good", 3),
        ("failed stale failed", 1),
        ("stale missing failed", 2),
        ("", 2),
    ] {
        assert_eq!(run_in(&files, &format!("judge {names}")).status, status, "{names}");
    }
    assert!(judge("", "10:00\tINFO\tjepsen.core: Command line:").stderr.contains("no operations"));
    let ran = run_in(&files, "judge missing good");
    assert!(
        ran.stderr.starts_with("missing: ")
            && ran.stdout.ends_with("good: satisfied (linearizable)\n")
    );
}

#[test]
fn every_verdict_is_printed_once_and_a_violation_names_its_lines() {
    let ran = judge("", STALE);
    for model in judge::Model::CONSISTENCY {
        let heading = format!("{}: ", model.name());
        assert_eq!(ran.stdout.lines().filter(|line| line.starts_with(&heading)).count(), 1);
    }
    for words in ["linearizable: violated", "sequential: satisfied", "  line 3: B: read x 0"] {
        assert!(ran.stdout.lines().any(|line| line == words), "{words}\n{}", ran.stdout);
    }
    assert_eq!(ran.stderr, "", "progress is for terminals");
}

#[test]
fn options_choose_the_promise_and_settle_what_the_file_leaves_open() {
    let queue = "A: enqueue q 1 @ 0..1\nA: enqueue q 2 @ 2..3\nB: dequeue q 2 @ 4..5";
    let converges = serial("0 broadcast 1; 1 read []; 1 read [1]");
    let lagging = serial("0 add 2; 1 read 0; 1 read 2");
    let overdrawn = serial("0 read {0 -1, 1 11}");
    let tied = "process,action,value,called,returned\nA,write,1,1,2\nB,read,,2,3";
    for (input, options, status) in [
        (STALE, "--model sequential", 0),
        (STALE, "--model sequential,linearizable", 1),
        (STALE, "--model cas-register", 1),
        (STALE, "--model snapshot-isolation", 2),
        (STALE, "--model list-append", 2),
        (STALE, "--time-limit 0", 2),
        (WRITE_SKEW, "", 1),
        (WRITE_SKEW, "--model snapshot-isolation", 0),
        (WRITE_SKEW, "--model linearizable", 1),
        (WRITE_SKEW, "-m list-append --plot-format svg --cycle-search-timeout 1000", 1),
        (WRITE_SKEW, "-m list-append --consistency-models read-committed,PL-SI", 0),
        (WRITE_SKEW, "-m list-append -c strong-serializable", 1),
        (WRITE_SKEW, "-c read-atomic", 0),
        (WRITE_SKEW, "-c update-serializable", 3),
        ("A: txn read x [7] @ 0..1", "-c read-atomic", 1),
        (queue, "", 1),
        (queue, "--type bag", 0),
        (&serial("0 read -1"), "", 1),
        (&serial("0 read -1"), "--initial -1", 0),
        (&serial("0 write 1; 1 read nil"), "--nil-reads any", 0),
        (&serial("0 write 1; 1 read [1]"), "--model comments", 0),
        (&serial("0 write 1; 0 write 2; 1 read [2]"), "--model comments", 1),
        (tied, "", 0),
        (tied, "--ties ordered", 1),
        (&converges, "", 0),
        (&converges, "--model eventual", 0),
        (&converges, "--model linearizable", 1),
        (&serial("0 broadcast 1; 1 read []"), "", 1),
        (&lagging, "", 1),
        (&lagging, "--model g-counter", 0),
        (&serial("0 generate 1; 1 generate 2"), "", 0),
        (&serial("0 generate 1; 1 generate 1"), "", 1),
        (&overdrawn, "--model bank", 1),
        (&overdrawn, "--allow-negative-balances", 0),
        (&overdrawn, "-n --total-amount 100", 1),
    ] {
        let ran = judge(options, input);
        assert_eq!(ran.status, status, "{options}\n{input}\n{}{}", ran.stdout, ran.stderr);
    }
    assert!(judge("", queue).stdout.contains("--type bag"));
    assert!(judge("--model linearisable", GOOD).stderr.contains("linearizable, sequential"));
}

#[test]
fn json_has_one_object_for_each_file() {
    let files = folder(&[("stale", STALE), ("typo", "A: write x 1 @ 0..1\nB: reed x 1 @ 2..3")]);
    let ran = run_in(&files, "judge --json stale typo");
    let objects: Vec<Value> = ran.stdout.lines().map(|line| line.parse().unwrap()).collect();
    let [stale, typo] = &objects[..] else { panic!("{}", ran.stdout) };
    assert_eq!(
        (&stale["result"], &stale["required"]),
        (&json!("violated"), &json!(["linearizable"]))
    );
    assert_eq!(stale["verdicts"][0]["operations"][1], json!({"line": 3, "says": "B: read x 0"}));
    assert_eq!((&typo["status"], &typo["error"]["line"]), (&json!(2), &json!(2)));
    assert!(ran.stderr.starts_with("typo:2: expected"));
}

#[test]
fn a_search_that_runs_out_of_time_is_undecided() {
    let ran = judge("--model linearizable --time-limit 0.000000001", GOOD);
    assert!(ran.status == 3 && ran.stdout.contains("time limit"), "{}", ran.stdout);
}

#[test]
fn a_link_holds_a_short_history_whole_and_the_violation_of_a_long_one() {
    let linked = |input: &str| {
        let stdout = judge("--link --site https://example.org/faultline", input).stdout;
        let start = "link: https://example.org/faultline/judge/#h=";
        judge::link::decode(stdout.lines().find_map(|line| line.strip_prefix(start)).unwrap())
            .unwrap()
    };
    assert_eq!(linked(GOOD), (GOOD.to_owned(), Some(judge::Model::Linearizable)));
    let padding: String = (0..600).map(|n| format!("C: write y {n} @ {n}..{}\n", n + 1)).collect();
    assert_eq!(linked(&(padding + STALE)).0, STALE.split_once('\n').unwrap().1);
}

#[test]
fn each_run_in_a_store_folder_is_judged() {
    let store = folder(&[
        ("store/kv/1/history.edn", GOOD),
        ("store/kv/1/history.txt", STALE),
        ("store/kv/2/history.txt", STALE),
        ("store/kv/3/results.edn", ""),
    ]);
    let statuses = ["store/kv/1", "store", "store/kv/3"]
        .map(|path| run_in(&store, &format!("judge {path}")).status);
    assert_eq!(statuses, [0, 1, 2]);
}

#[test]
fn a_file_past_the_limit_is_refused_by_its_size() {
    let files = folder(&[]);
    fs::File::create(files.path().join("huge")).unwrap().set_len(1025 << 20).unwrap();
    let ran = run_in(&files, "judge huge");
    assert!(ran.status == 2 && ran.stderr.contains("larger than 1024 MB"), "{}", ran.stderr);
}

#[test]
fn a_closed_pipe_changes_neither_the_status_nor_standard_error() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let ran = finish(faultline("judge -").stdout(writer), STALE);
    assert_eq!((ran.status, ran.stderr.as_str()), (1, ""));
}

#[test]
fn a_converted_history_keeps_its_verdict_and_warns_of_other_checkers() {
    for format in judge::format::Format::ALL {
        let ran = finish(&mut faultline(&format!("convert - --to {}", format.name())), STALE);
        assert_eq!((ran.status, judge("", &ran.stdout).status), (0, 1), "{format:?}");
    }
    let files = folder(&[("keys", "A: write x 1 @ 0..1\nA: write y 1 @ 2..3")]);
    let ran = run_in(&files, "convert keys --to porcupine-log -o log");
    assert!(ran.stdout.is_empty() && ran.stderr.starts_with("warning: Porcupine"));
    assert_eq!(run_in(&files, "judge log").status, 0);
}

#[test]
fn equal_times_in_a_table_hide_no_violation_from_a_verdict_or_a_conversion() {
    let table = "process,action,key,value,called,returned\n\
                 A,write,x,1,0,1\nA,read,y,,1,2\nB,write,y,1,0,1\nB,read,x,,1,2\n";
    for options in ["", "--model linearizable", "--model sequential"] {
        assert_eq!(judge(options, table).status, 1);
        assert_eq!(judge(options, &table.replace("read,y,,", "read,y,1,")).status, 0);
    }
    let converted = finish(&mut faultline("convert - --to faultline"), table);
    assert!(converted.stderr.contains("one after another"));
    assert_eq!(judge("", &converted.stdout).status, 1);
}

#[test]
fn sequential_transactions_are_serializable_in_the_order_of_each_session() {
    let stale = "A: txn append x 1 @ 0..10\nB: txn read x [] @ 20..30\n";
    let options = "--model list-append --consistency-models sequential";
    assert_eq!(judge(options, stale).status, 0);
    assert_eq!(judge(options, &stale.replace('B', "A")).status, 1);
}

#[test]
fn what_a_reader_drops_is_named_and_withholds_the_pass() {
    let event = |process: &str, f: &str, asked: &str, told: &str| {
        let start = format!("{{:process {process} :f :{f} :type");
        format!("{start} :invoke {asked}}}\n{start} :ok {told}}}\n")
    };
    let write = event("0", "write", ":value 1 :time 0", ":value 1 :time 10 :node 1");
    let table = |rows: &str| format!("process,action,key,value,start,end,outcome,result\n{rows}");
    let stale = event("1", "read", ":time 20", ":value nil :time 30");
    let fresh = event("1", "read", ":time 20", ":value 1 :time 30");
    for (input, words) in [
        (event("0", "write", ":value 1 :k 1", ":value 1"), "“k”"),
        (write.clone() + &event(":b", "read", "", ":value 7"), "“b” invokes"),
        (event("0", "write", ":value 1", ":value 2"), "line 2 has another"),
        (event("0", "txn", ":value [[:r 8 nil] [:w 8 1]]", ":value [[:r 8 nil]]"), "line 2 has"),
        (write.clone() + &fresh.replace(":ok", ":fail"), "No read returned"),
        (stale.clone() + &write, "satisfied by its lines, and violated by its times"),
        (fresh.clone() + &write, "violated by its lines, and satisfied by its times"),
        (table("B,read,x,,2,3,ok,7"), "“result”"),
        (table("A,write,x,007,0,1,ok\nB,read,x,7,2,3,ok"), "“007” and “7”"),
        (table("A,write,x,1,23:59:50,23:59:55,ok\nB,read,x,,00:00:05,00:00:06,ok"), "midnight"),
    ] {
        let ran = judge("", &input);
        assert!(
            ran.status == 3 && ran.stdout.contains(words),
            "{input}{}{}",
            ran.stdout,
            ran.stderr
        );
    }
    for (input, options, status) in [
        (write.clone() + &fresh, "", 0),
        (event("0", "write", ":value 1 :k 1", ":value 1"), "--ignore-column k", 0),
        (stale.clone() + &write, "--order times", 1),
        (stale + &write, "--order lines", 0),
        (event("1", "write", ":value 2 :time 35", ":value 2 :time 40") + &write, "", 0),
    ] {
        assert_eq!(judge(options, &input).status, status, "{options}\n{input}");
    }
}

#[test]
fn a_run_of_transactions_is_held_to_the_level_in_its_log() {
    let log = "{:args []\n :consistency-models [:read-committed]}\n";
    let store = folder(&[
        ("txn/history.txt", WRITE_SKEW),
        ("txn/jepsen.log", log),
        ("kv/history.txt", STALE),
        ("kv/jepsen.log", log),
    ]);
    for (arguments, ending) in [
        ("txn", "satisfied (read-committed)\n"),
        ("txn --all", "satisfied (read-committed)\n"),
        ("txn -m serializable", "violated (serializable)\n"),
        ("kv", "violated (linearizable)\n"),
    ] {
        let stdout = run_in(&store, &format!("judge {arguments}")).stdout;
        assert!(stdout.ends_with(ending), "{stdout}");
    }
}

#[test]
fn json_may_have_one_object_per_operation_and_a_delete_writes_nil() {
    let objects = r#"{"client":1,"op":"put","key":"x","value":"1","call":0,"return":10}
        {"client":1,"op":"delete","key":"x","call":20,"return":30}

        {"client":2,"op":"get","key":"x","value":"1","call":40,"return":50}"#;
    let ran = judge("", objects);
    assert!(ran.status == 1 && ran.stdout.contains("line 4: 2: read x \"1\""), "{}", ran.stderr);
    assert_eq!(judge("", &objects.replace(r#""1","call":40"#, r#"null,"call":40"#)).status, 0);
    assert!(judge("", &objects.replace("get", "peek")).stderr.starts_with("standard input:4:"));
    assert_eq!(judge("", "A: delete x @ 0..1\nB: read x nil @ 2..3").status, 0);
}

#[test]
fn text_stays_text() {
    let history = "\"=1+1\": write \"@a\" \"=2\" @ 0..1\n\"'=b\": read \"@a\" \"\\u202e\" @ 2..3\n";
    let table = finish(&mut faultline("convert - --to csv"), history).stdout;
    assert!(table.contains("'=1+1,write,'@a,") && table.contains("''=b,read"), "{table}");
    assert_eq!(finish(&mut faultline("convert - --to faultline"), &table).stdout, history);
    for options in ["", "--json"] {
        let stdout = judge(options, &history.replace("'=b", "\u{202e}")).stdout;
        assert!(stdout.contains("\\u202e") && !stdout.contains('\u{202e}'), "{stdout}");
    }
}

#[test]
#[ignore = "slow: works until it meets a limit"]
fn a_huge_value_is_refused() {
    let text = "a".repeat(9 << 20);
    for input in [
        format!("A: write x [\"{text}\"] @ 0..1"),
        format!(r#"{{"process":0,"type":"invoke","f":"write","value":"{text}"}}"#),
        format!("process,action,value,called,returned\nA,write,{text},0,1"),
    ] {
        assert!(judge("", &input).stderr.contains("larger than 8 MB"));
    }
}

#[test]
fn a_violation_without_a_cycle_names_its_culprit() {
    let events = "{:process 0 :type :invoke :f :write :value 1 :time 5}
        {:process 0 :type :ok :f :write :value 1 :time 6}
        {:process :nemesis :type :info :f :kill :value \"n1\" :time 7}
        {:process 1 :type :invoke :f :read :time 80}
        {:process 1 :type :ok :f :read :value 7 :time 90}
        {:process :nemesis :type :info :f :start :time 95}";
    let stdout = judge("", events).stdout;
    let says = "culprit: “1: read x 7” (line 4, called at 80) cannot fit on key x. It could have \
                returned 1. The last fault before it: :kill \"n1\" (line 3).";
    assert!(stdout.contains(says), "{stdout}");
    let session = "A: txn write x 1 @ 0..1\nA: txn write x 2 @ 2..3\nA: txn read x 1 @ 4..5";
    let stdout = judge("-m strong-session-snapshot-isolation", session).stdout;
    assert!(stdout.contains("on key x. It could have returned 2."), "{stdout}");
    assert!(!judge("", STALE).stdout.contains("culprit"));
}

#[test]
fn events_that_pair_up_only_by_their_times_name_that_order() {
    let events = "{:process 0 :type :ok :f :write :value 1 :time 9}
        {:process 0 :type :invoke :f :write :value 1 :time 5}";
    for input in [events.to_owned(), events.replace(":process 0", ":process :a")] {
        let ran = judge("", &input);
        assert!(ran.status == 2 && ran.stderr.contains("--order times"), "{}", ran.stderr);
        assert_eq!(judge("--order times", &input).status, 0);
    }
    for ran in [judge("", &events.replace('9', "4")), judge("--order lines", events)] {
        assert!(ran.status == 2 && !ran.stderr.contains("--order"), "{}", ran.stderr);
    }
}

#[test]
fn the_models_that_do_not_set_the_status_share_one_limit_of_steps() {
    // Results that ignore the register: only real time refutes them quickly.
    let mut state = 1_u64;
    let mut roll = |sides: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) % sides
    };
    let operation = |index: u64| {
        let action = match roll(3) {
            0 => format!("read x {}", roll(5)),
            1 => format!("write x {}", roll(5)),
            _ => format!("cas x {} {}", roll(5), roll(5)),
        };
        format!("P{}: {action} @ {}..{}\n", roll(10), index * 10, index * 10 + 5)
    };
    let ran = judge("--time-limit 60", &(0..500).map(operation).collect::<String>());
    assert_eq!(ran.status, 1, "{}", ran.stderr);
    let cut_short: Vec<&str> = ran.stdout.split("within a budget of ").skip(1).collect();
    assert!(!cut_short.is_empty(), "{}", ran.stdout);
    for says in cut_short {
        let steps: usize = says.split(' ').next().unwrap().replace(',', "").parse().unwrap();
        assert!(steps * (judge::Model::CONSISTENCY.len() - 1) <= 27_000_000, "{says}");
        assert!(says.lines().next().unwrap().ends_with("--all searches longer."), "{says}");
    }
}

#[test]
fn a_note_that_withholds_every_pass_is_said_once() {
    let ran = judge("", FAILED);
    assert_eq!(ran.status, 3);
    assert_eq!(ran.stdout.matches("No operation succeeded").count(), 1, "{}", ran.stdout);
}

#[test]
fn where_a_failed_write_is_read_the_outcome_unknown_is_suggested() {
    for (text, is_suggested) in [
        ("A: write x 1 @ 0..1 failed; B: read x 1 @ 2..3", true),
        (
            "A: write x 1 @ 0..1; A: write x 2 @ 2..3; C: write x 1 @ 4..5 failed; B: read x 1 @ 6..7",
            true,
        ),
        ("A: txn append x 1 @ 0..1 failed; B: txn read x [1] @ 2..3", true),
        ("type: set; A: add x 1 @ 0..1 failed; B: read x [1] @ 2..3", true),
        ("type: counter; A: add x 1 @ 0..1; C: add x 2 @ 0..1 failed; B: read x 3 @ 2..3", true),
        ("A: enqueue x 1 @ 0..1 failed; B: dequeue x 1 @ 2..3", true),
        ("type: counter; A: add x 1 @ 0..1; C: add x 2 @ 0..1 failed; B: read x 0 @ 2..3", false),
        ("A: write x 1 @ 0..1; C: write x 2 @ 0..1 failed; B: read x 0 @ 2..3", false),
    ] {
        for options in ["", "--json"] {
            let Ran { status, stdout, .. } = judge(options, &text.replace("; ", "\n"));
            assert_eq!((status, stdout.contains(":info")), (1, is_suggested), "{text}: {stdout}");
        }
    }
}

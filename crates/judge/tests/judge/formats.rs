//! Reading and writing histories. The samples imitate the published tools' files.

use crate::generate::{Dice, Workload};
use crate::{parse, read, report, seeds};
use judge::format::{self, Format, lines::print, write};
use judge::{Budget, DataType, History, Model, Outcome, Verdict};

const SAMPLES: [(Format, &str, &str); 12] = [
    (
        Format::JepsenEdn,
        r#"#jepsen.history.Op{:index 0, :type :invoke, :process 3, :f :txn, :value [[:r :a nil]]}
           {:type :info, :process :nemesis, :f :start, :value [:isolated {"n1" #{"n2"}}]}
           #_{:discarded true}
           {:type :ok, :process 3, :f :txn, :value [[:r :a [1N]]], :x [#inst "2020" 1.5 \] ##Inf]}"#,
        "initial: nil\n3: txn read a [1] @ 10..20\n",
    ),
    (
        Format::JepsenEdn,
        r#"{:process 1, :type :invoke, :f :append, :key "a b", :value "é\n"}"#,
        "initial: nil\n1: append \"a b\" \"é\\u000a\" @ 10..?\n",
    ),
    (
        Format::Knossos,
        "; a comment\n({:process 1 :type :invoke :f :read}\n{:process 1 :type :ok :f :read :value 0}
          {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value nil})",
        "initial: nil\n1: read x 0 @ 10..20\n1: read x ? @ 30..?\n",
    ),
    (
        Format::JepsenText,
        "4\t:invoke\t:cas\t[1 2]\r\n:nemesis\t:info\t:stop\tnil\r\n4\t:fail\t:cas\t[1 2]\tno (\r\n",
        "initial: nil\n4: cas x 1 2 @ 10..20 failed\n",
    ),
    (
        Format::PorcupineLog,
        "lein test\nINFO  jepsen.util - 2\t:invoke\t:write\t4\nINFO  jepsen.core - Worker done\n\
         INFO  jepsen.util - 2   :info   :write  :timed-out\n",
        "initial: nil\n2: write x 4 @ 10..?\n",
    ),
    (
        Format::Maelstrom,
        "{:type :invoke, :f :read, :value [7 nil], :process 0}
         {:type :invoke, :f :cas, :value [8 [1 2]], :process 1}
         {:type :ok, :f :read, :value [7 3], :process 0}",
        "initial: nil\n0: read 7 3 @ 10..30\n1: cas 8 1 2 @ 20..?\n",
    ),
    (
        Format::Csv,
        "\u{feff}Called,Returned,Process,Action,Value\r\n1,2,\"a, b\",enqueue,job\r\n\r\n3,,c,dequeue,",
        "initial: nil\n\"a, b\": enqueue x \"job\" @ 1..2\nc: dequeue x ? @ 3..?\n",
    ),
    (
        Format::Knossos,
        r#"[{"type":"invoke","f":"txn","value":[["r","a:b",null]],"process":2},
            {"type": "info", "f": "kill", "value": {"n1": true}, "process": "nemesis"},
            {"process" : 2, "type":"ok","f":"txn","value":[["r","a:b",null]]}]"#,
        "initial: nil\n2: txn read \"a:b\" nil @ 10..20\n",
    ),
    (
        Format::JepsenEdn,
        "{:process 0 :type :ok :value [[:w :a 1]]} {:process 1 :type :fail :value [[:w :a 2]]}
         {:process 0 :type :ok :value [[:r :a 1]]}",
        "initial: nil\n0: txn write a 1 @ 0..10\n1: txn write a 2 @ 0..20 failed\n\
         0: txn read a 1 @ 10..30\n",
    ),
    (
        Format::JepsenText,
        "0 :invoke :write [[:w :a 1] [:w :b 2]]",
        "initial: nil\n0: txn write a 1, write b 2 @ 10..?\n",
    ),
    (
        Format::JepsenText,
        "0 :invoke :read [7 [[:r :a nil]]]\n0 :ok :read [7 [[:r :a 1]]]",
        "initial: nil\n0: txn read 7/a 1 @ 10..20\n",
    ),
    (
        Format::JepsenText,
        "0 :invoke :write 1\n0 :fail :write 1 ERROR: deadlock\n  Hint: retry\n0 :invoke :write 2",
        "initial: nil\n0: write x 1 @ 10..20 failed\n0: write x 2 @ 30..?\n",
    ),
];

/// Whether a Knossos file with one update and then one read is linearizable.
fn can_read(function: &str, argument: &str, result: &str) -> bool {
    let parsed = read(&format!(
        "[{{:process 0 :type :invoke :f {function} :value {argument}}}
          {{:process 0 :type :ok :f {function}}}
          {{:process 0 :type :invoke :f :read}} {{:process 0 :type :ok :f :read :value {result}}}]"
    ));
    assert_eq!(parsed.error, None);
    matches!(report(&parsed.history).verdict(Model::Linearizable), Some(Verdict::Satisfied(_)))
}

#[test]
fn the_order_within_a_map_or_a_set_does_not_matter() {
    assert!(can_read(":write", "{:a 1, :b #{2 :c -3}}", "{:b #{:c -3 2}, :a 1}"));
    assert!(!can_read(":write", "{:a 1, :b 2}", "{:a 2, :b 1}"));
    assert!(!can_read(":write", "[1 2]", "[2 1]"));
}

#[test]
fn only_a_register_read_of_nil_matches_any_value() {
    assert!(can_read(":write", "1", "nil"));
    assert!(!can_read(":append", "1", "nil"));
}

#[test]
fn each_sample_is_detected_and_understood() {
    for (format, text, expected) in SAMPLES {
        let parsed = read(text);
        assert_eq!((parsed.format, parsed.error), (format, None), "{text}");
        assert_eq!(print(&parsed.history), expected);
    }
    assert_eq!(read(SAMPLES[2].1).lines, [2, 4]);
    assert_eq!(read(SAMPLES[2].1).notes.len(), 2, "both assumptions are stated");
    for format in Format::ALL {
        let parsed = read(format.example());
        assert_eq!((parsed.format, parsed.error), (*format, None));
    }
}

#[test]
fn an_exported_history_gets_the_same_verdicts() {
    let verdicts = |history: &History| -> Vec<_> {
        report(history)
            .verdicts
            .iter()
            .map(|(model, verdict)| (*model, std::mem::discriminant(verdict)))
            .collect()
    };
    for data_type in DataType::ALL {
        for seed in seeds(20) {
            let history = Workload::small(*data_type, seed).record(seed);
            // After an unknown outcome, Jepsen's formats continue under a new process.
            let is_open =
                history.operations.iter().any(|operation| operation.outcome == Outcome::Unknown);
            let compared = if is_open { 1 } else { data_type.models().len() };
            for format in Format::ALL {
                let text = write(&history, *format);
                let parsed = read(&text);
                assert_eq!(parsed.error, None, "{text}");
                assert_eq!(parsed.history.operations.len(), history.operations.len(), "{text}");
                assert_eq!(
                    verdicts(&parsed.history)[..compared],
                    verdicts(&history)[..compared],
                    "{text}"
                );
                if matches!(format, Format::Faultline | Format::Csv) {
                    assert_eq!(print(&parsed.history), print(&history));
                }
            }
        }
    }
}

#[test]
fn an_export_follows_jepsens_rules_for_processes_and_initial_values() {
    assert_eq!(
        write(&parse("A: write x 1 @ 0..?\nA: read x 0 @ 5..9"), Format::JepsenText)
            .replace('\t', " "),
        "; initial: 0\n; setup writes: 1\n0 :invoke :write 0\n0 :ok :write 0\n\
         0 :invoke :write 1\n1 :invoke :read nil\n1 :ok :read 0\n0 :info :write 1\n"
    );
}

#[test]
fn the_holder_of_a_reentrant_mutex_keeps_its_number_after_a_timeout() {
    let history = parse("type: reentrant-mutex\nA: acquire m @ 0..?\nA: release m @ 5..9");
    assert_eq!(read(&write(&history, Format::JepsenEdn)).history.processes, ["0"]);
}

#[test]
fn a_mistake_names_its_line_and_keeps_what_came_before() {
    let ours = "A: write x 1 @ 0..1";
    let edn = "{:process 0 :type :invoke :f :write :value 1}";
    let csv = "process,action,value,called,returned\nA,write,1,0,1";
    for (first, second, says) in [
        (ours, "A write x 1 @ 0..1", "found no colon after the process"),
        (ours, "A: write x 1", "found no @ before the times"),
        (ours, "A: write x @ 0..1", "expected a value, found nothing"),
        (ours, "A: erase x 1 @ 0..1", "or txn, found “erase”"),
        (ours, "A: write x one @ 0..1", "expected a whole number"),
        (ours, "A: write x 1 2 @ 0..1", "expected nothing more, found “2”"),
        (ours, "A: write x 1 @ 0-1", "expected times such as 0..20 or 40..?, found “0-1”"),
        (ours, "A: write x 1 @ 0..z", "expected a time"),
        (ours, "A: write x 1 @ 5..1", "returns before it is called"),
        (ours, "A: read x 1 @ 5..?", "expected ? as the result"),
        (ours, "A: read x ? @ 5..6", "found “?”"),
        (ours, "Process one: read x 1 @ 5..6", "expected a name"),
        (ours, "A: enqueue x 1 @ 5..6", "does not fit the data type “register”"),
        (edn, edn, "operation from line 1"),
        (edn, "{:process 1 :type :ok :f :read}", "expected an :invoke"),
        (edn, "{:process 0 :type :ok :f :read}", "expected :write"),
        (edn, "{:process 0 :type :done}", "as the :type, found “:done”"),
        (edn, "{:process 1 :type :invoke :f :cas :value 1}", "an old and a new value"),
        (edn, "{:process 0 :value [1}", "expected a closing ]"),
        (edn, &format!("{{:value {}", "[".repeat(100_000)), "levels of nesting"),
        (edn, &"#_".repeat(100_000), "levels of nesting"),
        ("0 :invoke :write 1", "hello", "expected an event"),
        ("0 :invoke :read nil", "0 :ok :read", "expected a value, found nothing"),
        ("0 :ok :txn [[:w 1 1]]", "0 :invoke :txn []", "for every transaction or for none"),
        (csv, "A,write,1", "expected 5 fields"),
        (csv, "A,\"write", "closing quote"),
    ] {
        let parsed = read(&format!("{first}\n{second}"));
        let error = parsed.error.expect(second);
        assert!(error.line == first.lines().count() + 1 && error.says.contains(says), "{error}");
        assert_eq!(parsed.history.operations.len(), 1, "{second}");
    }
    assert!(read(&" ".repeat(format::BYTES_MAX + 1)).error.unwrap().says.contains("64 MB"));
}

fn mutate(text: &str, dice: &mut Dice) -> String {
    const PIECES: &str = "[|]|{|}|(|\"|\\|\\u|#|#_|;|,|:|@|?|\n| |é|\u{2028}|\0|nil|-|0|1|[]|txn|:ok|\
                          9223372036854775807|18446744073709551615";
    let pieces: Vec<&str> = PIECES.split('|').collect();
    let mut chars: Vec<char> = text.chars().collect();
    for _ in 0..=dice.below(3) {
        let start = dice.below(chars.len() + 1);
        let end = chars.len().min(start + [0, 0, 1, 5, 60][dice.below(5)]);
        let replacement = match dice.below(4) {
            0 => Vec::new(),
            1 => chars[start..end].repeat(2),
            _ => pieces[dice.below(pieces.len())].chars().collect(),
        };
        chars.splice(start..end, replacement);
    }
    chars.into_iter().collect()
}

#[test]
#[ignore = "slow: many altered inputs"]
fn damaged_files_are_read_checked_and_written_without_a_panic() {
    for format in Format::ALL {
        let exported = |(seed, data_type): (u64, &DataType)| {
            write(&Workload::small(*data_type, seed).record(seed), *format)
        };
        let samples =
            SAMPLES.iter().filter(|sample| sample.0 == *format).map(|sample| sample.1.to_owned());
        let corpus: Vec<String> = (0..).zip(DataType::ALL).map(exported).chain(samples).collect();
        for seed in seeds(5_000) {
            let mut dice = Dice::new(seed);
            let text = mutate(&corpus[dice.below(corpus.len())], &mut dice);
            let parsed = read(&text);
            assert_eq!(parsed.lines.len(), parsed.history.operations.len());
            if let Some(error) = parsed.error {
                assert!((1..=text.lines().count() + 1).contains(&error.line), "{error}\n{text}");
                assert!(error.says.ends_with('.'), "{error}");
            }
            judge::check(&parsed.history, &mut Budget::new(20_000));
            write(&parsed.history, *format);
            let printed = print(&parsed.history);
            assert_eq!(
                format::lines::parse(&printed).map(|again| print(&again)).as_ref(),
                Ok(&printed),
                "{text}"
            );
        }
    }
}

#[test]
fn a_drain_is_one_dequeue_per_element() {
    let drain = |completion: &str| read(&format!("0 :invoke :drain nil\n0 {completion}"));
    let history = drain(":ok :drain [1 2]").history;
    assert_eq!([0, 1, 2].map(|index| history.label(index)), ["dequeue x 1", "dequeue x 2", ""]);
    assert_eq!(drain(":fail :drain nil").error, None);
    assert!(drain(":info :drain nil").error.is_some());
}

#[test]
fn a_nil_read_in_a_transaction_is_unknown_for_knossos_but_not_for_elle() {
    for (verb, kept) in [("read", "txn read y 1"), ("r", "txn read x nil, read y 1")] {
        let rest = format!(":process 0 :f :txn :value [[:{verb} :x nil] [:{verb} :y 1]]");
        let parsed = read(&format!("[{{:type :invoke {rest}}} {{:type :ok {rest}}}]"));
        assert_eq!(parsed.history.label(0), kept);
    }
}

#[test]
fn every_reader_reports_each_percent_of_a_long_file_once() {
    let history =
        Workload { operations: 1_000, ..Workload::small(DataType::Register, 1) }.record(1);
    for format in Format::ALL {
        let mut reported = Vec::new();
        format::read_with(&write(&history, *format), &format::Options::default(), &mut |percent| {
            reported.push(percent)
        });
        assert_eq!(reported, Vec::from_iter(1..100), "{format:?}");
    }
}

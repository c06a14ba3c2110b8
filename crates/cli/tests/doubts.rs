//! What the command makes of a file that leaves a doubt, and what its links and conversions keep.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use std::io::Write as _;
use std::process::{Command, Stdio};

fn run(arguments: &str, input: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args(arguments.split(' ')).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.stderr(Stdio::null()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn a_link_and_a_conversion_have_the_status_of_their_file() {
    let accounts = "process,action,account,value,called,returned\n\
                    A,write,a,1,0,1\nA,write,b,2,2,3\nB,read,a,1,4,5\n";
    let regrouped = "{:process 1 :type :invoke :f :read :time 2}
        {:process 1 :type :ok :f :read :value 1 :time 3}
        {:process 0 :type :invoke :f :write :value 1 :time 0}
        {:process 0 :type :ok :f :write :value 1 :time 1}";
    for (file, status) in [
        (include_str!("../../judge/tests/histories/failed-write-is-read.csv"), 3),
        (include_str!("../../judge/tests/histories/starts-at-zero.csv"), 3),
        (include_str!("../../judge/tests/histories/across-midnight.csv"), 3),
        (accounts, 3),
        (&format!("{accounts}A,write,a,3,6,7\nB,read,a,1,8,9\n"), 1),
        (regrouped, 3),
    ] {
        let (found, stdout) = run("judge - --link --site https://example.org", file);
        assert_eq!(found, status, "{stdout}");
        assert_eq!(stdout.contains("linearizable: violated"), status == 1, "{stdout}");

        let encoded = stdout.lines().find_map(|line| line.split_once("#h=")).unwrap().1;
        let linked = judge::link::decode(encoded).unwrap().0;
        assert_eq!(run("judge -", &linked).0, status, "{linked}");
        for format in judge::format::Format::ALL {
            let converted = run(&format!("convert - --to {}", format.name()), file).1;
            assert_eq!(run("judge -", &converted).0, status, "{converted}");
        }
    }
}

#[test]
fn a_conversion_that_orders_tied_processes_invents_no_violation() {
    let table = "process,action,key,value,called,returned\n\
                 A,write,x,1,0,1\nA,read,y,,1,2\nB,write,y,1,0,1\nB,read,x,,1,2\n";
    let statuses = [("read,x,,", "read,x,1,"), ("read,y,,", "read,y,1,")]
        .map(|(old, new)| run("judge -", &run("convert - --to csv", &table.replace(old, new)).1).0);
    assert!(statuses.contains(&3) && !statuses.contains(&1), "{statuses:?}");
}

#[test]
fn a_lost_element_is_a_violation_and_a_bank_has_its_own_words() {
    let (status, stdout) = run("judge -", "A: add s 1 @ 0..1\nB: read s [] @ 2..3");
    assert!(status == 1 && stdout.contains("g-set: violated"), "{stdout}");
    let bank = "; total: 100\n0 :invoke :read nil\n0 :ok :read {0 55, 1 40}";
    let stdout = run("judge -", bank).1;
    assert!(stdout.contains("line 2: 0: read {0: 55, 1: 40}"), "{stdout}");
}

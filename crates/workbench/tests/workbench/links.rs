//! Links to scripts: golden ones, and bad ones. `cargo xtask bless --workbench` adds golden links.

use crate::opened::{of_starter, opened};
use crate::{files, here, task, tools, workloads};
use std::fs;
use workbench::{TASKS, Task, check, link, shipped_files};

fn assert_golden(file: &str, tasks: &[&'static Task]) {
    let path = here(&format!("tests/golden/{file}"));
    let mut golden = fs::read_to_string(&path).unwrap();
    let lines: Vec<String> = tasks.iter().map(|task| of_starter(task) + "\n").collect();
    if std::env::var("FAULTLINE_GOLDEN").is_ok_and(|value| value == "write") {
        golden += &lines.iter().filter(|line| !golden.contains(*line)).cloned().collect::<String>();
        fs::write(&path, &golden).unwrap();
    }
    let is_recorded = lines.iter().all(|line| golden.contains(line));
    assert!(is_recorded, "a task has a new link: run cargo xtask bless --workbench");
    for line in golden.lines() {
        assert_eq!(opened(line.rsplit(' ').next().unwrap()), line);
    }
}

#[test]
fn golden_links_open_to_the_same_script_and_the_same_run() {
    assert_golden("links-v1.txt", &Vec::from_iter(&TASKS));
}

#[test]
fn golden_links_with_a_task_s_file_do_too() {
    let examples = [files::TICKETS, workloads::COOLDOWN].map(|file| Task::from_file(file).unwrap());
    assert_golden("links-v2.txt", &[&examples[..], &tools::NAMES.map(tools::task)].concat());
}

#[test]
fn a_link_survives_wrapping_and_every_change_of_it_is_noticed() {
    let paxos = task("paxos");
    let fragment = link::encode(paxos, paxos.solution, None);
    assert!(fragment.len() < 1_200, "{}", fragment.len());
    let wrapped = format!(
        "https://example.org/workbench/paxos/{}\r\n  {}\n",
        &fragment[..70],
        &fragment[70..]
    );
    assert_eq!(link::decode(link::find(&wrapped).unwrap()).unwrap().source, paxos.solution);
    for place in link::PREFIX.len()..fragment.len() {
        let other = if &fragment[place..=place] == "A" { "B" } else { "A" };
        assert!(link::decode(&fragment[..place]).is_err());
        assert!(
            link::decode(&format!("{}{other}{}", &fragment[..place], &fragment[place + 1..]))
                .is_err()
        );
    }
    assert!(link::decode("#w=BAAAAAAA").err().unwrap().contains("newer version"));
}

#[test]
fn a_small_link_cannot_inflate_to_much() {
    let fragment = link::encode(task("paxos"), &" ".repeat(5_000_000), None);
    assert!(fragment.len() < 20_000);
    assert!(link::decode(&fragment).err().unwrap().contains("holds more than"));
}

#[test]
fn a_script_that_mentions_a_link_is_not_one() {
    assert_eq!(link::find("# From https://example.org/#w=AQ\ndef f(node):\n    pass"), None);
    assert_eq!(link::find("\n https://example.org/#w=AQ"), Some("#w=AQ"));
}

/// An assignment gives no tick for a pass from a link whose file has another digest.
#[test]
fn each_revision_of_a_shipped_file_keeps_its_digest() {
    let released: [(&str, &[u64]); 8] = [
        ("dns-race", &[0x7c29_f3e2_bd3f_e032]),
        ("raft-log", &[0x2ddb_c4bb_1535_03c3]),
        ("kv-store", &[0x98fd_2161_b16b_abb1]),
        ("token-bucket", &[0xdde1_8e1a_acfc_26a7, 0x7053_bdaf_fdf8_d470]),
        ("circuit-breaker", &[0xefe2_c473_5cfe_03ba, 0x7d91_5ecd_d67c_ca53]),
        ("bloom-filter", &[0x3acb_5704_2d0b_fa0e, 0x7a56_0642_f236_eee5]),
        ("hash-ring", &[0x183a_4744_8694_f4bc, 0xbdf1_37be_5dcd_555c]),
        ("hybrid-clock", &[0x738c_be05_cf85_48ef, 0xea84_4320_2d83_d7ac]),
    ];
    let digests = |name| {
        let task = Task::shipped(name).unwrap();
        Vec::from_iter(task.earlier_revisions().chain([task]).map(Task::digest))
    };
    let found = released.map(|(name, _)| (name, digests(name)));
    assert_eq!(format!("{found:x?}"), format!("{released:x?}"));
}

#[test]
fn a_shipped_file_has_a_short_address_and_its_earlier_revisions_keep_their_long_ones() {
    for (name, _) in shipped_files() {
        let task = Task::shipped(name).unwrap();
        assert_eq!(link::address(task), format!("workbench/{name}/"));

        for earlier in task.earlier_revisions() {
            let address = link::address(earlier);
            assert!(address.starts_with("workbench/blank/#w="), "{address}");
            assert_eq!(link::decode(&address).unwrap().task.digest(), earlier.digest());
            // Drafts and ticks are stored under the id.
            assert_eq!(earlier.id, task.id);
            assert!(check::version(earlier) < check::version(task), "{name}");
        }
    }
}

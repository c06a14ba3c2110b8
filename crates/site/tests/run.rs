//! `pages run`, as an author calls it.

#![cfg(test)]

use std::fs;
use std::path::Path;
use std::process::Command;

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

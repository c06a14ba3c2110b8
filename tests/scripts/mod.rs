//! Learners' scripts do in a browser what they do natively.

#[path = "../../crates/python/tests/cpython/golden.rs"]
#[expect(dead_code, reason = "only the native tests show why a program differs")]
mod cpython;
#[path = "../../crates/workbench/tests/workbench/opened.rs"]
mod opened;

use faultline::ui::browser::page::next_task;
use wasm_bindgen_test::wasm_bindgen_test;
use workbench::Task;

const LINKS: &str = concat!(
    include_str!("../../crates/workbench/tests/golden/links-v1.txt"),
    include_str!("../../crates/workbench/tests/golden/links-v2.txt"),
);

#[wasm_bindgen_test]
async fn programs_compare_with_cpython_as_they_do_natively() {
    next_task().await;
    assert_eq!(cpython::counts(cpython::GOLDEN), cpython::GOLDEN_COUNTS);
}

#[wasm_bindgen_test]
async fn links_to_scripts_open_to_the_same_runs() {
    for line in LINKS.lines() {
        next_task().await;
        assert_eq!(opened::opened(line.rsplit(' ').next().unwrap()), line);
    }
}

#[wasm_bindgen_test]
async fn the_check_finds_the_same_runs() {
    for task in ["unique-ids", "broadcast", "paxos"] {
        next_task().await;
        assert!(LINKS.contains(&opened::of_starter(Task::by_id(task).unwrap())), "{task}");
    }
}

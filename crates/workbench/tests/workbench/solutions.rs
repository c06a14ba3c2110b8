//! A teacher's solution stays out of links, and the task stays the same task.

use crate::failure;
use crate::files::TICKETS;
use crate::opened::opened;
use workbench::{Task, link, shipped_files};

const RIGHT: &str = "def on_first_start(node):
    node.disk.secret = 0

def request_take(node, request):
    node.disk.secret += 1
    issued((node.id, node.disk.secret))
    reply(request, (node.id, node.disk.secret))
";

fn received(task: &Task) -> &'static Task {
    link::decode(&link::encode(task, "", None)).unwrap().task
}

fn source(task: &Task) -> &str {
    &task.file.unwrap().source
}

#[test]
fn a_link_leaves_out_the_solution_however_it_is_written() {
    let (head, _) = TICKETS.split_once("STARTER =").unwrap();
    let text = format!("'''{RIGHT}'''");
    let cut = r#".replace("disk.secret", "n") + '# "a\\b"\n'"#;
    let files = [
        format!("{TICKETS}SOLUTION = {text}"),
        format!("SOLUTION: str = (\n{text}  # secret\n)\n{TICKETS}"),
        format!("{TICKETS}# The secret is the disk.\nSOLUTION = {text}\nOTHER_ANSWER = {text}\n"),
        format!(
            "{TICKETS}ANSWER = {text}\ndef whole():\n    return ANSWER\nSOLUTION = f'{{whole()}}'\n"
        ),
        format!("{head}SOLUTION = {text}\nSTARTER = SOLUTION{cut}\n"),
        format!("{head}BASE = {text}\nSTARTER = BASE{cut}\nSOLUTION = BASE\n"),
        format!("{TICKETS}SOLUTION = {text}\nif __name__ == '__main__':\n    print(SOLUTION)\n"),
    ];
    for file in files {
        let whole = Task::from_file(&file).unwrap();
        let sent = received(whole);
        assert_eq!((whole.solution, sent.solution), (RIGHT, ""), "{file}");
        assert!(!source(sent).contains("secret"), "{}", source(sent));
        assert_eq!(
            (sent.id, sent.digest(), sent.starter),
            (whole.id, whole.digest(), whole.starter)
        );
        assert!(std::ptr::eq(received(sent), sent), "a learner's own links are of the same task");
    }
}

#[test]
fn what_a_promise_uses_stays_on_its_line() {
    let promise = "MOST = 1\nUNIT = 'takes'\ndef most():\n    return f'{MOST} {UNIT}'\n\ndef invariant_few(history):\n    'Few.'\n    assert history[99], most()\n";
    let whole = Task::from_file(&format!("SOLUTION = '''{RIGHT}'''\n{TICKETS}{promise}")).unwrap();
    let sent = received(whole);
    assert_eq!(sent.solution, "");
    assert_eq!(failure(sent, RIGHT).says, failure(whole, RIGHT).says);
    assert!(failure(sent, RIGHT).says.contains("line 53"));
}

#[test]
fn a_file_that_needs_its_solution_opens_but_is_not_for_learners() {
    let file = TICKETS.replace("HINTS = [", "HINTS = [SOLUTION[:20], ");
    let whole = Task::from_file(&format!("SOLUTION = '''{RIGHT}'''\n{file}")).unwrap();
    assert!(whole.for_learners().err().unwrap().contains("can't be left out"));
    assert!(std::ptr::eq(received(whole), whole));
}

#[test]
fn shipped_tasks_keep_their_solutions_and_changed_copies_do_not() {
    for (name, file) in shipped_files() {
        let shipped = Task::from_file(file).unwrap();
        for task in shipped.earlier_revisions().chain([shipped]) {
            assert!(std::ptr::eq(received(task), task), "{name}");
        }
        let copy = received(Task::from_file(&format!("{file}# Ours.\n")).unwrap());
        assert_eq!((copy.solution, copy.starter), ("", shipped.starter), "{name}");
    }
}

#[test]
fn golden_links_without_a_solution_open_to_the_same_task_and_run() {
    let whole = Task::from_file(&format!("{TICKETS}SOLUTION = '''{RIGHT}'''\n")).unwrap();
    let golden = std::fs::read_to_string(crate::here("tests/golden/links-v3.txt")).unwrap();
    for line in golden.lines() {
        let fragment = line.rsplit(' ').next().unwrap();
        assert_eq!(opened(fragment), line);
        let task = link::decode(fragment).unwrap().task;
        assert_eq!((task.digest(), task.solution), (whole.digest(), ""));
    }
}

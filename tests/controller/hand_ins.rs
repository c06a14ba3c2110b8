//! Work off the straight path: another name, another version, another browser. The files in
//! `tests/hand-ins` were saved by the site, under made-up names.

use crate::assignments::{CRASH, PUZZLE, TASK};
use crate::grading::graded;
use crate::page::offers;
use faultline::class::{Assignment, Catalog, Checklist, Gradebook, hand_in};
use faultline::lessons::draft::Draft;
use faultline::lessons::progress::Progress;
use faultline::lessons::work::Work;
use submissions::Inbox;

fn catalog() -> Catalog {
    let mut catalog = crate::assignments::catalog();
    catalog.offers.extend_from_slice(offers("outages/aws-2025"));
    catalog
}

fn week() -> Assignment {
    Assignment::decode(include_str!("../hand-ins/assignment.txt")).unwrap()
}

fn ann() -> Work {
    hand_in::read(include_str!("../hand-ins/ann.json")).unwrap()
}

fn begun(assignment: &Assignment) -> Checklist {
    let mut list = Checklist::new(&catalog(), Work::new(assignment.encode())).unwrap();
    list.rename("Ann Lee").unwrap();
    list
}

#[test]
fn odd_hand_ins_keep_their_points_and_the_teacher_is_told_what_is_odd() {
    let mut inbox = Inbox::default();
    for file in
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/hand-ins")).unwrap().flatten()
    {
        inbox
            .add(&file.file_name().to_string_lossy(), &std::fs::read(file.path()).unwrap())
            .unwrap();
    }
    let mut renamed = Checklist::new(&catalog(), ann()).unwrap();
    renamed.rename("Ann Leigh").unwrap();
    renamed.gather(|_| Progress::default(), |_| Draft::default());
    assert_eq!(renamed.work.items.get(PUZZLE), ann().items.get(PUZZLE));
    inbox.add("renamed.json", hand_in::write(&renamed.work).as_bytes()).unwrap();

    let csv = graded(&mut Gradebook::new(&catalog(), week(), &inbox.files)).csv().replace('"', "");
    for (file, words) in [
        ("due-date-changed.json", "Ann Lee,,,graded,5,"),
        ("due-date-changed.json", "another version with the same items"),
        ("leeann_101_text.html", "101,graded,6,"),
        ("onlinetext.html", "71,graded,6,"),
        ("Week 1.json", "an account with another name: Ben Ode, 72."),
        ("shipped-solution.json", "Item 3: The same script as the solution"),
        ("number-as-name.json", "'007123,"),
        ("renamed.json", "graded,6,"),
        ("renamed.json", "This is variant 8, and the name's is"),
    ] {
        let row = csv.lines().find(|row| row.ends_with(file)).unwrap();
        assert!(row.contains(words), "{words}: {row}");
    }
}

#[test]
fn a_sentence_answers_only_its_own_question_and_stays_deleted() {
    let mut review =
        begun(&Assignment::decode(include_str!("../hand-ins/assignment-review.txt")).unwrap());
    review.carry_over(&ann());
    assert_eq!(review.work.item(CRASH).sentence, "");

    let mut same = begun(&week());
    same.carry_over(&ann());
    assert_eq!(same.done(), 6);
    same.explain(CRASH, String::new());
    same.carry_over(&ann());
    assert_eq!(same.done(), 5);

    let mut reworded = week();
    reworded.items[0].asks = Some("Who loses?".to_owned());
    reworded.items.reverse();
    let mut inbox = Inbox::default();
    inbox.add("ann.json", hand_in::write(&ann()).as_bytes()).unwrap();
    let table = Gradebook::new(&catalog(), reworded, &inbox.files).table();
    let cell = &table.rows[0].cells[5];
    assert_eq!(cell.sentence.as_deref(), Some(""));
    assert!(cell.flags[0].contains("answers another question"));
}

#[test]
fn of_two_scripts_the_student_chooses_one_and_keeps_both() {
    for (takes_loaded, chosen, other) in [(true, "newer", "older"), (false, "older", "newer")] {
        let mut file = Work::new(week().encode());
        file.item(TASK).script = "newer".to_owned();
        let mut draft = Draft::default();
        draft.replace("older".to_owned());

        let mut list = begun(&week());
        list.work.item(TASK).offer_script(file.item(TASK));
        list.gather(|_| Progress::default(), |_| draft.clone());
        assert!(list.to_hand_in().unwrap_err().contains("Item 3 has two scripts"));

        list.choose_script(TASK, takes_loaded, &mut draft);
        list.carry_over(&ann());
        list.gather(|_| Progress::default(), |_| draft.clone());
        assert_eq!(list.to_hand_in().unwrap().item(TASK).script, chosen);
        assert_eq!(draft.earlier, [other]);
    }
}

#[test]
fn a_decision_does_not_reach_a_namesake() {
    let mut inbox = Inbox::default();
    for file in ["leeann_101_9001_a.json", "leeann_102_9002_a.json"] {
        inbox.add(file, hand_in::write(&begun(&week()).work).as_bytes()).unwrap();
    }
    let mut book = Gradebook::new(&catalog(), week(), &inbox.files);
    book.decisions.decide(&book.table().rows[0].cells[0].id, Some(true));
    assert_eq!(book.table().rows.iter().map(|row| row.points()).collect::<Vec<_>>(), [1, 0]);
}

#[test]
fn a_run_is_judged_by_the_revision_that_it_has_recorded() {
    let mut later = begun(&week()).work;
    let mut other = ann();
    other.item(CRASH).revision = Some(u32::MAX);
    later.item(CRASH).absorb(other.item(CRASH));

    let mut inbox = Inbox::default();
    inbox.add("later.json", hand_in::write(&later).as_bytes()).unwrap();
    let table = graded(&mut Gradebook::new(&catalog(), week(), &inbox.files));
    assert_eq!(table.rows[0].open(), 1);
}

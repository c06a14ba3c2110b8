//! What a completion may hold beside its outcome, and when that withholds a pass.

use crate::real_files::{events, holds, mistake, reading, says};

const COLUMNS: &str = "process,action,key,value,called,returned,outcome";

fn doubt(text: &str) -> Option<String> {
    reading(text).terms.doubt
}

fn passes(text: &str) -> bool {
    holds(text) && doubt(text).is_none()
}

fn cas_that_answers(reply: &str) -> String {
    events(&format!(
        "0 invoke write 1; 0 ok write 1; 0 invoke cas [1 2]; 0 ok cas {reply}; \
         1 invoke read nil; 1 ok read 2"
    ))
}

#[test]
fn a_compare_and_set_that_is_ok_but_may_answer_no_does_not_pass() {
    for reply in ["false", "0", "7", ":not-applied", "\"CONFLICT\"", "[1 2 false]"] {
        assert!(doubt(&cas_that_answers(reply)).expect(reply).contains("line 4"), "{reply}");
    }
    for reply in ["[1 2]", "nil", "true", ":ok", "\"cas_ok\"", "2", "[1 2 true]"] {
        assert!(passes(&cas_that_answers(reply)), "{reply}");
    }
}

#[test]
fn no_other_update_passes_that_is_ok_and_answers_no() {
    for history in [
        "0 invoke write [:a 1]; 0 ok write false",
        "0 invoke add 1; 0 ok add false",
        "0 invoke cas [:a nil 1]; 0 ok cas false",
        "0 invoke write [[:w :x 1]]; 0 ok write :aborted",
        "0 invoke acquire nil; 0 ok acquire false",
        "0 invoke acquire [:a nil]; 0 ok acquire [:a :busy]",
    ] {
        assert!(doubt(&events(history)).is_some(), "{history}");
    }
    assert!(!passes(&format!("{COLUMNS}\nA,lock,x,FALSE,0,1,ok")));

    assert!(passes(&events("0 invoke write false; 0 ok write false")));
    assert!(passes(&events("0 invoke write [:a 1]; 0 ok write 17")));
    assert!(passes(&events("0 invoke acquire nil; 0 ok acquire true")));
}

#[test]
fn a_success_with_an_error_passes_only_if_that_field_is_dismissed() {
    let event = |error: &str| events(&format!("0 invoke write 1; 0 ok write 1 :error {error}"));
    let row = |error: &str| format!("{COLUMNS},error\nA,write,x,1,0,1,ok,{error}");

    for text in [event(":timeout"), event("[:lost \"socket\"]"), row("timeout")] {
        assert!(doubt(&text).expect(&text).contains("ignore column: error"));
        assert!(passes(&format!("# ignore column: error\n{text}")));
    }
    for text in [event("nil"), event("\"\""), event("false"), row("None"), row("0")] {
        assert!(passes(&text), "{text}");
    }
}

#[test]
fn a_field_that_only_failed_operations_have_gets_one_note_and_withholds_nothing() {
    let after_a_write = |rest: &str| events(&format!("0 invoke write 5; 0 ok write 5; {rest}"));
    let histories = |outcome: &str| {
        [
            after_a_write(&format!("1 invoke cas [6 7]; 1 {outcome} cas [6 7] :held 5")),
            after_a_write(&format!("1 invoke cas [6 7] :held 5; 1 {outcome} cas [6 7]")),
            format!("{COLUMNS},held\nA,write,x,5,0,1,ok,\nB,cas,x,[6 7],2,3,{outcome},5"),
        ]
    };

    for text in histories("fail") {
        assert!(passes(&text) && says(&text, "“held”"), "{text}");
        assert_eq!(reading(&text).parsed.notes.len(), 1);
    }
    for text in histories("info") {
        assert!(!passes(&text), "{text}");
    }
    assert!(!passes(&after_a_write("1 invoke cas [6 7] :held 5")));
}

#[test]
fn the_remedy_for_two_unknown_fields_settles_both() {
    let event = events("0 invoke write 1; 0 ok write 1 :shard 1 :rack 2");
    let row = format!("{COLUMNS},shard,rack\nA,write,x,1,0,1,ok,1,2");

    for text in [event, row] {
        assert!(says(&text, "ignore column: shard, rack”"));
        assert!(passes(&format!("# ignore column: shard, rack\n{text}")));
    }
}

#[test]
fn a_keyed_compare_and_set_may_be_flat() {
    let then_reads = |value: u8| {
        events(&format!(
            "0 invoke write [:a 1]; 0 ok write [:a 1]; 1 invoke cas [:a 1 2]; 1 ok cas [:a 1 2]; \
             0 invoke read [:a nil]; 0 ok read [:a {value}]"
        ))
    };
    assert!(passes(&then_reads(2)));
    assert!(!holds(&then_reads(1)));

    let mixed = events("0 invoke write 1; 0 ok write 1; 1 invoke cas [:a 1 2]");
    assert!(mistake(&mixed).says.contains("[key [old new]]"));
}

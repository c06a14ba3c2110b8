//! Sections' runs, transcripts, and the table of options: what they become, and what a mistake says.

use super::cores::{SLUG, draft, draft_with};
use faultline::lessons::source::length::Length;
use faultline::lessons::source::{Block, Draft};
use std::fs;
use std::path::Path;

const TRANSCRIPT: &str = "::: transcript twice\nscenario = \"end\"\n:::\n";

/// The small lesson with `block` on line 10, and a few recordings.
fn with(folder: &str, block: &str) -> Draft {
    let lessons = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder).join("lessons");
    let real = lessons.join(SLUG).join("real");
    fs::create_dir_all(&real).unwrap();
    for (file, text) in [
        ("twice.txt", "Shop 1.2\n\n# Again\nann> buy <b>\na -> b\n"),
        ("twice.mjs", "buy('</code>');\n"),
        ("unrecorded.mjs", ""),
        ("typed.txt", "Shop\n\nann> buy\n"),
        ("typed.mjs", ""),
    ] {
        fs::write(real.join(file), text).unwrap();
    }
    draft(folder, ("## First\n", &format!("## First\n{block}")))
}

/// The HTML of a block, and how many words it counts for.
fn rendered(Draft { lesson, shape, mistakes, .. }: &Draft, at: usize) -> (&str, usize) {
    assert_eq!(mistakes.to_string(), "");
    let Block::Prose(html) = &lesson.blocks[at] else { panic!("block {at} is no prose") };
    (html, Length::of(lesson, shape, at..at + 1).words)
}

#[test]
fn a_section_names_its_run_at_no_cost_in_words() {
    let read = with("run", "::: run start\n:::\n");
    let (html, words) = rendered(&read, read.shape.runs[0].0);
    assert!(html.contains("data-run=\"start\"") && html.contains("Show this: Start"), "{html}");
    assert_eq!(words, 0);
}

#[test]
fn a_section_names_its_frame_and_each_frame_has_an_id_of_its_own() {
    let blocks = "::: run start\n:::\n\n::: run start\nat = \"1170 ms\"\nlater = \"5 ms\"\n\
                  say = \"The receipt is on its way.\"\nlook = [\"node 1\"]\n:::\n";
    let read = with("frame", blocks);
    let (html, _) = rendered(&read, read.shape.runs[1].0);
    let [start, later] = &read.shape.frames[..2] else { panic!("{:?}", read.shape.frames) };

    assert!(html.contains("data-frame=\"start.2\""), "{html}");
    assert!(!start.has_way() && start.say.is_empty());
    assert_eq!((later.from_us, later.at_us), (start.at_us, 1_175_000));
    assert_eq!(later.say, "The receipt is on its way.");
    assert_eq!(later.look, ["node 1"]);
}

#[test]
fn a_frame_that_cannot_be_shown_is_refused_with_its_cause() {
    for (fields, cause) in [
        ("at = \"1170 ms\"", "`say`"),
        ("from = \"2 s\"\nat = \"1 s\"", "`at` lies before"),
        ("at = \"charged-twise\"", "charged-twice"),
        ("sya = \"Oops.\"", "sya"),
    ] {
        let said =
            with("bad-frame", &format!("::: run start\n{fields}\n:::\n")).mistakes.to_string();
        assert!(said.contains(cause), "{fields}: {said}");
    }
}

#[test]
fn a_formula_has_no_space_at_which_a_line_could_break() {
    let read = with(
        "formula",
        "\n::: run start\n:::\n\nIt takes *n*/(*n* + 1) of all keys, if R + W > N at [3, 5].\n",
    );
    let (html, _) = rendered(&read, read.shape.runs[0].0 + 1);
    let html = html.replace('\u{a0}', "~");
    assert!(html.contains("</em>~+~1) of all keys, if R~+~W~&gt;~N at [3,~5]."), "{html}");
}

#[test]
fn a_picture_that_answers_an_experiment_is_covered() {
    let answering = |id| draft("answers", ("from = ", &format!("answers = \"{id}\"\nfrom = ")));
    let read = answering("b");
    let (html, _) = rendered(&read, read.shape.pictures[0].0);
    assert!(html.contains("data-answers=\"b\" data-covered"), "{html}");

    let said = answering("e").mistakes.to_string();
    assert!(said.contains(":11: there is no experiment “e”."), "{said}");
}

#[test]
fn a_diagram_has_a_time_axis_and_its_lost_message_leads_to_a_moment_in_flight() {
    let read = draft("axis", ("", ""));
    let (html, _) = rendered(&read, read.shape.pictures[0].0);
    // The receipt is sent at 170 ms, and lost at 185 ms.
    for part in
        ["data-start=\"100000\"", "data-heights=\"100000:", " 185000:", "data-at=\"177500\""]
    {
        assert!(html.contains(part), "{part}:\n{html}");
    }
    assert!(!html.contains("data-covered"), "{html}");
}

#[test]
fn a_transcript_is_text_with_its_product_its_script_and_its_run() {
    let read = with("transcript", TRANSCRIPT);
    let (html, words) = rendered(&read, read.shape.transcripts[0].0);
    for part in [
        "Recorded on <em>Shop 1.2<",
        "\"remark\"># Again\n",
        "\"command\">ann&gt; buy &lt;b&gt;\n",
        "\"reply\">a -&gt; b\n",
        "buy('&lt;/code&gt;');",
        "cargo xtask real 12-exactly-once",
        "data-scenario=\"end\"",
    ] {
        assert!(html.contains(part), "{part}:\n{html}");
    }
    assert_eq!(words, 6, "only its lines count");
}

#[test]
fn every_mistake_in_a_run_or_a_transcript_is_named_with_its_line() {
    let changed = |old, new| TRANSCRIPT.replace(old, new);
    for (block, says) in [
        ("::: run\n:::\n", ":8: name the section's scenario"),
        ("::: run strat\n:::\n", ":8: there is no scenario “strat”. Did you mean “start”?"),
        ("::: run start\nWords.\n:::\n", ":9: this is not TOML"),
        ("::: run start\n---\nWords.\n:::\n", ":8: a run block has fields only"),
        ("::: transcript twice\n:::\n", "a transcript needs `scenario`"),
        (&changed("end", "ende"), ":9: there is no scenario “ende”"),
        (&changed("twice", "../twice"), ":8: a transcript needs a name in lowercase"),
        (&changed("twice", "absent"), ":8: the lesson's folder has no real/absent.mjs"),
        (&changed("twice", "unrecorded"), "no real/unrecorded.txt: record it with `cargo xtask"),
        (&changed("twice", "typed"), "typed.txt:1: a transcript has the product and its version"),
    ] {
        let said = with("wrong-block", block).mistakes.to_string();
        assert!(said.contains(says), "{block}\nexpected: {says}\nsaid: {said}");
    }
}

#[test]
fn a_section_may_not_show_the_solution_of_a_bet_below_it() {
    let bet = r#"bet = { question = "Twice?", settles = "2 s", options = [{ text = "Yes", when = ["charged-twice"] }, { text = "No" }] }"#;
    let said = |run: &str| {
        let text = format!("::: run {run}\n:::\n::: experiment a");
        let changes = [("::: experiment a", &*text), ("goal =", &format!("{bet}\ngoal ="))];
        draft_with("spoiled", &changes).mistakes.to_string()
    };
    assert_eq!(said("start"), "");
    assert!(said("end").contains("gives its bet away"));
}

#[test]
fn each_cell_of_the_options_names_its_column() {
    let table = "| a | b | `\"c\"` |\n| - | - | - |\n| 1 | 2 | 3 |\n| 4 | 5 | 6 |";
    let Draft { lesson, shape, .. } =
        draft("options", ("| a | b |\n| --- | --- |\n| c | d |", table));
    let html = shape.closing().last().unwrap().body(&lesson);
    for cell in ["\"b\">2<", "\"b\">5<", "\"&quot;c&quot;\">6<"] {
        assert!(html.contains(&format!("<td data-column={cell}")), "{cell}:\n{html}");
    }
}

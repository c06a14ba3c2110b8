//! Presets and their printed pseudocode: what they become, and what a mistake says.

use super::cores::{SLUG, draft};
use faultline::lessons::source::length::Length;
use faultline::lessons::source::{Block, Draft};
use std::fs;
use std::path::Path;

const BLOCKS: &str = r#"::: algorithm keys
name = "Keys <b>"
scenario = "start"
settings = ["every_ms"]
:::
::: rules keys
:::
"#;
const RULES: &str = r#"code = "shop.rs"
[head]
assumes = "Messages may be lost."
state = "seen ← ∅   {keys}"
disk = "All of it."

[[rule]]
part = "Service"
name = "charge"
says = """
if key < 0: refuse
charge once     {keys}
charge again    {keys=off}
by hand         {every_ms=0|100}
"""

[[rule]]
part = "Timer"
name = "order"
only = "every_ms!=0"
says = "order again"
"#;
const CODE: &str = "fn shop() {\n    cx.rule(\"charge\");\n    cx.rule(\"order\");\n}\n";

/// The small lesson with the blocks on line 8, after a change to them or to the rules.
fn changed(folder: &str, old: &str, new: &str) -> Draft {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
    for (file, text) in [
        (root.join(format!("lessons/{SLUG}/rules/idempotency-key.toml")), RULES.replace(old, new)),
        (root.join("crates/topics/src/shop.rs"), CODE.to_owned()),
    ] {
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }
    draft(folder, ("## First\n", &format!("## First\n{}", BLOCKS.replace(old, new))))
}

fn printed(old: &str, new: &str) -> String {
    let Draft { lesson, shape, mistakes, .. } = changed("printed", old, new);
    assert_eq!(mistakes.to_string(), "");

    let at = shape.runs[1].0;
    assert_eq!(Length::of(&lesson, &shape, at..at + 1).words, 0);
    let Block::Prose(html) = &lesson.blocks[at] else { panic!("block {at} is no prose") };
    html.clone()
}

#[test]
fn one_variant_is_printed_with_its_safeguards_on_and_a_long_one_is_folded() {
    let usual = printed("", "");
    let other = printed("rules keys\n", "rules keys\nwith = { keys = false, every_ms = 500 }\n");
    for words in ["charge once", "by hand", "seen ←"] {
        assert!(usual.contains(words) && !other.contains(words), "{words}");
    }
    for words in ["charge again", "order again", "Timer"] {
        assert!(other.contains(words) && !usual.contains(words), "{words}");
    }
    assert!(usual.contains("Keys &lt;b&gt;") && usual.contains("key &lt; 0"), "{usual}");

    let long = format!("says = \"{}\"", "order\\n".repeat(30));
    let long = printed("only = \"every_ms!=0\"\nsays = \"order again\"", &long);
    assert!(other.contains(" open><summary>Timer") && !long.contains(" open><summary>Timer"));
    assert!(long.contains(" open><summary>Service"));
}

#[test]
fn a_listing_opens_on_its_main_part_and_credits_its_own_variant() {
    let head = r#"main = "Main"
source = "Ada {keys=on}\nBob {keys=off}"
[[rule]]
part = "Before"
name = "order"
says = "order again"
[[rule]]
part = "Main"
name = "charge"
says = "charge once"
[head]
gist = "Nobody lies."
variables = "seen ← none"
disk = "All of it."
"#;
    let draft = changed("main-part", &RULES[RULES.find("[head]").unwrap()..], head);
    assert_eq!(draft.mistakes.to_string(), "");

    let body = &draft.shape.listings[0].body;
    let (open, folded) = body.split_once("<details class=\"rules-part\">").unwrap();
    for words in ["Nobody lies. The folded parts are needed too.", "seen ←", "charge once"] {
        assert!(open.contains(words) && !folded.contains(words), "{words}");
    }
    for words in ["order again", "All of it.", "After Ada."] {
        assert!(folded.contains(words) && !open.contains(words), "{words}");
    }
}

#[test]
fn a_core_folds_every_listing_and_a_deep_dive_only_those_that_are_marked() {
    let plain = "::: rules keys\n:::\n";
    let marked = "::: rules keys\nfolded = true\n:::\n";
    let draft = |blocks: &[&str]| changed("folded", plain, &blocks.concat());
    let folds =
        |draft: &Draft| Vec::from_iter(draft.shape.listings.iter().map(|rules| rules.is_folded));

    let core = draft(&[plain, marked, plain]);
    assert_eq!(core.mistakes.to_string(), "");
    assert_eq!(folds(&core), [true, true, true]);

    // A deep dive this early is a mistake of its own, but it ends the core.
    let dive = draft(&[plain, "## Deep dive: Early\n", plain, marked]);
    assert_eq!(folds(&dive), [true, false, true]);
    let whole = Length::of(&dive.lesson, &dive.shape, 0..dive.lesson.blocks.len());
    assert!(whole.pseudocode_words > 0, "an open listing takes time to read");
}

#[test]
fn a_folded_listing_shows_its_title_and_takes_no_minutes() {
    let Draft { lesson, shape, .. } = changed("fold", "", "");
    let at = shape.runs[1].0;
    assert_eq!(Length::of(&lesson, &shape, at..at + 1), Length::default());

    let Block::Prose(html) = &lesson.blocks[at] else { panic!("block {at} is no prose") };
    let (summary, inside) = html.split_once("</summary>").unwrap();
    assert!(summary.starts_with("<details class=\"pseudocode-fold\">"), "{summary}");
    assert!(summary.contains("Keys &lt;b&gt;") && inside.contains("id=\"rules-keys\""), "{html}");
}

#[test]
fn a_preset_knows_its_section_and_its_settings() {
    let preset = &changed("preset", "", "").shape.presets[0];
    assert_eq!(preset.address(), "#a=keys");
    assert_eq!(preset.section, "first");
    assert_eq!(preset.settings, [(0, 0)]);
}

#[test]
fn every_mistake_in_a_preset_or_its_rules_is_named_with_its_line() {
    for (old, new, says) in [
        ("algorithm keys", "algorithm Keys", ":8: give the algorithm an id"),
        ("Keys <b>", "Keys that make a retry quite safe", ":9: expected a name of at most 26"),
        ("[\"every_ms\"]", "[\"evry_ms\"]", ":11: there is no param “evry_ms”"),
        ("::: rules keys\n:::\n", BLOCKS, ":13: two algorithms have the id “keys”"),
        ("rules keys", "rules kets", ":13: there is no `::: algorithm` above"),
        ("disk = \"All of it.\"", "", "needs `disk` under [head]"),
        ("shop.rs", "store.rs", ".toml:1: crates/topics/src has no “store.rs”. If it has moved"),
        ("[head]", "main = \"Timers\"\n[head]", ".toml:2: there is no part “Timers”"),
        ("rules keys\n", "rules keys\nfile = \"job\"\n", "has no rules/job.toml"),
        ("{keys=off}", "{keys=no}", ".toml:10: there is no option “no”"),
        ("{keys=off}", "{keys=o}", ".toml:10: several options begin with “o”"),
        ("{keys=off}", "{tries}", ".toml:10: there is no switch “tries”"),
        ("{keys=off}", "{keys, one_handler}", "write `one_handler=on`"),
        ("0|100", "7", "`every_ms` is never “7”"),
    ] {
        let said = changed("wrong-preset", old, new).mistakes.to_string();
        assert!(said.contains(says), "{new}\nexpected: {says}\nsaid: {said}");
    }
}

//! Files as students and course systems save them, and the table that is made of them.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use std::io::{Cursor, Write as _};
use submissions::sheet::{self, Row, Status};
use submissions::{BYTES_MAX, Content, FILES_MAX, Inbox, person, same};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

const SCRIPT: &str = "def on_start(node):\n    node.small = 1 < 2\n";
const LINK: &str = "#w=AQIDBAUGBwgJCgsMDQ4PEBESExQV-_8";

fn zip_as(method: CompressionMethod, files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, SimpleFileOptions::default().compression_method(method)).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    zip_as(CompressionMethod::Deflated, files)
}

/// Each file's path, and what it holds in a word or a sentence.
fn listed(path: &str, bytes: &[u8]) -> Vec<(String, String)> {
    let mut inbox = Inbox::default();
    inbox.add(path, bytes).unwrap();
    let words = |content| match content {
        Content::Other(says) => format!("other: {says}"),
        Content::Unreadable(says) => format!("unreadable: {says}"),
        Content::Script(source) => format!("script: {source}"),
        Content::ScriptLink(link) => format!("link: {}", link.readings().any(|one| one == LINK)),
        Content::HandIn(_) => "hand-in".to_owned(),
        _ => "run".to_owned(),
    };
    inbox.files.into_iter().map(|file| (file.path, words(file.content))).collect()
}

#[test]
fn a_link_is_found_wherever_it_stands() {
    let address = format!("https://example.org/workbench/paxos/{LINK}");
    let (first, second) = address.split_at(50);
    for (name, text) in [
        ("mail.txt", format!("Dear teacher,\nhere it is: {address}.\nBest\nAnn")),
        ("bare", format!("{address}\nThanks\n")),
        ("wrapped.txt", format!("See\r\n{first}\r\n{second}\r\n\r\nAnn")),
        ("quoted.txt", format!("> <{first}\n> {second}>.\n> Ann")),
        ("chat.txt", format!("({first}\u{200b}%20{second})")),
        ("a.url", format!("[InternetShortcut]\r\nURL={address}\r\nIDList=\r\n")),
        (
            "a.webloc",
            format!(
                "<?xml version=\"1.0\"?><plist><dict><key>URL</key><string>{address}</string></dict></plist>"
            ),
        ),
        ("b.webloc", format!("bplist00\u{1}\u{2}SURL_\u{10}E{address}\u{8}\u{b}\0\0\0\0")),
        (
            "onlinetext.html",
            format!("<html><body><p><a href=\"{address}\">{first}...</a></p></body></html>"),
        ),
        (
            "link.html",
            format!(
                "<html><head><meta http-equiv=\"Refresh\" content=\"0; url={}\" /></head></html>",
                address.replace('=', "&#61;")
            ),
        ),
        (
            "guarded.txt",
            format!(
                "https://mail.example.org/?url={}&data=1",
                address.replace('#', "%23").replace('=', "%3D")
            ),
        ),
    ] {
        assert_eq!(listed(name, text.as_bytes())[0].1, "link: true", "{name}");
    }
}

#[test]
fn a_script_is_taken_from_a_page_or_a_notebook() {
    let page = "<html><head><title>def x(</title></head><body><p>def on_start(node):<br />&nbsp; &nbsp; node.small = 1 &lt; 2</p></body></html>";
    let notebook = r#"{"cells": [
        {"cell_type": "markdown", "source": ["def not_this(): pass"]},
        {"cell_type": "code", "source": ["%%writefile mine.py\n", "def on_start(node):\n", "    node.small = 1 < 2"]},
        {"cell_type": "code", "source": "print(on_start(node=None))"}]}"#;
    for (name, text) in [
        ("onlinetext.html", page),
        ("mine.ipynb", notebook),
        ("no-ending", SCRIPT),
        ("a.PY.txt", &SCRIPT.replace('\n', "\r\n")),
    ] {
        assert_eq!(listed(name, text.as_bytes())[0].1, format!("script: {SCRIPT}"), "{name}");
    }
    let commented = format!("# Began with https://example.org/{LINK}\n{SCRIPT}");
    assert_eq!(listed("a.py", commented.as_bytes())[0].1, format!("script: {commented}"));
}

#[test]
fn every_other_file_is_named_for_what_it_is() {
    for (name, bytes, words) in [
        (
            "README.txt",
            &b"Name: Ann Lee\nDate Submitted: Monday\nSee the video#t=90"[..],
            "other: This file holds no script",
        ),
        (
            "photo.png",
            b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x01\xf4\x08\x06\0\0\0",
            "other: This file is not text",
        ),
        ("work.docx", &zip(&[("word/document.xml", b"<w/>")]), "other: This is a document"),
        ("mac.zip", &zip(&[("__MACOSX/._a.py", SCRIPT.as_bytes())]), "other: This is hidden"),
        ("README.md", SCRIPT.as_bytes(), "other: This file holds no script"),
        ("progress.json", br#"{"kind":"faultline progress"}"#, "other: This is a file of progress"),
        ("Ann.json", br#"{"kind":"faultline hand-in","ver"#, "hand-in"),
        ("Ann.json", br#"{"kind":"faultl"#, "unreadable: This file is damaged"),
        ("run.txt", b"Mine: https://example.org/lessons/07-paxos/#s=BQIDBAUGBwgJCgsM", "run"),
        ("run.faultline", b"faultline:BQIDBAUGBwgJCgsM\n", "run"),
        (
            "two.txt",
            format!("{LINK} or #w=BBBBBBBBBBBBBBBB").as_bytes(),
            "unreadable: This file holds 2 different links",
        ),
        ("empty.py", b"", "unreadable: This file is empty"),
        ("work.7z", b"7z\xbc\xaf", "unreadable: Only zips"),
        ("cut.zip", &zip(&[("a.py", SCRIPT.as_bytes())])[..40], "unreadable: This zip is damaged"),
    ] {
        let found = listed(name, bytes);
        assert!(found.len() == 1 && found[0].1.starts_with(words), "{name}: {found:?}");
    }
}

#[test]
fn a_damaged_file_in_a_zip_costs_only_itself() {
    let inner = zip(&[("src/mine.py", SCRIPT.as_bytes())]);
    let files = [
        ("b.py", &b"def broken(): XXXX"[..]),
        ("a.py", SCRIPT.as_bytes()),
        ("\u{674e}.zip", &inner),
    ];
    let mut outer = zip_as(CompressionMethod::Stored, &files);
    let at = outer.windows(4).position(|bytes| bytes == b"XXXX").unwrap();
    outer[at] = b'Y';
    let found = listed("all.zip", &outer);
    let short: Vec<(&str, &str)> =
        found.iter().map(|(path, words)| (&**path, &words[..6])).collect();
    assert_eq!(
        short,
        [
            ("all.zip/a.py", "script"),
            ("all.zip/b.py", "unread"),
            ("all.zip/\u{674e}.zip/src/mine.py", "script")
        ]
    );
    let deep = (0..4).fold(inner, |inside, _| zip(&[("in.zip", &inside)]));
    assert!(listed("deep.zip", &deep)[0].1.contains("inside too many others"));
}

#[test]
fn too_much_is_refused_from_the_zips_directory_alone() {
    let names: Vec<String> = (0..=FILES_MAX).map(|number| number.to_string()).collect();
    let many = zip_as(
        CompressionMethod::Stored,
        &names.iter().map(|name| (&**name, &b""[..])).collect::<Vec<_>>(),
    );
    let mut large = zip(&[("a.py", SCRIPT.as_bytes())]);
    let size_at = large.windows(4).position(|bytes| bytes == b"PK\x01\x02").unwrap() + 24;
    let mut small = large.clone();
    large[size_at..][..4].copy_from_slice(&(BYTES_MAX as u32 + 1).to_le_bytes());
    for (bytes, words) in [(many, "too many files"), (large, "more than 20 MB")] {
        let found = listed("all.zip", &bytes);
        assert!(found.len() == 1 && found[0].1.contains(words), "{found:?}");
    }
    // A zip that understates a size gets no more than it has declared.
    small[size_at..][..4].copy_from_slice(&3u32.to_le_bytes());
    assert!(listed("all.zip", &small)[0].1.contains("damaged inside its zip"));
}

#[test]
fn a_file_that_is_added_twice_counts_once_unless_it_differs() {
    let mut inbox = Inbox::default();
    for text in [SCRIPT, "def other(): pass", SCRIPT] {
        inbox.add("a.py", text.as_bytes()).unwrap();
    }
    inbox.forget_repeats();
    assert_eq!(inbox.files.len(), 2);
}

#[test]
fn layout_does_not_tell_two_texts_apart() {
    assert_eq!(same::name(" LEE,  Ann"), same::name("Ann Lee"));
    assert_eq!(same::sentence("It wins, twice!"), same::sentence("it wins twice"));
    assert_eq!(
        same::script(&format!("# Mine\n\n{}", SCRIPT.replace('\n', "  \n"))),
        same::script(SCRIPT)
    );
    assert_eq!(same::groups(["a", "", "b", "", "a"].map(str::to_owned)), [[0, 4]]);
}

#[test]
fn a_course_systems_account_is_read_from_the_path() {
    for (path, account) in [
        ("x.zip/Ann Lee_123_assignsubmission_file_/w.json", Some(("Ann Lee", "123"))),
        ("x.zip/Ann Lee_123_assignsubmission_file_w.json", Some(("Ann Lee", "123"))),
        ("x.zip/leeann_LATE_45_678_Ann Lee - Week 1.json", Some(("leeann", "45"))),
        ("x.zip/leeann_45_link.html", Some(("leeann", "45"))),
        ("cs_451_551_all.zip/leeann_101_9001_a.py", Some(("leeann", "101"))),
        ("cs_451_551_all/leeann_101_9001_a.py", Some(("leeann", "101"))),
        ("leeann_101_9001_a.zip/task_1_2_final.py", Some(("leeann", "101"))),
        ("x.zip/leeann_101_9001_a.zip/odeben_102_9002_a.py", Some(("leeann", "101"))),
        ("x.zip/LATE_anon_aB3xZ_text.html", Some(("anon", "aB3xZ"))),
        ("x.zip/शर्माराम_7_9001_a.py", Some(("शर्माराम", "7"))),
        ("x.zip/de_la_cruz_7_9001_a.py", Some(("de_la_cruz", "7"))),
        ("hw_1_2_alee_attempt_2027-03-01-09-30-00.txt", Some(("alee", "alee"))),
        (
            "gradebook_cs_hw_2027-03-02-08-00-00.zip/W 3_alee_poging_2027-03-01-09-30-00_a.py",
            Some(("alee", "alee")),
        ),
        ("W_alee_尝试_2027-03-01-09-30-00.txt", Some(("alee", "alee"))),
        ("leeann_101_9001_my_work_2027-03-01-09-30-00_a.py", Some(("leeann", "101"))),
        ("week_3_2027_submissions.zip/ann.py", None),
        ("week_1/task_2_final.py", None),
    ] {
        assert_eq!(sheet::account(path), account, "{path}");
    }
}

#[test]
fn a_spreadsheet_gets_text_and_no_total_of_an_undecided_row() {
    let mut row = Row::new("-a.json", Status::Graded);
    (row.student, row.points) = ("=HYPERLINK(\"x\")".to_owned(), vec![Some(true), Some(false)]);
    row.sentences.push(" @a;=b,\nc".to_owned());
    let mut open = Row::new("b.json", Status::Graded);
    open.points = vec![Some(true), None];
    let rows = [row, open, Row::new("c.pdf", Status::NotSubmission)];
    let csv = sheet::csv(&["One".to_owned(), "+Two".to_owned()], &["One".to_owned()], &rows);
    let expected = [
        "\u{feff}\"Student\",\"Account\",\"Account ID\",\"Status\",\"Total\",\"One\",\"'+Two\",\"Sentence: One\",\"Notes\",\"File\"",
        "\"'=HYPERLINK(\"\"x\"\")\",\"\",\"\",\"graded\",1,1,0,\"' @a;=b,\nc\",\"\",\"'-a.json\"",
        "\"\",\"\",\"\",\"graded\",\"\",1,\"\",\"\",\"\",\"b.json\"",
        "\"\",\"\",\"\",\"not a submission\",\"\",\"\",\"\",\"\",\"\",\"c.pdf\"",
    ];
    assert_eq!(csv.split_terminator("\r\n").collect::<Vec<_>>(), expected);
    assert_eq!(
        sheet::total(rows.iter().map(|row| row.status)),
        "3 files: 2 graded, 0 unreadable, 1 not a submission."
    );
}

#[test]
#[ignore = "slow: large input"]
fn a_student_with_thousands_of_files_costs_no_other_row() {
    for folder in ["", "data/", ".venv/", "env/lib/site-packages/"] {
        let names: Vec<String> =
            (0..FILES_MAX).map(|number| format!("Ben/{folder}{number}.py")).collect();
        let mut files: Vec<(&str, &[u8])> = names.iter().map(|name| (&**name, &b""[..])).collect();
        files.push(("Ben/ids.py", SCRIPT.as_bytes()));
        let project = zip_as(CompressionMethod::Stored, &files);

        for mut class in [files, vec![("Ben.zip", &project)]] {
            class.push(("Cy/ids.py", SCRIPT.as_bytes()));
            let found = listed("all.zip", &zip_as(CompressionMethod::Stored, &class));
            let scripts = found.iter().filter(|(_, words)| words.starts_with("script")).count();
            assert_eq!(scripts, if folder.is_empty() { 1 } else { 2 }, "{folder}");
            assert_eq!(found.len(), scripts + 1, "{folder}");
        }
    }
}

#[test]
fn a_notebook_keeps_what_its_handlers_need_and_no_try_out() {
    let handler = "def on_start(node, step=step):\n    n = twice(first)\n    node.seen[key] = f\"{unit}\", Vote(n)\n";
    let class = "@dataclass\nclass Vote:\n    \"\"\"One\nprint(1)\"\"\"\n    n: int\n";
    // Each cell has what stays, and then what goes.
    let cells = [
        ("from dataclasses import dataclass\n", "import numpy as np\n"),
        ("(first, step) = (\n0, 1)\nkey = unit = 'a#'\n", "first\n"),
        ("def twice(n):\n    return 2 * n\n", "assert twice(1) == 2\n"),
        (class, "class Fake:\n    pass\n"),
        (handler, "if __name__ == '__main__':\n    on_start(Fake())\n"),
        ("", "from types import SimpleNamespace\nnode = n = SimpleNamespace()\n"),
        ("", "N = 3\ndef show():\n    print(node)\nfor n in range(N):\n    show()\n"),
    ];
    let code = cells
        .map(|(stays, goes)| serde_json::json!({ "cell_type": "code", "source": [stays, goes] }));
    let notebook = serde_json::json!({ "cells": code }).to_string();
    let script = cells.map(|(stays, _)| stays).concat();
    assert_eq!(Content::of("a.ipynb", notebook.as_bytes()), Content::Script(script));
}

#[test]
fn a_person_is_the_same_in_any_spelling() {
    for (one, other) in [
        ("Pat O'Neil", "ONeil, Pat"),
        ("Min-jun Kim", "kimminjun"),
        ("Weiß", "WEISS"),
        ("Işık Ali", "IŞIK ALİ"),
        ("李明", "明 李"),
        ("Zoë", "Zoe\u{308}"),
        ("김", "\u{1100}\u{1175}\u{11b7}"),
    ] {
        assert!(person::is_same(one, other), "{one}");
    }
    assert!(person::is_alike("Ann M. Lee", "leeann") && !person::is_same("Ann M. Lee", "leeann"));
    for (one, other) in [
        ("Amy Lee", "May Lee"),
        ("李 明", "李 华"),
        ("", "Ann"),
        ("A", "Ann"),
        ("Dan Li", "collinsjordan"),
        ("Ann Lee", "Leeds, Joanna"),
        ("Li Nan", "Lin An"),
    ] {
        assert!(!person::is_alike(one, other), "{one}");
    }
}

#[test]
fn the_message_around_a_script_is_left_out() {
    let script = format!("\"\"\"\nMy notes\n\"\"\"\na, b = (\n1, 2)\nN: int = 3\n{SCRIPT}");
    let code = script.replace('<', "&lt;");
    for (name, text) in [
        ("a.html", format!("<p>Here is my answer:</p><pre>{code}</pre><p>Thanks!</p>")),
        ("a.html", format!("<body>你好<pre>{code}</pre></body>")),
        (
            "a.txt",
            format!("Hi,\n  here's mine (with n = 3\n```python\n{script}```\nBest,\n  Ann\n"),
        ),
        ("a.txt", format!("for Dr. Ode\n{script}\n--\nfrom Ann\nhttps://a.org/?id=1")),
    ] {
        let Content::Script(found) = Content::of(name, text.as_bytes()) else { panic!("{text}") };
        assert_eq!(found.trim(), script.trim());
    }
}

#[test]
fn a_python_file_loses_only_its_greeting() {
    let script = format!("r\"\"\"\nMy notes\n\"\"\"\n{SCRIPT}oh no\n");
    let found = Content::of("a.py", format!("Dear Dr. Ode,\nhere it is.\n{script}").as_bytes());
    assert_eq!(found, Content::Script(format!("\n\n{script}")));
}

#[test]
fn a_mistake_in_a_pasted_script_stays_on_its_line() {
    for mistake in
        ["return 1\n", "node.n += 1\n", "reply(a)\n", "Def f(node):\n    pass\n", "    oh no\n"]
    {
        let found = Content::of("a.txt", format!("Hello\n{SCRIPT}{mistake}").as_bytes());
        assert_eq!(found, Content::Script(format!("\n{SCRIPT}{mistake}")));
    }
}

#[test]
fn a_dot_before_a_students_name_hides_nothing() {
    for (path, is_hidden) in [
        (". Suharto_74_assignsubmission_file/a.py", false),
        (".NET_alee_attempt_2027-03-01-09-30-00_a.py", false),
        (". Suharto - Week 3.json", false),
        ("._Ann Lee_71_assignsubmission_file_a.py", true),
        (". Suharto_74_assignsubmission_file/.git/a.py", true),
    ] {
        assert_eq!(Content::of_hidden(path).is_some(), is_hidden, "{path}");
    }
}

#[test]
fn a_student_whose_files_hold_no_work_is_named() {
    let rows = [
        Row::new("leeann_101_9001_a.py", Status::Graded),
        Row::new("leeann_101_9002_a.pdf", Status::NotSubmission),
        Row::new("odeben_104_9003_a.py.bak", Status::NotSubmission),
    ];
    assert!(sheet::without_work(&rows).unwrap().ends_with(": odeben, 104."));
    assert_eq!(sheet::without_work(&rows[..2]), None);
}

//! Where each project keeps its histories, and its verdicts on them.

use crate::{Result, files};
use std::path::{Path, PathBuf};

pub const SATISFIED: &str = "satisfied";
pub const VIOLATED: &str = "violated";
const LINEARIZABLE: &str = "linearizable";

/// A repository on GitHub.
pub struct Source {
    pub owner: &'static str,
    pub name: &'static str,
    /// Whether its cases need options of the command.
    pub has_options: bool,
    pub cases: fn(&Path) -> Result<Vec<Case>>,
}

pub const SOURCES: [Source; 4] = [
    Source { owner: "anishathalye", name: "porcupine", has_options: false, cases: porcupine },
    Source { owner: "jepsen-io", name: "knossos", has_options: false, cases: knossos },
    Source { owner: "jepsen-io", name: "elle", has_options: false, cases: elle },
    Source { owner: "ligurio", name: "elle-cli", has_options: true, cases: elle_cli },
];

pub struct Case {
    pub file: PathBuf,
    pub published: &'static str,
    pub model: String,
    pub options: Vec<String>,
    /// Lines that the judge reads before the file's own.
    pub preamble: &'static str,
}

impl Case {
    pub fn new(file: PathBuf, published: &'static str, model: &str) -> Case {
        Case { file, published, model: model.to_owned(), options: Vec::new(), preamble: "" }
    }
}

fn porcupine(clone: &Path) -> Result<Vec<Case>> {
    // The verdicts on the etcd logs are in the source of its tests: `checkJepsen(t, 2, true)`.
    let tests = files::read(&clone.join("porcupine_test.go"))?;
    let etcd = tests.lines().filter_map(|line| {
        let (number, rest) = line.split_once("checkJepsen(t, ")?.1.split_once(", ")?;
        let file =
            clone.join(format!("test_data/jepsen/etcd_{:03}.log", number.parse::<u32>().ok()?));
        Some(Case::new(
            file,
            if rest.starts_with("true") { SATISFIED } else { VIOLATED },
            LINEARIZABLE,
        ))
    });
    let mut cases: Vec<Case> = etcd.collect();
    for (ending, published) in [("-ok.txt", SATISFIED), ("-bad.txt", VIOLATED)] {
        cases.extend(all_in(&clone.join("test_data/kv"), ending, published, LINEARIZABLE)?);
    }
    Ok(cases)
}

fn knossos(clone: &Path) -> Result<Vec<Case>> {
    let mut cases = Vec::new();
    for (quality, published) in [("good", SATISFIED), ("bad", VIOLATED)] {
        for object in ["cas-register", "mutex"] {
            let folder = clone.join("data").join(object).join(quality);
            cases.extend(all_in(&folder, ".edn", published, LINEARIZABLE)?);
        }
    }
    // Its test starts these registers at 0. For transactions, linearizability is called strict
    // serializability.
    let several =
        all_in(&clone.join("data/multi-register/good"), ".edn", SATISFIED, "strict-serializable")?;
    let preamble = "; initial: 0\n; nil reads: any\n";
    cases.extend(several.into_iter().map(|case| Case { preamble, ..case }));
    Ok(cases)
}

/// These verdicts are in Elle's README and in its tests of list-append.
fn elle(clone: &Path) -> Result<Vec<Case>> {
    let cases = [
        ("paper-example.edn", VIOLATED, "serializable"),
        ("huge-scc.edn", VIOLATED, "strong-snapshot-isolation"),
        ("si-without-g-single.edn", VIOLATED, "repeatable-read"),
        ("si-without-g-single.edn", SATISFIED, "snapshot-isolation"),
    ];
    let folder = clone.join("histories");
    Ok(cases.map(|(file, published, model)| Case::new(folder.join(file), published, model)).into())
}

/// Each test of its script has an exit status, and options that go to our command as they stand:
/// `run_test 0 "--model bank histories/bank.json"`.
fn elle_cli(clone: &Path) -> Result<Vec<Case>> {
    let script = files::read(&clone.join("test.sh"))?;
    let cases = script.lines().filter_map(|line| {
        let (status, words) =
            line.strip_prefix("run_test ")?.strip_suffix('"')?.split_once(" \"")?;
        let published = [SATISFIED, VIOLATED].get(status.parse::<usize>().ok()?)?;
        let mut words = words.split_whitespace();
        let model = words.nth(1)?;
        let (files, options): (Vec<String>, _) =
            words.map(str::to_owned).partition(|word| word.starts_with("histories/"));
        let file = files.first()?;
        if !clone.join(file).is_file() {
            println!("{file}: not in the clone");
            return None;
        }
        Some(Case { options, ..Case::new(clone.join(file), published, model) })
    });
    Ok(cases.collect())
}

/// One case for each file with this ending. The folder need not exist.
fn all_in(folder: &Path, ending: &str, published: &'static str, model: &str) -> Result<Vec<Case>> {
    let mut all = if folder.is_dir() { files::list(folder)? } else { Vec::new() };
    all.retain(|file| files::name(file).ends_with(ending));
    Ok(all.into_iter().map(|file| Case::new(file, published, model)).collect())
}

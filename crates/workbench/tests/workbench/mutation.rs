//! Every solution with one small change, and the record of what the check says to each. The command
//! `mutate` and the tests both use this.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::{Path, PathBuf};
use workbench::check::Checker;
use workbench::{Script, TASKS, Task, shipped_files};

/// What the record says of a mutant that passes. If only the first parts were done, their number follows.
pub const PASSES: &str = "passes";
/// Each comparison, and what it is turned into. The longest come first.
const FLIPS: [(&str, &[&str]); 10] = [
    (" is not ", &[" is "]),
    (" not in ", &[" in "]),
    (" is ", &[" is not "]),
    (" in ", &[" not in "]),
    (" == ", &[" != "]),
    (" != ", &[" == "]),
    (" <= ", &[" > ", " < "]),
    (" >= ", &[" < ", " > "]),
    (" < ", &[" >= ", " <= "]),
    (" > ", &[" <= ", " >= "]),
];

pub struct Mutant {
    pub task: &'static Task,
    /// "paxos/solution.py:12: delete `node.votes = set()`".
    pub name: String,
    pub source: String,
}

pub fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tasks").join(name)
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn code(line: &str) -> &str {
    line.split('#').next().unwrap_or_default().trim_end()
}

/// The line, what is changed in it, and the lines after that.
type Change = (usize, String, Vec<String>);

/// The statement that begins in this line is replaced by `pass`, with its blocks.
fn deleted(lines: &[String], at: usize) -> Option<Change> {
    let (line, depth) = (code(&lines[at]).trim(), indent(&lines[at]));
    let is_branch =
        |line: &str| ["else:", "elif ", "except"].iter().any(|word| line.trim().starts_with(word));
    let goes_on = code(&lines[at - 1]).ends_with([',', '(']);
    if ["", "pass"].contains(&line) || is_branch(line) || line.starts_with("case ") || goes_on {
        return None;
    }
    let within = lines[at + 1..]
        .iter()
        .take_while(|inner| indent(inner) > depth || (indent(inner) == depth && is_branch(inner)));
    let mut changed = lines.to_vec();
    changed.splice(at..=at + within.count(), [" ".repeat(depth) + "pass"]);
    Some((at, format!("delete `{line}`"), changed))
}

fn flipped(lines: &[String], at: usize) -> Vec<Change> {
    let (line, mut all, mut from) = (code(&lines[at]), Vec::new(), 0);
    while from < line.len() {
        let Some((old, others)) = FLIPS.iter().find(|(old, _)| line[from..].starts_with(old))
        else {
            from += 1;
            continue;
        };
        let is_of_loop =
            line[..from].rsplit_once("for ").is_some_and(|(_, target)| !target.contains(" in "));
        for new in others.iter().filter(|_| !is_of_loop) {
            let mut changed = lines.to_vec();
            changed[at] = [&line[..from], new, &line[from + old.len()..]].concat();
            all.push((at, format!("flip to `{}`", changed[at].trim()), changed));
        }
        from += old.len() - 1;
    }
    all
}

/// The length of the operand at the front of `words`: up to a bracket that it has not opened, or to one
/// of `ends` outside all brackets.
fn operand<'a>(words: impl Iterator<Item = &'a &'a str>, opens: &str, ends: &[&str]) -> usize {
    let mut depth = 0;
    let mut length = 0;
    for word in words {
        if "()[]{}".contains(word) {
            depth += if opens.contains(word) { 1 } else { -1 };
        }
        if depth < 0 || (depth == 0 && ends.contains(word)) {
            break;
        }
        length += 1;
    }
    length
}

/// A line in pieces: each space, bracket, comma, and colon, and what stands between them.
fn words(line: &str) -> Vec<&str> {
    let is_sign = |letter: char| " ()[]{},:".contains(letter);
    let pieces = line
        .split_inclusive(is_sign)
        .flat_map(|piece| <[&str; 2]>::from(piece.split_at(piece.trim_end_matches(is_sign).len())));
    pieces.filter(|piece| !piece.is_empty()).collect()
}

/// Each `and` and each `or` loses the operand on its left, or the one on its right.
fn halved(lines: &[String], at: usize) -> Vec<Change> {
    const ENDS: [&str; 12] =
        ["and", "or", "if", "elif", "else", "while", "for", "return", "assert", "=", ",", ":"];
    let words = words(code(&lines[at]));
    let mut all = Vec::new();

    for (place, word) in words.iter().enumerate() {
        let ends = match *word {
            "and" => &ENDS[..],
            "or" => &ENDS[1..],
            _ => continue,
        };
        let first = place - operand(words[..place].iter().rev(), ")]}", ends);
        let last = place + operand(words[place + 1..].iter(), "([{", ends);
        let left = first + usize::from(words[first] == " ")..place + 2;
        let right = place - 1..last + usize::from(words[last] != " ");

        for dropped in [left, right] {
            let mut changed = lines.to_vec();
            changed[at] = words[..dropped.start].concat() + &words[dropped.end..].concat();
            all.push((at, format!("halve to `{}`", changed[at].trim()), changed));
        }
    }
    // The middle one of three operands is dropped from both sides.
    all.dedup();
    all
}

/// The attribute that this line of `on_first_start` sets is kept in memory, and set at each start.
fn forgotten(lines: &[String], at: usize) -> Option<Change> {
    let name =
        lines[at].trim().split([' ', ':']).next().filter(|name| name.starts_with("node.disk."))?;
    let mut changed: Vec<String> =
        lines.iter().map(|line| line.replace(name, &name.replace("disk.", "lost_"))).collect();
    let first = std::mem::replace(&mut changed[at], "    pass".to_owned());
    match changed.iter().position(|line| line.starts_with("def on_start(")) {
        Some(start) => changed.insert(start + 1, first),
        None => changed.extend(["def on_start(node):".to_owned(), first]),
    }
    Some((at, format!("keep `{name}` in memory"), changed))
}

fn changes(source: &str) -> Vec<Change> {
    let (lines, mut all, mut head) =
        (Vec::from_iter(source.lines().map(str::to_owned)), Vec::new(), "");
    for (at, line) in lines.iter().enumerate() {
        if indent(line) == 0 {
            head = if line.is_empty() { head } else { line };
        } else if head.starts_with("def ") {
            all.extend(deleted(&lines, at).into_iter().chain(flipped(&lines, at)));
            all.extend(halved(&lines, at));
            all.extend(forgotten(&lines, at).filter(|_| head.starts_with("def on_first_start(")));
        }
    }
    all
}

/// The tasks that have a solution, built in or as a file, by their names.
pub fn tasks() -> impl Iterator<Item = (&'static str, &'static Task)> {
    let files =
        shipped_files().filter_map(|(name, file)| Some((name, Task::from_file(file).ok()?)));
    TASKS
        .iter()
        .map(|task| (task.id, task))
        .chain(files)
        .filter(|(_, task)| !task.solution.is_empty())
}

/// The mutants of both solutions of each task.
pub fn mutants() -> std::io::Result<Vec<Mutant>> {
    let mut all = Vec::new();
    for (task_name, task) in tasks() {
        let first = if task.file.is_some() { "SOLUTION" } else { "solution.py" };
        let other = std::fs::read_to_string(path(task_name).join("other.py"))?;
        for (file, source) in [(first, task.solution), ("other.py", &other)] {
            for (at, what, lines) in changes(source) {
                let name = format!("{task_name}/{file}:{}: {what}", at + 1);
                all.push(Mutant { task, name, source: lines.join("\n") });
            }
        }
    }
    Ok(all)
}

impl Mutant {
    /// What these parts of the check say: "does not load", "breaks one-value in part 5", [`PASSES`], or
    /// "passes the parts before 9".
    pub fn result(&self, parts: Range<usize>) -> String {
        let Ok(script) = Script::load(self.task, &self.source) else {
            return "does not load".to_owned();
        };
        let checker = Checker::without_shrinking(&script);
        let broken =
            |part| Some(format!("breaks {} in part {part}", checker.work(part).failure()?.promise));
        match (parts.start..parts.end.min(checker.parts())).find_map(broken) {
            Some(result) => result,
            None if parts.end < checker.parts() => {
                format!("{PASSES} the parts before {}", parts.end)
            }
            None => PASSES.to_owned(),
        }
    }
}

/// The part that a result names: the one that has caught the mutant, or the first that was not done.
pub fn part(result: &str) -> Option<usize> {
    result.rsplit(' ').next()?.parse().ok()
}

/// What a file says of each mutant, in lines of the form `name => words`.
pub fn read(file: &str) -> BTreeMap<String, String> {
    let text = std::fs::read_to_string(path(file)).unwrap_or_default();
    let pairs = text.lines().filter_map(|line| line.split_once(" => "));
    pairs.map(|(name, words)| (name.to_owned(), words.to_owned())).collect()
}

//! Takes a teacher's solution out of their task's file, which links carry to learners.

use super::{EARLIER, TaskFile, declare, shipped_files};
use crate::Task;
use python::{Part, Program, outline};

const ENTANGLED: &str = "`SOLUTION` can't be left out of the learners' link, because the rest of the file needs it. Set it on a line of its own, and use it in nothing but `STARTER`.";

impl Task {
    /// The task as links carry it. A teacher's file loses its solution, and keeps its
    /// [digest](Task::digest). The error is a sentence.
    pub fn for_learners(&self) -> Result<&Task, &'static str> {
        let is_secret = |file: &&TaskFile| !self.solution.is_empty() && !is_public(file);
        let Some(file) = self.file.filter(is_secret) else { return Ok(self) };
        let cut = Task::from_cut_file(&without_solution(file, self.starter), file.digest);
        cut.ok().filter(|task| task.solution.is_empty()).ok_or(ENTANGLED)
    }
}

fn is_public(file: &TaskFile) -> bool {
    shipped_files().chain(EARLIER).any(|(_, source)| source.lines().eq(file.source.lines()))
}

/// Only what the task needs, since a solution may be put together from other constants, or explained
/// in a comment. Each line keeps its number, by which verdicts name a mistake in the task.
fn without_solution(file: &TaskFile, starter: &str) -> String {
    let mut parts = outline(&file.source);
    let defined: Vec<Vec<&str>> = parts.iter().map(|part| defined(&file.program, part)).collect();

    // A starter may be cut from the solution, so one that is computed is written out.
    let computed = parts.iter().zip(&defined).position(|(part, defined)| {
        *defined == ["STARTER"] && part.names.iter().any(|name| name != "STARTER")
    });
    if let Some(index) = computed {
        parts[index].names.clear();
    }

    let lines: Vec<&str> = file.source.lines().collect();
    let mut kept = vec![String::new(); lines.len()];
    for index in needed(&parts, &defined) {
        let first = *parts[index].lines.start() as usize - 1;
        if computed == Some(index) {
            kept[first] = format!("STARTER = {}", literal(starter));
        } else {
            for line in first..*parts[index].lines.end() as usize {
                lines[line].clone_into(&mut kept[line]);
            }
        }
    }
    kept.join("\n").trim_end().to_owned() + "\n"
}

/// The constants and the functions of a part.
fn defined<'a>(program: &'a Program, part: &Part) -> Vec<&'a str> {
    let constants =
        program.constant_names().filter_map(|name| Some((name, program.constant(name)?.1)));
    let functions = program.functions().map(|function| (function.name.as_str(), function.at));
    let within = constants.chain(functions).filter(|(_, at)| part.lines.contains(&at.line));
    within.map(|(name, _)| name).collect()
}

/// The indices of the parts that declare the task, of imports and classes, and of all that they use.
fn needed(parts: &[Part], defined: &[Vec<&str>]) -> Vec<usize> {
    let declares = |name: &&str| *name != "SOLUTION" && declare::is_read(name);
    let is_root = |index: &usize| {
        matches!(parts[*index].opener, Some("import" | "from" | "class" | "@"))
            || defined[*index].iter().any(declares)
    };
    let mut needed: Vec<usize> = (0..parts.len()).filter(is_root).collect();
    let mut next = 0;
    while let Some(&user) = needed.get(next) {
        let is_used = |name: &&str| parts[user].names.iter().any(|used| used == name);
        for (index, names) in defined.iter().enumerate() {
            if !needed.contains(&index) && names.iter().any(is_used) {
                needed.push(index);
            }
        }
        next += 1;
    }
    needed
}

/// A string on one line of Python.
fn literal(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"");
    format!("\"{}\"", escaped.replace('\n', "\\n").replace('\r', "\\r"))
}

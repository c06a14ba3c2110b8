//! The rules of an algorithm: `lessons/<slug>/rules/<algorithm>.toml`, and the functions that apply
//! them, cut out of `crates/topics/src`. Knows no algorithm.
//!
//! A function says which rule it applies: `cx.rule("grant a vote")`. So the code that the page shows
//! for a rule is the function around that call, and therefore the one that runs.

mod conditions;
mod markup;
pub(super) mod printed;

use self::conditions::Scope;
pub use self::printed::Printed;
use super::fields::{Fields, Value};
use super::mistake::{Mistake, Mistakes, Source, file_name, read, unknown};
use crate::rules::{Condition, Function, Line, Part, Premise, Pseudocode, Rule, Rules, SOURCE};
use engine::sim::ParamSpec;
use std::collections::BTreeSet;
use std::path::Path;
use topics::Entry;
use walkdir::WalkDir;

/// Where the algorithms are.
const TOPICS: &str = "crates/topics/src";
/// What stands before and after the name of a rule in the code.
const CALL: [&str; 2] = [".rule(\"", "\")"];
/// The titles of the two premises that a listing leaves open.
const GIST: &str = "In short";
const VARIABLES: &str = "Main variables";
/// The keys of `[head]`, with their titles on the page.
const HEAD: [(&str, &str); 6] = [
    ("gist", GIST),
    ("assumes", "Assumes"),
    ("variables", VARIABLES),
    ("state", "State"),
    ("disk", "On disk"),
    ("quorum", "Quorum"),
];

/// A file of the source, by its path from the root of the repository.
struct Code {
    file: String,
    text: String,
}

/// What has been read of an algorithm's rules.
struct Reader<'a> {
    root: &'a Path,
    params: &'a [ParamSpec],
    /// Switches of borrowed rules that are never on here.
    off: Vec<String>,
    code: Vec<Code>,
    head: Vec<Premise>,
    rules: Rules,
    main_parts: Vec<String>,
    source: Vec<Line>,
    conditions: Vec<(String, usize, Condition)>,
    /// Names of all rules that have a text, those included that never hold here.
    described: Vec<String>,
    mistakes: Mistakes,
}

/// The rules of an algorithm of the lesson in `root/lessons/slug`; `None` if nobody has written
/// them down.
pub fn read_rules(root: &Path, slug: &str, entry: &Entry) -> Result<Option<Rules>, Mistakes> {
    Ok(read_pseudocode(root, slug, entry)?.map(|code| code.rules))
}

/// The same rules with their head, and with what tells their variants apart.
pub fn read_pseudocode(
    root: &Path,
    slug: &str,
    entry: &Entry,
) -> Result<Option<Pseudocode>, Mistakes> {
    read_named(root, slug, entry, entry.id)
}

/// Reads `rules/<name>.toml`: the algorithm's own file, or one that it borrows.
fn read_named(
    root: &Path,
    slug: &str,
    entry: &Entry,
    name: &str,
) -> Result<Option<Pseudocode>, Mistakes> {
    let path_of = |name: &str| root.join(format!("lessons/{slug}/rules/{name}.toml"));
    let path = path_of(name);
    if !path.exists() {
        return Ok(None);
    }

    let mut reader = Reader::of(root, entry, &path_of(entry.id), Vec::new());
    reader.find_missing(&path_of(entry.id));
    if name != entry.id && reader.mistakes.0.is_empty() {
        // The borrower's code may be what applies a borrowed rule.
        reader = Reader::of(root, entry, &path, reader.code);
    }

    let Reader { mut head, rules, main_parts, source, conditions, mistakes, .. } = reader;
    head.sort_by_key(|premise| HEAD.iter().position(|(_, title)| *title == premise.title));
    if mistakes.0.is_empty() {
        Ok(Some(Pseudocode { head, rules, main_parts, source, conditions }))
    } else {
        Err(mistakes)
    }
}

/// The names of all rules that the algorithms apply.
pub fn named_in_code(root: &Path) -> Result<BTreeSet<String>, String> {
    let code = source_files(root, Path::new(TOPICS))?;
    Ok(code.iter().flat_map(|code| names(&code.text)).map(str::to_owned).collect())
}

impl<'a> Reader<'a> {
    /// Reads the file at `path`. Its rules may be applied in `code`, or in the code that it names.
    fn of(root: &'a Path, entry: &Entry, path: &Path, code: Vec<Code>) -> Self {
        let mut reader = Reader {
            root,
            params: entry.algorithm.params(),
            off: Vec::new(),
            code,
            head: Vec::new(),
            rules: Rules::default(),
            main_parts: Vec::new(),
            source: Vec::new(),
            conditions: Vec::new(),
            described: Vec::new(),
            mistakes: Mistakes::default(),
        };
        let read = reader.read_file(path, true);
        reader.mistakes.keep(read);
        reader
    }

    /// Reads a file of rules, and those from which it borrows. In a borrowed file a switch that
    /// this algorithm does not have is always on, or always off.
    fn read_file(&mut self, path: &Path, is_own: bool) -> Result<(), Mistake> {
        let (file, text) = read(self.root, path)?;
        let source = Source { file: &file, text: &text };
        let mut fields = Fields::parse(source, &text, 0, "a file of rules")?;
        if let Some(place) = fields.text("place")?.filter(|_| is_own) {
            self.rules.place = place;
        }
        if let Some(papers) = fields.take("source").filter(|_| self.source.is_empty()) {
            self.source = self.read_lines(SOURCE, &papers, "", is_own)?;
        }
        let main = fields.take("main").map(|main| main.texts("titles of parts")).transpose()?;
        for (name, offset) in fields
            .need("code", "\"leader_election/raft\"")?
            .texts("folders or files of crates/topics/src")?
        {
            let path = Path::new(TOPICS).join(&name);
            if !self.root.join(&path).exists() {
                let says = format!(
                    "{TOPICS} has no “{name}”. If it has moved, write its new path: a topic's folder is named as its \
                     lesson's, shared code is in `common`, and an algorithm's rules are in its `rules.rs`."
                );
                return Err(source.mistake(offset, says));
            }
            match source_files(self.root, &path) {
                Ok(found) => self.code.extend(found),
                Err(why) => self.mistakes.add(source.mistake(offset, why)),
            }
        }
        if let Some(table) = fields.table("head", "the head")? {
            self.read_head(table, is_own)?;
        }
        for table in fields.tables("rule", "a rule")? {
            let read = self.read_rule(table, is_own);
            self.mistakes.keep(read);
        }
        if let Some(off) = fields.take("off") {
            let names = off.texts("switches of borrowed rules")?;
            self.off.extend(names.into_iter().map(|(name, _)| name));
        }
        let borrowed = fields.take("from").map(|from| from.texts("names of files of rules"));
        for (name, offset) in borrowed.transpose()?.unwrap_or_default() {
            let path = path.with_file_name(name).with_extension("toml");
            if path.exists() {
                self.read_file(&path, false)?;
            } else {
                let says = format!("there is no {}.", path.display());
                self.mistakes.add(source.mistake(offset, says));
            }
        }
        if let Some(titles) = main.filter(|_| is_own) {
            self.choose_main_parts(titles, source);
        }
        fields.finish(&mut self.mistakes);
        Ok(())
    }

    fn choose_main_parts(&mut self, titles: Vec<(String, usize)>, source: Source<'_>) {
        let known = Vec::from_iter(self.rules.parts.iter().map(|part| part.title.as_str()));
        for (title, offset) in titles {
            if known.contains(&title.as_str()) {
                self.main_parts.push(title);
            } else {
                self.mistakes.add(source.mistake(offset, unknown("part", &title, &known)));
            }
        }
    }

    /// Adds the premises that no file before this one has given.
    fn read_head(&mut self, mut table: Fields<'_>, is_own: bool) -> Result<(), Mistake> {
        for (key, title) in HEAD {
            let Some(says) = table.take(key) else { continue };
            if self.head.iter().all(|premise| premise.title != title) {
                let lines = self.read_lines(title, &says, "", is_own)?;
                let is_code = matches!(key, "variables" | "state");
                self.head.push(Premise { title: title.to_owned(), is_code, lines });
            }
        }
        table.finish(&mut self.mistakes);
        Ok(())
    }

    /// Adds a rule to its part, and its functions to the others.
    fn read_rule(&mut self, mut table: Fields<'_>, is_own: bool) -> Result<(), Mistake> {
        if let Some(title) = table.text("part")? {
            self.rules.parts.push(Part { title, rules: Vec::new() });
        }
        let name = table.need("name", "\"grant a vote\"")?;
        let no_code = name.mistake(
            "no function applies this rule: expected `cx.rule(\"…\")` with this name in one.",
        );
        let twice = name.mistake("two rules of the algorithm have this name.");
        let name = name.text()?;
        if self.described.contains(&name) {
            return Err(twice);
        }
        self.described.push(name.clone());
        let place = table.text("place")?.unwrap_or_default();
        let says = table.need("says", "\"if term < currentTerm: reply false\"")?;
        let only = table.text("only")?.unwrap_or_default();
        let lines = self.read_lines(&name, &says, &only, is_own)?;
        let calls = table.take("calls").map(|calls| calls.texts("names of functions"));
        table.finish(&mut self.mistakes);
        let mut functions: Vec<Function> =
            self.code.iter().flat_map(|code| functions_of(code, &name)).collect();
        if functions.is_empty() {
            return Err(no_code);
        }
        for (called, _) in calls.transpose()?.unwrap_or_default() {
            let known = functions.len();
            functions.extend(self.code.iter().flat_map(|code| functions_named(code, &called)));
            if functions.len() == known {
                let says = format!("`code` has no function \u{201c}{called}\u{201d}.");
                return Err(Mistake { says, ..twice });
            }
        }
        if lines.is_empty() {
            return Ok(());
        }
        let mut places = Vec::new();
        for function in functions {
            let known = self.rules.functions.iter().position(|known| *known == function);
            let index = known.unwrap_or(self.rules.functions.len());
            if known.is_none() {
                self.rules.functions.push(function);
            }
            places.extend(u16::try_from(index).ok().filter(|index| !places.contains(index)));
        }
        if self.rules.parts.is_empty() {
            self.rules.parts.push(Part::default());
        }
        if let Some(part) = self.rules.parts.last_mut() {
            part.rules.push(Rule { name, place, lines, functions: places });
        }
        Ok(())
    }

    /// The lines of the rule or premise `name`. Each has the conditions of `only`, and those in
    /// braces at its end.
    fn read_lines(
        &mut self,
        name: &str,
        says: &Value<'_>,
        only: &str,
        is_own: bool,
    ) -> Result<Vec<Line>, Mistake> {
        let scope = Scope { params: self.params, borrowed_off: (!is_own).then_some(&self.off) };
        let text = says.parsed("a text in quotes", |text| Some(text.to_owned()))?;
        let mut lines = Vec::new();
        for line in text.trim_end().lines() {
            let guarded = line.strip_suffix('}').and_then(|line| line.rsplit_once('{'));
            let (text, own) = guarded.unwrap_or((line, ""));
            let guard = scope.guard(&format!("{own},{only}")).map_err(|why| says.mistake(why))?;
            let Some(guard) = guard else { continue };

            for condition in guard.conditions {
                self.conditions.push((name.to_owned(), lines.len(), condition));
            }
            lines.push(Line { text: text.trim_end().to_owned(), switch: guard.switch });
        }
        Ok(lines)
    }

    /// Finds what the code names and no file describes.
    fn find_missing(&mut self, path: &Path) {
        let file = file_name(self.root, path);
        let described = |name: &str| self.described.iter().any(|known| known == name);
        for Code { file: code, text } in &self.code {
            for name in names(text).filter(|name| !described(name)) {
                let says = format!(
                    "{code} applies the rule \u{201c}{name}\u{201d}, which has no text here."
                );
                self.mistakes.add(Mistake { file: file.to_string(), line: 0, says });
            }
        }
    }
}

/// A Rust file, or all below a folder, in order.
fn source_files(root: &Path, path: &Path) -> Result<Vec<Code>, String> {
    let mut files = Vec::new();
    for entry in WalkDir::new(root.join(path)).sort_by_file_name() {
        let entry = entry.map_err(|error| format!("{} cannot be read: {error}", path.display()))?;
        if entry.path().extension().is_some_and(|ending| ending == "rs") {
            let (file, text) = read(root, entry.path()).map_err(|mistake| mistake.to_string())?;
            let text = text.split("\n#[cfg(test)]").next().unwrap_or_default().to_owned();
            files.push(Code { file, text });
        }
    }
    Ok(files)
}

/// The names of the rules that a file applies.
fn names(text: &str) -> impl Iterator<Item = &str> {
    let [before, after] = CALL;
    text.split(before).skip(1).filter_map(move |rest| Some(rest.split_once(after)?.0))
}

/// The functions of a file that apply a rule.
fn functions_of(code: &Code, name: &str) -> Vec<Function> {
    let lines: Vec<&str> = code.text.lines().collect();
    let [before, after] = CALL;
    let call = format!("{before}{name}{after}");
    let calls = lines.iter().enumerate().filter(|(_, line)| line.contains(&call));
    let around = |at: usize| {
        let deep = indent(lines.get(at)?);
        let is_around = |line: &&str| begun(line).is_some() && indent(line) < deep;
        lines.get(..at)?.iter().rposition(is_around)
    };
    calls.filter_map(|(at, _)| cut_out(&code.file, &lines, around(at)?)).collect()
}

/// The functions of that name in a file; in `filter::insert` the file is named too.
fn functions_named(code: &Code, name: &str) -> Vec<Function> {
    let (file, name) = name.rsplit_once("::").unwrap_or(("", name));
    if !Path::new(&code.file).with_extension("").ends_with(file) {
        return Vec::new();
    }
    let lines: Vec<&str> = code.text.lines().collect();
    let begins = lines.iter().enumerate().filter(|(_, line)| begun(line) == Some(name));
    begins.filter_map(|(first, _)| cut_out(&code.file, &lines, first)).collect()
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// The name of the function that begins on a line.
fn begun(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let line = match line.strip_prefix("pub") {
        Some(rest) => rest.split_once(' ')?.1,
        None => line,
    };
    line.strip_prefix("const ").unwrap_or(line).strip_prefix("fn ")?.split(['(', '<']).next()
}

/// The function that begins on a line, with the comment above it. The source is formatted, so it
/// ends at the first brace that stands as far in as its beginning.
fn cut_out(file: &str, lines: &[&str], first: usize) -> Option<Function> {
    let deep = indent(lines.get(first)?);
    let ends = |line: &&str| line.trim_end().len() == deep + 1 && line.ends_with('}');
    let length = lines.get(first..)?.iter().position(ends)?;
    let is_above =
        |line: &&&str| ["///", "#["].iter().any(|mark| line.trim_start().starts_with(mark));
    let above = lines.get(..first)?.iter().rev().take_while(is_above).count();
    let text = lines.get(first - above..=first + length)?;
    let text: Vec<&str> = text.iter().map(|line| line.get(deep..).unwrap_or_default()).collect();
    let line = u32::try_from(first - above + 1).ok()?;
    Some(Function { file: file.to_owned(), line, text: text.join("\n") })
}

#[cfg(test)]
mod tests {
    use super::*;

    const CODE: &str = "impl Ring {\n    /// Adds.\n    pub(super) fn add(cx: &mut Cx) {\n        if true {\n            cx.rule(\"add\");\n        }\n    }\n}\n";

    #[test]
    fn the_code_of_a_rule_is_the_function_that_says_so() {
        let code = Code { file: "ring.rs".to_owned(), text: CODE.to_owned() };
        let found = functions_of(&code, "add");
        let text = "/// Adds.\npub(super) fn add(cx: &mut Cx) {\n    if true {\n        cx.rule(\"add\");\n    }\n}";
        assert_eq!(
            found,
            [Function { file: "ring.rs".to_owned(), line: 2, text: text.to_owned() }]
        );
        assert_eq!(functions_of(&code, "take"), []);
        assert_eq!(functions_named(&code, "ring::add"), found);
        assert_eq!(functions_named(&code, "add"), found);
        assert_eq!(functions_named(&code, "tree::add"), []);
        assert_eq!(names(CODE).collect::<Vec<_>>(), ["add"]);
    }
}

//! Splits Python into its top-level statements, and tells which names each binds and uses. It takes
//! any Python, also what the workbench refuses.

use std::collections::BTreeSet;

/// A statement with the block below it.
#[derive(Default)]
pub struct Statement<'a> {
    pub text: String,
    /// Its logical lines: names and signs, each with the number of brackets around it.
    lines: Vec<Vec<(&'a str, usize)>>,
}

pub fn is_of_name(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}

/// The name, string, comment, or sign that `rest` begins with.
fn token(rest: &str) -> &str {
    let quote = ["\"\"\"", "'''", "\"", "'"].into_iter().find(|quote| rest.starts_with(quote));
    let end = match quote {
        Some(quote) => end_of_string(rest, quote),
        None if rest.starts_with('#') => rest.find('\n'),
        None if rest.starts_with(is_of_name) => rest.find(|sign| !is_of_name(sign)),
        None if ["==", "!=", "<=", ">=", "\\\n"].iter().any(|two| rest.starts_with(two)) => Some(2),
        None => rest.chars().next().map(char::len_utf8),
    };
    &rest[..end.unwrap_or(rest.len())]
}

fn end_of_string(rest: &str, quote: &str) -> Option<usize> {
    let mut signs = rest.char_indices().skip(quote.len());
    while let Some((at, sign)) = signs.next() {
        if sign == '\\' {
            signs.next();
        } else if rest[at..].starts_with(quote) {
            return Some(at + quote.len());
        }
    }
    None
}

/// The text and the tokens of the logical line that `source` begins with.
pub fn line(source: &str) -> (&str, Vec<(&str, usize)>) {
    let mut tokens = Vec::new();
    let mut depth: usize = 0;
    let mut end = 0;
    while end < source.len() {
        let token = token(&source[end..]);
        end += token.len();
        match token {
            "\n" if depth == 0 => break,
            "(" | "[" | "{" => depth += 1,
            ")" | "]" | "}" => depth = depth.saturating_sub(1),
            _ => {}
        }
        if !token.starts_with('#') && !token.trim().is_empty() {
            tokens.push((token, depth));
        }
    }
    (&source[..end], tokens)
}

pub fn split(mut source: &str) -> Vec<Statement<'_>> {
    let mut all: Vec<Statement<'_>> = Vec::new();
    let mut is_decorated = false;
    while !source.is_empty() {
        let (text, tokens) = line(source);
        source = &source[text.len()..];

        if !tokens.is_empty() && !text.starts_with([' ', '\t']) {
            if !is_decorated {
                all.push(Statement::default());
            }
            is_decorated = text.starts_with('@');
        }
        if let Some(statement) = all.last_mut() {
            statement.text += text;
            statement.lines.push(tokens);
        }
    }
    all
}

/// The names among these tokens that are no attributes. Any word of an f-string may be one.
fn names<'a>(tokens: &[(&'a str, usize)]) -> Vec<&'a str> {
    let mut names = Vec::new();
    let mut before = "";
    for (token, _) in tokens {
        if before == "f" || (before != "." && token.starts_with(is_of_name)) {
            let words = token.split(|sign| !is_of_name(sign));
            names.extend(words.filter(|word| word.starts_with(|sign: char| !sign.is_numeric())));
        }
        before = token;
    }
    names
}

/// The names that a line declares, assigns to, loops over, or takes as parameters.
fn targets<'a>(line: &[(&'a str, usize)]) -> Vec<&'a str> {
    let word = |at: usize| line.get(at).map_or("", |(token, _)| *token);
    let end = match word(0) {
        "def" => line.len(),
        "else" | "try" | "except" | "finally" => 0,
        _ if word(1) == ":" => 1,
        _ => line.iter().rposition(|token| *token == ("=", 0)).unwrap_or(0),
    };
    // The `n` of `n = 1` and of `(n, m) = pair`, but not of `seen[n] = 1` or of `def f(m=n)`.
    let has_index = line[..end].iter().any(|(token, _)| *token == "[");
    let is_target = |at: &usize| {
        let before = word(at.wrapping_sub(1));
        let is_listed = ["", "(", ","].contains(&before) || (before == "=" && line[*at].1 == 0);
        let is_outermost = !has_index || line[*at].1 == usize::from(word(0) == "def");
        let stands_alone = !["(", "[", "."].contains(&word(at + 1));
        let is_looped_over =
            before == "for" || (before == "," && word(at.wrapping_sub(3)) == "for");
        is_looped_over || (*at < end && is_listed && is_outermost && stands_alone)
    };
    (0..line.len())
        .filter(is_target)
        .map(word)
        .filter(|word| word.starts_with(is_of_name))
        .collect()
}

impl<'a> Statement<'a> {
    /// The name of the function or class that it is.
    pub fn defined(&self) -> Option<&'a str> {
        match self.lines.iter().find(|line| !matches!(line[..], [] | [("@", _), ..]))?[..] {
            [("def" | "class", _), (name, _), ..] => Some(name),
            _ => None,
        }
    }

    /// Whether it is a call, a loop, or anything else that only does something.
    pub fn is_action(&self) -> bool {
        let assigns = self.lines.first().is_some_and(|line| line.contains(&("=", 0)));
        let is_quiet =
            ["from ", "import ", "\"", "'"].iter().any(|start| self.text.starts_with(start));
        self.defined().is_none() && !assigns && !is_quiet
    }

    /// The global names that it sets or changes.
    pub fn binds(&self) -> Vec<&'a str> {
        if let Some(name) = self.defined() {
            return vec![name];
        }
        let of_line = |line: &Vec<(&'a str, usize)>| match line[..] {
            [("from" | "import", _), ..] => {
                let imported = names(line).into_iter().skip_while(|word| *word != "import");
                imported.filter(|word| !["import", "as"].contains(word)).collect()
            }
            [("type", _), (name, 0), ("=", _), ..] | [(name, _), ("." | "[", _), ..] => vec![name],
            _ => targets(line),
        };
        self.lines.iter().flat_map(of_line).collect()
    }

    /// The global names that it may need.
    pub fn uses(&self) -> impl Iterator<Item = &'a str> {
        let own: BTreeSet<&str> = self.lines.iter().flat_map(|line| targets(line)).collect();
        self.lines.iter().flat_map(|line| names(line)).filter(move |name| !own.contains(name))
    }
}

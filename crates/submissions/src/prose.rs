//! Tells a script from the message that it was pasted into, in any language.

use crate::statements::{self, is_of_name};

/// The text without its greeting, its signature, and remarks between functions. Lines keep their
/// numbers. What may be code stays, so that a mistake in it is still reported.
pub fn blank_out(mut text: &str) -> String {
    let mut script = String::new();
    while !text.is_empty() {
        let prose = leading_prose(text);
        let rest = &text[prose.len()..];
        let is_inside_block = !script.is_empty() && rest.starts_with([' ', '\t']);
        script.extend(prose.chars().filter(|sign| is_inside_block || *sign == '\n'));

        let code = leading_statement(rest);
        script += code;
        text = &rest[code.len()..];
    }
    script
}

/// The text without what stands above its code. Lines keep their numbers.
pub fn blank_greeting(text: &str) -> String {
    let greeting = leading_prose(text);
    "\n".repeat(greeting.matches('\n').count()) + &text[greeting.len()..]
}

fn leading_prose(text: &str) -> &str {
    let lines = text.split_inclusive('\n').take_while(|line| !is_code(line.trim()));
    &text[..lines.map(str::len).sum()]
}

/// With all that is indented below it, and all that its strings and brackets hold.
fn leading_statement(text: &str) -> &str {
    let mut end = statements::line(text).0.len();
    while text[end..].starts_with(char::is_whitespace) {
        end += statements::line(&text[end..]).0.len();
    }
    &text[..end]
}

fn is_code(line: &str) -> bool {
    let (word, rest) = line.split_at(line.find(|sign| !is_of_name(sign)).unwrap_or(line.len()));
    let opens_block = line.split('#').next().is_some_and(|code| code.trim_end().ends_with(':'));
    match word {
        "def" | "import" | "return" | "assert" | "raise" | "pass" | "del" | "elif" | "else" => true,
        "from" => rest.contains(" import"),
        "class" | "if" | "for" | "while" | "with" | "try" | "except" | "async" | "type" => {
            opens_block || rest.contains(['=', '('])
        }
        "" if ["#", "@", "\"\"\"", "'''"].iter().any(|start| line.starts_with(start)) => true,
        "r" | "R" | "u" | "f" if rest.starts_with(['"', '\'']) => true,
        _ => is_assignment(line) || is_call(line),
    }
}

/// Unlike a sentence or an address, its left side has no two words in a row, and no `://`.
fn is_assignment(line: &str) -> bool {
    let Some((left, _)) = line.split_once('=') else { return false };
    let words: Vec<&str> = left.split_whitespace().collect();
    let is_phrase = |two: &[&str]| two[0].ends_with(is_of_name) && two[1].starts_with(is_of_name);
    left.contains(is_of_name) && !left.contains("://") && !words.windows(2).any(is_phrase)
}

fn is_call(line: &str) -> bool {
    let is_of_path = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, '_' | '.');
    line.split_once(['(', '['])
        .is_some_and(|(name, _)| !name.is_empty() && name.chars().all(is_of_path))
}

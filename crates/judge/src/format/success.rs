//! Signs that an operation did not succeed, although its outcome says so.

use crate::Value;

const CONFIRMATIONS: &str = "true ok yes success succeeded done applied committed ack";
const REFUSALS: &str = "false no not fail failed failure error timeout timed conflict rejected \
    refused denied abort aborted busy unavailable";
/// What loggers put in a field for errors when there was none.
const NO_ERROR: [&str; 14] =
    ["", "\"\"", "-", "0", "nil", "<nil>", "null", "none", "na", "n/a", "nan", "false", "[]", "{}"];

/// Whether a reply says no, as `false` and `:not-applied` do.
pub fn is_refusal(reply: &Value) -> bool {
    has_word(reply.text(), REFUSALS) || reply.elements().iter().any(is_refusal)
}

/// Whether the reply to an update only says yes, or repeats parts of its argument.
pub fn is_confirmation(reply: &Value, argument: &Value) -> bool {
    match reply {
        Value::Nil => true,
        Value::List(parts) => parts.iter().all(|part| is_confirmation(part, argument)),
        _ if is_refusal(reply) => false,
        _ => has_word(reply.text(), CONFIRMATIONS) || contains(argument, reply),
    }
}

/// Whether a field or a cell of this name and content reports an error.
pub fn reports_error(name: &str, content: &str) -> bool {
    let is_empty = || NO_ERROR.iter().any(|blank| blank.eq_ignore_ascii_case(content));
    has_word(name, "error err exception") && !is_empty() && !has_word(content, "ok success")
}

fn has_word(text: &str, list: &str) -> bool {
    let is_listed = |word: &str| list.split(' ').any(|listed| listed.eq_ignore_ascii_case(word));
    super::harmless::words(text).any(is_listed)
}

fn contains(whole: &Value, part: &Value) -> bool {
    whole == part || whole.elements().iter().any(|element| contains(element, part))
}

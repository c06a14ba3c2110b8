//! Picks the requests that prove a register not linearizable, and says which came before which.

use super::linearizable::{Judge, Request};
use judge::{Action, Outcome};

/// Sentences without a last period. The requests are those of one register, and have no valid order.
pub fn of(requests: Vec<Request<'_>>) -> String {
    let needed = needed(requests);
    if let [only] = needed.as_slice() {
        return format!("Node {}, which no write explains. The value is 0 at first", only.told());
    }

    let mut says =
        "The value is 0 at first, and no order of these requests explains their answers".to_owned();
    for (index, request) in needed.iter().enumerate() {
        // The others that came before it follow from these.
        let is_just_before = |earlier: &Request<'_>| {
            precedes(earlier, request)
                && !needed.iter().any(|own| precedes(earlier, own) && precedes(own, request))
        };
        let before = (1..).zip(&needed).filter(|(_, earlier)| is_just_before(earlier));
        let numbers = Vec::from_iter(before.map(|(number, _)| format!("({number})")));

        says += &format!(". ({}) Node {}", index + 1, request.told());
        if !numbers.is_empty() {
            says += &format!(", asked after {} had ended", numbers.join(" and "));
        }
    }
    says
}

/// Leaves out one request after another while the rest still has no valid order. A write stays as
/// long as a request may have seen it, since leaving it out would make a violation of its own.
fn needed(mut requests: Vec<Request<'_>>) -> Vec<Request<'_>> {
    // Once this judge has used its steps up, it allows everything, so the rest stays.
    let mut judge = Judge::default();
    loop {
        let count = requests.len();
        for index in (0..count).rev() {
            let request = requests.remove(index);
            let is_seen = requests.iter().any(|other| may_have_seen(other, &request));
            if is_seen || judge.allows_requests(&requests) {
                requests.insert(index, request);
            }
        }
        if requests.len() == count {
            return requests;
        }
    }
}

fn precedes(earlier: &Request<'_>, later: &Request<'_>) -> bool {
    matches!(
        earlier.operation.outcome,
        Outcome::Ok(ended) | Outcome::Failed(ended) if ended < later.operation.called
    )
}

fn may_have_seen(reader: &Request<'_>, writer: &Request<'_>) -> bool {
    let (Action::Write(written) | Action::Cas(_, written)) = &writer.operation.action else {
        return false;
    };
    let is_its_value = match &reader.operation.action {
        Action::Cas(old, _) if reader.has_failed() => old != written,
        Action::Read(value) | Action::Cas(value, _) => value == written,
        _ => false,
    };
    is_its_value && !writer.has_failed() && !precedes(reader, writer)
}

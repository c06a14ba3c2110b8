//! What a run has cost so far: messages and bytes by kind, for each operation and each second.
//! Knows no algorithm.

use super::{PanelsProps, pills};
use crate::sim::account::Account;
use crate::sim::{MessageKind, Tally, Timeline};
use presenter::customers::words::wrong_answers;
use presenter::words;
use yew::prelude::*;

/// The table of costs, and what they come to.
pub fn panel(props: &PanelsProps) -> Html {
    let timeline = props.run.timeline();
    let clock = timeline.clock();
    let (tallies, kinds) = (clock.tallies(), timeline.setup().algorithm.kinds());
    let total = tallies.iter().fold(Tally::default(), |sum, tally| Tally {
        sent: sum.sent + tally.sent,
        delivered: sum.delivered + tally.delivered,
        lost: sum.lost + tally.lost,
        bytes: sum.bytes + tally.bytes,
    });
    if total.sent == 0 {
        return html! { <p class="exhibit-note">{ "No message has been sent yet. Press play." }</p> };
    }
    let is_reliable = words::has_reliable_links(timeline.setup().algorithm);
    let missing = if is_reliable { "Missed" } else { "Lost" };
    let rows = kinds.iter().zip(tallies).zip(pills::labels(&timeline));
    let rows = rows.filter(|((_, tally), _)| tally.sent > 0);
    html! {
        <>
            <table>
                <caption class="sr-only">{ "Messages by kind, up to this moment" }</caption>
                <thead><tr>
                    <th scope="col">{ "Messages such as" }</th><th class="n" scope="col">{ "Sent" }</th><th class="n" scope="col">{ "Arrived" }</th>
                    <th class="n" scope="col">{ missing }</th><th class="n" scope="col">{ "Bytes" }</th>
                </tr></thead>
                <tbody>{ for rows.map(|((kind, tally), label)| row(kind, label, tally)) }</tbody>
                <tfoot><tr><th scope="row">{ "All" }</th>{ numbers(&total) }</tr></tfoot>
            </table>
            { for sentences(&timeline, &total).into_iter().map(|sentence| html! { <p class="exhibit-note">{ sentence }</p> }) }
        </>
    }
}

fn row(kind: &MessageKind, label: Option<String>, tally: &Tally) -> Html {
    html! {
        <tr key={kind.name}>
            <th scope="row" title={kind.help}>{ pills::pill(kind, label.as_deref().unwrap_or(kind.name)) }</th>
            { numbers(tally) }
        </tr>
    }
}

fn numbers(tally: &Tally) -> Html {
    html! { { for [tally.sent, tally.delivered, tally.lost, tally.bytes].map(|number| html! { <td class="n">{ words::thousands(number) }</td> }) } }
}

/// What the numbers come to, a sentence each.
fn sentences(timeline: &Timeline, total: &Tally) -> Vec<String> {
    let totals = timeline.clock().world().account().map(Account::totals);
    let asked = totals.map_or(0, |totals| u64::from(totals.asked));
    let completed = totals.map_or(0, |totals| u64::from(totals.answered()));
    let mut sentences = Vec::new();
    match words::ratio(total.sent, completed) {
        Some(each) => sentences.push(format!(
            "{} for {} of {asked} requested: {each} each.",
            words::count(total.sent, "message"),
            words::count(completed, "completed operation"),
        )),
        None if asked > 0 => {
            sentences.push(format!("No operation has completed yet ({asked} requested)."))
        }
        None => {}
    }
    let wrong = totals.map(wrong_answers).unwrap_or_default();
    if !wrong.is_empty() {
        sentences.push(format!("Among them: {}.", wrong.join(", ")));
    }
    let now_us = timeline.now_us();
    let per_second = |amount: u64| words::ratio(amount.saturating_mul(1_000), now_us / 1_000);
    if let (Some(messages), Some(bytes)) = (per_second(total.sent), per_second(total.bytes)) {
        sentences.push(format!("{messages} messages and {bytes} bytes per simulated second."));
    }
    let flying = total.sent.saturating_sub(total.delivered + total.lost);
    if flying > 0 {
        sentences.push(format!("{} under way.", words::count(flying, "message")));
    }
    sentences
}

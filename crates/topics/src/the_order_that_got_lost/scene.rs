//! Two visits to compare, each from the customer to the queue: one with a complaint, and one without.

use super::audit::{self, Complaint, Nodes};
use super::customers::Visit;
use super::message::{Action, Answer, Event, Message};
use super::warehouse::Parcel;
use super::{Account, CUSTOMERS, GATEWAY, REPLICAS};
use crate::common::scene::{asking, recent};
use engine::sim::scene::{Knob, Piece, Scene, Seat, Slots};
use engine::sim::{Choice, Tone, Trace, list};

pub fn scene(nodes: &Nodes<'_>, trace: &Trace) -> Scene {
    let mut scene = Scene::default();

    let wronged = audit::visits(nodes)
        .find_map(|(account, visit)| Some((account, visit, Complaint::of(nodes, account, visit)?)));
    if let Some((account, visit, complaint)) = wronged {
        let label = format!("✗ Customer {account} {}", symptom(complaint));
        scene.put(Seat::Board, stations(nodes, account, visit, Tone::Bad).label(label));
    }

    // A visit that went well in spite of a loss says more than an ordinary one.
    let lost = lost_events(trace);
    let satisfied =
        audit::visits(nodes).filter(|(account, visit)| audit::is_satisfied(nodes, *account, visit));
    if let Some((account, visit)) = satisfied.min_by_key(|(account, _)| !lost.contains(account)) {
        let how = if lost.contains(&account) { ": a lost event was sent again" } else { "" };
        let label = format!("✓ Customer {account} is satisfied{how}");
        scene.put(Seat::Board, stations(nodes, account, visit, Tone::Good).label(label));
    }

    scene.knobs.push(Knob::Press(asking("Send a customer", CUSTOMERS, "visit")));
    scene
}

/// The accounts of the events that were lost lately.
fn lost_events(trace: &Trace) -> Vec<Account> {
    let losses = recent(trace).filter(|event| matches!(event.choice(), Some(Choice::Drop(_))));
    let accounts =
        losses.filter_map(|event| match event.message.as_ref()?.payload.downcast_ref()? {
            Message::Event(Event::Placed(account) | Event::Canceled(account)) => Some(*account),
            _ => None,
        });
    accounts.collect()
}

/// What a customer saw, and what each node on the visit's way has of it.
fn stations(nodes: &Nodes<'_>, account: Account, visit: &Visit, tone: Tone) -> Slots {
    let has_asked = |wanted: Action| visit.requests.iter().any(|(action, _)| *action == wanted);
    let answer = visit.requests.last().and_then(|(_, answer)| answer.as_ref());
    let route = nodes.disk(GATEWAY).and_then(|disk| disk.access_log.get(&account));
    let services = list(route.into_iter().flatten().flatten(), "none");
    let mut pieces = vec![
        Piece::new(0_u8, answer.map_or("no answer", Answer::text), tone).under("was told"),
        Piece::new(1_u8, services, Tone::Neutral).under("via service"),
    ];

    if !has_asked(Action::Browse) {
        pieces.extend(REPLICAS.map(|replica| {
            let stored = audit::row(nodes, replica, account).map(|row| row.text(replica));
            let text = list(stored.filter(|text| !text.is_empty()), "nothing");
            Piece::new(replica.0, text, Tone::Neutral).under(nodes.names().full(replica))
        }));
    }
    if has_asked(Action::Order) {
        let text = match audit::parcel(nodes, account) {
            Parcel { ships: true, .. } => "ships",
            Parcel { is_placed: true, .. } => "canceled",
            _ => "nothing",
        };
        pieces.push(Piece::new(2_u8, text, Tone::Neutral).under("queue"));
    }
    Slots::default().pieces(pieces).is_stretched(true)
}

/// A complaint in few enough words for a phone.
fn symptom(complaint: Complaint) -> &'static str {
    match complaint {
        Complaint::Forgotten => "has a pre-order that the shop forgot",
        Complaint::HalfDone => "has half of a purchase by gift card",
        Complaint::MissingCoupon => "is missing a redeemed coupon",
        Complaint::OldAddress => "doesn't see the new address",
        other => other.text(),
    }
}

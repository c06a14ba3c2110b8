//! The latest complaint, at the customers. Its cause is for the reader to find.

use crate::common::scene::asking;
use crate::the_order_that_got_lost::CUSTOMERS;
use crate::the_order_that_got_lost::spec::{self, Complaint, Nodes};
use engine::sim::scene::{Knob, Scene};

/// A complaint is shown until this many more customers have come.
const COMPLAINT_AGE_MAX: usize = 8;

pub fn scene(nodes: &Nodes<'_>) -> Scene {
    let mut scene = Scene::default();
    let mut visits = spec::visits(nodes).take(COMPLAINT_AGE_MAX);
    let complaint = visits.find_map(|(account, visit)| Complaint::of(nodes, account, visit));

    scene.harms.extend(complaint.map(|complaint| (CUSTOMERS, symptom(complaint).to_owned())));
    scene.knobs.push(Knob::Press(asking("Send a customer", CUSTOMERS, "visit")));
    scene
}

fn symptom(complaint: Complaint) -> &'static str {
    match complaint {
        Complaint::Lost => "paid, never shipped",
        Complaint::ChargedTwice => "charged twice",
        Complaint::ShippedAnyway => "canceled, yet shipped",
        Complaint::SoldTwice => "one copy sold twice",
        Complaint::OldAddress => "saw an old address",
        Complaint::MissingItem => "cart lost an item",
        Complaint::Forgotten => "pre-order forgotten",
        Complaint::HalfDone => "half a purchase",
        Complaint::MissingCoupon => "a coupon is gone",
        Complaint::DoneAnyway => "error, yet carried out",
        Complaint::Unserved => "left unserved",
    }
}

//! The crowd as a table, a page at a time: every node, and the messages on their way to it.

use super::{Crowd, CrowdEvent, send};
use crate::sim::{Flight, NodeId, World};
use presenter::action::Selected;
use presenter::stage::picture::note;
use yew::prelude::*;

/// Nodes on a page.
pub const ROWS: u16 = 25;
/// Messages listed for a node.
const MESSAGES_MAX: usize = 4;

/// The page that starts with node `first`.
pub(super) fn view(ctx: &Context<Crowd>, world: &World, first: u16) -> Html {
    let algorithm = world.algorithm();
    let page = |first: u16| first..world.nodes().min(first + ROWS);
    let flights: Vec<&Flight> =
        world.in_flight().filter(|flight| page(first).contains(&flight.id.to.0)).collect();
    let link = |words: String, thing| {
        html! { <button class="link-btn" type="button" onclick={send(ctx, CrowdEvent::Open(thing))}>{ words }</button> }
    };
    let row = |node: NodeId| {
        let incoming = flights.iter().filter(|flight| flight.id.to == node).take(MESSAGES_MAX);
        let incoming = incoming
            .map(|flight| link(format!("from {}", flight.id.from), Selected::Message(flight.id)));
        let name = link(world.names().full(node), Selected::Node(node));
        let role = note(world, node, &algorithm.role(world, node).unwrap_or_default());
        html! {
            <tr><th scope="row">{ name }</th><td>{ role }</td><td>{ algorithm.view(world, node).badge }</td><td>{ for incoming }</td></tr>
        }
    };
    let pages = (0..world.nodes()).step_by(ROWS.into()).map(|start| {
        let words = format!("Nodes {start} to {}", page(start).end - 1);
        html! { <option value={start.to_string()} selected={start == first}>{ words }</option> }
    });
    let turned = ctx.link().callback(|event: Event| {
        CrowdEvent::Table(
            event.target_unchecked_into::<web_sys::HtmlSelectElement>().value().parse().ok(),
        )
    });
    let heads =
        ["Node", "Role", "State", "Messages"].map(|head| html! { <th scope="col">{ head }</th> });
    html! {
        <div class="crowd-table">
            <select class="select" aria-label="Page" onchange={turned}>{ for pages }</select>
            <table aria-label="The nodes now">
                <thead><tr>{ for heads }</tr></thead>
                <tbody>{ for page(first).map(NodeId).map(row) }</tbody>
            </table>
        </div>
    }
}

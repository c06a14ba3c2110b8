//! Animates messages and timers between events. Writes directly to the DOM once per frame, because
//! nothing else changes and diffing the virtual DOM would dominate the cost.

use super::{Stage, layers, trail};
use presenter::pixels::push_whole;
use presenter::stage::geometry::push_tenths;
use presenter::stage::picture::{Picture, Spot};
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement};
use yew::NodeRef;

/// The children of a layer.
fn children(layer: &NodeRef) -> impl Iterator<Item = Element> {
    let first = layer.cast::<Element>().and_then(|layer| layer.first_element_child());
    std::iter::successors(first, Element::next_element_sibling)
}

// Setting an attribute fails only if its name is invalid.
impl Stage {
    /// Puts everything that moves in its place. The children of each layer must be in the picture's
    /// order.
    pub(super) fn show(&self) {
        let picture = &*self.picture;
        let alone =
            picture.messages.iter().zip(&self.spots).filter(|(message, _)| message.has_element);
        for ((_, spot), element) in alone.zip(children(&self.moving.messages)) {
            // Set the transform numerically: a string for each message would take most of the frame.
            // Every child is an SVG graphics element created with a transform.
            if let Ok(transform) =
                element.unchecked_ref::<SvgGraphicsElement>().transform().base_val().get_item(0)
            {
                let _ = transform.set_translate(spot.at.x, spot.at.y);
            }
        }
        for (tone, element) in picture.swarm.iter().zip(children(&self.moving.swarm)) {
            let _ = element.set_attribute("d", &swarm(picture, &self.spots, tone));
        }
        for ((message, spot), element) in
            layers::labeled(picture, &self.spots).zip(children(&self.moving.trails))
        {
            let parts =
                std::iter::successors(element.first_element_child(), Element::next_element_sibling);
            for (part, data) in parts.zip(trail::paths(&message.mark, spot.at)) {
                let _ = part.set_attribute("d", &data);
            }
        }
        if picture.rings.iter().all(Option::is_none) {
            return;
        }
        for (ring, node) in picture.rings.iter().zip(children(&self.moving.nodes)) {
            // A node's timer is the last thing in it.
            let timer = || node.last_element_child()?.last_element_child();
            if let Some((ring, timer)) = ring.and_then(|ring| Some((ring, timer()?))) {
                let mut text = String::with_capacity(12);
                push_tenths(&mut text, ring.left(self.now_us) as f32 / 10.0);
                text.push_str(" 100");
                let _ = timer.set_attribute("stroke-dasharray", &text);
            }
        }
    }
}

/// One path with a dot for each message of a tone that has no element of its own.
pub(super) fn swarm(picture: &Picture, spots: &[Spot], tone: &str) -> String {
    let mut path = String::with_capacity(spots.len() * 11);
    for (message, spot) in picture.messages.iter().zip(spots) {
        if !message.has_element && message.mark.tone == tone {
            path.push('M');
            push_whole(&mut path, spot.at.x as u64);
            path.push(' ');
            push_whole(&mut path, spot.at.y as u64);
            path.push_str("h0");
        }
    }
    path
}

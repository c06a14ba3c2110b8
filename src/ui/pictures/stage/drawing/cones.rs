//! The past and the future of a pin, on lanes whose ties lead from causes to effects.

use crate::sim::scene::{Lanes, Pin};

/// For each lane, the place up to which it lies in the pin's past, or from which it lies in its future.
pub fn edges(lanes: &Lanes, pin: &Pin, is_past: bool) -> Vec<Option<f64>> {
    let mut edges = vec![None; lanes.names.len()];
    let covers = |edge: f64, at: f64| if is_past { at <= edge } else { at >= edge };
    let pinned = |id: u64| lanes.pins.iter().find(|pin| pin.piece.id == id);
    let ties = lanes.ties.iter().filter_map(|(cause, effect, _)| {
        let (cause, effect) = (pinned(*cause)?, pinned(*effect)?);
        Some(if is_past { (effect, cause) } else { (cause, effect) })
    });
    let ties: Vec<(&Pin, &Pin)> = ties.collect();
    let mut next = Some(pin);
    while let Some((pin, edge)) = next.and_then(|pin| Some((pin, edges.get_mut(pin.lane)?))) {
        *edge = Some(pin.at);
        let is_in = |pin: &Pin| {
            edges.get(pin.lane).copied().flatten().is_some_and(|edge| covers(edge, pin.at))
        };
        next = ties.iter().find(|(near, far)| is_in(near) && !is_in(far)).map(|(_, far)| *far);
    }
    edges
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::sim::Tone;
    use crate::sim::scene::Piece;

    #[test]
    fn cones_follow_ties_and_lanes_in_one_direction() {
        let pin = |id: u64, lane: usize, at: f64| {
            Pin::default().lane(lane).at(at).piece(Piece::default().id(id))
        };
        let pins = [pin(0, 0, 0.1), pin(1, 1, 0.2), pin(2, 1, 0.3), pin(3, 2, 0.4), pin(4, 0, 0.5)];
        let lanes = Lanes::default()
            .names(vec![String::new(); 3])
            .pins(pins.clone())
            .ties([(0, 1, Tone::Neutral), (2, 3, Tone::Neutral)]);
        assert_eq!(edges(&lanes, &pins[3], true), [Some(0.1), Some(0.3), Some(0.4)]);
        assert_eq!(edges(&lanes, &pins[0], false), [Some(0.1), Some(0.2), Some(0.4)]);
        assert_eq!(edges(&lanes, &pins[4], false), [Some(0.5), None, None]);
    }
}

//! The drawings that few topics use. Their code comes with those topics' parts of the program, so
//! that other pages don't download it.

use super::{
    Pen, ballots, bins, bits, dial, label, lines, pile, plot, ribbons, ring, rounds, sheet, tape,
    windows,
};
use crate::sim::scene::{Drawing, DrawingKind};
use crate::topics::Topic;
use presenter::stage::geometry::Area;
use std::cell::Cell;
use yew::Html;

/// What an author sees in place of a drawing whose code has not come.
const UNDECLARED: &str = "Add this kind to the topic's `drawings`.";
const KINDS: usize = DrawingKind::ALL.len();

type Draw = fn(&Drawing, Area, &Pen<'_>) -> Option<Html>;

macro_rules! drawer {
    ($kind:ident, |$data:pat_param, $area:pat_param, $pen:pat_param| $drawn:expr) => {
        |drawing, $area, $pen| {
            let Drawing::$kind($data) = drawing else { return None };
            Some($drawn)
        }
    };
}

/// What draws a kind, and returns `None` for any other.
const fn drawer(kind: DrawingKind) -> Draw {
    match kind {
        DrawingKind::Ballots => drawer!(Ballots, |data, area, pen| ballots::draw(data, area, pen)),
        DrawingKind::Bins => drawer!(Bins, |data, area, pen| bins::draw(data, area, pen)),
        DrawingKind::Bits => drawer!(Bits, |data, area, pen| bits::draw(data, area, pen)),
        DrawingKind::Dial => drawer!(Dial, |data, area, pen| dial::draw(data, area, pen)),
        DrawingKind::Lines => drawer!(Lines, |data, area, pen| lines::draw(data, area, pen)),
        DrawingKind::Pile => drawer!(Pile, |data, area, _| pile::draw(data, area)),
        DrawingKind::Plot => drawer!(Plot, |data, area, _| plot::draw(data, area)),
        DrawingKind::Ribbons => drawer!(Ribbons, |data, area, pen| ribbons::draw(data, area, pen)),
        DrawingKind::Ring => ring_alone_or_with_bins,
        DrawingKind::Rounds => drawer!(Rounds, |_, _, pen| rounds::draw(pen)),
        DrawingKind::Sheet => drawer!(Sheet, |data, area, _| sheet::draw(data, area)),
        DrawingKind::Tape => drawer!(Tape, |data, area, pen| tape::draw(data, area, pen.scene)),
        DrawingKind::Windows => drawer!(Windows, |data, area, _| windows::draw(data, area)),
    }
}

fn ring_alone_or_with_bins(drawing: &Drawing, area: Area, pen: &Pen<'_>) -> Option<Html> {
    match drawing.parts()[..] {
        [Drawing::Ring(ring)] => Some(ring::draw(ring, area, pen)),
        [Drawing::Ring(ring), Drawing::Bins(bins)] => Some(ring::with_bins(ring, bins, area, pen)),
        _ => None,
    }
}

/// What draws some of the kinds.
#[derive(Clone, Copy)]
pub struct LargeDrawings([Option<Draw>; KINDS]);

thread_local! {
    /// A native program is not split, and has them all.
    static INSTALLED: Cell<LargeDrawings> = const {
        Cell::new(LargeDrawings::of_kinds(if cfg!(target_arch = "wasm32") { &[] } else { DrawingKind::ALL }))
    };
}

impl LargeDrawings {
    /// Those that a topic declares. Call this in a constant, so that the others aren't linked.
    pub const fn of(topic: &Topic) -> Self {
        LargeDrawings::of_kinds(topic.drawings)
    }

    const fn of_kinds(mut kinds: &[DrawingKind]) -> Self {
        let mut drawers = [None; KINDS];
        while let [kind, others @ ..] = kinds {
            drawers[*kind as usize] = Some(drawer(*kind));
            kinds = others;
        }
        LargeDrawings(drawers)
    }

    /// Lets this page draw them, beside those of its other topics.
    pub fn install(&self) {
        let LargeDrawings(earlier) = INSTALLED.get();
        INSTALLED.set(LargeDrawings(std::array::from_fn(|kind| self.0[kind].or(earlier[kind]))));
    }
}

/// Draws one of the kinds that a topic declares. A row goes by its first part.
pub(super) fn draw(drawing: &Drawing, area: Area, pen: &Pen<'_>) -> Html {
    let drawn = drawing.parts().first().and_then(|first| {
        let kind = first.kind()?;
        let topic = pen.picture.key.run.scenario.topic;
        debug_assert!(topic.drawings.contains(&kind), "{topic:?} draws {kind:?}. {UNDECLARED}");

        let LargeDrawings(drawers) = INSTALLED.get();
        drawers[kind as usize]?(drawing, area, pen)
    });
    drawn.unwrap_or_else(|| label(area.middle(), area.width(), UNDECLARED))
}

//! The marks above the scrubber: what was done, what broke, what was reached, and where branches
//! fork.

use super::branches;
use crate::sim::sorted::SortedSet;
use crate::sim::{Layout, Mark, MarkKind, Timeline};
use crate::ui::widgets::svg::{Path, px};
use presenter::run::Run;
use presenter::tone::deed_name;
use yew::prelude::*;

/// Width of the marks' picture in its own units, whatever its width on the page.
const WIDTH: f64 = 1000.0;
/// Marks of one kind are at least this far apart.
const APART: u64 = 3;

/// What the scrubber spans, in virtual microseconds: a round figure at or above the end of the run,
/// so that the marks keep their places while the run goes on.
pub fn span_us(end_us: u64) -> u64 {
    let mut power = 1_000_000;
    loop {
        for factor in [1, 2, 5] {
            if power * factor >= end_us {
                return power * factor;
            }
        }
        power *= 10;
    }
}

/// The position and kind of each mark. Overlapping marks of the same kind are merged.
pub fn marks(timeline: &Timeline, span_us: u64) -> SortedSet<(u64, &'static str)> {
    let place =
        |time_us: u64| time_us.saturating_mul(WIDTH as u64) / span_us.max(1) / APART * APART;
    let deeds = timeline.branch().journal.iter().map(|entry| {
        let kind = if deed_name(&entry.what) == "fault" { "fault" } else { "fix" };
        (place(entry.at.time_us), kind)
    });
    let facts = timeline.record().marks.iter().filter_map(|mark| match mark.kind {
        MarkKind::Milestone => Some((place(mark.time_us), "caption")),
        MarkKind::Violation => Some((place(mark.time_us), "violation")),
        // The journal tells which of these is a fault and which a repair.
        MarkKind::Fault => None,
    });
    let forks = branches::forks(timeline).into_iter().map(|time_us| (place(time_us), "fork"));
    // A scripted run has deeds beyond what the scrubber spans so far.
    deeds.chain(facts).chain(forks).filter(|(x, _)| *x <= WIDTH as u64).collect()
}

/// The moments that "next mark" and "previous mark" go to, in order, in steps: after each deed,
/// milestone and violation. In a crowd, all marks of one moment count as one.
pub fn stops(timeline: &Timeline) -> impl DoubleEndedIterator<Item = u64> {
    let is_crowd = Layout::is_crowd(timeline.setup().nodes);
    let together = move |a: &Mark, b: &Mark| is_crowd && a.time_us == b.time_us;
    timeline.record().marks.chunk_by(together).filter_map(|marks| Some(marks.last()?.step + 1))
}

/// What [`drawn`] shows.
#[derive(PartialEq)]
pub struct MarksProps {
    /// The run. The handle changes only when an event happens.
    pub run: Run,
    /// What the scrubber spans.
    pub span_us: u64,
    /// When the compared runs diverge, in virtual microseconds.
    pub parted_us: Option<u64>,
}

/// The marks.
pub fn drawn(props: &MarksProps) -> Html {
    let timeline = props.run.timeline();
    let known = timeline.end().1 as f64 / props.span_us.max(1) as f64 * WIDTH;
    html! {
        <svg class="scrub-marks" viewBox="0 0 1000 12" preserveAspectRatio="none" aria-hidden="true">
            <rect data-kind="known" y="10" height="2" width={px(known)}/>
            if let Some(parted_us) = props.parted_us {
                <path data-kind="parting" d={fork(parted_us as f64 / props.span_us.max(1) as f64 * WIDTH)}/>
            }
            { for marks(&timeline, props.span_us).into_iter().map(|(x, kind)| {
                let x = x as f64;
                let d = match kind {
                    "violation" => Path::new().to(x - 4.0, 0.0).line(x + 4.0, 0.0).line(x + 4.0, 12.0).line(x - 4.0, 12.0).close(),
                    "caption" => Path::new().to(x - 1.5, 4.0).line(x + 1.5, 4.0).line(x + 1.5, 10.0).line(x - 1.5, 10.0).close(),
                    "fix" => Path::new().to(x, 3.0).line(x, 12.0),
                    _ => Path::new().to(x, 0.0).line(x, 12.0),
                };
                html! { <path data-kind={kind} d={d.data()}/> }
            }) }
        </svg>
    }
}

/// The fork symbol that marks a divergence.
fn fork(x: f64) -> AttrValue {
    Path::new().to(x - 5.0, 0.0).line(x, 6.0).line(x + 5.0, 0.0).to(x, 6.0).line(x, 12.0).data()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scrubber_spans_a_round_figure_that_holds_the_run() {
        for (end_us, span) in [
            (0, 1_000_000),
            (1_000_000, 1_000_000),
            (1_000_001, 2_000_000),
            (2_345_678, 5_000_000),
            (60_000_000, 100_000_000),
        ] {
            assert_eq!(span_us(end_us), span);
        }
    }
}

//! A row of marks. Each grade has a height or a shape of its own, besides its color.

use crate::sim::account::{Cell, Grade};
use presenter::customers::marks::MARKS;
use presenter::customers::words::grade_name;
use std::fmt::Write;
use yew::prelude::*;

/// The room of a mark in the picture's own units: its width with its gap, and its height.
const ROOM: usize = 10;

/// A row, with a needle at this share of it.
pub fn row(marks: &[Cell], needle: Option<f64>) -> Html {
    let paths = Grade::ALL.into_iter().filter_map(|grade| {
        let mut data = String::new();
        for (index, mark) in marks.iter().enumerate() {
            if mark.worst.is_some_and(|(worst, _)| worst == grade) {
                let _ = write!(data, "M{} 0{}", index * ROOM, shape(grade));
            }
        }
        (!data.is_empty()).then(
            || html! { <path key={grade_name(grade)} data-grade={grade_name(grade)} d={data}/> },
        )
    });
    let needle = needle.map(|share| format!("M{:.1} 0v{ROOM}", share * (MARKS * ROOM) as f64));
    html! {
        <svg class="marks" viewBox={format!("0 0 {} {ROOM}", MARKS * ROOM)} preserveAspectRatio="none" aria-hidden="true">
            <g>{ for paths }</g>
            if let Some(needle) = needle { <path class="marks-needle" d={needle}/> }
        </svg>
    }
}

/// The sample of a grade, for a legend.
pub fn sample(grade: Grade) -> Html {
    html! {
        <svg class="marks marks-sample" viewBox={format!("0 0 {ROOM} {ROOM}")} preserveAspectRatio="none" aria-hidden="true">
            <path data-grade={grade_name(grade)} d={format!("M0 0{}", shape(grade))}/>
        </svg>
    }
}

/// From the upper left corner of its room.
fn shape(grade: Grade) -> &'static str {
    match grade {
        Grade::Served => "m1 6.5h8v3.5h-8z",
        Grade::Slow => "m1 3h8v7h-8z",
        Grade::Refused => "m1 0h8v4h-8zm0 6h8v4h-8z",
        Grade::Unanswered => "m1 0h8v10h-8z",
        Grade::Wrong => "m0 0h10l-5 10z",
    }
}

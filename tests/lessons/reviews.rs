//! The tables of `::: review` blocks.

use super::shaped;
use faultline::scenario::review::Review;
use presenter::customers::table;

#[test]
fn a_stated_review_has_the_medians_that_compare_finds_and_leaves_none_out() {
    for (lesson, shape) in shaped() {
        for stated in &shape.reviews {
            let review = Review::new(&stated.scenario, stated.difference).unwrap();
            let rows = table::rows(&review.finish().unwrap()).into_iter().map(|row| {
                let [own, other] = row.figures.map(|figure| figure.median);
                format!("| {} | {own} | {other} |", row.name)
            });
            let found = Vec::from_iter(rows).join("\n");
            let written = Vec::from_iter(stated.table.lines().skip(2)).join("\n");
            assert!(written == found, "{}: the runs say\n{found}", lesson.data.slug);
        }
    }
}

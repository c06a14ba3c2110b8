//! The reader's progress in the outages, on the home page and on their index.

use crate::ui::browser::{memory, page};

/// Fills in each outage's progress, and the sum of all.
pub fn show() {
    let places = page::all("[data-outage]");
    let mut done = 0;
    for place in &places {
        let progress = memory::load(&place.get_attribute("data-outage").unwrap_or_default());
        let steps = place.get_attribute("data-steps").unwrap_or_default();
        let all = steps.split(' ').count();
        let reached = steps.split(' ').filter(|id| progress.reached.contains_key(*id)).count();
        done += usize::from(reached == all);
        place.set_text_content(Some(&match reached {
            0 => String::new(),
            _ if reached == all => "✓ done".to_owned(),
            _ => format!("{reached} of {all} steps done"),
        }));
    }
    for line in page::all(".progress-outages") {
        line.set_text_content(Some(&format!("{done} of {} outages are done.", places.len())));
    }
}

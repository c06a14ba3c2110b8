//! Gives the right answers of all lessons to the pages that load progress
//! (`src/ui/browser/backup.rs`).

use crate::content::Content;
use crate::pages::page::Page;
use faultline::class::assignment;
use faultline::lessons::outage;
use faultline::lessons::progress::AnswerKey;
use maud::html;

/// The addresses of those pages.
const LOADING: [&str; 2] = ["", assignment::PAGE];

/// Adds the key to those of the `pages` that need it.
pub fn add(pages: &mut [Page], content: &Content) {
    for page in pages.iter_mut().filter(|page| LOADING.contains(&page.address())) {
        page.body = html! { (page.body) div hidden data-answer-key=(key(content)) {} };
    }
}

fn key(content: &Content) -> AnswerKey {
    let mut key = AnswerKey::default();
    for text in content.texts() {
        let slug = &text.data.slug;
        for question in &text.data.questions {
            key.add(slug, &question.id, question.right);
        }
        let Some(shape) = content.shapes.get(slug) else { continue };
        for experiment in &text.data.experiments {
            if let Some(right) = shape.right_option(text, &experiment.id) {
                key.add(slug, &format!("{}:bet", experiment.id), right);
            }
        }
    }

    for read in &content.outages {
        if let Some(right) = read.views.beats.iter().find_map(|beat| beat.settles) {
            key.add(&read.lesson.data.slug, &format!("{}:bet", outage::BET), right);
        }
    }
    if let Some((text, shape)) = &content.capstone {
        for (step, tradeoff) in &shape.tradeoffs {
            for (option, _) in (0..).zip(&tradeoff.verdicts).filter(|(_, verdict)| verdict.meets) {
                key.add(&text.data.slug, step, option);
            }
        }
    }
    key
}

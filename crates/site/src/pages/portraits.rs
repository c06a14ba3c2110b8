//! A picture of each lesson, puzzle, and outage, made of its own scene: a small one for lists, and
//! a preview for links to its page. `assets/portraits/main.mjs` writes the files.

use crate::bundle::{pipe, tool};
use crate::pages::listing::{Listing, Moment};
use crate::pages::page::Page;
use faultline::lessons::puzzle::Puzzle;
use faultline::lessons::source::{Lesson, duration_us};
use faultline::scenario::{Scenario, link};
use faultline::sim::DisplayNames;
use faultline::topics::topic;
use faultline::ui::pages::prerender;
use maud::{Html, html};
use serde_json::json;
use std::path::Path;

/// The names of the two files, in their page's folder.
const SMALL: &str = "scene.svg";
pub const PREVIEW: &str = "preview.png";
/// The stage's size in both, in CSS pixels.
const SIZE: (f32, f32) = (600.0, 420.0);

/// The small picture of the lesson in that folder, which is relative to the page that shows it.
pub fn small(folder: &str) -> Html {
    let (width, height) = SIZE;
    html! {
        img class="portrait" src={ (folder) (SMALL) } alt="" width=(width) height=(height)
            loading="lazy";
    }
}

/// What a page's pictures are made of.
pub struct Portrait {
    /// The stage's markup, without its styles.
    scene: String,
    title: String,
    /// A line below the title.
    teaser: String,
}

impl Portrait {
    /// That of a lesson or an outage in the folder `root`.
    pub fn of_lesson(root: &Path, lesson: &Lesson) -> Result<Self, String> {
        let data = &lesson.data;
        let scene = match Listing::read(root, &data.slug)?.picture {
            Some(Moment::Run { scenario, at }) => {
                let at_us = duration_us(&at).filter(|_| lesson.scenarios.contains_key(&scenario));
                let at_us = at_us.ok_or_else(|| {
                    let slug = &data.slug;
                    format!("{slug}/listing.toml: the picture needs one of the lesson's scenarios, and a time such as \"1.2 s\".")
                })?;
                named_scene(lesson, &scenario, Some(at_us))
            }
            Some(Moment::Station(number)) => {
                let station = number.checked_sub(1).and_then(|index| data.tour.get(index));
                let station = station.ok_or_else(|| {
                    format!(
                        "{}/listing.toml: the picture is station {number}, but there are stations 1 to {}.",
                        data.slug,
                        data.tour.len()
                    )
                })?;
                named_scene(lesson, &station.scenario, Some(station.at_us))
            }
            None => data.scenarios.first().and_then(|run| named_scene(lesson, &run.id, None)),
        };

        let scene = scene.ok_or_else(|| format!("{}: its picture cannot be drawn.", data.slug))?;
        Ok(Portrait { scene, title: data.title.clone(), teaser: lesson.hook.clone() })
    }

    /// It shows how the first variant begins, which gives nothing away.
    pub fn of_puzzle(lesson: &Lesson, puzzle: &Puzzle) -> Result<Self, String> {
        let data = &lesson.data;
        let start = topic(data.number).and_then(|topic| {
            link::decode(&puzzle.variants.first()?.start, std::slice::from_ref(topic)).ok()
        });

        let scene = start.as_ref().and_then(opening);
        let scene = scene.ok_or_else(|| format!("{}: its puzzle cannot be drawn.", data.slug))?;
        let teaser = format!("A puzzle on \u{201c}{}\u{201d}", data.title);
        Ok(Portrait { scene, title: puzzle.title.clone(), teaser })
    }

    /// It shows the brief's start, with the first request under way.
    pub fn of_brief(brief: &design::Brief) -> Option<Self> {
        let run = brief.spec.good_day(&brief.start);
        let at_us = run.journal.first()?.at.time_us + 110_000;
        let scene = prerender::of_scene(&run, DisplayNames::NONE, at_us, SIZE)?;
        let teaser = super::designs::DESCRIPTION.to_owned();
        Some(Portrait { scene, title: brief.title.clone(), teaser })
    }
}

fn opening(run: &Scenario) -> Option<String> {
    prerender::of_scene(run, DisplayNames::NONE, run.moment.at.time_us, SIZE)
}

/// One of a lesson's scenarios at a moment, or else where it opens.
fn named_scene(lesson: &Lesson, name: &str, at_us: Option<u64>) -> Option<String> {
    let run = lesson.scenarios.get(name)?;
    let names = lesson.scripts.get(name)?.names();
    prerender::of_scene(run, names, at_us.unwrap_or(run.moment.at.time_us), SIZE)
}

/// Writes the pictures of those pages that have one. A draft gets no previews, which take longer.
pub fn write(pages: &[Page], repository: &Path, site: &Path) -> Result<(), String> {
    let order = |page: &Page| {
        let Portrait { scene, title, teaser } = page.portrait.as_ref()?;
        let folder = site.join(page.address());
        let small = page.address().starts_with("lessons/").then(|| folder.join(SMALL));
        let preview = (!crate::is_draft()).then(|| folder.join(PREVIEW));
        Some(json!({
            "scene": scene, "title": title, "teaser": teaser, "small": small, "preview": preview,
        }))
    };
    let orders: Vec<_> = pages.iter().filter_map(order).collect();

    let mut node = tool("node");
    node.arg(repository.join("assets/portraits/main.mjs"));
    pipe(&mut node, &json!(orders).to_string()).map(drop)
}

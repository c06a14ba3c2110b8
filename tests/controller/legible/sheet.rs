//! A drawn stage as a file, so that a fault can be looked at in a browser.

use presenter::stage::geometry::Area;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

const STYLES: [&str; 10] = [
    "base", "tones", "stage", "marks", "drawings", "bits", "pictures", "plots", "rounds", "systems",
];

/// Writes a stage to `target/tmp/legible`, and returns the file's name.
pub fn save(markup: &str, stage: Area) -> String {
    let styles = Path::new(env!("CARGO_MANIFEST_DIR")).join("assets/styles");
    let link = |name| format!(r#"<link rel="stylesheet" href="{}/{name}.css">"#, styles.display());
    let links = STYLES.map(link).concat();
    let Area { right, bottom, .. } = stage;
    let page = format!(
        r#"<!doctype html><meta charset="utf-8">{links}<div class="pg-stage" style="width: {right}px; height: {bottom}px; font-family: var(--sans)"><svg class="stage">{markup}</svg></div>"#
    );

    let mut hasher = DefaultHasher::new();
    markup.hash(&mut hasher);
    let name = format!("{:08x}.html", hasher.finish() as u32);
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("legible");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join(&name), page).unwrap();
    name
}

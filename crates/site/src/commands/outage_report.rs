//! For authors: an outage's words, and what the picture says at each of its stations.

use faultline::lessons::source::outage::picture_at;
use std::fmt::Write as _;
use std::path::Path;

/// Reads the outage in the folder `root/slug` as the build does.
pub fn report(root: &Path, slug: &str) -> Result<String, String> {
    let crate::pages::outages::Read { lesson, shape, written, views, .. } =
        crate::pages::outages::read(root, slug)?;
    let mut text = format!("{slug}: {} words\n", written.words(&lesson, &shape));
    for (index, (found, beat)) in written.stations.iter().enumerate() {
        let (from_ms, at_ms) = (found.station.from_us / 1_000, found.station.at_us / 1_000);
        let _ = writeln!(
            text,
            "{} ({}), {from_ms} to {at_ms} ms: {}",
            beat.id, beat.label, found.station.say
        );
        if let Some(verdict) = picture_at(index, &lesson, &views) {
            let _ = writeln!(text, "  picture: {}  {}", verdict.state(), verdict.why());
        }
        if let Some(right) = beat.settles {
            let _ = writeln!(text, "  bet: option {} is right", right + 1);
        }
    }
    Ok(text)
}

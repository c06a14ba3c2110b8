//! `scripts/serve`. Its server (`scripts/serving`) starts first, so that there is an address at once.
//! It runs [`build_sites`], and reads from its output how far that is.

use crate::process::hand_over;
use crate::project::{Project, this_program};
use crate::site::{Site, check_lessons};
use crate::{Result, tools};
use clap::Args;
use std::net::IpAddr;

#[derive(Args)]
pub struct Options {
    /// The IP address to listen on. 0.0.0.0 lets in other machines, such as a phone or a container's host.
    #[arg(long, value_name = "ADDRESS")]
    host: Option<IpAddr>,
}

impl Options {
    /// The environment variable that tells the server.
    pub fn variable(&self) -> Option<(&'static str, String)> {
        self.host.map(|host| ("FAULTLINE_HOST", host.to_string()))
    }
}

/// A `draft` lists its lessons, or none for all of them.
pub fn start(project: &Project, draft: Option<&[String]>, options: &Options) -> Result {
    tools::need_node(project)?;
    let mut server = project.line("node scripts/serving/main.mjs");
    server.arg(this_program()?).arg("sites");
    if let Some(lessons) = draft {
        check_lessons(project, lessons)?;
        server.arg("--draft").args(lessons);
    }
    hand_over(server.envs(options.variable()))
}

/// Builds the draft and then the release, unless only a `draft` is asked for or the release is current.
pub fn build_sites(project: &Project, draft: Option<Vec<String>>) -> Result {
    if let Some(lessons) = draft {
        return provide("draft", &Site::draft(project, lessons));
    }

    let release = Site::in_dist(project, None).in_background();
    if !release.is_current()? {
        provide("draft", &Site::draft(project, Vec::new()))?;
        println!("Building the release meanwhile. It leaves a core free.");
    }
    provide("release", &release)
}

fn provide(name: &str, site: &Site) -> Result {
    site.update()?;
    // `scripts/serving/sites.mjs` looks for this line.
    println!("The {name} is in {}", site.folder.display());
    Ok(())
}

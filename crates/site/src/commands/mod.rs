//! The command line of `pages`, and what each command calls.

mod drafts;
mod exercises;
mod outage_report;
mod puzzle_report;
mod run;
mod story;
mod stress;

use crate::pages::offline;
use clap::{Parser, Subcommand};
use faultline::lessons::source;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

const AFTER_HELP: &str = "\
Run it in the repository's root. A <LESSON> is a folder of lessons/, such as 08-leader-election.

Without a command, it writes the site. Trunk runs it that way, with these variables:
  TRUNK_STAGING_DIR     The folder with Trunk's output, which becomes the site
  TRUNK_SOURCE_DIR      The repository [default: .]
  FAULTLINE_SITE        The site's address, for canonical links and the sitemap
  FAULTLINE_REPOSITORY  Its repository's address on GitHub, for the link that reports a mistake
  FAULTLINE_LESSONS     Write only these lessons: their folders, with spaces between them
  FAULTLINE_DRAFT       If not empty, build fast instead of small";

/// Writes Faultline's pages, and tells authors what happens in their lessons.
#[derive(Parser)]
#[command(name = "pages", args_override_self = true, after_help = AFTER_HELP)]
pub struct Arguments {
    #[command(subcommand)]
    pub command: Option<Command>,
}

#[derive(Subcommand)]
pub enum Command {
    /// List what happens in a run, with times
    Run {
        /// The lesson's folder
        lesson: String,
        /// A file of its scenarios/, without .toml
        scenario: String,
        /// How much of the run's time to play
        #[arg(default_value_t = 10, value_parser = seconds)]
        seconds: u64,
    },
    /// Measure the numbers of a lesson's text again
    Measure {
        /// The lesson's folder
        lesson: String,
    },
    /// Check a lesson's story, and list its steps with their addresses
    Story {
        /// The lesson's folder
        lesson: String,
        /// Instead, list what happens in this step, and all that its conditions can read
        step: Option<String>,
    },
    /// Run the searches of a lesson's experiments again
    Search {
        /// The lesson's folder
        lesson: String,
        /// Only this experiment's search
        experiment: Option<String>,
    },
    /// Let the adversary look for runs that break a promise; fails if it finds one
    Stress(stress::Request),
    /// List a lesson's puzzle with its pars, and play its solutions
    Puzzles(puzzle_report::Request),
    /// Print an instance of an exercise, with its solution and its link
    Exercise {
        /// Its family, such as stamps
        family: String,
        /// From 1
        level: u8,
        /// Any whole number; the same one gives the same instance
        seed: u64,
    },
    /// Solve an exercise that is written in its family's notation, and print JSON
    Solve {
        /// Its family, such as stamps
        family: String,
        /// A text file with the instance
        file: PathBuf,
    },
    /// Check an outage, and list its stations and fixes with the picture's verdicts
    Outage {
        /// Its folder, such as outages/aws-2025
        outage: String,
    },
    /// Count the words and minutes of a lesson's core and of each section
    Words {
        /// The lesson's folder, or `all`
        lesson: String,
    },
    /// Say what a lesson's pictures show, in words
    Picture {
        /// The lesson's folder, or `all`
        lesson: String,
        /// Only this picture
        picture: Option<String>,
        /// Also write the pictures to this folder, as SVG files
        #[arg(long, value_name = "FOLDER", allow_hyphen_values = true)]
        to: Option<String>,
    },
    /// List a lesson's released addresses that lead nowhere; fails if there are any
    Addresses {
        /// The lesson's folder, or `all`
        lesson: String,
    },
    /// Write the service worker again, for a built site whose files were changed
    Worker {
        /// The site's folder
        #[arg(allow_hyphen_values = true)]
        folder: PathBuf,
    },
    /// For scripts/dev: write the site into Trunk's output, and update it on request
    #[command(hide = true)]
    Live { folder: PathBuf },
}

impl Command {
    /// Does it in the current folder, and prints the answer.
    pub fn execute(self) -> Result<(), String> {
        let lessons = Path::new("lessons");
        let read =
            |slug: &str| source::read_lesson(lessons, slug).map_err(|wrong| wrong.to_string());
        let answer = match self {
            Command::Run { lesson, scenario, seconds } => {
                run::run(lessons, &lesson, &scenario, seconds)?
            }
            Command::Measure { lesson } => run::measure(&read(&lesson)?),
            Command::Story { lesson, step } => story::report(lessons, &lesson, step.as_deref())?,
            Command::Search { lesson, experiment } => {
                run::search(lessons, &lesson, experiment.as_deref())?
            }
            Command::Stress(request) => return stress::command(Path::new("."), &request),
            Command::Puzzles(request) => return puzzle_report::command(lessons, &request),
            Command::Exercise { family, level, seed } => exercises::exercise(&family, level, seed)?,
            Command::Solve { family, file } => exercises::solve(&family, &file)?,
            Command::Outage { outage } => outage_report::report(lessons, &outage)?,
            Command::Words { lesson } => drafts::words(lessons, &lesson)?,
            Command::Picture { lesson, picture, to } => {
                drafts::pictures(lessons, &lesson, picture.as_deref(), to.as_deref())?
            }
            Command::Addresses { lesson } => drafts::addresses(lessons, &lesson)?,
            Command::Live { folder } => return crate::live::run(&folder),
            Command::Worker { folder } => return offline::write(&folder),
        };
        print(&answer)
    }
}

/// A reader that stops early, as `head` does, is no error.
fn print(answer: &str) -> Result<(), String> {
    match writeln!(io::stdout(), "{answer}") {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(format!("The answer can't be printed: {error}."))
        }
        _ => Ok(()),
    }
}

fn seconds(word: &str) -> Result<u64, String> {
    word.parse().map_err(|_| format!("\u{201c}{word}\u{201d} is not a number of seconds."))
}

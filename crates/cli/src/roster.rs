//! `faultline grade --sheet`: fills one column of a course system's sheet.

use clap::Args;
use std::io::Read as _;
use std::path::PathBuf;
use submissions::File;
use submissions::roster::{self, Choices, Points, Roster};
use submissions::sheet::Row;

#[derive(Args)]
pub struct Options {
    /// The sheet of grades that Canvas, Moodle, or Blackboard exports
    #[arg(long, value_name = "FILE", requires = "filled")]
    sheet: Option<PathBuf>,
    /// Write that sheet here, with one column filled
    #[arg(long, value_name = "FILE", requires = "sheet")]
    pub filled: Option<PathBuf>,
    /// A part of that column's title, if the sheet has several
    #[arg(long, value_name = "TITLE", requires = "sheet")]
    column: Option<String>,
    /// The points for a script that passes [default: the column's maximum]
    #[arg(long, value_name = "POINTS", requires = "sheet")]
    out_of: Option<Points>,
    /// Count the file whose path ends in PATH for the student with this ID, or without an ID for nobody
    #[arg(long = "match", value_name = "PATH=ID", requires = "sheet")]
    matches: Vec<String>,
}

/// A sheet that waits for its grades.
pub struct Sheet {
    roster: Roster,
    choices: Choices,
}

impl Options {
    /// Finds every mistake in the options before a script is checked. The error is a sentence.
    pub fn open(&self, files: &[File]) -> Result<Option<Sheet>, String> {
        let Some((path, filled)) = self.sheet.as_ref().zip(self.filled.as_ref()) else {
            return Ok(None);
        };
        let mut bytes = Vec::new();
        std::fs::File::open(path)
            .and_then(|file| file.take(roster::BYTES_MAX + 1).read_to_end(&mut bytes))
            .map_err(|error| format!("{} cannot be read: {error}.", path.display()))?;
        if self.is_sheet(filled) {
            return Err(
                "The filled sheet would overwrite the export. Choose another name.".to_owned()
            );
        }
        let roster = Roster::read(&bytes).map_err(|why| format!("{}: {why}", path.display()))?;

        let column = self.column_in(&roster)?;
        let out_of = self.out_of.or(roster.columns[column].out_of);
        let mut choices = Choices::new(
            column,
            out_of.ok_or("The sheet has no clear maximum for this column. Give --out-of.")?,
        );
        choices.matches = self
            .matches
            .iter()
            .map(|given| confirmed(given, files, &roster))
            .collect::<Result<_, _>>()?;
        roster.plan(&[], &choices)?;
        Ok(Some(Sheet { roster, choices }))
    }

    /// Whether this is the export, by any name.
    pub fn is_sheet(&self, path: &std::path::Path) -> bool {
        let sheet = self.sheet.as_ref().and_then(|sheet| sheet.canonicalize().ok());
        sheet.is_some() && sheet == path.canonicalize().ok()
    }

    fn column_in(&self, roster: &Roster) -> Result<usize, String> {
        let wanted = self.column.as_deref().unwrap_or_default().to_lowercase();
        only(&roster.columns, |column| column.title.to_lowercase().contains(&wanted)).ok_or_else(
            || {
                let titles: Vec<&str> =
                    roster.columns.iter().map(|column| &*column.title).collect();
                format!("Name exactly one of these with --column: {}.", titles.join("; "))
            },
        )
    }
}

/// The index of the only one that fits.
fn only<T>(all: &[T], fits: impl Fn(&T) -> bool) -> Option<usize> {
    let first = all.iter().position(&fits);
    first.filter(|_| first == all.iter().rposition(fits))
}

fn confirmed(
    given: &str,
    files: &[File],
    roster: &Roster,
) -> Result<(usize, Option<usize>), String> {
    let mistake = |why: &str| format!("--match {given}: {why}");
    let (path, id) = given.rsplit_once('=').ok_or_else(|| mistake("Write PATH=ID."))?;
    let file = only(files, |file| file.path.ends_with(path))
        .ok_or_else(|| mistake("Exactly one file's path has to end like this."))?;
    match only(&roster.students, |student| student.id == id) {
        None if !id.is_empty() => Err(mistake("Exactly one row of the sheet has to have this ID.")),
        student => Ok((file, student)),
    }
}

impl Sheet {
    /// The filled file, and the lines that tell the teacher about it.
    pub fn fill(&self, rows: &[Row]) -> Result<(Vec<u8>, Vec<String>), String> {
        let Sheet { roster, choices } = self;
        let plan = roster.plan(rows, choices)?;
        let mut lines = roster.warnings.clone();

        for one in plan.matches.iter().filter(|one| !choices.matches.contains_key(&one.row)) {
            let file = &rows[one.row].file;
            lines.extend(one.doubt.map(|doubt| format!("{file}: {doubt} Decide with --match.")));
        }
        for (index, student) in roster.students.iter().enumerate() {
            let says = match (&plan.grades[index], &plan.replaced[index]) {
                (Err(why), _) => format!("unchanged. {why}"),
                (Ok(new), Some(old)) => format!("{new}, in place of {old}."),
                (Ok(new), None) => format!("{new}."),
            };
            lines.push(format!("{} ({}): {says}", student.name, student.id));
        }
        lines.push(plan.total());
        Ok((roster.fill(&plan), lines))
    }
}

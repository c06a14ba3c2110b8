//! A learner's scripts for one task of the workbench, as browsers and progress files keep them.

use serde::{Deserialize, Serialize};

/// The version that is written.
const VERSION: u32 = 1;

/// The script that is being written, and those that it has replaced. Field names and the version
/// are the format.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Draft {
    version: u32,
    /// `None` until the learner has typed something.
    #[serde(default)]
    pub source: Option<String>,
    /// Scripts that were set aside, the oldest first.
    #[serde(default)]
    pub earlier: Vec<String>,
    /// Whether one of the learner's drafts has passed the check.
    #[serde(default)]
    pub passed: bool,
    /// The latest version of the check that one has passed; 0 before checks had versions.
    #[serde(default)]
    pub check: u8,
    /// The latest script that has passed, so that an assignment which is opened later can count it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    last_pass: Option<Pass>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct Pass {
    /// Tells the task from others that share its drafts. It is text, since JavaScript would round it.
    digest: String,
    script: String,
}

impl Default for Draft {
    fn default() -> Self {
        Draft {
            version: VERSION,
            source: None,
            earlier: Vec::new(),
            passed: false,
            check: 0,
            last_pass: None,
        }
    }
}

impl Draft {
    /// Whether this version of the site understands what it has read.
    pub fn is_understood(&self) -> bool {
        (1..=VERSION).contains(&self.version)
    }

    /// Whether a later version of the site wrote it.
    pub fn is_newer(&self) -> bool {
        self.version > VERSION
    }

    /// Notes that a script has passed the check of the task with this digest.
    pub fn pass(&mut self, digest: u64, script: &str) {
        self.passed = true;
        self.last_pass = Some(Pass { digest: digest.to_string(), script: script.to_owned() });
    }

    /// The digest and the script of the latest [`pass`](Self::pass).
    pub fn last_pass(&self) -> Option<(u64, &str)> {
        let pass = self.last_pass.as_ref()?;
        Some((pass.digest.parse().ok()?, &pass.script))
    }

    /// Keeps a script among the earlier ones. Returns whether it was new.
    pub fn set_aside(&mut self, source: String) -> bool {
        let is_new = self.source.as_ref() != Some(&source) && !self.earlier.contains(&source);
        self.earlier.extend(is_new.then_some(source));
        is_new
    }

    /// Goes on with another script, and sets the present one aside.
    pub fn replace(&mut self, source: String) {
        self.earlier.retain(|earlier| *earlier != source);
        if let Some(old) = self.source.replace(source) {
            self.set_aside(old);
        }
    }

    /// Takes over what is new in another, and overwrites nothing. Returns how much that was.
    pub fn absorb(&mut self, mut other: Draft) -> usize {
        let mut count = usize::from(other.passed && !self.passed);
        self.passed |= other.passed;
        self.check = self.check.max(other.check);
        if self.last_pass.is_none() {
            count = count.max(usize::from(other.last_pass.is_some()));
            self.last_pass = other.last_pass;
        } else if other.last_pass != self.last_pass {
            other.earlier.extend(other.last_pass.map(|pass| pass.script));
        }
        if self.source.is_none() {
            self.source = other.source.take();
            count += usize::from(self.source.is_some());
        }
        let scripts = other.earlier.into_iter().chain(other.source);
        count + scripts.map(|source| usize::from(self.set_aside(source))).sum::<usize>()
    }
}

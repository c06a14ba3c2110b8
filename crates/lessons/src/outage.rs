//! Real failures that a reader replays and prevents. An outage is a lesson of a fixed shape
//! (`docs/outages.md`), whose tour also holds the replays of its fixes.

use crate::path::{Stop, stop};
use serde::{Deserialize, Serialize};

/// The folder of the outages, in `lessons/` and on the site.
pub const FOLDER: &str = "outages/";
/// The name under which an outage's bet is stored.
pub const BET: &str = "outage";
/// What begins an address that plays a [`Beat`], or starts the search of an attack.
pub const PLAY: &str = "#play=";

/// One real failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outage {
    /// Its page. The number is that of the topic that it runs, and the question is its symptom.
    pub stop: Stop,
    /// The number of the lesson that teaches its cause.
    pub lesson: u8,
}

impl Outage {
    /// Its folder's own name: `aws-2025`.
    pub fn name(&self) -> &'static str {
        self.stop.slug.trim_start_matches(FOLDER)
    }
}

/// All outages, in the order of their index. One is on the site when its folder exists.
#[rustfmt::skip]
pub static OUTAGES: &[Outage] = &[
    Outage { lesson: 10, stop: stop(10, "outages/leap-second-2017", "Cloudflare’s leap second", "Some lookups start to fail at exactly midnight") },
    Outage { lesson: 9, stop: stop(101, "outages/aws-2025", "DynamoDB’s empty DNS record", "A database is running, and its name has no address") },
    Outage { lesson: 19, stop: stop(102, "outages/dynamodb-2015", "DynamoDB’s storm of retries", "A brief network fault, then hours of errors") },
    Outage { lesson: 4, stop: stop(103, "outages/github-2018", "GitHub’s 43 seconds", "The network is back, and the site stays slow") },
    Outage { lesson: 14, stop: stop(104, "outages/s3-2008", "S3’s one wrong bit", "Servers are busy talking to each other, and requests fail") },
    Outage { lesson: 8, stop: stop(105, "outages/etcd-2014", "etcd’s stale read", "A read returns a value that was already overwritten") },
];

/// The outage in that folder of `lessons/`.
pub fn find(slug: &str) -> Option<&'static Outage> {
    OUTAGES.iter().find(|outage| outage.stop.slug == slug)
}

/// What an outage adds to a station of the tour: a moment of its story, the replay of a fix, or a
/// run that defeats one.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Beat {
    /// Stable name: its address in the text, and what progress remembers once it is reached.
    pub id: String,
    /// What stands before its sentence: the real time, or which fix this is.
    pub label: String,
    /// What the page says until it is reached, if its sentence would tell the end too early.
    pub on_the_way: Option<String>,
    /// A word before its sentence: how the fix did.
    pub verdict: String,
    /// If a run is known that beats its fix: the scenarios that have this fix.
    #[serde(default)]
    pub beatable: Vec<String>,
    /// The question and the options of the bet that is asked here.
    pub bet: Option<(String, Vec<String>)>,
    /// The right option, if the bet is settled here.
    pub settles: Option<u8>,
    /// The words and the address that lead back to the text, if no station follows.
    pub onward: Option<(String, String)>,
}

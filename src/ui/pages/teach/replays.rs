//! Replays runs in workers: the page's side and the workers' side. A worker says when it is ready, and
//! then answers each run with its mark. It loads a topic when a run first needs it.

use super::{REPLAYS, Site};
use crate::class::Mark;
use crate::class::gradebook::Replay;
use crate::ui::browser::page;
use crate::ui::browser::worker::{self, Job, packed, unpacked};
use crate::ui::pages::start::Parts;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// What a worker has to tell.
pub enum Heard {
    Ready,
    Mark(Mark),
    /// It has stopped with an error.
    Crash,
    /// It can't work, for this reason.
    Trouble(String),
}

/// Starts the worker of a lane. The error is a sentence.
pub fn spawn(site: &Site, lane: usize, tell: &Callback<Heard>) -> Result<Job, String> {
    let root = page::root();
    let files = |files: &[String]| {
        files.iter().map(|file| format!("{root}{file}")).collect::<Vec<_>>().join(" ")
    };
    let topics = site.topics.iter().map(|(part, all)| (part.as_str(), files(all).into()));
    let given: Vec<(&str, JsValue)> =
        topics.chain([(REPLAYS, true.into()), worker::lane(lane)]).collect();
    let hear = |data: Option<JsValue>| match data
        .map(|data| (unpacked::<Option<Mark>>(&data), data))
    {
        Some((Some(mark), _)) => mark.map_or(Heard::Ready, Heard::Mark),
        Some((None, why)) => {
            Heard::Trouble(format!("Grading has stopped: {}.", why.as_string().unwrap_or_default()))
        }
        None => Heard::Crash,
    };
    Job::spawn(&given, tell.reform(hear))
}

pub fn send(job: &Job, replay: &Replay) {
    job.send(&packed(replay));
}

pub fn work(parts: &'static Parts) {
    worker::listen(move |data| {
        let Some(replay) = unpacked(&data) else { return };
        spawn_local(async move {
            match judge(parts, replay).await {
                Some(mark) => worker::post(&packed(&Some(mark))),
                None => {
                    worker::fail("a lesson's algorithms could not be loaded. Check the connection")
                }
            }
        });
    });
    worker::post(&packed(&None::<Mark>));
}

/// `None` if a part does not arrive.
async fn judge(
    parts: &'static Parts,
    Replay { criterion, run, input, revision, exercise, .. }: Replay,
) -> Option<Mark> {
    if let Some(exercise) = exercise {
        return ((parts.exercises)().await?.grade)(parts, exercise).await;
    }
    Some(match criterion.brief() {
        Some(spec) => ((parts.checker)().await?.grade)(spec, &run, revision),
        None => criterion.judge(&(parts.topic)(criterion.topic()).await?.topic, &run, &input),
    })
}

//! Replays runs in workers: the page's side and the workers' side. A worker says when it is ready, and
//! then answers each run with its mark. It loads a topic when a run first needs it.

use super::{REPLAYS, Site};
use crate::class::Mark;
use crate::class::gradebook::Replay;
use crate::ui::browser::page;
use crate::ui::browser::worker::{self, Job};
use crate::ui::pages::start::Parts;
use js_sys::Uint8Array;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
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

fn packed(value: &impl Serialize) -> JsValue {
    // Writing into memory cannot fail.
    Uint8Array::from(&*postcard::to_allocvec(value).unwrap_or_default()).into()
}

fn unpacked<T: DeserializeOwned>(data: &JsValue) -> Option<T> {
    postcard::from_bytes(&data.dyn_ref::<Uint8Array>()?.to_vec()).ok()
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
        let Some(Replay { criterion, run, input, .. }) = unpacked(&data) else { return };
        spawn_local(async move {
            match (parts.topic)(criterion.topic()).await {
                Some(part) => {
                    worker::post(&packed(&Some(criterion.judge(&part.topic, &run, &input))))
                }
                None => {
                    worker::fail("a lesson's algorithms could not be loaded. Check the connection")
                }
            }
        });
    });
    worker::post(&packed(&None::<Mark>));
}

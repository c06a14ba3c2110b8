//! The clients whose last read was stale. The history is this lesson's drawing.

use super::history::Observed;
use super::{KEYS, REPLICAS, Store};
use crate::common::scene::asking;
use engine::sim::scene::{Knob, Scene};
use engine::sim::{Access, Call, Cluster};

pub fn scene(cluster: &Cluster<'_, Store>, observed: &Observed) -> Scene {
    let mut scene = Scene::default();
    let clients = || cluster.ids().skip(REPLICAS.into());
    let history = observed.history(cluster);
    for client in clients() {
        let last = history.calls.iter().rfind(|call| call.process + REPLICAS == client.0);
        let harm = last.and_then(|read| stale(read, &history.calls));
        scene.harms.extend(harm.map(|words| (client, words)));
    }

    for (client, (words, command)) in
        clients().zip([("writes x = 1", "write"), ("reads x", "read")])
    {
        let label = format!("{} {words}", cluster.names().title(client));
        scene.knobs.push(Knob::Press(asking(label, client, command)));
    }
    scene
}

/// Says so if a read returned a value that some client had already seen replaced.
fn stale(read: &Call, calls: &[Call]) -> Option<String> {
    let value = read.read()?;
    let precedes = |one: &Call, other: &Call| one.returned.is_some_and(|end| end < other.called);
    let of_key = || calls.iter().filter(|call| call.key == read.key);
    let sources = || of_key().filter(|call| call.access == Access::Write(value));

    let is_newer = |call: &Call| match call.access {
        Access::Write(_) => sources().all(|source| precedes(source, call)),
        Access::Read(other) => other != Some(value) && sources().next().is_none(),
    };
    let key = KEYS.get(usize::from(read.key))?;
    of_key()
        .any(|call| precedes(call, read) && is_newer(call))
        .then(|| format!("read the old {key} = {value}"))
}

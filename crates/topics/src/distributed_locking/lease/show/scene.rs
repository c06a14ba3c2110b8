//! The lease as the service sees it.

use crate::common::scene::{latest, put_filled, put_some, recent, sent, time_left};
use crate::distributed_locking::lease::message::Message;
use crate::distributed_locking::lease::{Lease, SERVICE, Timer};
use crate::distributed_locking::protocol::{self, Locked};
use crate::distributed_locking::show::{held, scene};
use crate::distributed_locking::storage::Token;
use engine::sim::scene::{Piece, Scene};
use engine::sim::{Choice, Cluster, Timers, Tone, Trace};

pub fn scene(cluster: &Cluster<'_, Locked<Lease>>, trace: &Trace, now_us: u64) -> Scene {
    let mut scene = scene::scene(cluster, trace, now_us);
    let holding = cluster.disk(SERVICE).and_then(|disk| disk.keeper()?.holding);
    let left_us = time_left(cluster, SERVICE, Timer::Expiry, now_us).map_or(i64::MAX, |(us, _)| us);
    let lease = holding.map(|holding| scene::lease(cluster, holding.client, left_us));
    // A service that is down has no timer, which would read as a lease without a limit.
    put_some(&mut scene, SERVICE, lease.filter(|_| cluster.memory(SERVICE).is_some()));

    let piece = |token: Token, tone| Piece::new(token, format!("token {token}"), tone);
    let token =
        holding.map(|holding| piece(holding.token, held(holding.client).tone).under("valid"));
    let is_latest = |token: &Token| holding.is_none_or(|holding| holding.token <= token + 1);
    let expired = expired(cluster, trace).filter(is_latest);
    let expired = expired.map(|token| piece(token, Tone::Bad).under("ran out"));
    put_filled(&mut scene, SERVICE, latest(expired.into_iter().chain(token), 2));
    scene
}

/// The token of the last lease that has lately run out: the last one granted before that.
fn expired(cluster: &Cluster<'_, Locked<Lease>>, trace: &Trace) -> Option<Token> {
    let expiry = recent(trace).find(|event| {
        matches!(event.choice(), Some(Choice::Fire(id)) if id.node == SERVICE && id.code == Timer::Expiry.code())
    })?;
    let granted = sent(cluster, trace).filter_map(|(flight, message)| match message {
        protocol::Message::Lock(Message::Granted { token, .. }) if flight.cause < expiry.step => {
            Some(*token)
        }
        _ => None,
    });
    granted.max()
}

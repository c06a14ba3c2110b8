//! Each server's copy of the token, and which server leads.

use super::{Replicated, server};
use crate::common::scene::single;
use crate::distributed_locking::protocol::{Disk, Locked, Memory};
use crate::distributed_locking::scene;
use engine::sim::scene::{Piece, Scene, Seat};
use engine::sim::{Cluster, Tone, Trace};

pub fn scene(cluster: &Cluster<'_, Locked<Replicated>>, trace: &Trace, now_us: u64) -> Scene {
    let mut scene = scene::scene(cluster, trace, now_us);
    for (node, disk, memory) in cluster.up() {
        let (Disk::Keeper(disk), Memory::Keeper(memory)) = (disk, memory) else { continue };
        let Some(holding) = server::holding(disk, memory) else { continue };
        let (part, tone) = if memory.raft.is_leader() {
            ("leader", Tone::Leader)
        } else {
            ("copy", Tone::Follower)
        };
        let token = Piece::new(holding.token, format!("{part}: token {}", holding.token), tone);
        scene.put(Seat::Node(node), single(token));
    }
    scene
}

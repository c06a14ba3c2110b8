//! What each author had read before writing. No node knows this of the others: the promised
//! orders are checked against it.

use crate::vector_clocks::broadcast::{Broadcast, Post, PostId, Stable};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, Cluster, NodeId, Transition};

/// A post that was written.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Written {
    pub text: String,
    /// The posts that its author had written or read before.
    causes: SortedSet<PostId>,
}

/// All posts that were written.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Causes {
    posts: SortedMap<PostId, Written>,
    /// Whether a message was lost.
    pub has_lost: bool,
}

/// A post that was read, and one of its causes that was not.
pub type Early = (PostId, PostId);

impl Causes {
    /// Notes what was written in a step.
    pub fn observe(&mut self, seen: &Transition<'_, Broadcast>) {
        self.has_lost |= seen.dropped().is_some();
        for (id, message) in seen.sent() {
            let written = message.post().filter(|post| post.id.author == id.from);
            if let (Some(post), Some(author)) = (written, seen.disk(id.from)) {
                self.posts.get_or_insert_with(post.id, || Written {
                    text: post.text.clone(),
                    causes: causes(post.id, author),
                });
            }
        }
    }

    /// How many posts were written.
    pub fn count(&self) -> usize {
        self.posts.len()
    }
    /// What a post says.
    pub fn text(&self, id: PostId) -> &str {
        self.posts.get(&id).map_or("", |written| &written.text)
    }
    /// The first of the posts from `from` on that was read before one of its causes.
    pub fn early(&self, read: &[Post], from: usize, kind: fn(Early) -> bool) -> Option<Early> {
        let is_missing = |place: usize, cause: PostId| {
            !read.iter().take(place).any(|earlier| earlier.id == cause)
        };
        read.iter().enumerate().skip(from).find_map(|(place, post)| {
            let causes = &self.posts.get(&post.id)?.causes;
            let mut pairs = causes.iter().map(|cause| (post.id, *cause));
            pairs.find(|pair| kind(*pair) && is_missing(place, pair.1))
        })
    }

    /// Holds that no node reads a post before a cause of that kind.
    pub fn in_order(
        &self,
        cluster: &Cluster<'_, Broadcast>,
        kind: fn(Early) -> bool,
    ) -> Result<(), Broken> {
        let disks = cluster.ids().filter_map(|id| Some((id, cluster.disk(id)?)));
        for (node, disk) in disks {
            if let Some((effect, cause)) = self.early(&disk.read, 0, kind) {
                let (effect, cause) = (self.text(effect), self.text(cause));
                let says = format!("Node {node} read “{effect}”, and not “{cause}” before it.");
                return Err(Broken { nodes: vec![node], says });
            }
        }
        Ok(())
    }
}

/// An author's own earlier posts, and what it had read.
fn causes(id: PostId, author: &Stable) -> SortedSet<PostId> {
    let own = (1..id.k).map(|k| PostId { k, ..id });
    let read = author.read.iter().map(|post| post.id).take_while(|read| *read != id);
    own.chain(read).collect()
}

/// Whether both are of one author.
pub fn of_one_author((effect, cause): Early) -> bool {
    effect.author == cause.author
}

/// Two nodes that have read two posts in different orders, and the posts in the order of the first.
pub fn differ(cluster: &Cluster<'_, Broadcast>) -> Option<([NodeId; 2], [PostId; 2])> {
    let reads = cluster.ids().filter_map(|id| Some((id, cluster.disk(id)?.read.as_slice())));
    let reads: Vec<(NodeId, &[Post])> = reads.collect();
    for (at, (one, first)) in reads.iter().enumerate() {
        for (other, second) in reads.iter().skip(at + 1) {
            // Where the first has what both have read, in the order of the second.
            let place = |post: &Post| first.iter().position(|read| read.id == post.id);
            let common = second.iter().filter_map(|post| Some((place(post)?, post.id)));
            let common: Vec<(usize, PostId)> = common.collect();
            let mut pairs = common.iter().zip(common.iter().skip(1));
            if let Some(((_, later), (_, earlier))) = pairs.find(|(a, b)| a.0 > b.0) {
                return Some(([*one, *other], [*earlier, *later]));
            }
        }
    }
    None
}

//! A chat in which no answer appears before its question.

use super::{has, task};
use crate::history::{Exchange, answered, label, named, shown};
use crate::task::{
    Ask, Due, Invariant, NO_COPIES, NO_CRASHES, NO_LOSS, Owed, Progress, Reads, Request, Task,
    budget,
};
use python::Value;

pub const TASK: Task = Task {
    requests: &[
        Request {
            is_labeled: true,
            ..Request::new(
                "post",
                "Post",
                Due::AtOnce,
                "Put the message on this node's wall, a list, and answer at once with the wall.",
            )
        },
        Request::new("read", "Read", Due::AtOnce, "Answer at once with the wall."),
    ],
    invariants: &[
        Invariant::new(
            "causal-order",
            "A post appears only after all that its author had seen.",
            causal,
        ),
        Invariant::new(
            "walls-only-grow",
            "A wall shows real posts, each once, and grows only at its end.",
            grows,
        ),
    ],
    progress: Some(Progress {
        name: "everyone-reads",
        sentence: "Every post appears on every wall.",
        owed: Owed::Task(owed),
    }),
    assumptions: &[NO_CRASHES, NO_LOSS, NO_COPIES],
    example: &[(20, Ask(0, 0, &[])), (100, Ask(1, 0, &[])), (200, Ask(2, 1, &[]))],
    clients: &[
        &[Ask(0, 0, &[]), Ask(0, 0, &[])],
        &[Ask(1, 0, &[])],
        &[Ask(2, 1, &[]), Ask(2, 1, &[])],
    ],
    requests_max: 120,
    hunt: budget(0, 0, 2),
    search: budget(0, 0, 1),
    ..task!("causal-chat", "Causal chat", &[2, 11])
};

/// What stands on a wall before this post, if the post is there.
fn before<'a>(wall: &'a Value, post: &Value) -> Option<&'a [Value]> {
    let wall = wall.items()?;
    wall.iter().position(|own| own == post).map(|place| &wall[..place])
}

fn causal(history: &[Exchange<'_>]) -> Option<String> {
    named(history, "post").find_map(|post| {
        let name = label(post.id);
        let seen = before(post.answer.as_ref()?, &name)?;
        answered(history).find_map(|(one, wall)| {
            let earlier = before(wall, &name)?;
            let missing = seen.iter().find(|cause| !earlier.contains(cause))?;
            Some(format!("{}, but the author of {name} had seen {missing} first", one.told()))
        })
    })
}

fn grows(history: &[Exchange<'_>]) -> Option<String> {
    answered(history).find_map(|(one, answer)| {
        let Value::List(wall) = answer else {
            return Some(format!("{}, which is not a list", one.told()));
        };
        let posts: Vec<Value> =
            named(&history[..=one.place], "post").map(|post| label(post.id)).collect();
        let last =
            answered(&history[..one.place]).filter(|(earlier, _)| earlier.node == one.node).last();
        let why = if wall
            .iter()
            .enumerate()
            .any(|(place, item)| !posts.contains(item) || wall[..place].contains(item))
        {
            "which has a post twice, or one that nobody made".to_owned()
        } else if one.name == "post" && !wall.contains(&label(one.id)) {
            format!("without the new post {}", label(one.id))
        } else {
            let (_, last) =
                last.filter(|(_, last)| !wall.starts_with(last.items().unwrap_or_default()))?;
            format!("after it had shown {}", shown(last))
        };
        Some(format!("{}, {why}", one.told()))
    })
}

fn owed(history: &[Exchange<'_>], reads: &Reads) -> Option<String> {
    named(history, "post").map(|post| label(post.id)).find_map(|post| {
        let (node, wall) = reads.iter().find(|(_, wall)| !has(wall, &post))?;
        Some(format!(
            "node {node} would answer read() with {}, long after the post {post}",
            shown(wall)
        ))
    })
}

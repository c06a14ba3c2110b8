//! What a search does with a state that it cannot have made itself.

use super::*;
use crate::sim::{
    Broken, Cluster, Context, Env, Erased, Exhibit, Fact, Invariant, MessageKind, Messages, Never,
    Node, NodeView, Observe, ParamSpec, Protocol, Role, Tone, Trace,
};

/// Every node greets the others once.
struct Greeters;

#[derive(Clone, PartialEq, Hash, Debug)]
struct Hello;

const HELLO: MessageKind = MessageKind::request("Hello", "H", Tone::Neutral, "A greeting.");

impl Messages for Hello {
    const KINDS: &'static [MessageKind] = &[HELLO];

    fn kind(&self) -> &'static MessageKind {
        &HELLO
    }
    fn describe(&self) -> String {
        "Hello".to_owned()
    }
}

impl Protocol for Greeters {
    type Stable = ();
    type Volatile = u8;
    type Message = Hello;
    type Timer = Never;
    type Command = Never;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = &[];

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Context<'_, Self>) -> u8 {
        cx.broadcast(Hello);
        0
    }
    fn on_message(node: &mut Node<'_, Self>, _: NodeId, _: &Hello, _: &mut Context<'_, Self>) {
        *node.volatile += 1;
    }
    fn on_timer(_: &mut Node<'_, Self>, _: Never, _: &mut Context<'_, Self>) {}
}

impl Observe for Greeters {
    const INVARIANTS: &'static [Invariant<Self>] =
        &[Invariant { name: "true", sentence: "True.", check: |_, ()| Ok::<(), Broken>(()) }];
    const FACTS: &'static [Fact<Self>] = &[];

    fn role((): &(), _: &u8) -> Role {
        Role::default()
    }
    fn view(_: &Cluster<'_, Self>, _: NodeId) -> NodeView {
        NodeView::default()
    }
    fn exhibits(_: &Cluster<'_, Self>, (): &(), _: &Trace) -> Vec<Exhibit> {
        Vec::new()
    }
}

static GREETERS: Erased<Greeters> = Erased::new();

#[test]
fn a_state_that_is_too_short_ends_the_search_with_an_error_and_proves_nothing() {
    let world = started(&GREETERS, 2, Params::default(), 0).unwrap();
    let explorer = || Explorer::new(&world, &Query::invariants(&GREETERS)).unwrap();
    let mut sound = explorer();
    sound.finish();
    assert_eq!(sound.verdict(), Verdict::Exhausted);

    let mut damaged = explorer();
    damaged.level.clear();
    push(&mut damaged.level, 0, &damaged.start[..2]);
    damaged.finish();
    let Verdict::Cut(bounds) = damaged.verdict() else { panic!("{:?}", damaged.verdict()) };
    assert!(bounds[0].to_string().contains("damaged state"), "{bounds:?}");
    assert!(damaged.survey(1, |_| (), |_, _| ()).is_err());
}

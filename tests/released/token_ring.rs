//! A whole algorithm: a token goes around a ring, and only the node that has it may act.

use engine::sim::{
    Bindings, Broken, Cluster, Context, Env, Exhibit, Fact, Invariant, MessageKind, Messages,
    Never, Node, NodeId, NodeView, Observe, ParamSpec, Protects, Protocol, Role, Switch, TimerInfo,
    Timers, Tone, Trace,
};

/// Node i passes the token to node i + 1, the last to node 0.
pub struct TokenRing;

/// The token. Its number rises with each hop.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Token(u32);

const TOKEN: MessageKind =
    MessageKind::request("Token", "TOK", Tone::Leader, "The receiver may act.");

impl Messages for Token {
    const KINDS: &'static [MessageKind] = &[TOKEN];

    fn kind(&self) -> &'static MessageKind {
        &TOKEN
    }
    fn describe(&self) -> String {
        format!("Token {}", self.0)
    }
}

/// The end of a node's turn.
#[derive(Clone, Copy, Debug)]
pub struct TurnEnds;

impl Timers for TurnEnds {
    const PLAIN: &'static [(Self, TimerInfo)] =
        &[(TurnEnds, TimerInfo { name: "turn", action: "pass the token on" })];

    fn code(self) -> u32 {
        0
    }
}

const TURN_US: u64 = 50_000;
const PARAMS: &[ParamSpec] = &[ParamSpec::rule(
    "refuse_copies",
    "Refuse copies of the token",
    Protects::Invariant("one-holder"),
    "A node accepts only a token newer than any it has seen. Without this rule, a duplicated message is a second token.",
)];
const REFUSE_COPIES: Switch = Switch::named(PARAMS, "refuse_copies");

impl Protocol for TokenRing {
    /// The latest token that the node has seen.
    type Stable = u32;
    /// Whether it has the token now.
    type Volatile = bool;
    type Message = Token;
    type Timer = TurnEnds;
    type Command = Never;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(_: &Env<'_>) -> u32 {
        0
    }
    fn on_start(seen: &mut u32, cx: &mut Context<'_, Self>) -> bool {
        // Only once: after a restart, the token may be anywhere.
        let makes_it = cx.me() == NodeId(0) && *seen == 0;
        if makes_it {
            *seen = 1;
            cx.set_timer(TurnEnds, TURN_US);
        }
        makes_it
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        _: NodeId,
        Token(number): &Token,
        cx: &mut Context<'_, Self>,
    ) {
        if *number > *node.stable || !cx.on(REFUSE_COPIES) {
            cx.rule("take the token");
            (*node.stable, *node.volatile) = (*number, true);
            cx.set_timer(TurnEnds, TURN_US);
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, _: TurnEnds, cx: &mut Context<'_, Self>) {
        cx.rule("pass the token on");
        *node.volatile = false;
        cx.send(NodeId((cx.me().0 + 1) % cx.nodes()), Token(*node.stable + 1));
    }
}

impl Observe for TokenRing {
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "one-holder",
        sentence: "At most one node has the token.",
        check: |cluster, ()| {
            let mut holders = cluster.up().filter(|(_, _, has)| **has).map(|(id, ..)| id);
            let (Some(one), Some(other)) = (holders.next(), holders.next()) else { return Ok(()) };
            let says = format!("Nodes {one} and {other} both have the token.");
            Err(Broken { nodes: vec![one, other], says })
        },
    }];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::detail("token-held", "Node {node} has the token.", |seen| {
            seen.up().find(|(_, _, has)| **has).map(|(id, ..)| Bindings::node(id))
        }),
        Fact::milestone("token-lost", "The token is gone.", |seen| {
            let is_held = seen.up().any(|(_, _, has)| *has);
            (!is_held && seen.messages().next().is_none()).then(Bindings::default)
        }),
    ];

    fn role(_: &u32, has: &bool) -> Role {
        if *has { Role::leader("holder", "T") } else { Role::member("waiting", "W", Tone::Neutral) }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let seen = cluster.disk(node).copied().unwrap_or_default();
        NodeView::new(format!("token {seen}"))
            .disk("seen", seen, "The latest token that the node has seen.")
            .countdown(TurnEnds)
    }
    fn exhibits(_: &Cluster<'_, Self>, (): &(), _: &Trace) -> Vec<Exhibit> {
        Vec::new()
    }
}

/// Plays ten seconds with three nodes on a network that copies every fifth message.
fn main() -> Result<(), engine::sim::Error> {
    use engine::sim::{Clock, Conditions, Erased, Latency, Params, Setup};

    static TOKEN_RING: Erased<TokenRing> = Erased::new();
    let network = Conditions::faultless(Latency::Uniform(20_000, 200_000));
    let mut clock = Clock::new(&Setup {
        algorithm: &TOKEN_RING,
        nodes: 3,
        seed: 1,
        params: Params::defaults(PARAMS),
        network: Conditions { duplicate_ppm: 200_000, ..network },
        checked: true,
    })?;
    while clock.step(10_000_000, None)? {
        assert_eq!(clock.world().check(0), None);
    }
    Ok(())
}

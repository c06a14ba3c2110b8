//! The attack: pay, wait for the goods, and publish a longer chain without the payment.
//!
//! The attacker pays once it has a block in hand that nobody knows, and succeeds when its chain is
//! longer than the others'. That is the race of Rosenfeld's formula (`theory::reversal`).

use super::{branch, tell};
use crate::byzantine_faults::chain::params::{self, CONFIRMATIONS};
use crate::byzantine_faults::chain::{Block, Cx, Stable};
use engine::sim::sorted::SortedMap;

/// An attacker with less than half of the work gives up when it is this many blocks behind.
const HOPELESS: u32 = 15;

/// How an attack stands.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum State {
    /// It looks for a first block.
    #[default]
    Preparing,
    /// It has paid, and mines a chain of its own.
    Racing {
        /// The height at which the chains part.
        from: u32,
        /// The last block of the secret one.
        tip: Block,
    },
    /// It mines selfishly, and is ahead.
    Withholding {
        /// The last block that it has found.
        tip: Block,
        /// Others know its blocks up to this height.
        shown: u32,
    },
}

/// What an attacker does in secret, and how it went so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Attack {
    /// The present one.
    pub state: State,
    /// Attacks that are over, and how many of them succeeded, by the share in percent and the
    /// confirmations.
    pub results: SortedMap<(u32, u32), (u32, u32)>,
}

/// The block on which this node mines.
pub fn mined_on(stable: &Stable) -> Block {
    match stable.attack.state {
        State::Preparing => stable.tip,
        State::Racing { tip, .. } | State::Withholding { tip, .. } => tip,
    }
}

/// The attacker has found a block: it keeps it to itself.
pub fn keep(stable: &mut Stable, block: Block, cx: &mut Cx<'_>) {
    cx.rule("attack");
    let from = match stable.attack.state {
        State::Racing { from, .. } => from,
        _ => {
            cx.say(|| {
                "I keep this block to myself, and pay with money that it spends too.".to_owned()
            });
            stable.tip.height
        }
    };
    stable.attack.state = State::Racing { from, tip: block };
    go_on(stable, cx);
}

/// Tells all of the blocks from that height on, and builds on them openly.
pub fn publish(stable: &mut Stable, tip: Block, from: u32, cx: &mut Cx<'_>) {
    let chain = branch(stable, tip, from);
    stable.attack.state = State::Preparing;
    stable.tip = tip;
    tell(chain, cx);
}

/// Publishes the secret chain if that pays, and gives up if it is hopeless.
pub fn go_on(stable: &mut Stable, cx: &mut Cx<'_>) {
    let State::Racing { from, tip } = stable.attack.state else { return };
    let confirmations = cx.params().count(CONFIRMATIONS);
    let is_delivered = stable.tip.height >= from + confirmations;
    let has_won = is_delivered && tip.height > stable.tip.height;
    let share = params::share_percent(cx.params());
    if !has_won && (share >= 50 || tip.height + HOPELESS > stable.tip.height) {
        return;
    }
    let key = (share, confirmations);
    let (over, won) = stable.attack.results.get_or_insert_with(key, Default::default);
    (*over, *won) = (*over + 1, *won + u32::from(has_won));
    stable.attack.state = State::Preparing;
    if has_won {
        cx.say(|| "I have the goods, and a longer chain in which I never paid.".to_owned());
        publish(stable, tip, from, cx);
    } else {
        cx.say(|| format!("I am {HOPELESS} blocks behind, and give up."));
    }
}

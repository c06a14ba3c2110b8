//! Selfish mining: Eyal and Sirer, "Majority Is Not Enough: Bitcoin Mining Is Vulnerable", 2014, §4.
//!
//! The miner keeps its blocks to itself while it is ahead, and shows just enough of them to make the
//! work of the others worthless.

use super::attack::{State, publish};
use super::{branch, tell};
use crate::byzantine_faults::chain::{Block, Cx, Stable};

/// The miner has found a block. It stays secret, unless both branches are known and equally long: then
/// it decides which one wins.
pub fn keep(stable: &mut Stable, block: Block, cx: &mut Cx<'_>) {
    cx.rule("hide a block");
    let parent = block.height - 1;
    let (shown, is_tie) = match stable.attack.state {
        State::Withholding { shown, .. } => (shown, shown == parent && parent == stable.tip.height),
        _ => (parent, false),
    };
    if is_tie {
        cx.say(|| "Both branches were equally long. Now mine is longer.".to_owned());
        return publish(stable, block, shown, cx);
    }
    cx.say(|| "I keep this block to myself, and mine on it.".to_owned());
    stable.attack.state = State::Withholding { tip: block, shown };
}

/// Others have found a block. The miner gives up if they are ahead, publishes everything if it is only
/// one block ahead, and otherwise shows as much as they have.
pub fn go_on(stable: &mut Stable, cx: &mut Cx<'_>) {
    let State::Withholding { tip, shown } = stable.attack.state else { return };
    let theirs = stable.tip.height;
    if theirs > tip.height {
        stable.attack.state = State::Preparing;
        return;
    }
    if theirs <= shown {
        return;
    }
    cx.rule("show what is needed");
    if tip.height == theirs + 1 {
        cx.say(|| "They are catching up. I publish everything, and their work is lost.".to_owned());
        return publish(stable, tip, shown, cx);
    }
    let mine = branch(stable, tip, shown);
    tell(mine.into_iter().filter(|block| block.height <= theirs).collect(), cx);
    stable.attack.state = State::Withholding { tip, shown: theirs };
}

//! How a run is exported as a history.

use super::atomic::{self, Atomic, Commit, account};
use super::saga::{self, Saga};
use crate::run_history::{Clients, Object, Recorder};
use engine::sim::{NodeId, World};
use judge::{Action, Value};

const BANKS: Clients = Clients::new(
    Object::Accounts { opening: account::START, change: atomic::change },
    "Each account as a counter, with a final read unless it is locked. A transfer is one addition per account, so a checker judges the accounts separately.",
);

pub const SAGA: Clients = Clients {
    on_start: Some(|world, node, recorder| {
        world
            .params()
            .on(saga::params::AT_ONCE)
            .then(|| first_transfer(saga::params::AMOUNT, world, node, recorder))
    }),
    final_read: Some(|world, node, key| {
        let balance = world.parts::<Saga>(node)?.stable.balance;
        (key == node.to_string()).then(|| Value::Int(balance.into()))
    }),
    ..BANKS
};

pub const fn clients<C: Commit>() -> Clients {
    Clients {
        on_start: Some(|world, node, recorder| {
            world
                .params()
                .on(atomic::params::AT_ONCE)
                .then(|| first_transfer(atomic::params::AMOUNT, world, node, recorder))
        }),
        final_read: Some(|world, node, key| {
            let account = &world.parts::<Atomic<C>>(node)?.volatile.as_ref()?.account;
            (key == node.to_string() && account.holder.is_none())
                .then(|| Value::Int(account.balance.into()))
        }),
        ..BANKS
    }
}

/// No client waits for the transfer that a run starts with, so its outcome stays unknown.
fn first_transfer(amount: i32, world: &World, bank: NodeId, recorder: &mut Recorder) {
    if bank != atomic::COORDINATOR {
        let change = atomic::change(bank, amount, world.nodes());
        recorder.call((0, 0), &bank.to_string(), Action::Add(Value::Int(change.into())));
    }
}

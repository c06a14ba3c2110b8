//! The money at each bank as coins, and at the starter the steps of its last saga.

use crate::common::scene::asking;
use crate::distributed_transactions::atomic::banks;
use crate::distributed_transactions::saga::spec::abandoned;
use crate::distributed_transactions::saga::spec::past::Past;
use crate::distributed_transactions::saga::{FIRST, Phase, STARTER, Saga, StepState};
use engine::sim::scene::{Fill, Knob, Piece, Pile, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Outcome, Tone};

/// What a coin is worth, and how many a pile has room for.
const COIN: i32 = 10;
const COINS: usize = 14;

pub fn scene(cluster: &Cluster<'_, Saga>, past: &Past) -> Scene {
    let mut scene = Scene::default();
    let last = cluster.disk(STARTER).map(|disk| disk.last);
    let progress = cluster.disk(STARTER).and_then(|disk| disk.sagas.get(&disk.last));
    let phase = progress.map(|progress| progress.phase);
    let stranded = abandoned(cluster).unwrap_or_default().nodes;
    let mut steps = Vec::new();
    for (bank, disk) in banks(cluster.nodes()).filter_map(|bank| Some((bank, cluster.disk(bank)?)))
    {
        let coins = usize::try_from(disk.balance / COIN).unwrap_or(0);
        scene.put(
            Seat::Node(bank),
            Pile::default()
                .count(coins)
                .most(COINS)
                .tone(Tone::Leader)
                .label(format!("${}", disk.balance)),
        );
        let step = Piece::new(bank.0, cluster.names().short(bank), Tone::Good);
        steps.push(match last.and_then(|last| disk.steps.get(&last)).map(|step| step.state) {
            // Until the answer arrives, the orchestrator doesn't know what the bank has done.
            _ if phase == Some(Phase::Forward(bank)) => step.under("asked").fill(Fill::Outline),
            _ if phase == Some(Phase::Back(bank)) => step.under("undoing").fill(Fill::Outline),
            None => step.fill(Fill::Empty),
            Some(StepState::Done) => step.under("done"),
            Some(StepState::Refused) => step.under("refused").tone(Tone::Bad),
            Some(StepState::Undone) => step.under("undone").fill(Fill::Struck),
        });
        let is_undone = |id| disk.steps.get(id).is_some_and(|step| step.state == StepState::Undone);
        let is_left_over = past.ended.iter().any(|(id, amount)| {
            *amount == 0 && disk.steps.get(id).is_some_and(|step| step.state == StepState::Done)
        });
        if is_left_over {
            scene.harms.push((bank, "done for a canceled saga".to_owned()));
        } else if stranded.contains(&bank) {
            scene.harms.push((bank, "done, but nobody goes on".to_owned()));
        } else if past
            .early_reads
            .iter()
            .any(|(id, at)| *at == bank && Some(*id) == last && is_undone(id))
        {
            scene.harms.extend(
                told(cluster, bank)
                    .filter(|told| *told != i64::from(disk.balance))
                    .map(|told| (bank, format!("showed ${told}, then undid it"))),
            );
        }
    }
    if cluster.disk(STARTER).is_some_and(|disk| !disk.sagas.is_empty()) {
        scene.put(Seat::Node(STARTER), Slots::default().pieces(steps));
    }

    let second = NodeId((FIRST.0 + 1).min(cluster.nodes() - 1));
    let read = asking(format!("Ask {}", cluster.names().full(second)), second, "read");
    scene.knobs.extend([asking("Transfer money", STARTER, "pay"), read].map(Knob::Press));
    scene
}

/// The balance that a bank last told a client.
fn told(cluster: &Cluster<'_, Saga>, bank: NodeId) -> Option<i64> {
    let mut reads = cluster
        .operations()
        .iter()
        .rev()
        .filter(|asked| asked.node == bank && asked.call.arguments.is_empty());
    reads.find_map(|asked| {
        if let Some((_, Outcome::Done(balance))) = asked.done { Some(balance) } else { None }
    })
}

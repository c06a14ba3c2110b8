//! The steps of a row in `tries.toml`. docs/lesson-format.md lists them.

use crate::acts;
use crate::page::Page;
use faultline::scenario::deed::{Deed, Form};
use faultline::sim::{
    Choice, Conditions, Intervention, Latency, MessageId, NodeId, Scope, TimerId, World,
};
use presenter::action::Action;
use presenter::stage::menu::CLIENT;
use std::str::FromStr;

/// What the reader does for one step.
pub fn action(page: &Page, step: &str) -> Result<Action, String> {
    Ok(match step {
        "play" => Action::Play,
        "stop" => Action::Pause,
        "undo" => Action::Undo,
        "guide" => Action::Do(page.due().ok_or("the guide has no move now")?),
        _ if step.starts_with('+') => {
            Action::SeekTime(page.run.now_us() + 1_000 * number::<u64>(step)?)
        }
        _ => Action::DoAll(deeds(page, step)?),
    })
}

fn number<T: FromStr>(word: &str) -> Result<T, String> {
    word.trim().parse().map_err(|_| format!("“{word}” is no number"))
}

/// The nodes of `0+2` or `0..50`.
fn nodes(word: &str) -> Result<Vec<u16>, String> {
    match word.split_once("..") {
        Some((first, end)) => Ok((number(first)?..number(end)?).collect()),
        None => word.split('+').map(number).collect(),
    }
}

/// The two ends of `0>1`.
fn link(word: &str) -> Result<(NodeId, NodeId), String> {
    let (from, to) = word.split_once('>').ok_or(format!("“{word}” is no link"))?;
    Ok((NodeId(number(from)?), NodeId(number(to)?)))
}

/// The first message in flight that has this kind, is on this link, or both.
fn message(words: &[&str], world: &World) -> Result<MessageId, String> {
    let algorithm = world.algorithm();
    let mut flying = Vec::new();
    for flight in world.in_flight() {
        let kind = algorithm.kinds()[usize::from(algorithm.kind(&*flight.payload))].name;
        let name = format!("{kind} {}>{}", flight.id.from, flight.id.to);
        if words.iter().all(|word| name.split(' ').any(|own| own == *word)) {
            return Ok(flight.id);
        }
        flying.push(name);
    }
    Err(format!("no such message among {flying:?}"))
}

fn deeds(page: &Page, step: &str) -> Result<Vec<Intervention>, String> {
    let run = page.run.timeline.borrow();
    let world = run.clock().world();
    let algorithm = world.algorithm();
    let network = &page.experiment().unwrap().0.network;
    let scope = network.first().map_or(Scope::Everywhere, |(scope, _)| *scope);
    let now = *run.clock().network().at(scope);
    let on_links = |conditions| Intervention::Network { scope, conditions: Some(conditions) };

    let words: Vec<&str> = step.split(' ').collect();
    let form = Deed::named(words[0]).map(|deed| deed.form);
    let deed = match (&words[..], form) {
        ([setting], _) if let Some((name, value)) = setting.split_once('=') => {
            acts::set(name, number(value)?).on(algorithm, &mut 0)
        }
        (["ask", node, request @ ..], _) => Intervention::Do(Choice::Command {
            id: world.next_command(CLIENT),
            node: NodeId(number(node)?),
            call: acts::call(algorithm, &request.join(" ")),
        }),
        (["partition", sides @ ..], _) => {
            let mut groups = vec![0; world.nodes().into()];
            for (group, side) in (1..).zip(sides) {
                nodes(side)?.into_iter().for_each(|node| groups[usize::from(node)] = group);
            }
            Intervention::Do(Choice::Partition(groups))
        }
        (["clock", node, ms], _) => {
            acts::jump(number(node)?, 1_000 * number::<i64>(ms)?).on(algorithm, &mut 0)
        }
        (["drift", node, ppm], _) => acts::drift(number(node)?, number(ppm)?).on(algorithm, &mut 0),
        (["timeout", node], _) => {
            let node = NodeId(number(node)?);
            let timer = world.slot(node).and_then(|slot| slot.timers().find(|timer| timer.armed));
            let timer = timer.ok_or("no timer is armed there")?;
            Intervention::Do(Choice::Fire(TimerId {
                node,
                code: timer.code,
                generation: timer.generation,
            }))
        }
        (["delay", ms, which @ ..], _) => Intervention::Delay {
            message: message(which, world)?,
            by_us: 1_000 * number::<u64>(ms)?,
        },
        (["latency", ms], _) => {
            on_links(Conditions { latency: Latency::Fixed(number(&format!("{ms}000"))?), ..now })
        }
        (["loss", percent], _) => {
            on_links(Conditions { loss_ppm: 10_000 * number::<u32>(percent)?, ..now })
        }
        (["fifo", switch], _) => on_links(Conditions { fifo: *switch == "on", ..now }),
        (["manual", switch], _) => Intervention::Manual(*switch == "on"),
        ([_], Some(Form::Cluster(make))) => Intervention::Do(make()),
        ([_, which @ ..], Some(Form::Message(make))) => make(message(which, world)?),
        ([_, which], Some(Form::Node(make))) => {
            return Ok(nodes(which)?
                .into_iter()
                .map(|node| Intervention::Do(make(NodeId(node))))
                .collect());
        }
        ([_, links @ ..], Some(Form::Link(make))) => {
            let on_link =
                |word: &&str| link(word).map(|(from, to)| Intervention::Do(make(from, to)));
            return links.iter().map(on_link).collect();
        }
        _ => return Err("there is no such step".to_owned()),
    };
    Ok(vec![deed])
}

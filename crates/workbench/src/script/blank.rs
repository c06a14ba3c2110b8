//! The blank page, where a script declares its own task.

use super::{Extra, intern};
use crate::limits::{KINDS_MAX, NODES_MAX};
use crate::task::{
    Ask, Clock, DURABLE_DISKS, Due, IN_ORDER, Invariant, Judge, NO_COPIES, NO_CRASHES, NO_LOSS,
    RIGHT_CLOCKS, Request, Task, budget, number,
};
use engine::check::explorer::Budget;
use engine::sim::Assumption;
use python::{At, Mistake, Program, Signature, Value};

/// What `FAULTS` may name, and what is assumed where it does not.
const FAULTS: [(&str, Assumption); 4] =
    [("crashes", NO_CRASHES), ("loss", NO_LOSS), ("copies", NO_COPIES), ("reordering", IN_ORDER)];
const ARGUMENTS_MAX: usize = 3;
/// The arguments of the two clients of a search.
const ARGUMENTS: [[i64; ARGUMENTS_MAX]; 2] = [[1; ARGUMENTS_MAX], [2; ARGUMENTS_MAX]];
/// Requests of each client of a search.
const ASKS_MAX: usize = 3;

/// The task that a script declares with `request_…`, `invariant_…`, `NODES`, and `FAULTS`.
pub fn declared(blank: &Task, program: &Program) -> Result<&'static Task, Mistake> {
    let prefixed = |prefix: &'static str| {
        let all = program.functions().enumerate();
        all.filter_map(move |(index, one)| Some((index, one, one.name.strip_prefix(prefix)?)))
    };
    if let Some((_, extra, _)) =
        ["request_", "invariant_"].into_iter().find_map(|prefix| prefixed(prefix).nth(KINDS_MAX))
    {
        return Err(Mistake::new(
            extra.at,
            format!("A script has at most {KINDS_MAX} functions of this sort."),
        ));
    }
    let requests = prefixed("request_")
        .map(|(_, one, name)| request(one, name))
        .collect::<Result<Vec<_>, _>>()?;
    if requests.is_empty() {
        let says = "Declare at least one request, such as `def request_ping(node, request):`.";
        return Err(Mistake::new(At::START, says));
    }
    let invariants = prefixed("invariant_").map(|(index, one, name)| invariant(index, one, name));
    let (invariants, nodes) = (invariants.collect::<Result<Vec<_>, _>>()?, nodes(program)?);
    let mut calls = program.host_calls().iter();
    let reads_time = calls.any(|call| Extra::at(blank, call.function) == Some(Extra::Now));
    let mut assumptions = assumptions(program)?;
    assumptions.extend(reads_time.then_some(RIGHT_CLOCKS));
    let (hunt, search) = budgets(&assumptions);
    let asks = |client: u16| {
        let ask = |(index, request): (u16, &Request)| {
            let arguments: &'static [i64] = &ARGUMENTS[usize::from(client)];
            Ask((client + index) % nodes, index, &arguments[..request.spec.arguments.len()])
        };
        (0..).zip(&requests).map(ask).collect::<Vec<_>>()
    };
    let example = (0..)
        .map(|place| 20 + 200 * place)
        .zip(asks(0).into_iter().chain(asks(1)))
        .collect::<Vec<_>>();
    let clients = [0, 1].map(|client| -> &'static [Ask] {
        asks(client).into_iter().take(ASKS_MAX).collect::<Vec<_>>().leak()
    });
    Ok(Box::leak(Box::new(Task {
        nodes: (1, nodes, NODES_MAX),
        hunt,
        search,
        example: example.leak(),
        clients: clients.to_vec().leak(),
        requests: requests.leak(),
        invariants: invariants.leak(),
        assumptions: assumptions.leak(),
        clock: reads_time.then_some(Clock::Steady),
        ..*blank
    })))
}

fn request(signature: &Signature, name: &str) -> Result<Request, Mistake> {
    let Some(arguments) = signature.parameters.get(2..).filter(|own| own.len() <= ARGUMENTS_MAX)
    else {
        let says = format!("A request takes `node`, `request`, and up to {ARGUMENTS_MAX} numbers.");
        return Err(Mistake::new(signature.at, says));
    };
    let arguments =
        arguments.iter().map(|name| (intern(name), number(0, 9, 1))).collect::<Vec<_>>();
    let label = intern(&engine::sim::capital(&name.replace('_', " ")));
    let request =
        Request::new(intern(name), label, Due::Eventually, "A request that your script declares.");
    Ok(Request { may_refuse: |_| true, ..request.taking(arguments.leak()) })
}

fn invariant(function: usize, signature: &Signature, name: &str) -> Result<Invariant, Mistake> {
    if signature.admits(1, &[]).is_err() {
        return Err(Mistake::new(
            signature.at,
            format!("This function must begin as `def {}(history):`.", signature.name),
        ));
    }
    let sentence = intern(&format!("Your function {} holds after every answer.", signature.name));
    Ok(Invariant {
        name: intern(&name.replace('_', "-")),
        sentence,
        judge: Judge::Script(function),
    })
}

fn nodes(program: &Program) -> Result<u16, Mistake> {
    let Some((value, at)) = program.constant("NODES") else { return Ok(3) };
    let nodes = value.as_int().and_then(|nodes| u16::try_from(nodes).ok());
    let says = || Mistake::new(at, format!("`NODES` is a number from 1 to {NODES_MAX}."));
    nodes.filter(|nodes| (1..=NODES_MAX).contains(nodes)).ok_or_else(says)
}

/// The faults of a hunt, and of the exhaustive search.
pub fn budgets(assumptions: &[Assumption]) -> (Budget, Budget) {
    let may = |fault: Assumption| u8::from(assumptions.iter().all(|one| one.name != fault.name));
    (budget(may(NO_CRASHES), may(NO_COPIES), 3), budget(may(NO_CRASHES), 0, 1))
}

/// What `FAULTS` rules out.
pub fn assumptions(program: &Program) -> Result<Vec<Assumption>, Mistake> {
    let Some((value, at)) = program.constant("FAULTS") else { return Ok(vec![DURABLE_DISKS]) };
    let named = value.items().unwrap_or(std::slice::from_ref(value));
    let is_known = |one: &Value| FAULTS.iter().any(|(name, _)| one.as_text() == Some(name));
    if !named.iter().all(is_known) {
        let says =
            "`FAULTS` is a tuple of some of \"crashes\", \"loss\", \"copies\", and \"reordering\".";
        return Err(Mistake::new(at, says));
    }
    let ruled_out = FAULTS.into_iter().filter(|(name, _)| !named.contains(&Value::text(name)));
    Ok(ruled_out.map(|(_, assumption)| assumption).chain([DURABLE_DISKS]).collect())
}

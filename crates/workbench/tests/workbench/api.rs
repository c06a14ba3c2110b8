//! What a script may ask of the cluster, and the sentences for what it may not.

use crate::{failure, task};
use engine::sim::{NodeId, Timeline};
use workbench::Script;

const HANDLERS: &str =
    "def on_ping(node, sender, number):\n    pass\ndef timer_tick(node):\n    pass\n";

/// A script for unique ids whose request does this on line 2.
fn doing(body: &str) -> String {
    format!("def request_generate(node, request):\n    {body}\n    reply(request, 1)\n{HANDLERS}")
}

#[test]
fn a_script_that_does_not_fit_is_refused_when_it_loads() {
    for (source, line, says) in [
        (String::new(), 1, "This task needs `def request_generate(node, request):`."),
        ("def request_generat(node, request):\n    pass".to_owned(), 1, "Did you mean `generate`?"),
        (
            "def request_generate(node):\n    pass".to_owned(),
            1,
            "must begin as `def request_generate(node, request):`",
        ),
        (doing("pass") + "def on_strat(node):\n    pass", 8, "Did you mean `on_start`?"),
        (
            doing("send(0, 'pign', number=1)"),
            2,
            "no function `on_pign` to handle this. Did you mean `ping`?",
        ),
        (doing("send_all('ping', numbr=1)"), 2, "no place for `numbr=`. Did you mean `number`?"),
        (doing("send_all('ping')"), 2, "needs a value for `number`"),
        (doing("send(0, 'ping', 1)"), 2, "Call this as `send(to, \"kind\", field=value)`."),
        (doing("set_timer('tock', 5)"), 2, "Did you mean `tick`?"),
    ] {
        let mistake = Script::load(task("unique-ids"), &source).err().unwrap();
        assert!(mistake.at.line == line && mistake.says.contains(says), "{source}\n{mistake}");
    }
}

#[test]
fn all_calls_that_do_not_fit_are_told_at_once() {
    let source = doing("send_all('pign')\n    set_timer('tock', 5)") + "def timer_x(): pass";
    let all = Script::load_or_list(task("unique-ids"), &source).err().unwrap();
    assert_eq!(Vec::from_iter(all.iter().map(|mistake| mistake.at.line)), [2, 3, 9]);
}

#[test]
fn a_limit_or_a_wrong_call_is_a_counterexample_at_its_line() {
    for (body, says) in [
        ("send(3, 'ping', number=1)", "a number from 0 to 2, not 3"),
        ("send(0, 'p' + 'ong', number=1)", "no function `on_pong`"),
        ("send(0, 'ping', number=[0] * 5000)", "at most 2000 values"),
        ("for i in range(100): send_all('ping', number=i)", "at most 200 messages"),
        ("set_timer('tick', 0)", "from 1 to 3600000, not 0"),
        ("set_timer('tick', 300 / 2)", "not 150.0. It must be whole"),
        ("set_timer(*[])", "Call this as `set_timer"),
        ("send(0, 'ping', **{'numbr': 1})", "no place for `numbr=`"),
        ("set_timer('tick', 9, 8)", "from 9 to 3600000, not 8"),
        ("choose(100) + choose(100)", "at most 1000 ways"),
        ("reply(request, [request])", "A request can't be part of an answer."),
        ("reply(7, 1)", "needs a request, not 7"),
        ("refuse(request)", "may not refuse"),
        ("while True: pass", "100000 steps"),
        ("node.all = list(range(20000))", "at most 10000 values"),
    ] {
        let failure = failure(task("unique-ids"), &doing(body));
        assert_eq!(
            (&*failure.promise, failure.place.map(|(line, _)| line)),
            ("runs-without-error", Some(2)),
            "{body}"
        );
        assert!(failure.says.contains(says), "{body}: {}", failure.says);
    }
}

#[test]
fn messages_that_never_end_are_stopped() {
    let breeding = "def on_ping(node, sender):\n    send_all('ping')\ndef request_generate(node, request):\n    send_all('ping')\n";
    let source = format!("{breeding}    reply(request, 1)\n").replace(
        "reply(request, 1)",
        "node.disk.n += 1\n    reply(request, (node.id, node.disk.n))",
    );
    let failure = failure(
        task("unique-ids"),
        &format!("def on_first_start(node):\n    node.disk.n = 0\n{source}"),
    );
    assert_eq!(failure.promise, "sends-no-flood", "{}", failure.says);
}

#[test]
#[ignore = "slow: works until it meets a limit"]
fn a_run_ends_when_a_node_has_used_up_its_fuel() {
    let busy = "def on_start(node):\n    set_timer('work', 1)\ndef timer_work(node):\n    sum(range(40000))\n    on_start(node)\n";
    let script = Script::load(task("unique-ids"), &format!("{busy}{}", doing("pass"))).unwrap();
    let mut timeline =
        Timeline::new(script.example().setup(script.algorithm()), Vec::new()).unwrap();
    timeline.seek_time(3_600_000_000).unwrap();
    assert!(timeline.step_count() < 1_000);
    assert!(timeline.violations()[0].broken.says.contains("steps that it may take in one run"));
}

#[test]
fn a_step_tells_its_lines_its_prints_and_its_changes() {
    let source = "def on_start(node):\n    node.n = 0\ndef request_generate(node, request):\n    if node.n > 5:\n        return\n    node.n += 1\n    print('<b>', [node.n])\n    reply(request, f'id {node.n}')\n";
    let script = Script::load(task("unique-ids"), source).unwrap();
    let example = script.example();
    let mut timeline = Timeline::new(example.setup(script.algorithm()), example.journal).unwrap();
    timeline.seek_step(4).unwrap();
    let world = timeline.clock().world();
    let handled = workbench::handled(world, NodeId(0)).unwrap();
    assert_eq!(
        (&*handled.lines, &*handled.printed),
        (&[3, 4, 6, 7, 8][..], &["<b> [1]".to_owned()][..])
    );
    let [change] = &*handled.changes else { panic!("{:?}", handled.changes) };
    assert_eq!(
        (&*change.name, change.before.as_deref(), &*change.after),
        ("node.n", Some("0"), "1")
    );
    let Some((_, engine::sim::Outcome::Done(number))) = world.operations()[0].done else {
        panic!()
    };
    assert_eq!(script.algorithm().answer(number).as_deref(), Some("'id 1'"));
}

#[test]
fn a_request_prints_as_its_client_and_count_and_that_is_no_unique_id() {
    let source = "def request_generate(node, request):\n    reply(request, f'{request}')\n";
    let script = Script::load(task("unique-ids"), source).unwrap();
    let example = script.example();
    let mut timeline = Timeline::new(example.setup(script.algorithm()), example.journal).unwrap();
    timeline.seek_time(5_000_000).unwrap();
    for one in timeline.clock().world().operations() {
        let Some((_, engine::sim::Outcome::Done(number))) = one.done else { panic!() };
        let name = format!("'{}{}'", ["A", "B", "C"][usize::from(one.id.client)], one.id.k + 1);
        assert_eq!(script.algorithm().answer(number), Some(name));
    }
    assert_eq!(failure(task("unique-ids"), source).promise, "no-id-twice");
}

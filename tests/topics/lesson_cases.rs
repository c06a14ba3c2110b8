//! Scenario files that try what a lesson says. Each is in `lesson_cases/`, may continue a scenario
//! of the lesson whose number it bears, and states the right result in its note.

use crate::kit::played::bound;
use crate::kit::{Inspect, Played};
use faultline::lessons::source::mistake::Mistakes;
use faultline::lessons::source::{folders, script};
use faultline::lessons::views::{Verdict, verdict};
use faultline::sim::{Fired, NodeId, Outcome, Standing, Timeline};
use faultline::topics::topic;
use std::fs;
use std::path::Path;

/// A file's name, the seconds to play, and what must be so by then.
type Case = (&'static str, u64, fn(&Played));

const DEAD_HOLDER: &str = "the lock's holder is down, and the lock is still taken";

const CASES: &[Case] = &[
    ("03-ct-healed", 2, all_five_decide),
    ("03-ct-restart", 2, all_five_decide),
    ("04-async-leader-resigns", 8, |run| {
        assert!(matches!(run.outcomes()[..], [Some(Outcome::Done(_))]));
        assert_eq!(run.0.why_waiting(), None);
    }),
    ("04-baskets-differ-but-agree", 2, |run| _ = run.happens("conflict").never("all-agree")),
    ("04-both-neighbors-down", 3, |run| assert_eq!(run.field(2, "copy"), "A")),
    ("04-fallen-back-but-waiting", 20, |run| {
        assert_eq!(run.happens("gave-up-waiting").0.why_waiting(), None);
    }),
    ("04-fenced-minority", 10, |run| _ = run.happens("split-brain")),
    ("04-first-stand-in-down", 1, |run| {
        assert_eq!(run.happens("write-acknowledged").field(4, "kept for others"), "A for 2");
    }),
    ("04-future-write", 20, |run| {
        let standing = run.happens("stale-read").standing("reads-see-writes");
        assert!(matches!(standing, Standing::NotPromised { harm: Some(_), .. }), "{standing:?}");
    }),
    ("04-lone-successor-resigns", 8, |run| {
        let said = verdict(None, &run.0).unwrap();
        assert_eq!(said.why(), "The leader has resigned, since no follower answered in time.");
        assert!(matches!(said, Verdict::Waiting(None, _)));
    }),
    ("04-one-home-down-no-hint", 1, |run| assert_eq!(run.field(3, "kept for others"), "A for 2")),
    ("04-power-cut", 10, |run| assert_eq!(run.breaks(&[]).field(run.leaders()[0], "log"), "A")),
    ("04-preset-falls-back", 8, |run| {
        assert_eq!(run.happens("gave-up-waiting").never("leader-resigned").0.why_waiting(), None);
    }),
    ("04-seen-then-lost", 10, |run| assert_eq!(said(run, "read-went-back", "value"), ["A"])),
    ("04-semi-sync-never-falls-back", 8, |run| {
        waits(run, "the leader has resigned, since no follower answered in time");
    }),
    ("04-stale-standby-promoted", 10, |run| _ = run.breaks(&["acknowledged-kept"])),
    ("04-w-lowered-in-mid-write", 3, |run| {
        assert_eq!(said(run, "too-few-answers", "needed"), ["3"]);
    }),
    ("05-owned-is-not-held", 3, |run| {
        says(run, "Node 2 leaves. It owned 12 keys, and node 1 now owns 12 of them.");
        assert_eq!(said(run, "move-finished", "moved"), ["26"]);
    }),
    ("06-payments-without-a-bank", 3, |run| {
        waits_since(run.happens("transfer-aborted"), 600, "a new transfer needs every node");
    }),
    ("06-reads-beside-a-failed-undo", 6, |run| {
        waits_since(run, 2_000, "the money that a compensation must take back is spent");
    }),
    ("06-wipe-repeats-opening-transfer", 10, |run| assert_eq!(run.breaks(&[]).sent("Prepare"), 2)),
    ("08-long-silence-of-a-coordinator", 8, |run| {
        waits_since(run, 1_100, "no running node is the coordinator");
        works_after(run, 5_000);
    }),
    ("08-new-leader-read", 6, |run| {
        assert_eq!(run.fired("entry-committed")[1].time_us, 4_040_000);
        assert_eq!(run.outcomes()[1], Some(Outcome::Done(7)));
    }),
    ("08-snapshot-over-conflict", 10, |run| {
        assert_eq!(run.happens("cluster-agrees").breaks(&[]).fired("snapshot-installed").len(), 1);
    }),
    ("09-asking-for-a-lost-lock", 10, |run| {
        waits_since(run.happens("locked-forever"), 700, DEAD_HOLDER)
    }),
    ("09-holder-crashes", 3, |run| {
        assert_eq!(run.happens("write-taken").standing("no-lost-update"), Standing::Holds);
    }),
    ("09-lease-clock", 8, both_additions_count),
    ("09-long-lease-of-a-dead-holder", 30, |run| {
        waits_since(run, 700, DEAD_HOLDER);
        works_after(run, 3_000);
    }),
    ("09-raft-lock-paused-leader", 16, both_additions_count),
    ("09-raft-lock-slow-network", 12, |run| {
        let why = run.never("lock-acquired").0.why_waiting();
        assert_eq!(why.as_deref(), Some("messages are slow, and no client has the lock"));
    }),
    ("09-redlock-without-storage", 8, |run| waits_since(run, 300, "the storage is down")),
    ("09-short-lease-on-raft", 30, |run| {
        waits(run.never("write-taken"), "each holder loses the lock before it can write");
    }),
    ("09-silent-majority", 31, |run| {
        waits_since(
            run,
            1_600,
            "too few masters answer: after a restart, each stays silent for a TTL",
        );
        works_after(run, 3_000);
    }),
    ("09-work-outlasts-redlock", 30, |run| {
        waits(run.never("write-taken"), "the work takes longer than the lock lasts");
    }),
    ("10-jump-blamed-on-correction", 6, |run| {
        _ = run.happens("clock-far-off").never("clock-made-worse");
    }),
    ("10-leap-round-trip", 10, |run| {
        let mut harms = run.0.violations().iter().map(|violation| &violation.broken.says);
        assert!(harms.any(|says| says.ends_with("an impossible delay of −940 ms.")));
    }),
    ("10-master-doubts-itself", 6, |run| {
        _ = run.happens("own-clock-left-out").never("falseticker")
    }),
    ("10-no-server-left", 10, |run| {
        waits_since(run, 3_100, "a client has lost touch with all servers")
    }),
    ("10-quartz-50", 10, |run| {
        assert!(matches!(run.standing("true-time-inside"), Standing::NotPromised { .. }));
        let offset = said(run, "measured", "offset").pop().unwrap().replace(['+', '−'], "");
        assert!(offset.trim_end_matches(" ms").parse::<f64>().unwrap() < 10.0, "{offset}");
    }),
    ("10-right-servers-called-false", 12, |run| {
        _ = run.happens("right-clock-rejected").never("falseticker").never("no-majority");
    }),
    ("10-two-clocks-apart", 3, |run| {
        says(
            run,
            "Node 0 no longer believes node 1: by its measurements, that clock is too far from the rest.",
        );
    }),
    ("10-wait-names-other-write", 2, |run| {
        assert_eq!(said(run, "commit-waits", "stamp"), ["600.0 ms", "201.0 ms"]);
    }),
    ("10-wrong-majority", 12, |run| _ = run.happens("falseticker").never("right-clock-rejected")),
    ("12-duplicates-count-as-transfers", 1, |run| {
        _ = run.happens("seen-twice").never("all-visible")
    }),
    ("12-finished-but-waiting", 20, |run| {
        assert_eq!(run.happens("all-visible").happens("fenced").0.why_waiting(), None);
    }),
    ("12-record-fails", 5, |run| assert_eq!(run.fired("charged-twice").len(), 4)),
    ("12-second-abandoned-waits-twice", 11, |run| {
        assert_eq!(said(run.happens("all-visible"), "aborted", "epoch"), ["1", "2"]);
    }),
    ("13-clock-jump-counts-as-silence", 5, |run| {
        assert_eq!(said(run.never("slow-to-notice"), "crash-noticed", "silence"), ["212 ms"]);
    }),
    ("13-lowered-timeout-called-learning", 7, |run| {
        let why = run.0.why_waiting();
        assert_eq!(why.as_deref(), Some("a timeout from earlier settings is still running"));
    }),
    ("13-phi-never-learns", 75, |run| assert_eq!(run.fired("suspected-live").len(), 2 * 199)),
    ("14-mass-restart", 40, |run| {
        assert_eq!(run.fired("complete").pop().unwrap().time_us, 8_200_000);
    }),
    ("14-reset-links", 12, |run| {
        assert_eq!(run.clock().network().conditions(NodeId(0), NodeId(1)).loss_ppm, 0);
    }),
    ("14-wipe-revives", 15, |run| {
        assert!((0..7).all(|node| !run.breaks(&[]).field(node, "database").contains("x = 7")));
    }),
    ("15-backlog-aligned", 90, |run| {
        assert!(run.fired("checkpoint-complete").pop().unwrap().time_us < 30_000_000);
        assert!(run.happens("state-restored").0.why_waiting().is_some());
    }),
    ("15-backlog-unaligned", 90, |run| {
        assert_eq!(run.breaks(&[]).never("state-restored").fired("checkpoint-complete").len(), 89);
        assert_eq!(run.0.why_waiting(), None);
    }),
    ("16-replace-all", 6, |run| assert!(format!("{:?}", run.exhibits()).contains("Buy Buy "))),
    ("16-three-concurrent-values", 3, |run| {
        says(run, "has concurrent values, blue, green, and red;");
    }),
    ("17-decided-without-the-traitor", 5, |run| {
        assert_eq!(run.happens("decided").0.why_waiting(), None)
    }),
    ("17-deep-reorganization-undercounted", 200, |run| {
        let heights =
            [0, 2].map(|node| run.view(node).badge.replace("block ", "").parse::<u64>().unwrap());
        let shorter = heights[0].min(heights[1]);
        let mut healed = Played(run.0.fork_with_script());
        healed.run_ms(10_000);
        let undone = said(&healed, "chain-given-up", "blocks")
            .into_iter()
            .map(|blocks| blocks.parse::<u64>().unwrap())
            .max()
            .unwrap();
        // A few blocks are older than the cut, and a few more may follow its end.
        assert!(shorter > 150 && undone.abs_diff(shorter) < 10, "{undone} of {shorter}");
    }),
    ("17-rival-block-from-elsewhere", 4, |run| {
        says(run, "Miner 0 finds a block 2, and miner 1 already has another at that height.");
    }),
    ("17-split-miners", 75, |run| _ = run.happens("confirmed-block-reversed")),
    ("18-longer-window-stops-reports", 28, |run| assert_eq!(run.count(2, "refused"), 1)),
    ("18-old-peak-in-new-window", 5, |run| _ = run.never("over-limit")),
    ("18-retry-after-too-early", 120, |run| {
        assert_eq!(run.happens("all-done").never("limit-held").sent("429"), 1);
    }),
    ("19-dynamodb", 100, |run| {
        assert!(run.happens("down-30-s").fired("recovered")[0].time_us > 45_000_000);
        assert_eq!(run.fired("down").len(), 1);
    }),
    ("19-only-one-caller-is-far", 30, |run| {
        waits_since(run, 15_000, "the timeout is shorter than a round trip");
        assert!(run.0.clock().stalls().iter().all(|stall| stall.why.is_some()));
    }),
    ("19-rate-zero", 30, |run| {
        assert!(run.happens("down").fired("down")[0].time_us > 20_000_000);
    }),
    ("19-short-timeout-blamed-on-timers", 40, |run| {
        waits(run.happens("breaker-opened"), "the timeout is shorter than a round trip");
    }),
    ("19-slow-link-breaks-promise", 30, |run| {
        waits(run, "a round trip takes so long that healthy answers count as slow");
        assert_ne!(run.standing("breakers-close"), Standing::Stuck { why: None });
    }),
    ("20-events-down-and-up", 12, |run| assert_eq!(run.outcomes(), [Some(Outcome::Done(933))])),
    ("20-hits-filtered", 5, |run| assert_eq!(reads_per_key_found(run), "1.02")),
    ("20-hits-unfiltered", 5, |run| assert_eq!(reads_per_key_found(run), "2.63")),
    ("21-pool", 90, |run| assert_eq!(said(run, "measured-10000", "mean"), ["8 ms"])),
    ("21-two-hosts", 60, |run| _ = run.happens("target-missed")),
    ("24-address-two-copies", 15, |run| _ = run.happens("fixed-by-two-copies")),
    ("24-lost-order-2pc", 15, |run| _ = run.happens("fixed-by-atomic-commit")),
];

/// One value of a fact, for each time that the fact came true.
fn said(run: &Played, fact: &str, name: &str) -> Vec<String> {
    run.fired(fact).iter().map(|fired| bound(fired, name)).collect()
}

fn waits(run: &Played, why: &str) {
    assert_eq!(run.0.why_waiting().as_deref(), Some(why));
}

/// The run has waited for this one reason ever since then.
fn waits_since(run: &Played, from_ms: u64, why: &str) {
    let mut again = Timeline::new(run.0.setup().clone(), run.0.journal().to_vec()).unwrap();
    for time_us in (from_ms * 1_000..=run.0.now_us()).step_by(70_000) {
        again.seek_time(time_us).unwrap();
        assert_eq!(again.why_waiting().as_deref(), Some(why), "at {time_us} µs");
    }
}

fn works_after(run: &Played, ms: u64) {
    assert_eq!(Played(run.0.fork_with_script()).run_ms(ms).0.why_waiting(), None);
}

/// The sentence of some fact, with its values filled in, has these words.
fn says(run: &Played, words: &str) {
    let facts = run.0.setup().algorithm.facts();
    let sentence = |fired: &Fired| {
        let node = fired.bindings.nodes.first().map(|node| ("node", node.to_string()));
        let values = fired.bindings.values.iter().cloned().chain(node);
        let blank = facts[usize::from(fired.fact)].sentence.to_owned();
        values.fold(blank, |text, (name, value)| text.replace(&format!("{{{name}}}"), &value))
    };
    let all: Vec<String> = run.0.fired().iter().map(sentence).collect();
    assert!(all.iter().any(|sentence| sentence.contains(words)), "{all:#?}");
}

fn all_five_decide(run: &Played) {
    assert_eq!(said(run, "all-decided", "up"), ["5"]);
    assert_eq!(run.standing("termination"), Standing::Holds);
}

fn both_additions_count(run: &Played) {
    assert_eq!(run.breaks(&[]).outcomes(), [1, 11].map(|sum| Some(Outcome::Done(sum))));
}

fn reads_per_key_found(run: &Played) -> String {
    let reads = said(run, "found", "reads");
    let sum: f64 = reads.iter().map(|count| count.parse::<f64>().unwrap()).sum();
    format!("{:.2}", sum / reads.len() as f64)
}

/// The name, path, and text of each file.
fn files(folder: &Path) -> Vec<(String, String, String)> {
    let file = |path: &Path| {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        (name, path.display().to_string(), fs::read_to_string(path).unwrap())
    };
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let paths = paths.filter(|path| path.extension().is_some_and(|ending| ending == "toml"));
    paths.map(|path| file(&path)).collect()
}

#[test]
fn every_case_ends_as_its_note_says() {
    let repo = Path::new(env!("CARGO_MANIFEST_DIR"));
    let lessons = repo.join("lessons");
    let slugs = folders(&lessons).unwrap();
    let cases = files(&repo.join("tests/topics/lesson_cases"));
    assert_eq!(cases.len(), CASES.len());
    for (name, seconds, check) in CASES {
        println!("{name}");
        let number = &name[..2];
        let slug = slugs.iter().find(|slug| slug.starts_with(number)).unwrap();
        let mut all = files(&lessons.join(slug).join("scenarios"));
        all.extend(cases.iter().find(|(id, ..)| id == name).cloned());
        let mut mistakes = Mistakes::default();
        let scripts =
            script::read_all(topic(number.parse().unwrap()).unwrap(), &all, &mut mistakes);
        assert!(mistakes.0.is_empty(), "{mistakes}");
        let script = &scripts[*name];
        let mut timeline = script.play(script.seed()).unwrap().timeline().unwrap();
        timeline.seek_time(seconds * 1_000_000).unwrap();
        check(&Played(timeline));
    }
}

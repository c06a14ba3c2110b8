//! Golden links of formats 3 and 4, in which one deed on many nodes is packed into a single entry.

use super::{at_moment, opened};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline::scenario::Scenario;
use faultline::scenario::challenge::{ALL_TOOLS, Challenge, Extras, beginning};
use faultline::scenario::goal::Goal;
use faultline::scenario::link;
use faultline::scenario::sample::sample;
use faultline::sim::{Choice, NodeId};
use faultline::topics::{TOPICS, gossip};

type Deed = fn(NodeId) -> Choice;

/// Each deed that can be packed, with the share of the nodes that it is done to, in percent.
const DEEDS: [(Deed, u8); 4] =
    [(Choice::Crash, 30), (Choice::Pause, 40), (Choice::Restart, 80), (Choice::Resume, 90)];

/// Gossip among a crowd, to which the first `deeds` of [`DEEDS`] are done one after another.
fn crowd(nodes: u16, deeds: usize) -> Scenario {
    let mut scenario = Scenario { nodes, ..Scenario::new(&gossip::TOPIC, 0, 11).unwrap() };
    let mut timeline = scenario.timeline().unwrap();
    let all: Vec<NodeId> = (0..nodes).map(NodeId).collect();
    for ((deed, percent), turn) in DEEDS.into_iter().take(deeds).zip(1..) {
        timeline.seek_time(turn * 50_000).unwrap();
        for intervention in sample(timeline.clock().world(), &all, deed, percent) {
            timeline.intervene(intervention).unwrap();
        }
    }
    scenario.journal = timeline.journal().to_vec();
    at_moment(scenario, 400_000)
}

fn runs() -> [Scenario; 3] {
    [crowd(200, 1), crowd(200, 4), crowd(1_000, 4)]
}

/// Each line of the file: the fingerprint at the link's moment, the number of interventions, the link.
fn hold(version: u8, golden: &str, links: &[(Scenario, Extras)]) {
    if std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write") {
        let mut text = golden.to_owned();
        for (scenario, extras) in links {
            let link = link::encode_with(scenario, extras).unwrap();
            if !golden.contains(&link) {
                text += &format!("{:016x} {} {link}\n", opened(&link).1, scenario.journal.len());
            }
        }
        let file = format!("{}/tests/golden/links-v{version}.txt", env!("CARGO_MANIFEST_DIR"));
        return std::fs::write(file, text).unwrap();
    }
    let lines: Vec<&str> = golden.lines().skip(1).collect();
    assert!(lines.len() >= links.len(), "only {} golden links", lines.len());
    for line in lines {
        let [fingerprint, interventions, text] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("not a fingerprint, a count, and a link: {line}")
        };
        assert_eq!(URL_SAFE_NO_PAD.decode(text).unwrap()[0], version, "{text}");
        let (scenario, extras) = link::decode_with(text, TOPICS).unwrap();
        assert_eq!(scenario.journal.len().to_string(), interventions, "{text}");
        assert_eq!(link::encode_with(&scenario, &extras).as_deref(), Ok(text));
        let (made_by, then) = scenario.moment.fingerprint.unwrap();
        assert_eq!(format!("{then:016x}"), fingerprint);
        if made_by == scenario.topic.version() {
            assert_eq!(opened(text).1, then, "{text}");
        }
    }
}

#[test]
fn golden_links_of_format_3_end_where_they_ended() {
    let links = runs().map(|run| (run, Extras::default()));
    hold(3, include_str!("../golden/links-v3.txt"), &links);
}

#[test]
fn golden_links_of_format_4_say_what_they_said_and_end_where_they_ended() {
    let links = runs().map(|run| {
        let note =
            Extras { note: "A third are down.\nWho hears it? 🙂".to_owned(), challenge: None };
        let mut timeline = run.timeline().unwrap();
        timeline.seek_at(run.moment.at).unwrap();
        let begun = beginning(&run, &timeline);
        let challenge = Challenge {
            title: "Bring one back".to_owned(),
            goal: Goal { steps: vec!["do:restart".to_owned()], params: Vec::new() },
            tools: ALL_TOOLS,
            fixed: 1,
            deeds_max: Some(2),
            begins_us: begun.moment.at.time_us,
        };
        [(run, note), (begun, Extras { note: String::new(), challenge: Some(challenge) })]
    });
    hold(4, include_str!("../golden/links-v4.txt"), links.as_flattened());
}

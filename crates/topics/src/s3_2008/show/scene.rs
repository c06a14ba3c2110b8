//! Each server's report. The board shows what gossip takes, and what is left for requests.

use crate::common::scene::{asking, row, single};
use crate::common::text::percent;
use crate::s3_2008::params::GOSSIP;
use crate::s3_2008::report::Report;
use crate::s3_2008::spec::{Service, gossip_share, infected, running};
use crate::s3_2008::{OPERATOR, StateGossip};
use engine::sim::scene::{Board, Fill, Knob, Level, Piece, Scene, Seat, Seats, Staging};
use engine::sim::{Choice, Cluster, NodeId, Tone};

pub fn staging() -> Staging {
    Staging::default().seats(Seats::Inside(104, 24)).board(Board::Below(34)).has_knobs(true)
}

pub fn scene(cluster: &Cluster<'_, StateGossip>, service: &Service, now_us: u64) -> Scene {
    let mut scene = Scene::default();
    for (server, memory) in running(cluster) {
        scene.put(Seat::Node(server), single(report(memory.report, now_us)).is_stretched(true));
    }
    scene.put(Seat::Board, row([(1, gossip(cluster).into()), (1, served(service).into())]));
    scene.knobs = knobs(cluster);
    scene
}

fn report(report: Option<Report>, now_us: u64) -> Piece {
    let Some(report) = report else {
        return Piece::new(0_u8, "no report", Tone::Neutral).fill(Fill::Outline);
    };
    let age_s = report.age_ms(now_us.cast_signed()) / 1_000;
    let text = match age_s {
        _ if report.is_of_another_year() => format!("dated {report}"),
        ..0 => format!("{} s ahead", -age_s),
        0 => "new report".to_owned(),
        1.. => format!("{age_s} s old"),
    };
    let id = report.age_ms(0).unsigned_abs();
    Piece::new(id, text, Tone::Follower).filled_if(!report.is_bad(now_us), Fill::Harm)
}

fn gossip(cluster: &Cluster<'_, StateGossip>) -> Level {
    let level = Level::default().tone(Tone::Candidate);
    if !cluster.params().on(GOSSIP) {
        return level.label("Gossip").says("stopped");
    }
    let share = gossip_share(cluster);
    level.label("Gossip (share of time)").says(percent(share)).share(share)
}

fn served(service: &Service) -> Level {
    let ended = service.outcomes.len();
    let served = ended - service.failures();
    Level::default()
        .label("Served (last requests)")
        .says(format!("{served}/{ended}"))
        .share(served as f64 / ended.max(1) as f64)
        .tone(if service.is_down() { Tone::Bad } else { Tone::Good })
}

fn knobs(cluster: &Cluster<'_, StateGossip>) -> Vec<Knob> {
    let is_on = cluster.params().on(GOSSIP);
    let switch = if is_on { "Stop gossip" } else { "Start gossip" };
    let first = running(cluster).next().map_or(NodeId(1), |(server, _)| server);
    let next = infected(cluster).next().unwrap_or(first);
    vec![
        Knob::Press(asking("New report", first, "report")),
        Knob::Press(asking(format!("Clear server {next}"), next, "clear")),
        Knob::Press(asking("Clear all", OPERATOR, "clear-all")),
        Knob::Deed(
            switch.to_owned(),
            Choice::Param { index: GOSSIP.index(), value: i64::from(!is_on) },
        ),
    ]
}

//! Tells a line such as `n = 3` from a server whose log has one entry.

use super::typed::Logs;
use super::{Role, Server};
use crate::ambiguity::{Ambiguity, is_equation_among};
use crate::notation::is_among;

/// What the size of a cluster is called.
const SIZES: &str = "cluster count machines nodes peers processes replicas size total";

/// The servers that have one entry, and are not named or written like the others.
pub fn settings_among_servers(text: &str) -> Vec<Ambiguity> {
    let Ok(Logs { servers, .. }) = Logs::read(text) else { return Vec::new() };
    let has_series = servers.iter().any(|server| is_in_series(server, &servers));
    let lines = Vec::from_iter(servers.iter().map(|server| server.line));
    let is_setting = |server: &&Server| {
        let is_odd = has_series || server.name.chars().count() == 1;
        let is_follower = server.name.to_lowercase().starts_with("follower");
        let stands_out = is_odd && servers.len() > 2 && !is_in_series(server, &servers);
        let is_size = server.name.split([' ', '_']).any(|word| is_among(word, SIZES));
        let is_equation = !server.name.ends_with(|sign: char| sign.is_ascii_digit())
            && is_equation_among(server.line, &lines, text);

        (stands_out || is_size || is_equation)
            && !is_follower
            && server.log.len() == 1
            && server.role == Role::Follower
    };

    let ambiguity = |Server { name, line, .. }: &Server| Ambiguity {
        refusal: format!(
            "Line {line}: “{name}” looks like a setting. Leave it out, since the logs give the \
             cluster’s size. If it is a server, write it like the others."
        ),
        assumption: format!("“{name}” is read as a server with one entry."),
    };
    servers.iter().filter(is_setting).map(ambiguity).collect()
}

/// Whether it has a number, or a neighbor in the alphabet, as “Node B” has in “Node A”.
fn is_in_series(server: &Server, all: &[Server]) -> bool {
    let Some((last, stem)) = server.name.as_bytes().split_last() else { return false };
    let mut others = all.iter().filter_map(|other| other.name.as_bytes().split_last());
    last.is_ascii_digit() || others.any(|(end, start)| start == stem && end.abs_diff(*last) == 1)
}

//! What to try after a search has run out of states or memory.

use super::{Report, Search, words};
use engine::check::explorer::{Bound, Budget, Verdict};

/// Timeouts to offer in place of any number.
const FIRES_FEW: u8 = 2;
/// The smallest cluster with a majority that can lose a node.
const NODES_FEW: u16 = 3;

impl Report {
    /// Whether the search ended because there were too many states.
    pub fn is_too_large(&self) -> bool {
        let is_size = |bound: &Bound| matches!(bound, Bound::States(_) | Bound::Memory(_));
        matches!(&self.verdict, Verdict::Cut(bounds) if bounds.iter().any(is_size))
    }
}

impl Search {
    /// This search with one bound lowered, for each bound that can be, named by its new value:
    /// "1 timeout".
    pub fn smaller(&self) -> Vec<(String, Search)> {
        type Count = fn(&mut Budget) -> &mut u8;
        let faults: [(&str, Count); 6] = [
            ("crash", |budget| &mut budget.crashes),
            ("partition", |budget| &mut budget.partitions),
            ("lost message", |budget| &mut budget.drops),
            ("duplicate", |budget| &mut budget.duplicates),
            ("freeze", |budget| &mut budget.pauses),
            ("clock jump", |budget| &mut budget.jumps),
        ];
        let mut all = Vec::new();
        if let Some(fires) = self.budget.fires.map_or(Some(FIRES_FEW), |fires| fires.checked_sub(1))
        {
            let budget = Budget { fires: Some(fires), ..self.budget };
            all.push((words::some(fires, "timeout"), Search { budget, ..self.clone() }));
        }
        for (what, count) in faults {
            let mut search = self.clone();
            if let Some(fewer) = count(&mut search.budget).checked_sub(1) {
                *count(&mut search.budget) = fewer;
                all.push((words::some(fewer, what), search));
            }
        }
        let mut search = self.clone();
        if search.clients.iter_mut().rev().find_map(|client| client.requests.pop()).is_some() {
            search.clients.retain(|client| !client.requests.is_empty());
            let left = search.clients.iter().map(|client| client.requests.len() as u64).sum();
            all.push((crate::words::count(left, "client request"), search));
        }
        all
    }

    /// A smaller cluster than one of `nodes`, of at least `fewest`, if this search fits it.
    pub fn fewer_nodes(&self, nodes: u16, fewest: u16) -> Option<u16> {
        let fewer = NODES_FEW.min(nodes.checked_sub(1)?).max(fewest);
        let mut requests = self.clients.iter().flat_map(|client| &client.requests);
        let fits = self.partitions.is_empty()
            && requests.all(|request| request.node.is_none_or(|node| node.0 < fewer));
        (fewer < nodes && fits).then_some(fewer)
    }
}

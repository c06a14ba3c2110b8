//! Traces each read back to the writes that it saw.

use super::{Findings, name};
use crate::interner::{Interner, entry};
use crate::{Action, Anomaly, DataType, History, Operation, Value};

/// A write or an append. Its position in [`Versions::writes`] names the version that it creates.
pub struct Write<'a> {
    pub transaction: usize,
    pub key: usize,
    pub value: &'a Value,
    /// The same transaction's previous write to the key.
    previous: Option<usize>,
    /// Whether it is its transaction's last write to the key.
    pub is_final: bool,
}

/// A read by a committed transaction.
#[derive(Clone, Copy)]
pub struct Read<'a> {
    pub transaction: usize,
    pub key: usize,
    pub value: &'a Value,
    /// The latest write of another transaction that it saw; `None` for the initial state.
    pub version: Option<usize>,
    /// Its transaction's last write to the key, if all of those writes follow the read.
    pub update: Option<usize>,
}

#[derive(Default)]
pub struct Key<'a> {
    /// The order of a list's appends, from its longest read.
    pub order: Vec<usize>,
    longest_read: Option<Read<'a>>,
    /// Whether reads disagree about that order.
    pub is_forked: bool,
    /// Whether a value was written twice. Nothing is inferred from such a key.
    is_ambiguous: bool,
}

/// What the transaction being scanned has done with one key.
#[derive(Default)]
struct Footprint {
    writes: Vec<usize>,
    /// Its first read, as a position in [`Versions::reads`].
    first_read: Option<usize>,
}

pub struct Versions<'a> {
    pub history: &'a History,
    pub writes: Vec<Write<'a>>,
    pub reads: Vec<Read<'a>>,
    pub keys: Vec<Key<'a>>,
    /// A transaction with an unknown outcome counts as committed once a read has seen it.
    pub is_committed: Vec<bool>,
    /// A key, and a value that it gets more than once.
    pub repeated: Option<(usize, &'a Value)>,
    /// From a key and a value to a position in `writes`.
    ids: Interner,
    /// For each write, the number of the last read that saw it.
    seen_by: Vec<usize>,
    read_count: usize,
}

impl<'a> Versions<'a> {
    pub fn recover(history: &'a History, findings: &mut Findings) -> Self {
        let mut versions = Versions {
            history,
            writes: Vec::new(),
            reads: Vec::new(),
            keys: Vec::new(),
            is_committed: history.operations.iter().map(Operation::is_ok).collect(),
            repeated: None,
            ids: Interner::default(),
            seen_by: Vec::new(),
            read_count: 0,
        };
        versions.index_writes();
        for (transaction, operation) in history.operations.iter().enumerate() {
            if operation.is_ok() {
                versions.scan(transaction, findings);
            }
        }
        versions
    }

    pub fn has_lists(&self) -> bool {
        self.history.data_type == DataType::ListTransactions
    }

    /// "T2 read x = [1 2]"
    pub fn describe_read(&self, read: &Read<'_>) -> String {
        format!(
            "{} read {} = {}",
            name(read.transaction),
            self.history.key_name(read.key),
            read.value.brief()
        )
    }

    /// "T1's append of 2 to x"
    pub fn describe_write(&self, version: usize) -> String {
        let Write { transaction, key, value, .. } = self.writes[version];
        let noun = if self.has_lists() { "append" } else { "write" };
        format!(
            "{}'s {noun} of {} to {}",
            name(transaction),
            value.brief(),
            self.history.key_name(key)
        )
    }

    fn is_aborted(&self, version: usize) -> bool {
        self.history.operations[self.writes[version].transaction].is_failed()
    }

    fn index_writes(&mut self) {
        let history = self.history;
        let mut latest: Vec<Option<usize>> = Vec::new();
        for (transaction, operation) in history.operations.iter().enumerate() {
            for micro_op in operation.action.micro_ops() {
                let key = micro_op.key;
                entry(&mut self.keys, key);
                let (Action::Write(value) | Action::Append(value)) = &micro_op.action else {
                    continue;
                };
                let version = self.writes.len();
                let is_initial = !self.has_lists() && *value == history.initial;
                if is_initial || self.ids.intern((key, value)) != version {
                    self.keys[key].is_ambiguous = true;
                    self.repeated.get_or_insert((key, value));
                    continue;
                }
                let previous = entry(&mut latest, key)
                    .replace(version)
                    .filter(|other| self.writes[*other].transaction == transaction);
                if let Some(previous) = previous {
                    self.writes[previous].is_final = false;
                }
                self.writes.push(Write { transaction, key, value, previous, is_final: true });
            }
        }
        self.seen_by = vec![0; self.writes.len()];
    }

    fn scan(&mut self, transaction: usize, findings: &mut Findings) {
        let mut keys = Interner::default();
        let mut footprints: Vec<Footprint> = Vec::new();
        for micro_op in self.history.operations[transaction].action.micro_ops() {
            let key = micro_op.key;
            let Some(value) = micro_op.action.value().filter(|_| !self.keys[key].is_ambiguous)
            else {
                continue;
            };
            let footprint = entry(&mut footprints, keys.intern(key));
            if !micro_op.action.has_result() {
                footprint.writes.extend(self.ids.get((key, value)));
                if let Some(first) = footprint.first_read {
                    self.reads[first].update = footprint.writes.last().copied();
                }
                continue;
            }
            let read = Read { transaction, key, value, version: None, update: None };
            let Some(read) = self.trace(read, &footprint.writes, findings) else { continue };
            match footprint.first_read.map(|first| self.reads[first]) {
                Some(first) if first.version != read.version => {
                    let writers = [first.version, read.version]
                        .into_iter()
                        .flatten()
                        .map(|version| self.writes[version].transaction);
                    let involved: Vec<usize> = writers.chain([transaction]).collect();
                    findings.note(Anomaly::NonRepeatableRead, &involved, &|| {
                        format!("{}, and later {}.", self.describe_read(&first), value.brief())
                    });
                }
                None if footprint.writes.is_empty() => {
                    footprint.first_read = Some(self.reads.len())
                }
                _ => {}
            }
            self.reads.push(read);
        }
    }

    /// Fills in the version that a read saw, given its transaction's `own` earlier writes to the
    /// key. Returns `None` if the read saw no committed version of other transactions.
    fn trace(
        &mut self,
        read: Read<'a>,
        own: &[usize],
        findings: &mut Findings,
    ) -> Option<Read<'a>> {
        let mut seen = self.resolve(&read, findings)?;
        let is_dirty = self.check_aborted(&read, &seen, findings);
        if self.has_lists() {
            seen.retain(|version| !self.is_aborted(*version));
            self.extend_order(read, &seen, findings);
        }
        let own = if self.has_lists() { own } else { &own[own.len().saturating_sub(1)..] };
        let Some(external) = seen.strip_suffix(own) else {
            self.note(findings, Anomaly::Internal, &read, *own.last()?, ["right after", ""]);
            return None;
        };
        if let Some(future) =
            external.iter().find(|version| self.writes[**version].transaction == read.transaction)
        {
            self.note(findings, Anomaly::Internal, &read, *future, ["before", ""]);
            return None;
        }
        if is_dirty || !self.has_lists() && !own.is_empty() {
            return None;
        }
        let version = external.last().copied();
        if let Some(version) = version.filter(|version| !self.writes[*version].is_final) {
            self.note(
                findings,
                Anomaly::G1b,
                &read,
                version,
                ["and so saw", ", but not that transaction's final write to the key"],
            );
            return None;
        }
        Some(Read { version, ..read })
    }

    /// The writes whose values a read returned, unless no order of writes could produce them.
    fn resolve(&mut self, read: &Read<'a>, findings: &mut Findings) -> Option<Vec<usize>> {
        let values = match read.value {
            list if self.has_lists() => list.elements(),
            value if *value == self.history.initial => &[],
            value => std::slice::from_ref(value),
        };
        self.read_count += 1;
        let mut seen = Vec::with_capacity(values.len());
        for value in values {
            let Some(version) = self.ids.get((read.key, value)) else {
                findings.note(Anomaly::GarbageRead, &[read.transaction], &|| {
                    format!(
                        "{}, but nobody wrote {} there.",
                        self.describe_read(read),
                        value.brief()
                    )
                });
                return None;
            };
            if std::mem::replace(&mut self.seen_by[version], self.read_count) == self.read_count {
                self.note(
                    findings,
                    Anomaly::DuplicateElement,
                    read,
                    version,
                    ["and so saw", " twice"],
                );
                return None;
            }
            let Write { transaction, previous, .. } = self.writes[version];
            if self.has_lists()
                && previous.is_some_and(|previous| self.seen_by[previous] != self.read_count)
            {
                self.note(
                    findings,
                    Anomaly::Internal,
                    read,
                    version,
                    ["and so saw", " without that transaction's earlier append before it"],
                );
                return None;
            }
            self.is_committed[transaction] = !self.is_aborted(version);
            seen.push(version);
        }
        Some(seen)
    }

    /// Reports G1a and dirty updates. Returns whether the read saw an aborted write.
    fn check_aborted(&self, read: &Read<'_>, seen: &[usize], findings: &mut Findings) -> bool {
        let Some(position) = seen.iter().position(|version| self.is_aborted(*version)) else {
            return false;
        };
        let aborted = seen[position];
        self.note(findings, Anomaly::G1a, read, aborted, ["and so saw", ", which was aborted"]);
        let writer = |version: usize| self.writes[version].transaction;
        if let Some(&update) = seen[position..]
            .iter()
            .find(|version| self.history.operations[writer(**version)].is_ok())
        {
            findings.note(
                Anomaly::DirtyUpdate,
                &[writer(aborted), writer(update), read.transaction],
                &|| {
                    format!(
                        "{}, so {} was committed on top of {}, which was aborted.",
                        self.describe_read(read),
                        self.describe_write(update),
                        self.describe_write(aborted)
                    )
                },
            );
        }
        true
    }

    /// Every read of a list must be a prefix of the longest one.
    fn extend_order(&mut self, read: Read<'a>, seen: &[usize], findings: &mut Findings) {
        let key = &mut self.keys[read.key];
        if let Some(more) = seen.strip_prefix(&key.order[..]) {
            key.order.extend(more);
            key.longest_read = Some(read);
        } else if let Some(longest) = key.longest_read.filter(|_| !key.order.starts_with(seen)) {
            key.is_forked = true;
            findings.note(
                Anomaly::IncompatibleOrder,
                &[longest.transaction, read.transaction],
                &|| {
                    format!(
                        "{} and {}. Neither list is a prefix of the other.",
                        self.describe_read(&longest),
                        self.describe_read(&read)
                    )
                },
            );
        }
    }

    /// Reports an anomaly of one read and one write, with the words before and after the write.
    fn note(
        &self,
        findings: &mut Findings,
        anomaly: Anomaly,
        read: &Read<'_>,
        version: usize,
        [before, after]: [&str; 2],
    ) {
        findings.note(anomaly, &[self.writes[version].transaction, read.transaction], &|| {
            format!(
                "{} {before} {}{after}.",
                self.describe_read(read),
                self.describe_write(version)
            )
        });
    }
}

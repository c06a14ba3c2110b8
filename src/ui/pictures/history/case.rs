//! A history with its verdicts, as the page holds it. Of a long history that is only an excerpt:
//! the operations that the verdicts mention.

use judge::format::{self, Export, Format, OrderComparison, Terms};
use judge::workloads::Workload;
use judge::{
    Budget, Culprit, DataType, History, Model, Operation, Report, Value, Verdict, View, Violation,
    escape_marks,
};
use serde::{Deserialize, Serialize};

/// The longest history that the page holds whole.
pub const WHOLE_MAX: usize = 500;
/// The most operations that one explanation lists, and the most orders.
pub const LISTED_MAX: usize = 40;
pub const VIEWS_MAX: usize = 8;

/// What the panel explains.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Finding {
    Model(Model),
    /// An index into [`Report::anomalies`].
    Anomaly(usize),
    /// An index into [`Case::workloads`].
    Workload(usize),
}

/// Methods name an operation as the report does: by its index in the whole history.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Case {
    pub history: History,
    /// For each operation of `history`, its index in the whole history. Ascending.
    pub indices: Vec<usize>,
    /// For each, its line in the file. Empty if there was no file.
    pub lines: Vec<usize>,
    /// The number of operations in the whole history.
    pub total: usize,
    /// Empty while the history has not been checked.
    pub report: Report,
    /// What the history's file says about its verdicts. `None` for a run or an example.
    pub terms: Option<Terms>,
    /// The verdicts of the workloads that apply to a file, the usual one first.
    pub workloads: Vec<(Workload, Verdict)>,
    /// Whether its operations may differ from the file's, so that the file's order no longer fits them.
    pub is_edited: bool,
    /// For a file as it was read: the strongest violated model, and the operation that cannot fit.
    pub culprit: Option<(Model, String)>,
    /// For a file: the violations that may come from how it was recorded, and what to check.
    pub advice: Vec<(Finding, String)>,
    /// The file in the order of its times, if that contradicts its lines and no operation was edited.
    /// It is empty if the file cannot be read that way.
    pub by_times: Option<Box<Case>>,
    /// The models on which the two orders disagree, however long the search.
    pub disputed: Vec<Model>,
}

impl Case {
    /// Not checked yet.
    pub fn whole(history: History) -> Self {
        let total = history.operations.len();
        Case { history, indices: (0..total).collect(), total, ..Case::default() }
    }

    /// Checks a whole history against all that applies to it.
    pub fn check(&mut self, budget: &mut Budget<'_>) {
        self.forget_verdicts();
        let mut terms = self.terms.clone();
        if let Some(terms) = terms.as_mut().filter(|_| self.by_times.is_some()) {
            terms.expect_both_orders();
        }
        let own = terms
            .as_mut()
            .filter(|_| !self.is_edited)
            .map(Terms::take_own_order)
            .unwrap_or_default();
        if !self.models().is_empty() {
            self.report = own.report(&self.history, budget);
        }
        if let Some(other) = self.by_times.as_mut().filter(|other| other.total > 0) {
            other.set_data_type(self.history.data_type);
            other.history.initial = self.history.initial.clone();
            other.check(budget);
        }
        if let Some(terms) = &terms {
            let workloads = terms.workloads(&self.history).into_iter();
            self.workloads =
                workloads.map(|one| (one, own.check_workload(&self.history, one))).collect();
            self.qualify(terms);
            self.culprit = if self.is_edited { None } else { self.find_culprit(terms) };
            self.advice = self.find_advice();
        }
    }

    fn find_advice(&self) -> Vec<(Finding, String)> {
        let models = self.models().iter().copied().map(Finding::Model);
        let anomalies = (0..self.report.anomalies.len()).map(Finding::Anomaly);
        let workloads = (0..self.workloads.len()).map(Finding::Workload);
        let advise = |finding| Some((finding, self.violation(finding)?.advice(&self.history)?));
        models.chain(anomalies).chain(workloads).filter_map(advise).collect()
    }

    fn find_culprit(&self, terms: &Terms) -> Option<(Model, String)> {
        let mut models = self.models().iter().copied();
        let (model, violation) =
            models.find_map(|model| Some((model, self.violation(Finding::Model(model))?)))?;
        let culprit = Culprit::find(&self.history, model, violation)?;
        Some((model, terms.describe(&self.history, self.line(culprit.operation)?, &culprit)))
    }

    /// Takes back each verdict that the file leaves in doubt, or that its times dispute.
    fn qualify(&mut self, terms: &Terms) {
        let violated = self.violated().len();
        let of_models = self.report.verdicts.iter_mut().map(|(_, verdict)| verdict);
        for verdict in of_models.chain(self.workloads.iter_mut().map(|(_, verdict)| verdict)) {
            *verdict = terms.qualify(std::mem::replace(verdict, Verdict::Undecided(String::new())));
        }
        if self.violated().len() < violated {
            self.report.keep_named_anomalies();
        }
        self.compare_orders();
    }

    fn compare_orders(&mut self) {
        let Some(other) = &self.by_times else { return };
        let dispute = |verdict: &mut Verdict, by_times: Option<&Verdict>| {
            let OrderComparison { says, differs, .. } = OrderComparison::new(verdict, by_times);
            if differs {
                *verdict = Verdict::Undecided(says);
            }
            differs
        };
        let mut is_final = self.models().to_vec();
        is_final
            .retain(|model| !self.is_open(*model) && (other.total == 0 || !other.is_open(*model)));
        for (model, verdict) in &mut self.report.verdicts {
            if dispute(verdict, other.report.verdict(*model)) && is_final.contains(model) {
                self.disputed.push(*model);
            }
        }
        for (workload, verdict) in &mut self.workloads {
            let same = other.workloads.iter().find(|(one, _)| one == workload);
            dispute(verdict, same.map(|(_, verdict)| verdict));
        }
        let shown = &other.report.anomalies;
        self.report.anomalies.retain(|one| shown.iter().any(|same| same.anomaly == one.anomaly));
    }

    pub fn forget_verdicts(&mut self) {
        (self.report, self.workloads, self.culprit, self.disputed) = Default::default();
        self.advice.clear();
    }

    pub fn is_checked(&self) -> bool {
        !self.report.verdicts.is_empty() || !self.workloads.is_empty()
    }

    pub fn models(&self) -> &'static [Model] {
        let usual = self.history.data_type.models();
        self.terms.as_ref().map_or(usual, |terms| terms.models(&self.history))
    }

    /// The workload that a saved file or a link has to declare.
    pub fn workload(&self) -> Option<Workload> {
        self.terms.as_ref()?.workload
    }

    /// The names of the models and workloads that are violated.
    fn violated(&self) -> Vec<&'static str> {
        let models = self.report.verdicts.iter().map(|(model, verdict)| (model.name(), verdict));
        let workloads = self.workloads.iter().map(|(workload, verdict)| (workload.name(), verdict));
        let is_violated =
            |verdict: &Verdict| matches!(verdict, Verdict::Violated(_) | Verdict::NotYet(_));
        models
            .chain(workloads)
            .filter(|(_, verdict)| is_violated(verdict))
            .map(|(name, _)| name)
            .collect()
    }

    /// The whole history as a file, with the doubts about it.
    pub fn export(&self, format: Format) -> Export {
        self.export_part(&self.history, self.workload(), format)
    }

    /// The same for some of its operations, or as a test of another workload.
    pub fn export_part(
        &self,
        part: &History,
        workload: Option<Workload>,
        format: Format,
    ) -> Export {
        let mut terms = self.terms.clone().unwrap_or_default();
        terms.workload = workload;
        format::export(part, &terms, &self.violated(), format)
    }

    /// Ends any doubt about the initial value.
    pub fn set_initial(&mut self, initial: Value) {
        self.history.initial = initial;
        self.terms.iter_mut().for_each(Terms::settle_initial);
    }

    /// A workload belongs to the data type that it was read with.
    pub fn set_data_type(&mut self, data_type: DataType) {
        if let Some(terms) = self.terms.as_mut().filter(|_| data_type != self.history.data_type) {
            terms.workload = None;
        }
        self.history.data_type = data_type;
    }

    /// Of a whole history, what the page needs to explain the verdicts and to draw the `pinned`
    /// operations.
    pub fn excerpt(&self, pinned: &[usize]) -> Self {
        let Case { total, terms, workloads, .. } = self;
        let (total, mut report) = (*total, self.report.clone());
        let mut is_kept: Vec<bool> =
            (0..total).map(|index| total <= WHOLE_MAX || index < LISTED_MAX).collect();
        if total > WHOLE_MAX {
            let mut kept = shorten(&mut report);
            let broken =
                (0..workloads.len()).filter_map(|at| self.violation(Finding::Workload(at)));
            kept.extend(broken.flat_map(mentioned));
            for index in kept.iter().chain(pinned) {
                is_kept.get_mut(*index).into_iter().for_each(|is_kept| *is_kept = true);
            }
        }
        let indices: Vec<usize> = (0..total).filter(|index| is_kept[*index]).collect();
        let lines = indices.iter().filter_map(|index| self.lines.get(*index).copied()).collect();
        let (terms, workloads) = (terms.clone(), workloads.clone());
        Case {
            history: self.history.excerpt(&indices),
            indices,
            lines,
            total,
            report,
            terms,
            workloads,
            is_edited: self.is_edited,
            culprit: self.culprit.clone(),
            advice: self.advice.clone(),
            by_times: self.by_times.as_ref().filter(|_| total <= WHOLE_MAX).cloned(),
            disputed: self.disputed.clone(),
        }
    }

    pub fn is_whole(&self) -> bool {
        self.indices.len() == self.total
    }

    fn position(&self, index: usize) -> Option<usize> {
        self.indices.binary_search(&index).ok()
    }

    pub fn operation(&self, index: usize) -> Option<&Operation> {
        self.history.operations.get(self.position(index)?)
    }

    pub fn line(&self, index: usize) -> Option<usize> {
        self.lines.get(self.position(index)?).copied()
    }

    /// `read x 1`; a transaction has the number that sentences call it by: `T3: read x 1`.
    pub fn label(&self, index: usize) -> String {
        if let Some(label) = self.workload_label(index) {
            return label;
        }
        let label = self.position(index).map(|at| self.history.label(at)).unwrap_or_default();
        match label.strip_prefix("txn") {
            Some(parts) if self.history.data_type.is_transactional() => {
                format!("T{}:{parts}", index + 1)
            }
            _ => label,
        }
    }

    fn workload_label(&self, index: usize) -> Option<String> {
        self.workload()?.label_of(self.operation(index)?)
    }

    /// `B: read x 1`, or `T3: read x 1`.
    pub fn words(&self, index: usize) -> String {
        if let Some((operation, label)) = self.operation(index).zip(self.workload_label(index)) {
            return format!(
                "{}: {label}",
                escape_marks(self.history.process_name(operation.process))
            );
        }
        match self.position(index) {
            Some(at) if !self.history.data_type.is_transactional() => self.history.words(at),
            _ => self.label(index),
        }
    }

    pub fn replace(&mut self, index: usize, operation: Operation) {
        // The reader's first success ends the doubt about a history in which nothing succeeded.
        if let Some(terms) = &mut self.terms
            && operation.is_ok()
            && !self.history.operations.iter().any(Operation::is_ok)
        {
            terms.doubt = None;
        }
        if let Some(slot) = self.position(index).and_then(|at| self.history.operations.get_mut(at))
        {
            (*slot, self.is_edited, self.by_times) = (operation, true, None);
        }
    }

    /// Only for a whole history, like [`remove`](Case::remove).
    pub fn push(&mut self, operation: Operation) {
        self.history.operations.push(operation);
        self.renumber();
    }

    pub fn remove(&mut self, index: usize) {
        if index < self.history.operations.len() {
            self.history.operations.remove(index);
            self.renumber();
        }
    }

    fn renumber(&mut self) {
        *self = Case {
            terms: self.terms.take(),
            is_edited: true,
            ..Case::whole(std::mem::take(&mut self.history))
        };
    }

    /// The finding if this history has it, and otherwise the strongest model.
    pub fn applicable(&self, finding: Finding) -> Finding {
        let models = self.models();
        match finding {
            Finding::Model(model) if models.contains(&model) => finding,
            Finding::Anomaly(index) if index < self.report.anomalies.len() => finding,
            Finding::Workload(index) if index < self.workloads.len() => finding,
            Finding::Workload(_) if self.terms.is_some() && !self.is_checked() => finding,
            _ => models.first().map_or(Finding::Workload(0), |model| Finding::Model(*model)),
        }
    }

    pub fn verdict(&self, finding: Finding) -> Option<&Verdict> {
        match finding {
            Finding::Model(model) => self.report.verdict(model),
            Finding::Workload(index) => self.workloads.get(index).map(|(_, verdict)| verdict),
            Finding::Anomaly(_) => None,
        }
    }

    pub fn violation(&self, finding: Finding) -> Option<&Violation> {
        match (finding, self.verdict(finding)) {
            (Finding::Anomaly(index), _) => self.report.anomalies.get(index),
            (_, Some(Verdict::Violated(violation) | Verdict::NotYet(violation))) => Some(violation),
            _ => None,
        }
    }

    /// The operations of a violation as a history of their own, if they still show the same
    /// contradiction. They may not: a read of a list also needs the appends of all its elements.
    pub fn contradiction(&self, model: Model) -> Option<History> {
        let violation = self.violation(Finding::Model(model))?;
        let positions = violation.operations.iter().map(|index| self.position(*index));
        let mut excerpt =
            Case::whole(self.history.excerpt(&positions.collect::<Option<Vec<_>>>()?));
        super::check(&mut excerpt);
        let Verdict::Violated(again) = excerpt.report.verdict(model)? else { return None };
        let shape = |one: &Violation| (one.anomaly, one.operations.len(), one.cycle.len());
        (shape(again) == shape(violation)).then_some(excerpt.history)
    }

    /// The orders that show that a model holds.
    pub fn views(&self, finding: Finding) -> &[View] {
        let Finding::Model(model) = finding else { return &[] };
        match self.report.verdict(model) {
            Some(Verdict::Satisfied(witness)) => &witness.views,
            _ => &[],
        }
    }

    /// The operations of a violation and the `pinned` ones; without either, the first few.
    pub fn relevant(&self, finding: Finding, pinned: &[usize]) -> Vec<usize> {
        let mut wanted = self.violation(finding).map(mentioned).unwrap_or_default();
        wanted.extend(pinned);
        if wanted.is_empty() {
            wanted.extend(0..LISTED_MAX);
        }
        self.indices.iter().copied().filter(|index| wanted.contains(index)).collect()
    }

    /// Whether some model has no verdict yet, which a longer search might find.
    pub fn is_undecided(&self) -> bool {
        self.models().iter().any(|model| self.is_open(*model))
    }

    fn is_open(&self, model: Model) -> bool {
        let is_doubt =
            |says: &str| self.terms.as_ref().is_some_and(|terms| terms.is_to_blame(says));
        match self.report.verdict(model) {
            Some(Verdict::Undecided(says)) => !is_doubt(says) && !self.disputed.contains(&model),
            verdict => verdict.is_none(),
        }
    }
}

fn mentioned(violation: &Violation) -> Vec<usize> {
    let mut indices: Vec<usize> = violation.operations.iter().take(LISTED_MAX).copied().collect();
    indices.extend(violation.cycle.iter().take(LISTED_MAX).map(|edge| edge.from));
    indices.extend(violation.steps.iter().take(LISTED_MAX).map(|step| step.operation));
    indices
}

/// Cuts each order to one more than the page lists, so that the page can tell that it goes on.
/// Returns the operations that the report still mentions.
fn shorten(report: &mut Report) -> Vec<usize> {
    let mut indices: Vec<usize> = report.anomalies.iter().flat_map(mentioned).collect();
    for (_, verdict) in &mut report.verdicts {
        match verdict {
            Verdict::Satisfied(witness) => {
                witness.views.truncate(VIEWS_MAX + 1);
                for view in &mut witness.views {
                    view.order.truncate(LISTED_MAX + 1);
                    indices.extend(&view.order);
                }
            }
            Verdict::Violated(violation) | Verdict::NotYet(violation) => {
                indices.extend(mentioned(violation));
            }
            Verdict::Undecided(_) => {}
        }
    }
    indices
}

//! The sequential specification of every data type.
//!
//! Each operation is compiled to a few instructions over an array of integer cells. So the search
//! knows no data type, undoes an operation from a log, and fingerprints a state of any size in
//! constant time.

use crate::budget::Limit;
use crate::interner::{Interner, entry, fingerprint};
use crate::{Action, DataType, History, Operation, Value};

/// The most distinct prefixes of lists and strings: about 200 MB.
const PREFIXES_MAX: usize = 1 << 23;
/// The state of a list or string that is not a prefix of anything that was read. No read can tell
/// such states apart, so the search does not either.
const UNREAD: i64 = -1;

/// A value of one key, by number. In a set or a bag, the cell of that number counts its copies.
pub type ValueId = usize;

/// One step of an operation on one key. It either succeeds or rules out the operation.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Instruction {
    /// The key's main cell: a register's value, a collection's size, a count, or a prefix.
    pub cell: usize,
    pub opcode: Opcode,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Opcode {
    Read(ValueId),
    Write(ValueId),
    /// Requires the main cell to hold this number.
    Equals(i64),
    Add(i64),
    /// Requires the main cell to be between 0 and this number.
    AtMost(i64),
    /// Requires the lock to be free or held by this process, and adds 1 or -1 to its depth.
    Hold(u32, i32),
    Contains(ValueId),
    Insert(ValueId),
    Remove(ValueId),
    Put(ValueId),
    Take(ValueId),
    /// A dequeue from a bag with an unknown result. It matters only when it helps to empty the bag,
    /// so it makes no difference which element it takes.
    TakeAny,
    Push(ValueId),
    Pop(ValueId),
    PopAny,
    Clear,
    /// Appends a list element or a byte.
    Extend(usize),
    /// Does nothing, but declares that the operation appends this element.
    Appends(ValueId),
    /// Does nothing, but declares that the operation saw this element in a list.
    Sees(ValueId),
}

impl Instruction {
    /// The value that another operation must have provided.
    pub fn needs(&self) -> Option<ValueId> {
        match self.opcode {
            Opcode::Read(id)
            | Opcode::Contains(id)
            | Opcode::Take(id)
            | Opcode::Pop(id)
            | Opcode::Sees(id) => Some(id),
            _ => None,
        }
    }

    pub fn provides(&self) -> Option<ValueId> {
        match self.opcode {
            Opcode::Write(id)
            | Opcode::Insert(id)
            | Opcode::Put(id)
            | Opcode::Push(id)
            | Opcode::Appends(id) => Some(id),
            _ => None,
        }
    }
}

pub fn is_read_only(code: &[Instruction]) -> bool {
    code.iter().all(|step| {
        matches!(
            step.opcode,
            Opcode::Read(_) | Opcode::Equals(_) | Opcode::Contains(_) | Opcode::Sees(_)
        )
    })
}

/// The instructions of some operations.
#[derive(Default)]
pub struct Program {
    code: Vec<Instruction>,
    /// Where each operation's code starts, and where the last one's ends.
    starts: Vec<usize>,
    /// Numbers the keys and their values together. Each has a cell.
    ids: Interner,
    initial: Vec<i64>,
    /// How many instructions provide each value.
    pub providers: Vec<usize>,
    /// By main cell: a queue's slots, or the cells of a bag's elements.
    slots: Vec<Vec<usize>>,
    /// A trie of everything read from lists and strings, from a prefix and a symbol to the longer
    /// prefix minus one. The empty prefix is 0.
    prefixes: Interner,
}

impl Program {
    pub fn compile(history: &History, operations: &[usize]) -> Result<Self, Limit> {
        let mut program = Program { starts: vec![0], ..Program::default() };
        for operation in operations.iter().map(|index| &history.operations[*index]) {
            program.emit(history, operation, operation.key, &operation.action)?;
            program.starts.push(program.code.len());
        }
        program.initial.resize(program.ids.len(), 0);
        program.providers = vec![0; program.ids.len()];
        for value in program.code.iter().filter_map(Instruction::provides) {
            program.providers[value] += 1;
        }
        Ok(program)
    }

    pub fn code(&self, node: usize) -> &[Instruction] {
        &self.code[self.starts[node]..self.starts[node + 1]]
    }

    /// The number of operations and instructions together.
    pub fn size(&self) -> usize {
        self.starts.len() + self.code.len()
    }

    /// An upper bound on cells and on [`ValueId`]s.
    pub fn id_count(&self) -> usize {
        self.ids.len()
    }

    /// Whether the instruction reads the value that its register starts with.
    pub fn reads_initial(&self, step: &Instruction) -> bool {
        step.opcode == Opcode::Read(self.initial[step.cell] as usize)
    }

    /// Whether an operation needs a value that nothing provides.
    pub fn needs_unwritten(&self, node: usize) -> bool {
        let mut steps = self.code(node).iter().filter(|step| !self.reads_initial(step));
        steps.any(|step| step.needs().is_some_and(|value| self.providers[value] == 0))
    }

    /// A key's main cell. The cell after it holds a queue's head or a lock's owner.
    fn main_cell(&mut self, history: &History, key: usize) -> usize {
        let known = self.ids.len();
        let cell = self.ids.intern(key);
        if cell == known {
            self.new_cell();
            *entry(&mut self.initial, cell) = match (history.data_type, &history.initial) {
                (DataType::Counter, Value::Int(number)) => *number,
                (data_type, value) if data_type.has_registers() => self.id(cell, value) as i64,
                _ => 0,
            };
        }
        cell
    }

    fn new_cell(&mut self) -> usize {
        self.ids.intern((usize::MAX, self.ids.len()))
    }

    fn id(&mut self, cell: usize, value: &Value) -> ValueId {
        self.ids.intern((cell, value))
    }

    fn element_ids(&mut self, cell: usize, list: &Value) -> Vec<ValueId> {
        list.elements().iter().map(|element| self.id(cell, element)).collect()
    }

    fn prefix(&mut self, symbols: &mut dyn Iterator<Item = usize>) -> Result<i64, Limit> {
        let mut prefix = 0;
        for symbol in symbols {
            prefix = self.prefixes.intern((prefix, symbol)) as i64 + 1;
            if self.prefixes.len() > PREFIXES_MAX {
                return Err(Limit::Memory);
            }
        }
        Ok(prefix)
    }

    fn emit(
        &mut self,
        history: &History,
        operation: &Operation,
        key: usize,
        action: &Action,
    ) -> Result<(), Limit> {
        use {DataType as Type, Opcode::*};
        let cell = self.main_cell(history, key);
        let owner = operation.process as u32;
        let opcodes = match (history.data_type, action) {
            (_, Action::Transaction(micro_ops)) => {
                return micro_ops
                    .iter()
                    .try_for_each(|part| self.emit(history, operation, part.key, &part.action));
            }
            (_, Action::Read(_)) if !operation.is_ok() => vec![],

            (Type::Counter, Action::Add(Value::Int(number))) => vec![Add(*number)],
            (Type::Counter, Action::Read(Value::Int(number))) => vec![Equals(*number)],
            (Type::Counter, _) => vec![Equals(0)],

            (_, Action::Add(value)) => vec![Insert(self.id(cell, value))],
            (_, Action::Remove(value)) => vec![Remove(self.id(cell, value))],
            (Type::Set, Action::Read(list)) => {
                let mut ids = self.element_ids(cell, list);
                crate::graph::sort_by_key(&mut ids, &|_| 0);
                ids.dedup();
                ids.iter().map(|id| Contains(*id)).chain([Equals(ids.len() as i64)]).collect()
            }

            (data_type, Action::Enqueue(value)) => {
                let id = self.id(cell, value);
                let (slot, opcode) = if data_type == Type::Bag {
                    (id, Put(id))
                } else {
                    (self.new_cell(), Push(id))
                };
                entry(&mut self.slots, cell).push(slot);
                vec![opcode]
            }
            (Type::Bag, Action::Dequeue(_)) if !operation.is_ok() => vec![TakeAny],
            (_, Action::Dequeue(_)) if !operation.is_ok() => vec![PopAny],
            (_, Action::Dequeue(Value::Nil)) => vec![Equals(0)],
            (Type::Bag, Action::Dequeue(value)) => vec![Take(self.id(cell, value))],
            (_, Action::Dequeue(value)) => vec![Pop(self.id(cell, value))],

            (Type::ReentrantMutex, Action::Acquire) => vec![Hold(owner, 1)],
            (Type::ReentrantMutex, Action::Release) => vec![Hold(owner, -1)],
            (Type::Semaphore(permits), Action::Acquire) => vec![Add(1), AtMost(permits.into())],
            (_, Action::Acquire) => vec![Add(1), AtMost(1)],
            (_, Action::Release) => vec![Add(-1), AtMost(i64::MAX)],

            (Type::KeyValue, Action::Read(text)) => vec![Equals(self.prefix(&mut bytes(text))?)],
            (Type::KeyValue, Action::Append(text)) => bytes(text).map(Extend).collect(),
            (Type::KeyValue, Action::Write(text)) => {
                [Clear].into_iter().chain(bytes(text).map(Extend)).collect()
            }
            (_, Action::Append(value)) => {
                let id = self.id(cell, value);
                vec![Appends(id), Extend(id)]
            }
            (Type::List | Type::ListTransactions, Action::Read(list)) => {
                let ids = self.element_ids(cell, list);
                let prefix = self.prefix(&mut ids.iter().copied())?;
                [Equals(prefix)].into_iter().chain(ids.into_iter().map(Sees)).collect()
            }

            (_, Action::Read(value)) => vec![Read(self.id(cell, value))],
            (_, Action::Write(value)) => vec![Write(self.id(cell, value))],
            (_, Action::Cas(old, new)) => vec![Read(self.id(cell, old)), Write(self.id(cell, new))],
        };
        self.code.extend(opcodes.into_iter().map(|opcode| Instruction { cell, opcode }));
        Ok(())
    }
}

fn bytes(value: &Value) -> impl Iterator<Item = usize> {
    value.text().bytes().map(usize::from)
}

/// The state of all keys.
pub struct Machine<'a> {
    program: &'a Program,
    cells: Vec<i64>,
    /// Each cell that was changed, with its old and its new content.
    log: Vec<(usize, i64, i64)>,
    /// The instructions executed since the caller last reset this count.
    pub work: usize,
}

impl<'a> Machine<'a> {
    pub fn new(program: &'a Program) -> Self {
        Machine { program, cells: program.initial.clone(), log: Vec::new(), work: 0 }
    }

    /// The value in a register.
    pub fn value(&self, cell: usize) -> ValueId {
        self.cells[cell] as usize
    }

    pub fn checkpoint(&self) -> usize {
        self.log.len()
    }

    pub fn roll_back(&mut self, checkpoint: usize) {
        for (cell, old, _) in self.log.drain(checkpoint..).rev() {
            self.cells[cell] = old;
        }
    }

    /// What to XOR into the state's fingerprint for the changes since a checkpoint.
    pub fn fingerprint_since(&self, checkpoint: usize) -> u128 {
        let changes = self.log[checkpoint..].iter();
        changes.fold(0, |sum, (cell, old, new)| {
            sum ^ fingerprint((cell, old)) ^ fingerprint((cell, new))
        })
    }

    /// The instruction that rules out an operation in this state, if any. Changes nothing.
    pub fn obstacle<'c>(&mut self, code: &'c [Instruction]) -> Option<&'c Instruction> {
        let checkpoint = self.checkpoint();
        let obstacle = code.iter().find(|step| !self.execute(step));
        self.roll_back(checkpoint);
        obstacle
    }

    /// Runs an operation that has no obstacle.
    pub fn run(&mut self, code: &[Instruction]) {
        for step in code {
            self.execute(step);
        }
    }

    fn set(&mut self, cell: usize, content: i64) {
        let old = std::mem::replace(&mut self.cells[cell], content);
        self.log.push((cell, old, content));
    }

    /// Changes how many copies of an element a collection has.
    fn add_copies(&mut self, cell: usize, element: ValueId, copies: i64) {
        self.set(element, self.cells[element] + copies);
        self.set(cell, self.cells[cell] + copies);
    }

    fn execute(&mut self, &Instruction { cell, opcode }: &Instruction) -> bool {
        self.work += 1;
        let program = self.program;
        let (main, second) = (self.cells[cell], self.cells[cell + 1]);
        match opcode {
            Opcode::Read(id) => return main == id as i64,
            Opcode::Write(id) => self.set(cell, id as i64),
            Opcode::Equals(number) => return main == number,
            Opcode::Add(number) => self.set(cell, main.wrapping_add(number)),
            Opcode::AtMost(max) => return (0..=max).contains(&main),
            Opcode::Hold(owner, change) => {
                let depth = main + i64::from(change);
                self.set(cell, depth);
                self.set(cell + 1, if depth == 0 { 0 } else { owner.into() });
                return depth >= 0 && (main == 0 || second == i64::from(owner));
            }
            Opcode::Contains(id) => return self.cells[id] > 0,
            Opcode::Insert(id) => self.add_copies(cell, id, 1 - self.cells[id]),
            Opcode::Remove(id) => self.add_copies(cell, id, -self.cells[id]),
            Opcode::Put(id) => self.add_copies(cell, id, 1),
            Opcode::Take(id) if self.cells[id] == 0 => return false,
            Opcode::Take(id) => self.add_copies(cell, id, -1),
            Opcode::TakeAny | Opcode::Pop(_) | Opcode::PopAny if main == 0 => return false,
            Opcode::TakeAny => {
                let elements = &program.slots[cell];
                let first = elements.iter().take_while(|id| self.cells[**id] == 0).count();
                self.work += first / 8;
                self.add_copies(cell, elements[first], -1);
            }
            Opcode::Push(id) => {
                self.set(program.slots[cell][(second + main) as usize], id as i64);
                self.set(cell, main + 1);
            }
            Opcode::Pop(_) | Opcode::PopAny => {
                let head = program.slots[cell][second as usize];
                let oldest = self.value(head);
                self.set(head, 0);
                self.set(cell, main - 1);
                self.set(cell + 1, if main == 1 { 0 } else { second + 1 });
                return opcode == Opcode::PopAny || opcode == Opcode::Pop(oldest);
            }
            Opcode::Appends(_) | Opcode::Sees(_) => {}
            Opcode::Clear => self.set(cell, 0),
            Opcode::Extend(_) if main == UNREAD => {}
            Opcode::Extend(symbol) => {
                let longer = program.prefixes.get((main, symbol));
                self.set(cell, longer.map_or(UNREAD, |id| id as i64 + 1));
            }
        }
        true
    }
}

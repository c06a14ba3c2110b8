//! Arithmetic, and the operators of strings, lists, sets, and dicts.

use super::Machine;
use super::heap::{Live, Table};
use super::rows::End;
use crate::classes::{Missing, RowKind};
use crate::mistake::{Outcome, TOO_LARGE};
use crate::sort::sorted;
use crate::syntax::{Binary, Exception, Unary};

impl Machine<'_> {
    pub(super) fn narrow(&self, number: i128) -> Outcome<Live> {
        match i64::try_from(number) {
            Ok(number) => Ok(Live::Int(number)),
            Err(_) => self.fail(TOO_LARGE),
        }
    }

    pub(super) fn unary(&mut self, operator: Unary, operand: &Live) -> Outcome<Live> {
        match operator {
            Unary::Not => Ok(Live::Bool(!self.truth(operand)?)),
            Unary::Minus if let Live::Float(number) = operand => self.float(-number.get()),
            Unary::Plus if let Live::Float(_) = operand => Ok(*operand),
            Unary::Minus => self.narrow(-i128::from(self.integer(operand)?)),
            Unary::Plus => self.integer(operand).map(Live::Int),
            Unary::Invert => self.integer(operand).map(|number| Live::Int(!number)),
        }
    }

    pub(super) fn arithmetic(&self, operator: Binary, a: i64, b: i64) -> Outcome<Live> {
        let (a, b) = (i128::from(a), i128::from(b));
        // Any result beyond 64 bits will do where the true one is.
        let too_large = i128::MAX;
        self.narrow(match operator {
            Binary::Divide | Binary::Remainder | Binary::Ratio if b == 0 => {
                return self.raise(Exception::ZERO, "This divides by zero.");
            }
            Binary::Ratio => return self.ratio(a as i64, b as i64),
            Binary::Power if b < 0 => return self.float_power(a as f64, b as f64),
            Binary::ShiftLeft | Binary::ShiftRight if b < 0 => {
                return self
                    .fail(format!("The number after `{}` can't be negative.", operator.sign()));
            }
            Binary::Add => a + b,
            Binary::Subtract => a - b,
            Binary::Multiply => a * b,
            Binary::Divide => (a * b.signum()).div_euclid(b.abs()),
            Binary::Remainder => (a * b.signum()).rem_euclid(b.abs()) * b.signum(),
            Binary::Power if a.abs() <= 1 && b > 0 => a * if b % 2 == 0 { a } else { 1 },
            Binary::Power => {
                u32::try_from(b).ok().and_then(|b| a.checked_pow(b)).unwrap_or(too_large)
            }
            Binary::ShiftLeft => a << b.min(64),
            Binary::ShiftRight => a >> b.min(64),
            Binary::And => a & b,
            Binary::Or => a | b,
            Binary::Xor => a ^ b,
        })
    }

    pub(super) fn binary(&mut self, operator: Binary, left: &Live, right: &Live) -> Outcome<Live> {
        use Binary::{Add, And, Multiply, Or, Subtract, Xor};
        match (operator, left, right) {
            (And, Live::Bool(a), Live::Bool(b)) => Ok(Live::Bool(a & b)),
            (Or, Live::Bool(a), Live::Bool(b)) => Ok(Live::Bool(a | b)),
            (Xor, Live::Bool(a), Live::Bool(b)) => Ok(Live::Bool(a ^ b)),
            _ if let Some((a, b)) = left.number().zip(right.number()) => {
                self.arithmetic(operator, a, b)
            }
            _ if let Some((a, b)) = left.real().zip(right.real()) => {
                self.float_arithmetic(operator, a, b)
            }
            (Binary::Remainder, Live::Text(_), _) => self.percent(left, right),
            (Add | And | Or | Subtract, Live::Dict(a), Live::Dict(b))
                if self.is_counter(*a) && self.is_counter(*b) =>
            {
                self.combined_counters(operator, *a, *b)
            }
            (Add, Live::Text(a), Live::Text(b)) => {
                self.text(&format!("{}{}", self.heap.texts[*a], self.heap.texts[*b]))
            }
            (Add, Live::Tuple(a), Live::Tuple(b)) => self.tuple(self.joined(*a, *b)),
            (Add, Live::List(a), Live::List(b)) => self.list(self.joined(*a, *b)),
            (Add, Live::Row(kind, a), Live::Row(other, b))
                if !kind.is_deque() && !other.is_deque() =>
            {
                self.row(*kind, self.joined(*a, *b))
            }
            (Add, Live::Row(RowKind::Deque(_), _), Live::Row(RowKind::Deque(_), _)) => {
                let sum = self.copied(left)?;
                self.push_all(&sum, right, End::Right).map(|_| sum)
            }
            (Multiply, Live::Row(kind, at), _) if !kind.is_deque() => {
                let items = self.repeated(&Live::List(*at), right)?;
                self.collect(&items).and_then(|items| self.row(*kind, items))
            }
            (Multiply, Live::Text(_) | Live::Tuple(_) | Live::List(_), _) => {
                self.repeated(left, right)
            }
            (Multiply, _, Live::Text(_) | Live::Tuple(_) | Live::List(_)) => {
                self.repeated(right, left)
            }
            (And | Or | Xor | Subtract, Live::Set(a), Live::Set(b)) => {
                let combined = self.combined(operator, *a, *b)?;
                self.table(combined).map(Live::Set)
            }
            (Or, Live::Dict(a), Live::Dict(b)) if !self.is_counter(*a) && !self.is_counter(*b) => {
                let dict = self.table(self.heap.tables[*a].clone())?;
                if self.heap.tables[dict].missing == Missing::Raises {
                    self.heap.tables[dict].missing = self.heap.tables[*b].missing;
                }
                self.put_all(dict, right).map(|()| Live::Dict(dict))
            }
            _ => {
                let hint = match (left, right) {
                    (Live::Text(_), _) | (_, Live::Text(_)) => {
                        " To build a string, use f\"…{value}…\"."
                    }
                    (Live::View(..), _) | (_, Live::View(..)) => " Wrap the view in `set(…)`.",
                    _ => "",
                };
                let has_none = matches!((left, right), (Live::None, _) | (_, Live::None));
                let (sign, left, right) = (operator.sign(), left.noun(), right.noun());
                self.mistyped(
                    has_none,
                    format!("`{sign}` doesn't work on {left} and {right}.{hint}"),
                )
            }
        }
    }

    /// `old += value` and the like, which change a list, a set, or a dict itself.
    pub(super) fn in_place(&mut self, operator: Binary, old: Live, value: &Live) -> Outcome<Live> {
        if !matches!(old, Live::Row(..)) {
            self.check_changeable(&old)?;
        }
        match (operator, &old) {
            (_, Live::Dict(dict)) if self.is_counter(*dict) => {
                let new = match value {
                    Live::Dict(other) if self.is_counter(*other) => {
                        self.binary(operator, &old, value)?
                    }
                    _ => {
                        return self.fail(format!(
                            "`{}=` needs a `Counter` on both sides here.",
                            operator.sign()
                        ));
                    }
                };
                if let Live::Dict(new) = new {
                    self.replace_set(*dict, new);
                }
            }
            (Binary::Add, Live::List(list)) => self.extend(*list, value)?,
            (Binary::Add, Live::Row(RowKind::Deque(_), _)) => {
                self.check_changeable(&old)?;
                self.push_all(&old, value, End::Right)?;
            }
            (_, Live::Row(kind, _)) if *kind != RowKind::Bytes => {
                return self.fail(format!(
                    "`{}=` doesn't work on {} here. Use `extend`.",
                    operator.sign(),
                    old.noun()
                ));
            }
            (Binary::Or, Live::Dict(dict)) => self.put_all(*dict, value)?,
            _ => match (&old, self.binary(operator, &old, value)?) {
                (Live::List(list), Live::List(new)) => self.heap.sequences.swap(*list, new),
                (Live::Set(set), Live::Set(new)) => self.replace_set(*set, new),
                (_, new) => return Ok(new),
            },
        }
        Ok(old)
    }

    /// Gives a set or a `Counter` the items of another, which is not used again.
    pub(super) fn replace_set(&mut self, set: usize, new: usize) {
        self.heap.tables[new].version = self.heap.tables[set].version + 1;
        self.heap.tables.swap(set, new);
    }

    fn joined(&self, a: usize, b: usize) -> Vec<Live> {
        [a, b].map(|sequence| self.heap.sequences[sequence].as_slice()).concat()
    }

    fn repeated(&mut self, subject: &Live, times: &Live) -> Outcome<Live> {
        let times =
            usize::try_from(self.integer(times)?.clamp(0, u32::MAX.into())).unwrap_or(usize::MAX);
        let (Live::Tuple(at) | Live::List(at)) = *subject else {
            let text = self.string(subject)?;
            self.afford_text(text.len().saturating_mul(times))?;
            return Ok(self.kept(text.repeat(times).into()));
        };
        let length = self.heap.sequences[at].len().saturating_mul(times);
        self.pay(length)?;
        let items = self.heap.sequences[at].iter().cycle().take(length).cloned().collect();
        if matches!(subject, Live::List(_)) { self.list(items) } else { self.tuple(items) }
    }

    /// The union, intersection, difference, or symmetric difference of two sets.
    pub(super) fn combined(&mut self, operator: Binary, a: usize, b: usize) -> Outcome<Table> {
        self.pay_for_keys(a)?;
        self.pay_for_keys(b)?;
        let mut keys = Vec::new();
        for key in self.heap.tables[a].keys() {
            let twin = self.find(b, key).ok().map(|place| &self.heap.tables[b].entries[place].0);
            match (operator, twin) {
                // Which of the two CPython keeps depends on its hash tables.
                (Binary::And, Some(twin)) if twin != key => {
                    return self
                        .fail("These sets mix `True` and `False` with 1 and 0. Use one kind.");
                }
                (Binary::And, None) | (Binary::Subtract | Binary::Xor, Some(_)) => {}
                _ => keys.push(key.clone()),
            }
        }
        if matches!(operator, Binary::Or | Binary::Xor) {
            keys.extend(
                self.heap.tables[b].keys().filter(|key| self.find(a, key).is_err()).cloned(),
            );
            keys = sorted(&keys, &crate::Value::key_order);
        }
        Ok(Table::set_of(&keys))
    }
}

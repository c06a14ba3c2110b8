//! Evaluates expressions.

use super::Machine;
use super::heap::{Live, Table};
use crate::Value;
use crate::mistake::{At, Outcome};
use crate::syntax::{Comparison, Expr, ExprKind, Name, Part, Place, Shape};

impl<'p> Machine<'p> {
    pub(super) fn eval(&mut self, expr: &'p Expr) -> Outcome<Live> {
        self.at = expr.at;
        self.descend()?;
        let value = match &expr.kind {
            ExprKind::Name(Name { place: Place::Slot(slot), .. })
                if let Some(value) = self.slots[self.frame + slot] =>
            {
                Ok(value)
            }
            _ => self.value_of(expr),
        };
        self.depth -= 1;
        value
    }

    pub(super) fn test(&mut self, condition: &'p Expr) -> Outcome<bool> {
        self.eval(condition).and_then(|value| self.truth(&value))
    }

    /// Evaluates the operands of what stands `at` that place.
    pub(super) fn eval_each<const N: usize>(
        &mut self,
        exprs: &'p [Expr; N],
        at: At,
    ) -> Outcome<[Live; N]> {
        let mut values = [const { Live::None }; N];
        for (value, expr) in values.iter_mut().zip(exprs) {
            *value = self.eval(expr)?;
        }
        self.at = at;
        Ok(values)
    }

    /// Of anything but a variable that is set.
    #[inline(never)]
    fn value_of(&mut self, expr: &'p Expr) -> Outcome<Live> {
        let at = expr.at;
        match &expr.kind {
            ExprKind::Literal(value) => self.thaw(value),
            ExprKind::Name(Name { place: Place::Constant(index), .. }) => {
                self.thaw_constant(*index)
            }
            ExprKind::Name(name) => self.unbound(&name.text),
            ExprKind::Format(parts) => self.format(parts),
            ExprKind::Display(shape, items) => self.display(*shape, items),
            ExprKind::Comprehension(shape, comprehension) => {
                let generator = self.generator(comprehension)?;
                match shape {
                    Some(shape) => self.collect_as(*shape, &generator),
                    None => Ok(generator),
                }
            }
            ExprKind::Unary(operator, operand) => {
                let operand = self.eval(operand)?;
                self.at = at;
                self.unary(*operator, &operand)
            }
            ExprKind::Binary(operator, operands) => {
                let [left, right] = self.eval_each(operands, at)?;
                self.binary(*operator, &left, &right)
            }
            ExprKind::Logic { stops_at, operands } => self.logic(*stops_at, operands),
            ExprKind::Compare(first, rest) => self.chain(first, rest).map(Live::Bool),
            ExprKind::Conditional(parts) => {
                let [condition, if_true, if_false] = &**parts;
                let chosen = if self.test(condition)? { if_true } else { if_false };
                self.eval(chosen)
            }
            ExprKind::Attribute(subject, attribute) => {
                let subject = self.eval(subject)?;
                self.at = at;
                self.attribute(&subject, attribute)
            }
            ExprKind::Index(parts) => self.subscript(parts, at),
            ExprKind::Slice(parts) => {
                self.eval_each(parts, at).and_then(|parts| self.slice(&parts))
            }
            ExprKind::Call(site) => self.call_site(site, at),
            ExprKind::Walrus(parts) => self.walrus(parts),
            ExprKind::IsInstance(parts) => self
                .eval(&parts[0])
                .and_then(|value| self.is_instance(&value, &parts[1]))
                .map(Live::Bool),
            ExprKind::Key(_)
            | ExprKind::Lambda(_)
            | ExprKind::Starred(_)
            | ExprKind::Ellipsis
            | ExprKind::Types(_) => self.fail("This is no value here."),
        }
    }

    fn subscript(&mut self, [subject, index]: &'p [Expr; 2], at: At) -> Outcome<Live> {
        let subject = self.eval(subject)?;
        // A promise mostly reads `one["name"]`. That costs the usual fuel, but needs no copy of the name.
        if let (Live::Dict(table), ExprKind::Literal(name @ Value::Text(_))) =
            (subject, &index.kind)
            && let Ok(place) = self.find(table, name)
        {
            self.at = at;
            return self.pay(2 + name.cells()).map(|()| self.heap.tables[table].value(place));
        }
        let index = self.eval(index)?;
        self.at = at;
        self.item(&subject, &index)
    }

    #[inline(never)]
    fn walrus(&mut self, [name, value]: &'p [Expr; 2]) -> Outcome<Live> {
        let value = self.eval(value)?;
        self.assign(name, value).map(|()| value)
    }

    /// Adds the values of these, with the items of each that has a `*`.
    pub(super) fn eval_items(&mut self, exprs: &'p [Expr], values: &mut Vec<Live>) -> Outcome<()> {
        values.reserve(exprs.len());
        for expr in exprs {
            match &expr.kind {
                ExprKind::Starred(items) => {
                    let items = Live::Cursor(self.cursor_of(items)?);
                    values.extend(self.collect(&items)?);
                }
                _ => values.push(self.eval(expr)?),
            }
        }
        Ok(())
    }

    #[cold]
    fn unbound(&self, name: &str) -> Outcome<Live> {
        let hint = if self.program.constant(name).is_some() {
            " A function can't change what is set at the top level. Keep it in `node`.".to_owned()
        } else if self.program.attributes.iter().any(|own| own == name) {
            format!(" Did you mean `node.{name}` or `node.disk.{name}`?")
        } else {
            String::new()
        };
        self.fail(format!("`{name}` has no value yet.{hint}"))
    }

    #[inline(never)]
    fn format(&mut self, parts: &'p [Part]) -> Outcome<Live> {
        let mut text = String::new();
        for Part { value, is_repr, spec } in parts {
            let (at, value) = (value.at, self.eval(value)?);
            let spec = spec
                .as_ref()
                .map(|spec| self.eval(spec).and_then(|spec| self.string(&spec)))
                .transpose()?;
            self.at = at;
            text.push_str(&self.formatted(&value, *is_repr, spec.as_deref().unwrap_or(""))?);
        }
        self.text(&text)
    }

    fn display(&mut self, shape: Shape, exprs: &'p [Expr]) -> Outcome<Live> {
        let mut items = self.heap.spare_items.take();
        for part in exprs.chunks(if shape == Shape::Dict { 2 } else { usize::MAX }) {
            match &part[0].kind {
                ExprKind::Starred(other) if shape == Shape::Dict => {
                    items.extend(self.entries(other)?)
                }
                _ => self.eval_items(part, &mut items)?,
            }
        }
        match shape {
            Shape::Tuple => self.tuple(items),
            Shape::List => self.list(items),
            Shape::Set => self.list(items).and_then(|list| self.collect_as(shape, &list)),
            Shape::Dict => {
                let table = self.table(Table::default())?;
                for [key, value] in items.as_chunks().0 {
                    let key = self.key(key)?;
                    self.insert(table, key, *value)?;
                }
                Ok(Live::Dict(table))
            }
        }
    }

    fn logic(&mut self, stops_at: bool, operands: &'p [Expr]) -> Outcome<Live> {
        let mut value = Live::None;
        for operand in operands {
            value = self.eval(operand)?;
            if self.truth(&value)? == stops_at {
                break;
            }
        }
        Ok(value)
    }

    fn chain(&mut self, first: &'p Expr, rest: &'p [(Comparison, Expr)]) -> Outcome<bool> {
        let mut left = self.eval(first)?;
        for (comparison, operand) in rest {
            let right = self.eval(operand)?;
            self.at = operand.at;
            if !self.compare(*comparison, &left, &right)? {
                return Ok(false);
            }
            left = right;
        }
        Ok(true)
    }
}

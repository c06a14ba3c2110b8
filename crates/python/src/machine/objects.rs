//! Instances of dataclasses, and members of enums.

use super::Machine;
use super::calls::Arguments;
use super::heap::Live;
use crate::mistake::Outcome;
use crate::program::{Definition, FieldDefault};
use crate::syntax::{Exception, Function};
use crate::{Value, did_you_mean};

/// Names that one unit of fuel pays for looking through.
const NAMES_PER_FUEL: usize = 8;

impl<'p> Machine<'p> {
    /// `Class(…)`: a new instance of a dataclass, or the member of an enum that has this value.
    #[inline(never)]
    pub(super) fn construct(
        &mut self,
        definition: &'p Definition,
        arguments: &Arguments<'p>,
    ) -> Outcome<Live> {
        let Definition { class, signature, defaults, members, .. } = definition;
        let (mut fields, named) = (arguments.positional.clone(), &arguments.named);
        if !members.is_empty() {
            return match (fields.as_slice(), named.len()) {
                ([value], 0) => self.member_for(definition, value),
                _ => self.fail(format!(
                    "`{}(…)` takes one value, and finds the member that has it.",
                    class.name
                )),
            };
        }
        self.pay(1 + named.len() * class.fields.len() / NAMES_PER_FUEL)?;
        let names: Vec<&str> = named.iter().map(|(name, _)| &**name).collect();
        signature.admits(fields.len(), &names).or_else(|why| self.fail(why))?;
        for (index, field) in class.fields.iter().enumerate().skip(fields.len()) {
            fields.push(match named.iter().find(|(name, _)| **name == **field) {
                Some((_, value)) => *value,
                None => match defaults.get(index - signature.required) {
                    Some(FieldDefault::Fixed(value)) => self.thaw(value)?,
                    Some(FieldDefault::Made(maker)) => self.make_default(*maker)?,
                    None => return self.fail(format!("`{field}` has no default.")),
                },
            });
        }
        self.sequence(fields).map(|fields| self.object(class, fields))
    }

    fn member_for(&mut self, definition: &Definition, value: &Live) -> Outcome<Live> {
        for member in &definition.members {
            let (Value::Member(own), member) = (member, self.thaw(member)?) else { continue };
            let own = self.thaw(&own.value)?;
            if self.equal(&own, value, 0)? || self.equal(&member, value, 0)? {
                return Ok(member);
            }
        }
        self.raise(
            Exception::VALUE,
            format!("No member of `{}` has this value.", definition.class.name),
        )
    }

    fn field_place(&mut self, class: usize, name: &str) -> Outcome<usize> {
        self.pay(self.heap.classes[class].fields.len() / NAMES_PER_FUEL)?;
        let class = &self.heap.classes[class];
        class.fields.iter().position(|own| own == name).map_or_else(
            || {
                let hint = did_you_mean(name, class.fields.iter().map(String::as_str));
                self.fail(format!("`{}` has no field `{name}`.{hint}", class.name))
            },
            Ok,
        )
    }

    /// An attribute of anything but the node and its disk.
    pub(super) fn field(&mut self, subject: &Live, name: &str) -> Outcome<Live> {
        match subject {
            Live::Object(class, at) => {
                self.field_place(*class, name).map(|place| self.heap.sequences[*at][place])
            }
            Live::Member(member) if name == "name" => {
                Ok(self.kept(self.heap.members[*member].name.clone()))
            }
            Live::Member(member) if name == "value" => {
                self.thaw(&self.heap.members[*member].clone().value)
            }
            _ => self.no_attribute(subject, name),
        }
    }

    pub(super) fn set_field(&mut self, subject: &Live, name: &str, value: Live) -> Outcome<()> {
        match subject {
            Live::Object(class, _) if self.heap.classes[*class].is_frozen => self.fail(format!(
                "`{}` is frozen. `replace(…, {name}=…)` makes a changed copy.",
                self.heap.classes[*class].name
            )),
            Live::Object(class, at) => {
                self.check_changeable(subject)?;
                self.field_place(*class, name).map(|place| self.heap.sequences[*at][place] = value)
            }
            Live::Member(_) => self.fail("A member of an enum can't be changed."),
            _ => self.no_attribute(subject, name),
        }
    }

    #[cold]
    fn no_attribute<T>(&self, subject: &Live, name: &str) -> Outcome<T> {
        let says = format!("This is {}, which has no attribute `{name}`.", subject.noun());
        match subject {
            Live::Dict(_) => {
                self.fail(format!("A dict has no attributes. Did you mean `[\"{name}\"]`?"))
            }
            Live::None => self.raise(Exception::ATTRIBUTE, says),
            _ => self.fail(says),
        }
    }

    /// The method of the receiver's class, if that has one of this name.
    pub(super) fn own_method(
        &mut self,
        receiver: &Live,
        name: &str,
    ) -> Outcome<Option<&'p Function>> {
        let class = match receiver {
            Live::Object(class, _) => self.heap.classes[*class].index,
            Live::Member(member) => self.heap.members[*member].class.index,
            _ => return Ok(None),
        };
        // Methods are resolved after the constants.
        if self.is_loading {
            return self.fail("A value at the top level can call only built-in functions.");
        }
        let methods = self.program.classes.get(class).map_or(&[][..], |own| &own.methods);
        self.pay(methods.len() / NAMES_PER_FUEL)?;
        Ok(methods.iter().find(|method| method.signature.name == name))
    }
}

/// `dataclasses.replace`.
pub fn replace(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let Live::Object(class, at) = a.get(0) else {
        return m
            .fail(format!("`replace` needs an instance of a dataclass, not {}.", a.get(0).noun()));
    };
    let mut fields = m.heap.sequences[*at].clone();
    for (name, value) in &a.named {
        fields[m.field_place(*class, name)?] = *value;
    }
    m.sequence(fields).map(|fields| Live::Object(*class, fields))
}

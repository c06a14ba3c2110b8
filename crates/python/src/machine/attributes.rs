//! The attributes and methods of objects and classes, and `getattr` with its relatives.

use super::Machine;
use super::calls::{Arguments, Target};
use super::heap::Live;
use super::objects::NAMES_PER_FUEL;
use crate::classes::{Class, Kind, RowKind};
use crate::mistake::Outcome;
use crate::syntax::{Attribute, Exception, Field, Function, Role};
use crate::{Symbol, Value, did_you_mean};

impl<'p> Machine<'p> {
    /// The index of the class of an instance or a member.
    pub(super) fn class_of(&self, value: &Live) -> Option<usize> {
        match value {
            Live::Member(member) => Some(self.heap.members[*member].class.index),
            _ => self.instance(value).map(|(class, _)| class.index),
        }
    }

    /// The class whose attributes this value has: its own class, or the class that it is.
    pub(super) fn owner(&self, value: &Live) -> Option<usize> {
        match value {
            Live::Symbol(Symbol::Class(class)) => Some(*class as usize),
            _ => self.class_of(value),
        }
    }

    /// The nearest method of this name, in the class or above it.
    pub(super) fn find_method(
        &mut self,
        class: Option<usize>,
        name: &str,
        is_setter: bool,
    ) -> Outcome<Option<&'p Function>> {
        let (program, Some(class)) = (self.program, class) else { return Ok(None) };
        for own in program.lineage(class) {
            self.pay(own.methods.len() / NAMES_PER_FUEL)?;
            let mut named =
                own.methods.iter().filter(|method| method.signature.name == name).peekable();
            if named.peek().is_some() {
                return Ok(named.find(|method| (method.role == Role::Setter) == is_setter));
            }
        }
        Ok(None)
    }

    /// What `receiver.name(…)` calls, if that is the program's own. Methods are looked for in `class`.
    pub(super) fn own_method(
        &mut self,
        receiver: &Live,
        class: Option<usize>,
        name: &str,
    ) -> Outcome<Option<Target<'p>>> {
        let Some(owner) = self.owner(receiver) else { return Ok(None) };
        let method = self.find_method(class, name, false)?;
        let is_hidden = self.instance(receiver).is_some_and(|(class, at)| {
            let mut fields = class.fields.iter().zip(&self.heap.sequences[at]);
            fields.any(|(own, value)| own == name && !matches!(value, Live::Symbol(Symbol::Unset)))
        });
        Ok(Some(match method.filter(|_| !is_hidden).map(|method| (method, method.role)) {
            Some((method, Role::Static)) => Target::Function(method),
            Some((method, Role::OfClass)) => {
                Target::Method(method, Live::Symbol(Symbol::Class(owner as u32)))
            }
            Some((method, Role::Plain)) if matches!(receiver, Live::Symbol(_)) => {
                Target::Function(method)
            }
            Some((method, Role::Plain)) => Target::Method(method, *receiver),
            // A function among the attributes of a class would be given `self`.
            None if !is_hidden => return Ok(None),
            _ => self.field(receiver, name).and_then(|value| self.callable(&value))?,
        }))
    }

    pub(super) fn field_place(&mut self, class: &Class, name: &str) -> Outcome<Option<usize>> {
        self.pay(class.fields.len() / NAMES_PER_FUEL)?;
        Ok(class.fields.iter().position(|own| own == name))
    }

    /// The sequence of an instance that has a place for this attribute, and that place.
    fn slot(&mut self, subject: &Live, name: &str) -> Outcome<Option<(usize, usize)>> {
        let Some((class, at)) = self.instance(subject) else { return Ok(None) };
        let place = class.fields.iter().position(|own| own == name);
        self.pay(class.fields.len() / NAMES_PER_FUEL)?;
        Ok(place.map(|place| (at, place)))
    }

    /// An attribute of anything but the node and its disk.
    pub(super) fn field(&mut self, subject: &Live, name: &str) -> Outcome<Live> {
        match self.find_field(subject, name)? {
            Some(value) => Ok(value),
            None => self.no_attribute(subject, name),
        }
    }

    fn find_field(&mut self, subject: &Live, name: &str) -> Outcome<Option<Live>> {
        if let Some((at, place)) = self.slot(subject, name)?
            && !matches!(self.heap.sequences[at][place], Live::Symbol(Symbol::Unset))
        {
            return Ok(Some(self.heap.sequences[at][place]));
        }
        match (*subject, name) {
            (Live::Member(member), "name") => {
                Ok(Some(self.kept(self.heap.members[member].name.clone())))
            }
            (Live::Member(member), "value") => {
                self.thaw(&self.heap.members[member].clone().value).map(Some)
            }
            (Live::Row(RowKind::Deque(most), _), "maxlen") => {
                Ok(Some(most.map_or(Live::None, |most| Live::Int(most.into()))))
            }
            _ => self.field_of_class(subject, name),
        }
    }

    /// A constant or a property.
    #[inline(never)]
    fn field_of_class(&mut self, subject: &Live, name: &str) -> Outcome<Option<Live>> {
        let (program, Some(class)) = (self.program, self.owner(subject)) else { return Ok(None) };
        for own in program.lineage(class) {
            self.pay((own.constants.len() + own.methods.len()) / NAMES_PER_FUEL)?;
            if let Some((_, index)) = own.constants.iter().find(|(own, _)| own == name) {
                return self.thaw_constant(*index).map(Some);
            }
            match own.methods.iter().find(|method| method.signature.name == name) {
                Some(getter) if getter.role == Role::Getter && self.class_of(subject).is_some() => {
                    return self
                        .invoke(Target::Method(getter, *subject), &mut Arguments::default())
                        .map(Some);
                }
                Some(_) => {
                    return self
                        .fail(format!("`{name}` is a method, which can only be called here."));
                }
                None => {}
            }
        }
        Ok(None)
    }

    pub(super) fn set_field(&mut self, subject: &Live, name: &str, value: Live) -> Outcome<()> {
        match (subject, self.instance(subject)) {
            (_, Some((class, _))) if class.is_frozen => {
                let copy = if class.kind == Kind::NamedTuple { "._replace(" } else { "replace(…, " };
                self.fail(format!("`{}` is frozen. `{copy}{name}=…)` makes a changed copy.", class.name))
            }
            (Live::Member(_), _) => self.fail("A member of an enum can't be changed."),
            (Live::Symbol(Symbol::Class(_)), _) => {
                self.fail("The attributes of a class must never change here. Keep this in an instance, or in `node`.")
            }
            (Live::Object(..), _) => {
                if let Some((at, place)) = self.slot(subject, name)? {
                    return self.check_changeable(subject).map(|()| self.heap.sequences[at][place] = value);
                }
                let Some(setter) = self.find_method(self.class_of(subject), name, true)? else {
                    return self.fail(format!("This object has no `{name}` that can be set. Declare it in its class."));
                };
                let mut arguments = Arguments { positional: vec![value], ..Arguments::default() };
                self.invoke(Target::Method(setter, *subject), &mut arguments).map(drop)
            }
            _ => self.no_attribute(subject, name),
        }
    }

    #[cold]
    pub(super) fn no_field<T>(&self, class: &Class, name: &str) -> Outcome<T> {
        if class.fields.iter().any(|own| own == name) {
            let says = format!("This `{}` has no `{name}` yet. Set it in `__init__`.", class.name);
            return self.raise(Exception::ATTRIBUTE, says);
        }
        let hint = did_you_mean(name, class.fields.iter().map(String::as_str));
        self.fail(format!("`{}` has no field `{name}`.{hint}", class.name))
    }

    #[cold]
    fn no_attribute<T>(&self, subject: &Live, name: &str) -> Outcome<T> {
        let says = format!("This is {}, which has no attribute `{name}`.", subject.noun());
        match subject {
            _ if let Some((class, _)) = self.instance(subject) => self.no_field(class, name),
            Live::Dict(_) => {
                self.fail(format!("A dict has no attributes. Did you mean `[\"{name}\"]`?"))
            }
            Live::None => self.raise(Exception::ATTRIBUTE, says),
            _ => self.fail(says),
        }
    }

    /// The attribute that a string names. One that the program never mentions has no place in the node.
    fn place_named(&mut self, name: &str) -> Outcome<Option<Field>> {
        if name.starts_with("__") {
            return self.fail("Names that begin with two underscores are Python's own.");
        }
        self.pay(self.program.attributes.len() / NAMES_PER_FUEL)?;
        let stored = || self.program.attributes.iter().position(|own| own == name);
        Ok(Field::given(name).or_else(|| stored().map(Field::Stored)))
    }

    /// `getattr(subject, name)`.
    pub(super) fn named_attribute(&mut self, subject: &Live, name: &str) -> Outcome<Live> {
        match self.look_up(subject, name)? {
            Some(value) => Ok(value),
            None => self.raise(
                Exception::ATTRIBUTE,
                format!("This is {}, whose attribute `{name}` is not set.", subject.noun()),
            ),
        }
    }

    /// What a value has under a name. `None` if CPython finds nothing either.
    fn look_up(&mut self, subject: &Live, name: &str) -> Outcome<Option<Live>> {
        let field = self.place_named(name)?;
        if let Live::Node | Live::Disk = subject {
            let field = field.filter(|field| self.is_stored(matches!(subject, Live::Disk), *field));
            let attribute = field.map(|field| Attribute { name: name.to_owned(), field });
            return attribute.map(|attribute| self.attribute(subject, &attribute)).transpose();
        }

        // CPython would take an `AttributeError` within a property for a missing attribute.
        match self.find_field(subject, name).inspect_err(|_| self.seal(Exception::ATTRIBUTE))? {
            None if self.is_predefined(subject, name) => self.fail(format!(
                "This is {}, whose attribute `{name}` can't be used as a value here.",
                subject.noun()
            )),
            None => self.member_named(subject, name),
            found => Ok(found),
        }
    }

    /// The member with this name, if the subject is an enum or another of its members.
    fn member_named(&mut self, subject: &Live, name: &str) -> Outcome<Option<Live>> {
        let definition = self.owner(subject).and_then(|class| self.program.classes.get(class));
        let members = definition.map_or(&[][..], |own| &own.members);
        self.pay(members.len() / NAMES_PER_FUEL)?;
        let is_named = |own: &&Value| matches!(own, Value::Member(own) if *own.name == *name);
        members.iter().find(is_named).map(|member| self.thaw(member)).transpose()
    }

    /// Whether the subject has a method of the program with this name. A property of an instance is none.
    fn has_method(&mut self, subject: &Live, name: &str) -> Outcome<bool> {
        let lineage = self.owner(subject).into_iter().flat_map(|class| self.program.lineage(class));
        let mut methods = lineage.flat_map(|own| &own.methods).enumerate();
        match methods.find(|(_, own)| own.signature.name == name) {
            Some((passed, own)) if own.role != Role::Getter || self.class_of(subject).is_none() => {
                self.pay(passed / NAMES_PER_FUEL).map(|()| true)
            }
            _ => Ok(false),
        }
    }
}

pub fn getattr(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let name = m.string(a.get(1))?;
    match a.positional.get(2) {
        Some(default) => Ok(m.look_up(a.get(0), &name)?.unwrap_or(*default)),
        None => m.named_attribute(a.get(0), &name),
    }
}

pub fn hasattr(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let subject = a.get(0);
    let name = m.string(a.get(1))?;
    // Neither of these two can be read as a value.
    let has = m.is_predefined(subject, &name) || m.has_method(subject, &name)?;
    Ok(Live::Bool(has || m.look_up(subject, &name)?.is_some()))
}

pub fn setattr(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let name = m.string(a.get(1))?.to_string();
    match (a.get(0), m.place_named(&name)?) {
        (subject, Some(field)) => m.set_attribute(subject, &Attribute { name, field }, *a.get(2)),
        (Live::Node | Live::Disk, None) => m.fail(format!(
            "The script never mentions `node.{name}`. For names that are computed, use a dict."
        )),
        (subject, None) => m.set_field(subject, &name, *a.get(2)),
    }
    .map(|()| Live::None)
}

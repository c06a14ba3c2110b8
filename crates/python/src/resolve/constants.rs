//! Gives the values at the top level their names.

use super::Resolver;
use crate::aliases::{Alias, Place, Root};
use crate::mistake::{At, Outcome};
use crate::syntax::Expr;

impl Resolver<'_> {
    /// `A = B = value`.
    pub(super) fn constant(&mut self, names: Vec<(String, At)>, expr: Expr) -> Outcome<()> {
        let Some((value, aliases)) = self.evaluate(expr, false)? else { return Ok(()) };
        let program = &mut self.program;
        let first = program.constants.len();
        program.aliases.extend(aliases);
        program.constants.extend(names.into_iter().map(|(name, at)| (name, at, value.clone())));

        if value.can_change() {
            let whole = |index| Place { root: Root::Constant(index), path: Vec::new() };
            let alias = |index| Alias { place: whole(index), home: whole(first) };
            program.aliases.extend((first + 1..program.constants.len()).map(alias));
        }
        Ok(())
    }

    /// `A, B = values`, where the parser has made `expr` a tuple with an item for each name.
    pub(super) fn unpacked_constants(
        &mut self,
        names: Vec<(String, At)>,
        expr: Expr,
    ) -> Outcome<()> {
        let Some((values, mut aliases)) = self.evaluate(expr, false)? else { return Ok(()) };
        let program = &mut self.program;
        let first = program.constants.len();
        let named = names.into_iter().zip(values.items().unwrap_or_default());
        program.constants.extend(named.map(|((name, at), value)| (name, at, value.clone())));

        // Each item of the tuple becomes a root.
        for place in aliases.iter_mut().flat_map(|alias| [&mut alias.place, &mut alias.home]) {
            if place.root == Root::Constant(first) {
                place.root = Root::Constant(first + place.path.remove(0));
            }
        }
        program.aliases.extend(aliases);
        Ok(())
    }
}

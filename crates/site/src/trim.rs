//! Removes two things from the core that wasm-opt leaves in and gzip can't compress: the hashes in
//! the names of wasm-bindgen's imports, and the table segments with which `wasm_split` clears the
//! slots of the other parts.

use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{ElementSection, ImportSection, Module};
use wasmparser::{Element, ElementItems, ImportSectionReader, Operator, Parser};

/// How the names of wasm-bindgen's imports begin.
const GENERATED: &str = "__wbg_";

struct Trim {
    bindings: String,
}

impl Reencode for Trim {
    type Error = Infallible;

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader<'_>,
    ) -> Result<(), Error> {
        for import in section.into_imports() {
            let import = import?;
            let mut name = import.name.to_owned();
            if name.starts_with(GENERATED) {
                name = format!("_{}", imports.len());
                self.bindings = self.bindings.replace(import.name, &name);
            }
            imports.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }

    /// A table starts out with null in every slot, so a segment of nulls changes nothing.
    fn parse_element(
        &mut self,
        elements: &mut ElementSection,
        element: Element<'_>,
    ) -> Result<(), Error> {
        let is_blank = match element.items.clone() {
            ElementItems::Functions(functions) => functions.count() == 0,
            ElementItems::Expressions(_, items) => items.into_iter().all(|item| {
                let first = item.and_then(|item| item.get_operators_reader().read());
                matches!(first, Ok(Operator::RefNull { .. }))
            }),
        };
        if is_blank { Ok(()) } else { utils::parse_element(self, elements, element) }
    }
}

/// The trimmed core, and its JavaScript bindings with the new names.
pub fn trim(core: &[u8], bindings: String) -> Result<(Vec<u8>, String), Error> {
    let (mut trim, mut module) = (Trim { bindings }, Module::new());
    trim.parse_core_module(&mut module, Parser::new(0), core)?;
    Ok((module.finish(), trim.bindings))
}

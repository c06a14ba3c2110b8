//! Merges WebAssembly modules that `wasm_split` cut from one program.
//!
//! These modules all list the same types, import only the core's memory, table, and stack pointer,
//! and call each other through that table. So merging them means concatenating their sections and
//! renumbering their functions.

use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataSection, ElementSection, FunctionSection, ImportSection, Module, NameMap,
    NameSection, TypeSection,
};
use wasmparser::{CustomSectionReader, KnownCustom, Name, Naming, Parser, Payload};

/// The custom section that tells wasm-opt which features of WebAssembly it may use.
const FEATURES: &str = "target_features";
/// The linker's name for read-only data.
const READ_ONLY: &str = ".rodata";

struct Renumber {
    offset: u32,
}

impl Reencode for Renumber {
    type Error = Infallible;
    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.offset + index)
    }
}

#[derive(Clone, Copy)]
enum Named {
    Functions,
    Data,
}

/// The names that a custom section gives to functions or to data segments, if any.
fn names_in<'a>(section: &CustomSectionReader<'a>, named: Named) -> Result<Vec<Naming<'a>>, Error> {
    let KnownCustom::Name(lists) = section.as_known() else { return Ok(Vec::new()) };
    for list in lists {
        if let (Name::Function(names), Named::Functions) | (Name::Data(names), Named::Data) =
            (list?, named)
        {
            return Ok(names.into_iter().collect::<Result<_, _>>()?);
        }
    }
    Ok(Vec::new())
}

/// One module with the code and data of all of these. Functions keep their names, by which
/// wasm-opt sorts them.
pub fn merge(modules: &[&[u8]]) -> Result<Vec<u8>, Error> {
    let (mut types, mut imports) = (TypeSection::new(), ImportSection::new());
    let (mut functions, mut elements) = (FunctionSection::new(), ElementSection::new());
    let (mut code, mut data) = (CodeSection::new(), DataSection::new());
    let (mut features, mut names) = (None, NameMap::new());
    for module in modules {
        let mut copy = Renumber { offset: functions.len() };
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) if types.is_empty() => {
                    copy.parse_type_section(&mut types, section)?;
                }
                // A module imports only what it uses. There is at most one import of each kind, so
                // the longest list serves them all.
                Payload::ImportSection(section) if section.count() > imports.len() => {
                    imports = ImportSection::new();
                    copy.parse_import_section(&mut imports, section)?;
                }
                Payload::FunctionSection(section) => {
                    copy.parse_function_section(&mut functions, section)?;
                }
                Payload::ElementSection(section) => {
                    copy.parse_element_section(&mut elements, section)?;
                }
                Payload::CodeSectionEntry(body) => copy.parse_function_body(&mut code, body)?,
                Payload::DataSection(section) => {
                    for segment in section {
                        let segment = segment?;
                        if !segment.data.is_empty() {
                            copy.parse_data(&mut data, segment)?;
                        }
                    }
                }
                Payload::CustomSection(section) if section.name() == FEATURES => {
                    features = Some(copy.custom_section(section)?);
                }
                Payload::CustomSection(section) => {
                    for function in names_in(&section, Named::Functions)? {
                        names.append(copy.offset + function.index, function.name);
                    }
                }
                _ => {}
            }
        }
    }
    let mut name_section = NameSection::new();
    name_section.functions(&names);
    let mut merged = Module::new();
    merged.section(&types).section(&imports).section(&functions).section(&elements);
    merged.section(&code).section(&data).section(&name_section);
    if let Some(features) = features {
        merged.section(&features);
    }
    Ok(merged.finish())
}

/// Whether a module may be copied into several files: it has at most `bytes_max` of code and data,
/// and no mutable data, which loading a second copy would reset.
pub fn may_be_copied(module: &[u8], bytes_max: usize) -> Result<bool, Error> {
    let (mut code_bytes, mut segment_bytes) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::CodeSectionEntry(body) => code_bytes += body.as_bytes().len(),
            Payload::DataSection(section) => {
                for segment in section {
                    segment_bytes.push(segment?.data.len());
                }
            }
            Payload::CustomSection(section) => {
                for segment in names_in(&section, Named::Data)? {
                    let bytes = segment_bytes.get(segment.index as usize);
                    if segment.name != READ_ONLY && bytes.is_some_and(|bytes| *bytes > 0) {
                        return Ok(false);
                    }
                }
            }
            _ => {}
        }
    }
    Ok(code_bytes + segment_bytes.iter().sum::<usize>() <= bytes_max)
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::ConstExpr;

    fn with_data(segment: &str, bytes: usize) -> Vec<u8> {
        let (mut data, mut names, mut map) =
            (DataSection::new(), NameSection::new(), NameMap::new());
        data.active(0, &ConstExpr::i32_const(1024), vec![1; bytes]);
        map.append(0, segment);
        names.data(&map);
        let mut module = Module::new();
        module.section(&data).section(&names);
        module.finish()
    }

    #[test]
    fn only_small_modules_without_mutable_data_are_copied() {
        let cases = [(".rodata", 8), (".rodata", 9), (".data", 0), (".data", 1)];
        let copied = cases.map(|(name, bytes)| may_be_copied(&with_data(name, bytes), 8).unwrap());
        assert_eq!(copied, [true, false, true, false]);
    }
}

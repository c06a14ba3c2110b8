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
    use wasm_encoder::{
        ConstExpr, CustomSection, Elements, EntityType, Function, MemoryType, RefType, TableType,
    };
    use wasmparser::{ElementItems, Operator};

    /// A module as `wasm_split` cuts it, with two functions. The first calls the second, and is in
    /// the table. A module with `data` also imports the memory.
    fn part(name: &str, slot: i32, data: &[u8]) -> Vec<u8> {
        let mut module = Module::new();
        let mut types = TypeSection::new();
        types.ty().function([], []);
        let mut imports = ImportSection::new();
        let table = TableType {
            element_type: RefType::FUNCREF,
            table64: false,
            minimum: 8,
            maximum: None,
            shared: false,
        };
        imports.import("core", "table", table);
        if !data.is_empty() {
            let memory = MemoryType {
                minimum: 1,
                maximum: None,
                memory64: false,
                shared: false,
                page_size_log2: None,
            };
            imports.import("core", "memory", EntityType::Memory(memory));
        }
        module.section(&types).section(&imports);
        module.section(FunctionSection::new().function(0).function(0));
        let place = ConstExpr::i32_const(slot);
        let in_table = Elements::Functions(vec![0].into());
        module.section(ElementSection::new().active(None, &place, in_table));
        let mut caller = Function::new([]);
        caller.instructions().call(1).end();
        let mut callee = Function::new([]);
        callee.instructions().end();
        module.section(CodeSection::new().function(&caller).function(&callee));
        module.section(DataSection::new().active(0, &place, data.to_vec()));
        let mut functions = NameMap::new();
        functions.append(0, &format!("{name}_caller"));
        functions.append(1, &format!("{name}_callee"));
        let mut names = NameSection::new();
        names.functions(&functions);
        module.section(&names);
        module.section(&CustomSection { name: FEATURES.into(), data: vec![0].into() });
        module.finish()
    }

    /// A line for each thing in a module that merging must get right.
    fn listing(module: &[u8]) -> Result<Vec<String>, Error> {
        let mut lines = Vec::new();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) => lines.push(format!("types {}", section.count())),
                Payload::ImportSection(section) => {
                    lines.push(format!("imports {}", section.count()));
                }
                Payload::ElementSection(section) => {
                    for element in section {
                        if let ElementItems::Functions(functions) = element?.items {
                            for function in functions {
                                lines.push(format!("table {}", function?));
                            }
                        }
                    }
                }
                Payload::CodeSectionEntry(body) => {
                    if let Operator::Call { function_index } =
                        body.get_operators_reader()?.read()?
                    {
                        lines.push(format!("call {function_index}"));
                    }
                }
                Payload::DataSection(section) => {
                    for segment in section {
                        lines.push(format!("data {:?}", segment?.data));
                    }
                }
                Payload::CustomSection(section) => {
                    let names = names_in(&section, Named::Functions)?;
                    lines.push(section.name().to_owned());
                    lines.extend(names.iter().map(|one| format!("{} {}", one.index, one.name)));
                }
                _ => {}
            }
        }
        Ok(lines)
    }

    #[test]
    fn merged_functions_are_renumbered_in_calls_in_the_table_and_in_their_names() {
        let parts = [part("a", 1, &[]), part("b", 2, &[7, 8]), part("c", 3, &[])];
        let merged = merge(&parts.each_ref().map(Vec::as_slice)).unwrap();
        wasmparser::validate(&merged).map(drop).unwrap();
        assert_eq!(
            listing(&merged).unwrap().join(", "),
            "types 1, imports 2, table 0, table 2, table 4, call 1, call 3, call 5, data [7, 8], \
             name, 0 a_caller, 1 a_callee, 2 b_caller, 3 b_callee, 4 c_caller, 5 c_callee, \
             target_features"
        );
    }

    #[test]
    fn a_module_that_breaks_off_is_not_merged() {
        let whole = part("a", 1, &[7]);
        assert!(merge(&[&whole, &whole[..whole.len() - 1]]).is_err());
    }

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

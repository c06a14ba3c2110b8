//! The script in a Jupyter notebook.

use crate::content::has_function;
use serde_json::Value;

/// The code cells that define something, in order and without Jupyter's own commands. Cells that only
/// try things out are left out. `None` unless this is a notebook with a function.
pub fn script(text: &str) -> Option<String> {
    let notebook: Value = serde_json::from_str(text).ok()?;
    let cells = notebook.get("cells")?.as_array()?.iter();
    let code = cells.filter(|cell| cell["cell_type"] == "code").map(|cell| match &cell["source"] {
        Value::Array(lines) => lines.iter().filter_map(Value::as_str).collect(),
        source => source.as_str().unwrap_or_default().to_owned(),
    });
    let mut script = String::new();
    for cell in code.filter(|cell| cell.lines().any(defines)) {
        let lines = cell.lines().filter(|line| !line.starts_with(['%', '!']));
        lines.for_each(|line| script.extend([line, "\n"]));
    }
    has_function(&script).then_some(script)
}

fn defines(line: &str) -> bool {
    let assigned =
        line.split_once('=').map(|(name, _)| name.split(':').next().unwrap_or(name).trim_end());
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|sign| sign.is_alphanumeric() || sign == '_')
    };
    ["def ", "class ", "import ", "from "].iter().any(|start| line.starts_with(start))
        || assigned.is_some_and(is_name)
}

//! Which files of a lesson's folder are its scenarios.

use faultline::lessons::source::read_scripts;
use std::fs;
use std::path::Path;

#[test]
fn a_gzipped_scenario_is_read_unless_the_plain_one_is_there_too() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("gzipped/lessons");
    let folder = root.join("08-leader-election/scenarios");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("calm.toml.gz"), include_bytes!("calm.toml.gz")).unwrap();
    let (scripts, _) = read_scripts(&root, "08-leader-election").ok().unwrap();
    assert_eq!(scripts["calm"].title, "Calm");

    fs::write(folder.join("calm.toml"), "").unwrap();
    let wrong = read_scripts(&root, "08-leader-election").err().unwrap().to_string();
    assert!(wrong.contains("has both calm.toml and calm.toml.gz"), "{wrong}");
}

#!/usr/bin/env bash
# A new lesson from the template passes what every lesson must, at once: tried in a copy of the repository that has this lesson only.
set -euo pipefail
repo=$(cd "$(dirname "$0")/.." && pwd)
# Always at the same place: what was compiled for it once is not compiled again.
copy=$repo/target/new-lesson
rm -rf "$copy"
mkdir -p "$copy"
trap 'rm -rf "$copy"' EXIT

cd "$repo"
git ls-files -z --cached --others --exclude-standard | while IFS= read -r -d '' file; do [ ! -f "$file" ] || printf '%s\0' "$file"; done |
  tar --null -T - -cf - | tar -C "$copy" -xf -
cd "$copy"
# A lesson that the path does not have yet, after its last.
slug=99-quorum-systems
awk -v slug="$slug" '
  { lines[NR] = $0 }
  /^ *stop\([0-9]+, "/ { last = NR }
  END { for (at = 1; at <= NR; at += 1) { print lines[at]; if (at == last) printf "            stop(99, \"%s\", \"Quorum systems\", \"Which sets of nodes must meet?\"),\n", slug } }
' crates/lessons/src/path.rs >path.rs.new
mv path.rs.new crates/lessons/src/path.rs

fails() {
  if scripts/new-lesson "$@" >/dev/null 2>&1; then
    echo "scripts/new-lesson $* should not have done anything." >&2
    exit 1
  fi
}
fails
fails 98-nowhere
fails ../elsewhere
scripts/new-lesson "$slug"
fails "$slug"
# The page beside the path stays: what is tested there takes a moment.
find lessons -mindepth 1 -maxdepth 1 -type d ! -name "$slug" ! -name '00-*' -exec rm -r {} +
cargo fmt --check --package topics
# Only the topics that these tests use are compiled.
unused=$(ls "$repo/lessons" | sed -nE '/^(00|08|12)-/d; s/^[0-9]+-//p' | tr - _ | paste -sd '|' -)
echo '#![allow(unused)]' >lib.rs.new
grep -vE "^#\[doc\(hidden\)\]|^(pub (mod|use)| +[0-9]+ topic_[0-9]+) ($unused)[ ;]" crates/topics/src/lib.rs >>lib.rs.new
mv lib.rs.new crates/topics/src/lib.rs
# The lessons' tests use nothing of the front end, which is slow to compile.
grep -v '^pub mod ui;' "$repo/src/lib.rs" >src/lib.rs
# The copy shares the repository's compiled dependencies. Its topics are not optimized: that is quicker, and with other settings Cargo keeps
# them apart from the repository's.
CARGO_TARGET_DIR="$repo/target" cargo test --locked --quiet --workspace --test lessons --config profile.dev.package.topics.opt-level=0 --config profile.dev.package.topics.codegen-units=2

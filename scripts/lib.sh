# Shared by scripts/serve, scripts/build and scripts/test: gets every tool that the repository needs, at the version it needs.
# Versions are not repeated here: they are read from Cargo.toml, Trunk.toml, and the package-lock.json files.
# shellcheck shell=bash
set -euo pipefail

repo=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$repo"

# Tools live apart from the user's own.
tool_root=${FAULTLINE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/faultline}
mkdir -p "$tool_root/tools/bin"
tools=$(cd "$tool_root/tools" && pwd)
export PATH="$tools/bin:$PATH" NODE_PATH="$tools/assets/node_modules"
# When npm runs a build (`npm install --global git+…`), its options are not meant for the tools that the build installs.
unset npm_config_global npm_config_location npm_config_dry_run

# For rustc's allocator, where Linux gives huge pages only to programs that ask. With them, the large packages compile sooner.
if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then export MALLOC_CONF=${MALLOC_CONF-thp:always,metadata_thp:always}; fi

say() { printf '%s\n' "$*"; }

# Exits with a one-sentence error that says what to do.
stop() {
  printf '%s\n' "$*" >&2
  exit 1
}

# program <name or path>: where that program is. Programs only: a shell function or alias of the same name is not one.
program() { type -P "$1"; }

have() { program "$1" >/dev/null; }

# first_program <name or path…>: prints the path of the first one that exists, if any.
first_program() {
  local name
  for name in "$@"; do
    [ -z "$name" ] || ! program "$name" || return 0
  done
}

# quietly <what failed, as a sentence> <command…>: shows the command's output only if it fails.
quietly() {
  local sentence=$1 log
  shift
  log=$(mktemp)
  if ! "$@" >"$log" 2>&1 </dev/null; then
    tail -n 40 "$log" >&2
    rm -f "$log"
    stop "$sentence"
  fi
  rm -f "$log"
}

# version_in <file> <name>: the version that a line `name = "=1.2.3"` pins.
version_in() {
  sed -nE "s/^$2 = \"=?(version_)?([0-9.]+)\".*/\2/p" "$1" | head -n 1
}

# older <a> <b>: whether version a is older than version b.
older() { [ "$1" != "$2" ] && [ "$(printf '%s\n%s\n' "$1" "$2" | sort -V | head -n 1)" = "$1" ]; }

# debian_package <package…>: installs with apt-get; false where that cannot be done without asking.
debian_package() {
  local become=()
  have apt-get || return 1
  if [ "$(id -u)" != 0 ]; then
    sudo -n true 2>/dev/null || return 1
    become=(sudo -n)
  fi
  say "Installing $* with apt-get."
  { "${become[@]}" apt-get update -qq &&
    "${become[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"; } \
    >/dev/null </dev/null
}

need_rust() {
  # rustup puts cargo here; a shell that was open before may not know yet.
  have cargo || PATH="$PATH:${CARGO_HOME:-$HOME/.cargo}/bin"
  have cargo || stop "Install Rust from https://rustup.rs and run again."
  local wanted found
  wanted=$(version_in rust-toolchain.toml channel)
  if have rustup && ! rustup run "$wanted" rustc --version >/dev/null 2>&1; then
    say "Installing Rust $wanted, which rust-toolchain.toml names."
    quietly "Rust $wanted could not be installed: see above, check the network and run again." \
      rustup toolchain install "$wanted" --profile minimal --component clippy --component rustfmt --component rust-src
  fi
  found=$(rustc --version 2>/dev/null | cut -d' ' -f2 | cut -d- -f1) || stop "Install Rust $wanted from https://rustup.rs and run again."
  ! older "$found" "$wanted" || stop "Rust $found is too old: install $wanted from https://rustup.rs and run again."
  have cc || debian_package gcc libc6-dev || stop "Install a C compiler (Debian: build-essential, macOS: xcode-select --install) and run again."
  if [ ! -d "$(rustc --print target-libdir --target wasm32-unknown-unknown)" ]; then
    say "Adding Rust's wasm32-unknown-unknown target."
    quietly "Add Rust's wasm32-unknown-unknown target (rustup target add wasm32-unknown-unknown) and run again." \
      rustup target add wasm32-unknown-unknown
  fi
}

# Release builds recompile the standard library for size and without panic messages, which cuts the download by a
# seventh. Both need unstable compiler options, so rust-toolchain.toml pins the version.
build_for_size() {
  if [ ! -f "$(rustc --print sysroot)/lib/rustlib/src/rust/library/Cargo.lock" ]; then
    say "Adding the source of Rust's standard library."
    quietly "Add the source of Rust's standard library (rustup component add rust-src) and run again." rustup component add rust-src
  fi
  # Without `test`, the tests in a browser would share no builds with the site.
  export RUSTC_BOOTSTRAP=1 CARGO_UNSTABLE_BUILD_STD=std,panic_abort,test CARGO_UNSTABLE_BUILD_STD_FEATURES=optimize_for_size
  export CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS="-Zunstable-options -Cpanic=immediate-abort"
}

need_rust_lints() {
  local component
  for component in clippy rustfmt; do
    if ! cargo "${component/rustfmt/fmt}" --version >/dev/null 2>&1; then
      say "Adding Rust's $component."
      quietly "Add Rust's $component (rustup component add $component) and run again." rustup component add "$component"
    fi
  done
}

need_node() {
  have node && have npm || stop "Install Node.js 20 or newer from https://nodejs.org and run again."
  local found
  found=$(node --version)
  ! older "${found#v}" 20.10.0 || stop "Node.js $found is too old: install 20.10 or newer from https://nodejs.org and run again."
}

# installed <binary> <version>
installed() { [[ " $("$1" --version 2>/dev/null | head -n 1) " == *" $2 "* ]]; }

# prebuilt_tool <package> <version> [binary]: takes conda-forge's build, which saves minutes. False without micromamba or without such a build.
prebuilt_tool() {
  local binary=${3:-$1}
  ! installed "$binary" "$2" || return 0
  have micromamba || return 1
  say "Installing $1 $2 from conda-forge."
  rm -rf "${tools:?}/$1-$2"
  micromamba create --yes --root-prefix "$tools/conda" --prefix "$tools/$1-$2" --override-channels --channel conda-forge "$1=$2" \
    >/dev/null 2>&1 </dev/null && ln -sf "$tools/$1-$2/bin/$binary" "$tools/bin/$binary" && hash -r && installed "$binary" "$2"
}

# cargo_tool <crate> <version> <binary> <minutes> <cargo install's options…>
cargo_tool() {
  local crate=$1 version=$2 binary=$3 minutes=$4
  shift 4
  ! installed "$binary" "$version" || return 0
  say "Installing $crate $version (once, about $minutes minutes)."
  # Little or no optimization: these tools run for seconds, and their build is the longest wait on a fresh machine.
  # The build directory outlives an interruption, so that the next run continues it; it goes when the tool is in.
  # From /, so that neither this repository's cargo settings nor the caller's flags apply.
  (
    cd /
    unset RUSTFLAGS CARGO_ENCODED_RUSTFLAGS CARGO_BUILD_TARGET
    export CARGO_TARGET_DIR="$tools/build" CARGO_INCREMENTAL=0
    export CARGO_PROFILE_RELEASE_OPT_LEVEL=0 CARGO_PROFILE_RELEASE_LTO=off CARGO_PROFILE_RELEASE_CODEGEN_UNITS=16
    export CARGO_PROFILE_RELEASE_DEBUG=0
    quietly "$crate $version could not be installed: see above, check the network and run again." \
      cargo install "$crate" --version "$version" --root "$tools" --force "$@"
  )
  rm -rf "$tools/build"
}

# conda-forge's build of binaryen, or else npm's, which runs on any machine but takes three times as long.
need_wasm_opt() {
  local version at
  version=$(version_in Trunk.toml wasm_opt)
  ! prebuilt_tool binaryen "$version" wasm-opt || return 0
  say "Installing wasm-opt from binaryen $version."
  at="$tools/binaryen-$version"
  rm -rf "$at"
  mkdir -p "$at"
  quietly "binaryen $version could not be installed: see above, check the network and run again." \
    npm install --prefix "$at" --ignore-scripts --no-fund --no-audit "binaryen@$version.0.0"
  # It runs dozens of times, for seconds each: Node's optimizing compiler and more threads would cost more than they save.
  rm -f "$tools/bin/wasm-opt"
  printf '#!/usr/bin/env bash\nBINARYEN_CORES=1 exec node --liftoff-only %q "$@"\n' "$at/node_modules/.bin/wasm-opt" >"$tools/bin/wasm-opt"
  chmod +x "$tools/bin/wasm-opt"
}

# esbuild, and the libraries that it bundles into the site's scripts. It finds them through NODE_PATH.
need_esbuild() {
  local at="$tools/assets"
  ! cmp -s assets/package-lock.json "$at/installed" || return 0
  say "Installing the packages of assets/package.json from npm."
  mkdir -p "$at"
  cp assets/package.json assets/package-lock.json "$at"
  quietly "The packages of assets/package.json could not be installed: see above, check the network and run again." \
    npm ci --prefix "$at" --ignore-scripts --no-fund --no-audit
  ln -sf "$at/node_modules/.bin/esbuild" "$tools/bin/esbuild"
  cp assets/package-lock.json "$at/installed"
}

need_wasm_bindgen() {
  # These two walk every instruction of a module, and a test's module is large.
  local optimized=(--config=profile.release.package.{walrus,wasm-bindgen-cli-support}.opt-level=1)
  # Without --locked: the lock file that wasm-bindgen-cli was published with names a withdrawn crate.
  # The default feature is TLS, for a browser on another machine.
  cargo_tool wasm-bindgen-cli "$(version_in Cargo.toml wasm-bindgen)" wasm-bindgen 2 --no-default-features "${optimized[@]}"
}

# What a build of the site needs.
need_build_tools() {
  need_node
  need_rust
  # It is compiled while the rest is downloaded, and then beside the site's programs.
  CARGO_BUILD_JOBS=$(jobs_beside_the_site) need_wasm_bindgen &
  local trunk compiling=$!
  trunk=$(version_in Trunk.toml trunk-version)
  # Trunk finds its tools on PATH, so it can do without the default features, which download them.
  # Tools are compiled in one folder, so one at a time.
  prebuilt_tool trunk "$trunk" || { wait "$compiling" && cargo_tool trunk "$trunk" trunk 3 --locked --no-default-features; }
  [ -n "${FAULTLINE_DRAFT:-}" ] || need_wasm_opt
  need_esbuild
  # If this fails, the build says why.
  cargo fetch --locked --quiet --target host-tuple --target wasm32-unknown-unknown 2>/dev/null || true
  if kill -0 "$compiling" 2>/dev/null; then
    say "Compiling the site's programs meanwhile."
    CARGO_BUILD_JOBS=$(jobs_beside_the_site) compile_programs &
    local programs=$!
    wait "$compiling"
    # If it fails, Trunk's build says why.
    (as_site && CARGO_BUILD_JOBS=$(jobs_beside_the_site) scripts/pages compile 2>/dev/null) || true
    wait "$programs"
  fi
  wait "$compiling"
}

# Rounded up. More compilers than cores slow each other down, so two equal jobs take half each.
half_of_the_cores() { node -p 'Math.ceil(os.availableParallelism() / 2)'; }

# How many compilers each of two builds may run. A draft's programs are done long before the rest, which then has all cores.
jobs_beside_the_site() {
  if [ -n "${CARGO_BUILD_JOBS:-}${FAULTLINE_DRAFT:-}" ]; then say "${CARGO_BUILD_JOBS:-default}"; else half_of_the_cores; fi
}

# Compiles the site's two programs before the build asks for them. If one fails, the build says why.
compile_programs() (
  as_site
  { cargo build --locked --target wasm32-unknown-unknown --profile "$profile" --bin marks && scripts/program; } || true
)

find_chromium() {
  first_program "${CHROMIUM:-}" chromium chromium-browser google-chrome google-chrome-stable \
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"
}

find_chromedriver() {
  first_program "${CHROMEDRIVER:-}" chromedriver "${CHROMEWEBDRIVER:-}/chromedriver" /usr/lib/chromium/chromedriver
}

# What the tests in a browser need. Sets CHROMIUM and CHROMEDRIVER.
need_browser() {
  if [ -z "$(find_chromium)" ] || [ -z "$(find_chromedriver)" ]; then
    debian_package chromium chromium-driver ||
      stop "Install Chromium and its chromedriver (Debian: apt-get install chromium chromium-driver) and run again."
  fi
  CHROMIUM=$(find_chromium)
  CHROMEDRIVER=$(find_chromedriver)
  export CHROMIUM CHROMEDRIVER
  # Optional: the end-to-end tests are quicker with it.
  [ "$CHROMIUM" != /usr/bin/chromium ] || have chromium-headless-shell || debian_package chromium-headless-shell 2>/dev/null || true
  need_packages tests/e2e
}

# need_packages <folder>: installs what that folder's package-lock.json lists.
need_packages() {
  # The stamp is written last, so that an interrupted install is retried.
  local stamp=$1/node_modules/.faultline-lock
  ! cmp -s "$1/package-lock.json" "$stamp" || return 0
  say "Installing the packages of $1/package.json from npm."
  quietly "The packages of $1/package.json could not be installed: see above, check the network and run again." \
    npm ci --prefix "$1" --ignore-scripts --no-fund --no-audit
  cp "$1/package-lock.json" "$stamp"
}

find_firefox() {
  first_program "${FIREFOX:-}" firefox-esr firefox /Applications/Firefox.app/Contents/MacOS/firefox
}

find_geckodriver() {
  first_program "${GECKODRIVER:-}" "${GECKOWEBDRIVER:-}/geckodriver" geckodriver
}

# Installs what the Firefox tests need, or returns false. Sets FIREFOX and GECKODRIVER. Uses an existing geckodriver if
# there is one, and otherwise installs it, since Debian has no package.
need_firefox() {
  [ -n "$(find_firefox)" ] || debian_package firefox-esr || return 1
  if [ -z "$(find_geckodriver)" ]; then
    local version
    version=$(node -p "require('./tests/e2e/package.json').config.geckodriver")
    prebuilt_tool geckodriver "$version" || (cargo_tool geckodriver "$version" geckodriver 2 --locked) || return 1
  fi
  FIREFOX=$(find_firefox)
  GECKODRIVER=$(find_geckodriver)
  export FIREFOX GECKODRIVER
}

# as_draft --draft [lesson…]: makes later builds fast but large, and limits them to the named lessons, if any.
as_draft() {
  [ $# -gt 0 ] || return 0
  [ "$1" = --draft ] || stop "There is no option '$1': --draft [lesson…] builds quickly, and only these lessons."
  shift
  local lesson
  for lesson in "$@"; do
    [ -d "lessons/$lesson" ] || stop "There is no lesson '$lesson' in lessons/."
  done
  export FAULTLINE_DRAFT=true FAULTLINE_LESSONS="$*"
}

# Incremental state and many units make a first build slower, and save a release build little.
build_at_once() { export CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_CODEGEN_UNITS=1; }

# Exports the compiler's settings for the site's programs, and sets `profile` to Cargo's.
as_site() {
  unset RUSTC_WORKSPACE_WRAPPER
  profile=draft
  [ -z "${FAULTLINE_DRAFT:-}" ] || return 0
  profile=release
  build_for_size
  build_at_once
}

# Leaves either a complete site in dist/ or nothing, never a stale build.
build_site() (
  rm -rf dist
  as_site
  local options=(--release)
  [ "$profile" = release ] || options=(--release=false --cargo-profile "$profile")
  # Trunk rejects NO_COLOR=1, which some machines set.
  env -u NO_COLOR TRUNK_SKIP_VERSION_CHECK=true trunk --log warn build "${options[@]}"
)

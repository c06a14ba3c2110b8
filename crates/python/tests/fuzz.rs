//! Mutants of the golden programs never panic, and every mistake has a place and a sentence.
//! `FAULTLINE_FUZZ` sets their number, and `FAULTLINE_FUZZ_FROM` the seed of the first.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

#[expect(dead_code, reason = "only the programs are needed")]
#[path = "cpython/golden.rs"]
mod golden;
#[path = "../../../tests/kit/seeds.rs"]
mod seeds;

use python::limits::{FUEL_MAX, STATE_CELLS_MAX};
use python::{Call, Host, Mistake, Named, Node, Program, Value};

const MUTANTS: u64 = 15_000;
const STRAYS: &str = "(|)|[|]|{|}|,|:|;|.|=|'|\"|'''|f'{|!r}|\\|\\x|\\u|\\\n|#|\n|\n    |\n\t|\r|\0|é|😀|\
    \u{feff}|-|*|**|<<|+=|not | in | for v in | if | else |lambda v: |key=|del |while |return |def |\
    :=|...|@|:>9|=}|%|try:|except |finally:|raise |match |case |class |import | as ";
const VALUES: &str = "0|-1|True|None|63|64|9999|99999|4294967296|9223372036854775807|\
    (-9223372036854775807-1)|''|'é😀'|()|[]|{}|set()|[[]]|node|node.disk|zip(l,l)|range(-9,9999,7)|\
    {1:2}.items()|main(node)|echo(l,a=d)|l|d|e|m|z|1e308|-0.0|5e-324|c|y|o|Role.A|*l";

/// SplitMix64.
struct Random(u64);

impl Random {
    fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % count as u64) as usize
    }

    fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.below(items.len())]
    }
}

/// Returns its arguments.
struct Echo;

impl Host for Echo {
    fn call(&mut self, _: usize, positional: Vec<Value>, _: Vec<Named>) -> Result<Value, String> {
        Ok(Value::List(positional.into()))
    }
}

fn is_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

/// Words, and single other characters.
fn tokens(mut source: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    while let Some(first) = source.chars().next() {
        let word = source.find(|letter| !is_word(letter)).unwrap_or(source.len());
        let (token, rest) = source.split_at(word.max(first.len_utf8()));
        tokens.push(token);
        source = rest;
    }
    tokens
}

struct Mutator {
    programs: Vec<Vec<&'static str>>,
    strays: Vec<&'static str>,
    values: Vec<&'static str>,
}

impl Mutator {
    fn mutant(&self, random: &mut Random) -> String {
        let mut tokens = random.pick(&self.programs).clone();
        for _ in 0..=random.below(2) {
            let (place, donor) = (random.below(tokens.len() + 1), random.pick(&self.programs));
            let end = tokens.len().min(place + 1 + random.below(8));
            match random.below(12) {
                0 => drop(tokens.drain(place..end)),
                1 => tokens.truncate(place),
                2 => tokens.insert(place, *random.pick(&self.strays)),
                3 => drop(tokens.splice(place..end, tokens[place..end].repeat(random.below(200)))),
                4 => {
                    let rest = donor[random.below(donor.len())..].iter().copied();
                    tokens.splice(place..place, rest.take(end - place));
                }
                // A value for a number leaves the syntax valid, and so reaches the evaluator.
                _ => {
                    let is_number = |token: &&mut &str| token.parse::<u64>().is_ok();
                    if let Some(number) = tokens[place..].iter_mut().find(is_number) {
                        *number = *random.pick(&self.values);
                    }
                }
            }
        }
        tokens.concat()
    }
}

fn check_mistake(source: &str, why: &Mistake) {
    let line = source.split(['\n', '\r']).count() as u32;
    assert!((1..=line).contains(&why.at.line) && why.at.column > 0, "{why}");
    assert!(why.says.ends_with(['.', '?']) || why.says.starts_with("This assertion"), "{why}");
}

/// Runs each function with and without a trace, and returns whether the source loads.
fn check(source: &str) -> bool {
    let loaded = Program::load_or_list(source, &["echo"]);
    let loaded = loaded.inspect_err(|all| all.iter().for_each(|why| check_mistake(source, why)));
    let Ok(program) = loaded else { return false };
    let mut node = Node::new(1, 3);
    for (function, signature) in program.functions().enumerate() {
        let arguments = vec![Value::Request(1); signature.required.saturating_sub(1)];
        let call = Call { positional: &arguments, ..Call::of(function) };
        let (before, mut twin) = (node.clone(), node.clone());
        let ran = program.call(call, Some(&mut node), &mut Echo);
        let traced = program.call(Call { is_traced: true, ..call }, Some(&mut twin), &mut Echo);
        assert_eq!((&ran.outcome, ran.fuel, &node), (&traced.outcome, traced.fuel, &twin));
        assert!(ran.fuel <= FUEL_MAX && node.cells() <= STATE_CELLS_MAX);
        if let Err(why) = ran.outcome {
            check_mistake(source, &why);
            assert_eq!(node, before);
        }
    }
    true
}

fn setting(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().unwrap())
}

#[test]
fn no_mutant_panics() {
    let cases = golden::cases(golden::GOLDEN).filter(|case| !case.header.starts_with("mutant"));
    let mutator = Mutator {
        programs: cases.map(|case| tokens(case.source)).collect(),
        strays: STRAYS.split('|').collect(),
        values: VALUES.split('|').collect(),
    };
    let first = setting("FAULTLINE_FUZZ_FROM").unwrap_or(0);
    let (count, mut loaded) = (setting("FAULTLINE_FUZZ").unwrap_or(seeds::share(MUTANTS)), 0);
    for seed in first..first + count {
        let source = mutator.mutant(&mut Random(seed));
        match std::panic::catch_unwind(|| check(&source)) {
            Ok(loads) => loaded += u64::from(loads),
            Err(_) => panic!("mutant {seed}:\n{source}"),
        }
    }
    println!("{loaded} of {count} mutants load");
    assert!(count < 100 || 5 * loaded > count, "too few mutants reach the evaluator");
}

//! A Bloom filter with hash functions that can be worked out by hand, and the lesson's sizing.

use crate::blank::{Blank, Claim, Quantity, Unit};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, Row, named};
use crate::picture::{Cell, Picture, Table};
use crate::words::{and, joined};
use crate::{Exercise, Family, Result, Topics};
use scenario::words::thousands;
use topics::bloom_filters::sizing;

pub static FAMILY: Family = Family {
    id: "bloom",
    title: "Bloom filters",
    about: "Set a filter’s bits and find its false positives, or size one for a target.",
    lessons: &["20-bloom-filters"],
    topics: &[],
    levels: 1,
    revision: 1,
    notation: None,
    generate,
    pose,
};

const BITS_IN_A_ROW: usize = 6;

fn generate(_: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    if dice.percent(30) {
        let keys = dice.one_of(&[2, 3, 5, 8]) * dice.one_of(&[1_000, 10_000, 100_000]);
        let one_in = dice.one_of(&[10, 20, 100, 500, 1_000, 10_000]);
        return Ok(("size", format!("keys: {keys}\none in: {one_in}")));
    }

    let text = dice.until(|dice| {
        let keys = dice.shuffled(1..25);
        let first_lookup = dice.one_of(&[2, 3]);
        let mut lookups = keys[first_lookup..][..4].to_vec();
        lookups.sort_unstable();
        let filter = Filter {
            bits: 11,
            factor: dice.between(2, 4),
            shift: dice.between(1, 5),
            keys: keys[..3].to_vec(),
        };

        let Filter { bits, factor, shift, keys } = &filter;
        let text = format!(
            "bits: {bits}\nfactor: {factor}\nshift: {shift}\nkeys: {}\nlookups: {}",
            joined(keys, " "),
            joined(&lookups, " ")
        );
        let has_two_bits = |key: &i64| filter.hashes(*key)[0] != filter.hashes(*key)[1];
        let is_wanted = lookups.iter().all(has_two_bits)
            && lookups.iter().any(|key| filter.is_fooled_by(*key).is_true);
        Ok(is_wanted.then_some(text))
    })?;
    Ok(("bits", text))
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    let rows = notation::rows(text)?;
    match question {
        "bits" => ask_for_bits(&rows),
        "size" => ask_for_size(&rows),
        _ => Err(unknown(question)),
    }
}

struct Filter {
    bits: i64,
    factor: i64,
    shift: i64,
    keys: Vec<i64>,
}

impl Filter {
    fn hashes(&self, key: i64) -> [i64; 2] {
        [key, self.factor * key + self.shift].map(|hash| hash % self.bits)
    }

    fn is_set(&self, bit: i64) -> Claim {
        let Filter { bits, factor, shift, keys } = self;
        let setter = keys.iter().find(|key| self.hashes(**key).contains(&bit));
        let why = match setter {
            Some(key) if key % bits == bit => {
                format!("Key {key} sets bit {bit}, which is {key} mod {bits}.")
            }
            Some(key) => format!(
                "Key {key} sets bit {bit}, which is ({factor} × {key} + {shift}) mod {bits}."
            ),
            None => format!(
                "Bit {bit} stays clear: neither function gives {bit} for any of {}.",
                and(keys)
            ),
        };
        Claim::new(bit, setter.is_some(), why)
    }

    fn is_fooled_by(&self, key: i64) -> Claim {
        if self.keys.contains(&key) {
            return Claim::new(
                key,
                false,
                format!("Key {key} was inserted, so its positive is a true one."),
            );
        }
        let hashes = self.hashes(key);
        let clear = hashes.into_iter().find(|bit| !self.is_set(*bit).is_true);
        let outcome = match clear {
            Some(bit) => format!("Bit {bit} is clear, and one clear bit means “no”."),
            None => "Both are set, though it was never inserted: a false positive.".to_owned(),
        };
        Claim::new(key, clear.is_none(), format!("Key {key} hashes to {}. {outcome}", and(hashes)))
    }
}

fn ask_for_bits(rows: &[Row<'_>]) -> Result<Exercise> {
    let bits = named(rows, "bits")?.number(2..=24)?;
    let factor = named(rows, "factor")?.number(1..=99)?;
    let shift = named(rows, "shift")?.number(0..=99)?;
    let keys = named(rows, "keys")?.numbers(1..=8, 0..=999)?;
    let lookups = named(rows, "lookups")?.numbers(1..=8, 0..=999)?;

    let mut exercise = Exercise::new(
        format!("Insert the keys {}. Which bits are set?", and(&keys)),
        format!("The filter starts empty, and has {bits} bits and two hash functions."),
    );
    let filter = Filter { bits, factor, shift, keys };
    let blank = exercise
        .ask(Blank::many(&exercise.task, (0..bits).map(|bit| filter.is_set(bit)).collect()));
    let claims = lookups.iter().map(|key| filter.is_fooled_by(*key)).collect();
    exercise.ask(Blank::many("Now look up these keys. Which are false positives?", claims));

    let cells: Vec<Cell> = (0..bits as usize).map(|bit| Cell::Option(blank, bit)).collect();
    let rows =
        cells.chunks(BITS_IN_A_ROW).map(|cells| [&[Cell::text("Bits")], cells].concat()).collect();
    exercise.pictures = vec![
        Picture::given([
            ("h1(x)", format!("x mod {bits}")),
            ("h2(x)", format!("({factor}x + {shift}) mod {bits}")),
        ]),
        Picture::Table(Table { head: Vec::new(), rows }),
    ];
    Ok(exercise)
}

fn ask_for_size(rows: &[Row<'_>]) -> Result<Exercise> {
    let count = named(rows, "keys")?.number(1..=1_000_000_000)?;
    let one_in = named(rows, "one in")?.number(2..=1_000_000)?;
    let keys = thousands(count as u64);
    let bits = sizing::bits_for(count as f64, 1.0 / one_in as f64);
    let per_key = bits / count as f64;

    let mut exercise = Exercise::new(
        "Size the smallest Bloom filter that meets this target.",
        "Use the usual approximation, with the best number of hash functions. A size within 5% counts.",
    );
    let rate = format!("{}%", 100.0 / one_in as f64);
    exercise.pictures.push(Picture::given([("Keys", keys.clone()), ("False positives", rate)]));

    let rule = format!(
        "A rate of 1 in {one_in} takes 1.44 × log2({one_in}) bits per key, or 4.8 for each factor of ten, and there are {keys} keys."
    );
    let slips =
        vec![(per_key, format!("That is the size for one key, and the filter holds {keys}."))];
    let blank = Blank::number(
        "Size of the filter",
        Quantity::new(bits, Unit::Bits).within_percent(5.0),
        slips,
        &rule,
    );
    exercise.ask(blank.because(format!(
        "{rule} At about {per_key:.1} each, they need {} bits.",
        thousands(bits.round() as u64)
    )));

    // Courses round the best number either way, so its neighbors are not on offer.
    let best = sizing::best_k(count as f64, bits);
    let claim = |count: u32| {
        let why = format!(
            "The rate is lowest when half of the bits are set. That takes 0.69 × {per_key:.1} bits per key, rounded to a whole number."
        );
        Claim::new(count, count == best, why)
    };
    let offered = (1..=15.max(best)).filter(|count| count % 3 == best % 3);
    exercise
        .ask(Blank::one("Which number of hash functions is best?", offered.map(claim).collect()));
    Ok(exercise)
}

//! A Bloom filter with hash functions that can be worked out by hand, and the lesson's sizing.

mod hash;
mod rate;

use crate::blank::{Blank, Claim, Quantity, Unit};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Key, Keys, Sheet};
use crate::picture::{Cell, Picture, Table};
use crate::words::{and, joined};
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use hash::Hash;
use scenario::words::thousands;
use topics::bloom_filters::sizing;

pub static FAMILY: Family = Family {
    id: "bloom",
    title: "Bloom filters",
    about: "Set a filter’s bits and find its false positives, or size one for a target.",
    lessons: &["20-bloom-filters"],
    topics: &[],
    levels: 1,
    revision: 2,
    notation: Some(Notation {
        example: "bits: 11\nh1: x mod 11\nh2: ((2x + 3) mod 17) mod 11\nkeys: 4 9 18\nlookups: 5 7 9 21\ncount: 10000, false positives: 1%",
        help: "A filter has up to 64 “bits”, and hash functions “h1” to at most “h4”, such as (2x + 3) mod 11, with one mod or two. “keys” and “lookups” each have up to 8 numbers below 100,000. To size a filter, give the “count” of keys, and “false positives: 1%” or “one in: 100”. For the false positive rate of a filter of any size, give m, k, and n.",
        questions: &[
            ("bits", "Bits and false positives"),
            ("size", "The size of a filter"),
            ("rate", "The false positive rate"),
        ],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const BITS_IN_A_ROW: usize = 6;
const KEY_MAX: i64 = 99_999;

static KEYS: Keys = Keys::only(&[
    Key("bits: 11", &["m", "number of bits"]),
    Key("hash functions: 4", &["k", "hashes", "functions", "number of hash functions"]),
    Key("h1: x mod 11", &["h1(x)", "h1(k)", "h(x)", "h(k)"]),
    Key("h2: (2x + 3) mod 11", &["h2(x)", "h2(k)"]),
    Key("h3: 5x mod 11", &["h3(x)", "h3(k)"]),
    Key("h4: 7x mod 11", &["h4(x)", "h4(k)"]),
    Key("factor: 2", &[]),
    Key("shift: 3", &[]),
    Key("keys: 4 9 18", &["insert"]),
    Key("lookups: 5 7", &["lookup", "query"]),
    Key(
        "count: 10000",
        &["n", "items", "elements", "number of keys", "number of items", "number of elements"],
    ),
    Key("false positives: 1%", &["p"]),
    Key("one in: 100", &[]),
]);

fn generate(_: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    if dice.percent(30) {
        let keys = dice.one_of(&[2, 3, 5, 8]) * dice.one_of(&[1_000, 10_000, 100_000]);
        let one_in = dice.one_of(&[10, 20, 100, 500, 1_000, 10_000]);
        return Ok(("size", format!("count: {keys}\none in: {one_in}")));
    }

    let text = dice.until(|dice| {
        let keys = dice.shuffled(1..30);
        let first_lookup = dice.one_of(&[2, 3]);
        let mut lookups = keys[first_lookup..][..4].to_vec();
        lookups.sort_unstable();
        let second = Hash {
            factor: dice.between(2, 4),
            shift: dice.between(1, 5),
            moduli: vec![dice.one_of(&[17, 19]), 11],
        };
        let text = format!(
            "bits: 11\nh1: x mod 11\nh2: {}\nkeys: {}\nlookups: {}",
            second.formula(None),
            joined(&keys[..3], " "),
            joined(&lookups, " ")
        );

        let filter = Filter::read(&KEYS.read(&text)?)?;
        let has_two_bits = |key: &i64| filter.hashes(*key)[0] != filter.hashes(*key)[1];
        let needs_two_keys = |lookup: &i64| {
            let sets_all = |key: &i64| {
                filter.hashes(*lookup).iter().all(|bit| filter.hashes(*key).contains(bit))
            };
            filter.is_fooled_by(*lookup).is_true && !filter.keys.iter().any(sets_all)
        };
        let is_wanted = lookups.iter().all(has_two_bits) && lookups.iter().any(needs_two_keys);
        Ok(is_wanted.then_some(text))
    })?;
    Ok(("bits", text))
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    KEYS.pose(text, &|sheet| match question {
        "bits" => ask_for_bits(sheet),
        "size" => ask_for_size(sheet),
        "rate" => rate::ask(sheet),
        _ => Err(unknown(question)),
    })
}

struct Filter {
    bits: i64,
    functions: Vec<Hash>,
    keys: Vec<i64>,
}

impl Filter {
    fn read(sheet: &Sheet<'_>) -> Result<Self> {
        let bits = sheet.line("bits")?.without(&["bits"]).whole(2..=64)?;
        let functions = Hash::read_all(sheet, bits)?;
        Ok(Filter { bits, functions, keys: sheet.line("keys")?.wholes(1..=8, 0..=KEY_MAX)? })
    }

    fn hashes(&self, key: i64) -> Vec<i64> {
        self.functions.iter().map(|hash| hash.of(key)).collect()
    }

    /// The first key that sets a bit, and with which function.
    fn setter(&self, bit: i64) -> Option<(i64, &Hash)> {
        let function = |key| self.functions.iter().find(|hash| hash.of(key) == bit);
        self.keys.iter().find_map(|key| Some((*key, function(*key)?)))
    }

    fn is_set(&self, bit: i64) -> Claim {
        let setter = self.setter(bit);
        let why = match setter {
            Some((key, hash)) => {
                format!("Key {key} sets bit {bit}, which is {}.", hash.formula(Some(key)))
            }
            None => format!(
                "Bit {bit} stays clear: no function gives {bit} for any of {}.",
                and(&self.keys)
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
        let clear = hashes.iter().copied().find(|bit| self.setter(*bit).is_none());
        let outcome = match clear {
            Some(bit) => format!("Bit {bit} is clear, and one clear bit means “no”."),
            None => {
                let cause =
                    |bit: &i64| Some(format!("key {} has set bit {bit}", self.setter(*bit)?.0));
                format!(
                    "It was never inserted, but {}: a false positive.",
                    and(hashes.iter().filter_map(cause))
                )
            }
        };
        Claim::new(key, clear.is_none(), format!("Key {key} hashes to {}. {outcome}", and(hashes)))
    }
}

fn ask_for_bits(sheet: &Sheet<'_>) -> Result<Exercise> {
    let filter = Filter::read(sheet)?;
    let bits = filter.bits;
    let functions = english::count(filter.functions.len() as u64, "hash function");

    let mut exercise = Exercise::new(
        format!("Insert the keys {}. Which bits are set?", and(&filter.keys)),
        format!("The filter starts empty, and has {bits} bits and {functions}."),
    );
    let blank = exercise
        .ask(Blank::many(&exercise.task, (0..bits).map(|bit| filter.is_set(bit)).collect()));
    if let Some(line) = sheet.optional("lookups") {
        let lookups = line.distinct(line.wholes(1..=8, 0..=KEY_MAX)?)?;
        let claims = lookups.iter().map(|key| filter.is_fooled_by(*key)).collect();
        let label = format!("Now look up {}. Which are false positives?", and(&lookups));
        exercise.ask(Blank::many(label, claims));
    }

    let cells: Vec<Cell> = (0..bits as usize).map(|bit| Cell::Option(blank, bit)).collect();
    let rows =
        cells.chunks(BITS_IN_A_ROW).map(|cells| [&[Cell::text("Bits")], cells].concat()).collect();
    let formulas = filter.functions.iter().map(|hash| hash.formula(None));
    exercise.pictures = vec![
        Picture::given(["h1(x)", "h2(x)", "h3(x)", "h4(x)"].into_iter().zip(formulas)),
        Picture::Table(Table { head: Vec::new(), rows }),
    ];
    Ok(exercise)
}

fn ask_for_size(sheet: &Sheet<'_>) -> Result<Exercise> {
    let one_in = match sheet.optional("one in") {
        Some(line) => line.whole(2..=1_000_000)? as f64,
        None => 100.0 / sheet.line("false positives")?.percent(0.0001..=50.0)?,
    };
    // Released texts call the count "keys". Beside "bits", that line is a list.
    let released = || sheet.optional("keys").filter(|_| sheet.optional("bits").is_none());
    let count = sheet
        .line("count")
        .or_else(|error| released().ok_or(error))?
        .without(&["keys", "items", "elements"])
        .whole(1..=1_000_000_000)?;
    let keys = thousands(count as u64);
    let bits = sizing::bits_for(count as f64, 1.0 / one_in);
    let per_key = bits / count as f64;

    let mut exercise = Exercise::new(
        "Size the smallest Bloom filter that meets this target.",
        "Use the usual approximation, with the best number of hash functions. A size within 5% counts.",
    );
    let rate = format!("{}%", Quantity::new(100.0 / one_in, Unit::Percent));
    let one_in = Quantity::new(one_in, Unit::Plain);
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

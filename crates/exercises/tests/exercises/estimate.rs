//! `estimate`, against arithmetic of its own: the right answers, each slip, and the ways to type them.

use crate::kit::{Answers, Sweep, feedback, pose, rows, seeds};
use crate::numbers::check;
use exercises::{Exercise, Instance, Verdict, family};
use std::collections::BTreeSet;

/// How a reader works: what they take for a day, and the one slip that they make, if any. A slip is
/// named by words of the feedback that it must get.
#[derive(Clone, Copy)]
struct Reader {
    day_s: f64,
    slip: &'static str,
}

const EXACT: Reader = Reader { day_s: 86_400.0, slip: "" };
const ROUGH: Reader = Reader { day_s: 100_000.0, slip: "" };

const MEAN: &str = "looks like the mean";
const ONE_COPY: &str = "a single copy";
const BITS: &str = "looks like bits";
const DOWN: &str = "that it is down";
const RATES: &str = "a day’s requests, not|an hour’s|a minute’s|in one hour|one request for each";
const TOTALS: &str = "a single copy|looks like bits|a single day’s|one year’s";
const YEARLY: &str = "used as a share|like minutes|a month’s|like days|a day’s downtime";

/// For each blank of a question, the slips that it must name, between bars.
fn slips(question: &str) -> Vec<String> {
    let peak = format!("{RATES}|{MEAN}");
    let bandwidth = format!("looks like bytes|divided by 8|{MEAN}");
    let blanks: &[&str] = match question {
        "traffic" => &[&format!("{RATES}|looks like the peak"), &peak],
        "bandwidth" => &[&peak, &bandwidth],
        "storage" => &["looks like bits|all copies|a second’s data", TOTALS],
        "service" => &[
            &peak,
            &bandwidth,
            &format!("{TOTALS}|every request were|kept up all day"),
            &format!("100% load|{MEAN}"),
        ],
        "store" => &[
            "a single copy|looks like bits",
            "a single copy|full disks",
            ONE_COPY,
            "a single copy|100% load",
        ],
        "latency" => &[
            "a single round trip|doubled",
            "calls added up|queries run at once",
            "out the network|out what the server",
        ],
        "chain" => &[&format!("weakest|average|{DOWN}"), YEARLY],
        _ => &[
            &format!("{ONE_COPY}|had to be up|divided among|{DOWN}"),
            &format!("{ONE_COPY}|database alone|{DOWN}"),
            YEARLY,
        ],
    };
    blanks.iter().map(|slips| (*slips).to_owned()).collect()
}

/// The numbers of a generated line, with sizes in bytes, times in ms, and percentages as shares.
fn numbers(instance: &Instance, name: &str) -> Vec<f64> {
    let (_, words) = rows(&instance.text).into_iter().find(|row| row.0 == name).unwrap();
    let scale = match *words.last().unwrap() {
        "kB" => 1e3,
        "million" => 1e6,
        "TB" => 1e12,
        word if word.ends_with('%') => 0.01,
        _ => 1.0,
    };
    let digits = words.iter().filter_map(|word| word.replace([',', '%'], "").parse::<f64>().ok());
    digits.map(|number| number * scale).collect()
}

impl Reader {
    /// `right`, unless the reader makes this slip.
    fn unless(self, slip: &str, wrong: f64, right: f64) -> f64 {
        if self.slip == slip { wrong } else { right }
    }

    /// Each blank's number in the unit of its field. An availability is its share of downtime.
    fn work(self, instance: &Instance) -> Vec<f64> {
        let given = |name: &str| numbers(instance, name)[0];
        let copies = || self.unless(ONE_COPY, 1.0, given("copies"));
        let terabytes = |bytes: f64| self.unless(BITS, 8.0, 1.0) * bytes / 1e12;
        let mean = || {
            let seconds = match self.slip {
                "a day’s requests, not" => 1.0,
                "an hour’s" => 24.0,
                "a minute’s" => 24.0 * 60.0,
                "in one hour" => 3_600.0,
                _ => self.day_s,
            };
            given("users") * self.unless("one request for each", 1.0, given("requests")) / seconds
        };
        let peak = || mean() * self.unless(MEAN, 1.0, given("peak"));
        let gigabits = || {
            let bits =
                self.unless("looks like bytes", 1.0, self.unless("divided by 8", 0.125, 8.0));
            peak() * given("reply size") * bits / 1e9
        };
        let daily = |writes: f64| terabytes(given("users") * writes * given("item size"));
        let total = |writes: f64| {
            let days = 365.0 * self.unless("one year’s", 1.0, given("years"));
            daily(writes) * self.unless("a single day’s", 1.0, days) * copies()
        };
        let round_up = |machines: f64| (machines - 1e-6).ceil();
        let servers = |load: f64| {
            round_up(load / given("machine") / self.unless("100% load", 1.0, given("busy")))
        };

        match instance.question.as_str() {
            "traffic" => vec![self.unless("looks like the peak", peak(), mean()), peak()],
            "bandwidth" => vec![peak(), gigabits()],
            "storage" => {
                let day = daily(given("writes")) * self.unless("all copies", copies(), 1.0);
                vec![day / self.unless("a second’s data", self.day_s, 1.0), total(given("writes"))]
            }
            "service" => {
                let writes = self.unless("every request were", given("requests"), given("writes"));
                let stored = total(writes) * self.unless("kept up all day", given("peak"), 1.0);
                vec![peak(), gigabits(), stored, servers(peak())]
            }
            "store" => {
                let bytes = given("users") * given("items") * given("item size") * copies();
                let disks = bytes / given("disk") / self.unless("full disks", 1.0, given("full"));
                let operations = given("load") * copies();
                vec![terabytes(bytes), round_up(disks), operations, servers(operations)]
            }
            "latency" => self.work_on_budget(&given),
            _ => self.work_on_availability(instance),
        }
    }

    fn work_on_budget(self, given: &dyn Fn(&str) -> f64) -> Vec<f64> {
        let trips = self.unless("a single round trip", 1.0, given("round trips"));
        let network = trips * given("round trip") * self.unless("doubled", 2.0, 1.0);
        let server = self.unless("queries run at once", 1.0, given("queries"))
            * given("query time")
            + self.unless("calls added up", given("calls"), 1.0) * given("call time");
        let spent = self.unless("out the network", 0.0, network)
            + self.unless("out what the server", 0.0, server);
        let fits = |more: &u32| spent + f64::from(*more) * given("query time") <= given("budget");
        vec![network, server, (1..).take_while(fits).count() as f64]
    }

    /// Adds the downtimes, where the family multiplies the availabilities.
    fn work_on_availability(self, instance: &Instance) -> Vec<f64> {
        let downs = Vec::from_iter(numbers(instance, "chain").iter().map(|up| 1.0 - up));
        let sum: f64 = downs.iter().sum();
        let mut shares = if instance.question == "chain" {
            let weakest = downs.iter().copied().fold(0.0, f64::max);
            vec![self.unless(
                "weakest",
                weakest,
                self.unless("average", sum / downs.len() as f64, sum),
            )]
        } else {
            let down = 1.0 - numbers(instance, "each copy")[0];
            let copies = numbers(instance, "copies")[0];
            let database = match self.slip {
                ONE_COPY => down,
                "had to be up" => down * copies,
                "divided among" => down / copies,
                _ => libm::pow(down, copies),
            };
            vec![database, database + self.unless("database alone", 0.0, sum)]
        };

        let in_a_year = match self.slip {
            "used as a share" => 876_000.0,
            "like minutes" => 525_600.0,
            "a month’s" => 720.0,
            "like days" => 365.0,
            "a day’s downtime" => 24.0,
            _ => 8_760.0,
        };
        let yearly = shares.last().unwrap() * in_a_year;
        shares.iter_mut().for_each(|share| *share = self.unless(DOWN, 1.0 - *share, *share));
        [shares, vec![yearly]].concat()
    }

    fn answers(self, instance: &Instance, exercise: &Exercise) -> Answers {
        let numbers = self.work(instance).into_iter().enumerate();
        let answer = |(blank, number): (usize, f64)| {
            // The conventions forbid rounding a count of machines down.
            let is_machines = exercise.blanks[blank].label.starts_with("Machines");
            if is_machines { number.to_string() } else { typed(exercise, blank, number) }
        };
        numbers.map(answer).collect()
    }
}

fn is_availability(exercise: &Exercise, blank: usize) -> bool {
    exercise.blanks[blank].label.starts_with("Availability")
}

/// Rounded to two digits, as on an envelope.
fn typed(exercise: &Exercise, blank: usize, number: f64) -> String {
    let rounded = format!("{number:.1e}");
    if is_availability(exercise, blank) {
        return format!("{:.9}%", 100.0 * (1.0 - rounded.parse::<f64>().unwrap()));
    }
    rounded
}

fn generated() -> impl Iterator<Item = (Instance, Exercise)> {
    let make = |level, seed| family("estimate").unwrap().make(level, seed, &[]).unwrap();
    let instances = (1..=3).flat_map(move |level| (0..seeds()).map(move |seed| make(level, seed)));
    instances.map(|instance| (instance.clone(), instance.pose(&[]).unwrap()))
}

#[test]
fn it_agrees_with_a_solver_of_its_own_and_cannot_be_guessed() {
    Sweep {
        family: "estimate",
        solver: |instance, exercise| EXACT.answers(instance, exercise),
        check_run: None,
        misconceptions: &[
            ("the mean will do", |instance, exercise| {
                Reader { slip: MEAN, ..EXACT }.answers(instance, exercise)
            }),
            ("copies don’t count", |instance, exercise| {
                Reader { slip: ONE_COPY, ..EXACT }.answers(instance, exercise)
            }),
        ],
    }
    .run();
}

#[test]
fn a_day_of_100_000_seconds_and_two_digits_are_close_enough() {
    for (instance, exercise) in generated() {
        assert_eq!(
            exercise.check(&ROUGH.answers(&instance, &exercise)),
            Verdict::Right,
            "{exercise}"
        );
    }
}

#[test]
fn every_slip_is_told_apart_from_the_right_answer_and_from_the_other_slips() {
    let mut listed = BTreeSet::new();
    let mut told = BTreeSet::new();
    for (instance, exercise) in generated() {
        for (blank, slips) in slips(&instance.question).iter().enumerate() {
            for slip in slips.split('|') {
                let slip: &'static str = slip.to_owned().leak();
                let case = (instance.question.clone(), blank, slip);
                listed.insert(case.clone());
                for reader in [EXACT, ROUGH] {
                    let wrong = Reader { slip, ..reader }.work(&instance)[blank];
                    // With one year, forgetting the years changes nothing.
                    if slip == "one year’s" && numbers(&instance, "years") == [1.0] {
                        continue;
                    }
                    let says = feedback(&exercise, blank, &typed(&exercise, blank, wrong));
                    let named = Vec::from_iter(slips.split('|').filter(|any| says.contains(any)));
                    assert_eq!(named, [slip], "{wrong}: {says}\n{exercise}");
                    told.insert(case.clone());
                }
            }
        }
    }
    assert_eq!(told, listed);
}

#[test]
fn a_slip_in_the_zeros_is_named_in_every_step() {
    for (instance, exercise) in generated() {
        for (blank, right) in ROUGH.work(&instance).into_iter().enumerate() {
            if is_availability(&exercise, blank) {
                continue;
            }
            for (factor, words) in [
                (1e3, "a thousand times too high"),
                (1e-3, "a thousand times too low"),
                (1e6, "a million times too high"),
                (1e-6, "a million times too low"),
            ] {
                let says = feedback(&exercise, blank, &typed(&exercise, blank, right * factor));
                assert!(says.contains(words), "{blank}, {words}: {says}\n{exercise}");
            }
        }
    }
}

/// 12,000 requests a second, 1.92 Gbit/s, 40 TB, and 48 machines.
fn service() -> Exercise {
    let text = "users: 8.64M\nrequests: 40 a day\npeak: 3x\nreply size: 20 kB\nwrites: 1\n\
        item size: 4228 bytes\nyears: 1\ncopies: 3\nmachine: 500/s\nbusy: 50%";
    pose("estimate", "service", text).unwrap()
}

#[test]
fn a_step_is_right_up_to_its_factor_and_no_further() {
    check(&service(), 0, ["8000|18000", "7900|18100|0", "-12000"]);
    check(&service(), 0, ["12\u{2019}000", "1,20,000", "1,2,000"]);
    assert!(feedback(&service(), 0, "1.2e16").starts_with("That is about a trillion times"));
    assert!(feedback(&service(), 0, "19k").starts_with("That is too high. Divide"));
    assert!(feedback(&service(), 0, "1200").starts_with("That is about ten times too low."));
}

#[test]
fn no_query_beyond_the_budget_is_close_enough() {
    let text = "budget: 500 ms\nround trip: 80 ms\nround trips: 3\nqueries: 6\nquery time: 10 ms\n\
        calls: 4\ncall time: 50 ms";
    let page = pose("estimate", "latency", text).unwrap();
    check(&page, 2, ["15|14", "16|15.5|13", "many"]);
    assert!(feedback(&page, 2, "16").starts_with("That many would take the page over its 500 ms."));
}

#[test]
fn a_store_with_one_machine_too_few_is_wrong() {
    let store = |users: &str| {
        let text = format!(
            "users: {users}\nitems: 50\nitem size: 1 kB\ncopies: 3\ndisk: 4 TB\nfull: 50%\n\
            load: 160,000\nmachine: 25,000\nbusy: 80%"
        );
        pose("estimate", "store", &text).unwrap()
    };
    check(&store("100M"), 1, ["8|9|12", "7.5|7|6|13", "some"]);
    check(&store("100M"), 3, ["24|30|36", "23|16|37", "some"]);
    assert!(feedback(&store("100M"), 3, "23").contains("used to more than 80%"));
}

#[test]
fn a_rounded_peak_may_need_fewer_machines_but_never_more_of_one_than_it_has() {
    check(&service(), 3, ["48|42|40", "39|32", "some"]);

    let text = "users: 86.4M\nrequests: 100\npeak: 1\nreply size: 1 kB\nwrites: 1\nitem size: 1 kB\n\
        years: 1\ncopies: 3\nmachine: 81\nbusy: 100%";
    let flat_out = pose("estimate", "service", text).unwrap();
    assert_eq!(flat_out.key()[3], "1,235");
    check(&flat_out, 3, ["1,235|1.3k", "1,234|1.2k", "some"]);
}

#[test]
fn a_safe_timeout_is_never_rounded_down() {
    let text = "period: 500\nfastest: 10\nslowest: 60\nlosses: 1\ndrift: 10%";
    let drifting = pose("timeouts", "drift", text).unwrap();
    check(&drifting, 1, ["1277.8|1278|1280|1.3 s", "1277|1275|1.2 s", "long"]);
}

#[test]
fn numbers_count_as_people_type_them() {
    let service = service();
    assert_eq!(service.key(), ["12,000", "1.92", "40", "48"]);
    check(
        &service,
        0,
        [
            "12k|12 K|12,000|12 000|12000.|1.2e4|1.2E+4|1.2 x 10^4|1.2×10⁴|10^4|0.012 million|12 thousand|\
             ~12k|about 12k|12k/s|12k rps|12,000 requests per second|12,5k|1e9/1e5|4k × 3 = 12k",
            "12|12.000|1.2 million|12M|12,000k",
            "twelve|12k-15k|4k × 3|12 TB|1 billion a day|12k/min|12%|1,2,3|k|NaN|inf|1e999",
        ],
    );
    check(
        &service,
        1,
        [
            "2|1.9 Gbit/s|2 Gbps|2 gbps|2 Gb/s|2G|1,900 Mbit/s|240 MB/s|240 MBps|0.24 gigabytes a second",
            "2 GB/s|240 Mb/s|2 Mbps|0.24",
            "2 gb/s|2 Gbit/day|2 ms",
        ],
    );
    check(
        &service,
        2,
        [
            "40|40 TB|40tb|40T|40 terabytes|36 TiB|40,000 GB|0.04 PB|4e13 bytes|40k GB|320 Tbit",
            "40 GB|40 PB|40k|40 Tbit",
            "40 TB/s|40 Gbps|40 machines",
        ],
    );
    check(&service, 3, ["48|50 machines|40 servers", "24|48k", "48 TB|48/s|dozens"]);
}

#[test]
fn an_availability_is_judged_by_its_downtime() {
    let chain = pose("estimate", "chain", "chain: 99.9% 99.9% 99.9%").unwrap();
    assert_eq!(chain.key(), ["99.7", "26.3"]);
    check(
        &chain,
        0,
        [
            "99.7%|99.7|99,7\u{a0}%|99,700|0.997|99.6|99.75 percent|2.5 nines",
            "99.9|99.5|99|100|100%|0.3%|3 nines",
            "101|99.7 ms|high",
        ],
    );
    check(&chain, 1, ["26|26 h|1 day|1,600 min|26 hours a year", "26 min|9", "2 h a month|26%"]);
}

#[test]
fn what_cannot_be_read_is_named_with_an_example() {
    let mut answers = service().key();
    answers[1] = "2 gb/s".to_owned();
    let Verdict::Unreadable(step) = service().check(&answers) else { panic!("it was judged") };
    assert_eq!(step.place.blank, 1);
    assert!(step.says.starts_with("“gb/s” is no unit") && step.says.contains("2.5 Gbit/s"));
}

#[test]
fn your_own_text_is_refused_at_the_line_that_is_wrong() {
    let storage =
        |size: &str| format!("users: 1M\nwrites: 2\nitem size: {size}\nyears: 5\ncopies: 3");
    let page = "round trip: 100\nround trips: 3\nbudget: 300\nqueries: 2\nquery time: 5\ncalls: 2\ncall time: 9";
    for (question, text, cause) in [
        ("storage", storage("500"), "give from 1 B to 1 GB, not “500”"),
        ("storage", storage("2M"), "give from 1 B to 1 GB, not “2M”"),
        ("latency", page.to_owned(), "no further query fits"),
        ("redundancy", "chain: 99%\neach copy: 99%\ncopies: 1".to_owned(), "from 2 to 3"),
    ] {
        let error = pose("estimate", question, &text).err().unwrap();
        assert!(error.starts_with("Line 3: ") && error.contains(cause), "{error}");
    }
}

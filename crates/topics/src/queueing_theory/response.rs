//! The response time: a customer's wait and service together, without the time of messages.

use super::law::Law;
use super::meter::Meter;
use super::theory::{Model, Wait};
use engine::check::statistics::Estimate;

/// The time that this share of the served customers did not exceed, in seconds.
pub fn measured_s(meter: &Meter, share: f64) -> Option<Estimate> {
    meter.responses.settled().quantile(share).map(|estimate| estimate.scaled(1e-6))
}

/// The same in theory, where both the wait and the service are exponential.
pub fn predicted_s(model: &Model, share: f64) -> Option<f64> {
    let theory = model.theory().ok()?;
    let Wait::Exponential { waits, rate } = theory.wait else { return None };
    if !theory.is_wait_sure || model.law != Law::Exponential {
        return None;
    }

    let mu = 1.0 / model.service_s;
    let over = |seconds: f64| {
        let service = libm::exp(-mu * seconds);
        // The tail of a sum of two exponentials, which is Erlang's if their rates are equal.
        let both = if (rate - mu).abs() < 1e-6 * mu {
            service * (1.0 + mu * seconds)
        } else {
            (rate * service - mu * libm::exp(-rate * seconds)) / (rate - mu)
        };
        (1.0 - waits) * service + waits * both
    };

    let mut low = 0.0;
    let mut high = 50.0 / rate.min(mu);
    for _ in 0..40 {
        let middle = (low + high) / 2.0;
        if over(middle) > 1.0 - share { low = middle } else { high = middle }
    }
    Some(high)
}

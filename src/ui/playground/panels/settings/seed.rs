//! The control of the seed.

use yew::prelude::*;

/// Seeds that are drawn stay below this, so that they can be read out to somebody.
const SEED_DRAWN_MAX: u64 = 1_000_000;

#[derive(Properties, PartialEq)]
pub struct SeedProps {
    pub seed: u64,
    pub onset: Callback<u64>,
}

/// The seed control. The same seed and the same actions give the same run.
#[component]
pub fn Seed(props: &SeedProps) -> Html {
    let wrong = use_state(|| false);
    let onchange = {
        let wrong = wrong.clone();
        let onset = props.onset.clone();
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<web_sys::HtmlInputElement>().value();
            let seed = text.trim().parse::<u64>();
            wrong.set(seed.is_err());
            if let Ok(seed) = seed {
                onset.emit(seed);
            }
        })
    };
    let draw = {
        let wrong = wrong.clone();
        props.onset.reform(move |_: MouseEvent| {
            wrong.set(false);
            // The only use of real randomness. If it is unavailable, any seed will do.
            getrandom::u64().unwrap_or_default() % SEED_DRAWN_MAX
        })
    };
    html! {
        <>
            <label class="label" for="seed">{ "Seed" }</label>
            <div class="share-row">
                <input class="field" id="seed" inputmode="numeric" autocomplete="off" value={props.seed.to_string()} aria-invalid={wrong.then_some("true")} {onchange}/>
                <button class="btn" type="button" onclick={draw}>{ "New seed" }</button>
            </div>
            if *wrong {
                <p class="notice" data-tone="bad" role="alert">{ "A seed is a whole number, 0 or greater, with at most 19 digits." }</p>
            }
        </>
    }
}

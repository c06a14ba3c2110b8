//! What the stage shows of a store with regions or customers, in place of the algorithm's own drawings.

use crate::sim::account::Fare;
use crate::sim::scene::{Headline, Places, Plan, Scene, Staging};
use crate::sim::{Algorithm, NodeId, Params, World, placed};

/// `None` without regions and customers.
pub(in crate::sim) fn staging(
    algorithm: &dyn Algorithm,
    nodes: u16,
    params: &Params,
) -> Option<Staging> {
    let has_customers = params.customers().is_some();
    // Customers take the place of the algorithm's clients.
    let shown = if has_customers { placed(algorithm, nodes) } else { nodes };
    let groups = match params.regions() {
        Some(regions) => {
            (0..regions.all.len()).map(|region| regions.members(region, shown).collect()).collect()
        }
        None if has_customers => (0..shown).map(|node| vec![NodeId(node)]).collect(),
        None => return None,
    };
    let places = Places { groups, are_regions: params.regions().is_some(), has_customers };
    Some(Staging::default().plan(Plan::Places(places)).has_headline(has_customers))
}

/// `None` without regions and customers.
pub(in crate::sim) fn scene(world: &World) -> Option<Scene> {
    world.params().has_places().then(|| Scene { headline: headline(world), ..Scene::default() })
}

fn headline(world: &World) -> Option<Headline> {
    let services = world.account_of_customers()?.services();
    let count = |is_it: fn(Fare) -> bool| {
        services.iter().filter(|service| is_it(service.fare(world.now_us()))).count()
    };
    let all = services.len();
    let noun = if world.params().regions().is_some() { "region" } else { "customer" };

    let wronged = count(|fare| matches!(fare, Fare::Wronged(_)));
    let served = all - count(|fare| matches!(fare, Fare::Failing(..)));
    Some(match (wronged, served) {
        (1.., _) => Headline::harm(format!("{wronged} of {all} {noun}s got a wrong answer")),
        _ if count(|fare| fare == Fare::New) == all => Headline::calm("Customers begin to ask"),
        (_, 0) => Headline::harm(format!("No {noun} is fully served")),
        _ if served == all => Headline::calm(format!("Every {noun} is served")),
        (_, 1) => Headline::harm(format!("1 of {all} {noun}s is served")),
        _ => Headline::harm(format!("{served} of {all} {noun}s are served")),
    })
}

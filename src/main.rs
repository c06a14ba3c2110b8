//! The program of every page with a playground or with demonstrations, and of their workers. Empty on
//! native targets.
//!
//! The program is compiled once. Code and data reachable only from a `#[wasm_split]` function move
//! into a separate file (`crates/site/src/splitter`). All split points are declared here, and
//! `crates/site/src/pages/loading.rs` says which pages load them.

#[cfg(target_arch = "wasm32")]
mod program {
    use ::judge::format::encoding::{self, Decoder};
    use faultline::sim::ExhibitKind;
    use faultline::topics;
    use faultline::ui::browser::{readers, worker};
    use faultline::ui::pages::start::{Entrance, Parts, TopicPart};
    use faultline::ui::pages::{checklist, demos, designs, exercises, puzzle, teach, workbench};
    use faultline::ui::pictures::diagram::{PAINTER, Painter};
    use faultline::ui::pictures::exhibits::{Drawer, Drawers, KINDS};
    use faultline::ui::pictures::stage::popover::{self, Menus};
    use faultline::ui::pictures::{customers, history};
    use faultline::ui::playground::panels::exports::{self, Exports};
    use faultline::ui::playground::panels::tools::{self, Tools};
    use faultline::ui::playground::transport::slide;
    use faultline::ui::playground::{guides, story};
    use faultline::ui::widgets::on_demand::{Loader, Loading};
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    type Loaded<T> = Result<T, SplitLoaderError>;

    /// The loader for each separately loaded part.
    pub static PARTS: Parts = Parts {
        topic: |number| topic(number),
        drawers: || Box::pin(drawers()),
        demos: || Box::pin(async { demos().await.ok() }),
        diagram: || Box::pin(async { diagram().await.ok() }),
        tools: || Box::pin(async { tools().await.ok() }),
        exports: || Box::pin(async { exports().await.ok() }),
        moves: || Box::pin(async { moves().await.ok() }),
        menus: || Box::pin(async { menus().await.ok() }),
        guides: || Box::pin(async { guides().await.ok() }),
        customers: || Box::pin(async { customers().await.ok() }),
        story: || Box::pin(async { story().await.ok() }),
        worker: || Box::pin(async { worker().await.ok() }),
        judge: || Box::pin(async { judge().await.ok() }),
        decoder: || Box::pin(async { decoder().await.ok() }),
        intake: || Box::pin(async { intake().await.ok() }),
        workbench: || Box::pin(async { workbench().await.ok() }),
        puzzle: || Box::pin(async { puzzle().await.ok() }),
        designs: || Box::pin(async { designs().await.ok() }),
        checker: || Box::pin(async { checker().await.ok() }),
        checklist: || Box::pin(async { checklist().await.ok() }),
        teach: || Box::pin(async { teach().await.ok() }),
        exercises: || Box::pin(async { exercises().await.ok() }),
    };

    #[wasm_split(demos, fallible)]
    fn demos() -> Loaded<&'static demos::Table> {
        Ok(&demos::TABLE)
    }

    #[wasm_split(diagram, fallible)]
    fn diagram() -> Loaded<&'static Painter> {
        Ok(&PAINTER)
    }

    #[wasm_split(tools, fallible)]
    fn tools() -> Loaded<&'static Tools> {
        Ok(&tools::TABLE)
    }

    #[wasm_split(exports, fallible)]
    fn exports() -> Loaded<&'static Exports> {
        Ok(&exports::TABLE)
    }

    #[wasm_split(moves, fallible)]
    fn moves() -> Loaded<&'static slide::Table> {
        Ok(&slide::TABLE)
    }

    #[wasm_split(menus, fallible)]
    fn menus() -> Loaded<&'static Menus> {
        Ok(&popover::TABLE)
    }

    #[wasm_split(guides, fallible)]
    fn guides() -> Loaded<&'static guides::Guides> {
        Ok(&guides::TABLE)
    }

    #[wasm_split(customers, fallible)]
    fn customers() -> Loaded<&'static customers::Table> {
        Ok(&customers::TABLE)
    }

    #[wasm_split(story, fallible)]
    fn story() -> Loaded<&'static story::Table> {
        Ok(&story::TABLE)
    }

    #[wasm_split(worker, fallible)]
    fn worker() -> Loaded<Entrance> {
        Ok(worker::serve)
    }

    #[wasm_split(judge, fallible)]
    fn judge() -> Loaded<&'static history::Table> {
        Ok(&history::TABLE)
    }

    #[wasm_split(decoder, fallible)]
    fn decoder() -> Loaded<Decoder> {
        Ok(encoding::decode)
    }

    #[wasm_split(intake, fallible)]
    fn intake() -> Loaded<&'static readers::Intake> {
        Ok(&readers::TABLE)
    }

    #[wasm_split(workbench, fallible)]
    fn workbench() -> Loaded<&'static workbench::Table> {
        Ok(&workbench::TABLE)
    }

    #[wasm_split(puzzle, fallible)]
    fn puzzle() -> Loaded<&'static puzzle::Table> {
        Ok(&puzzle::TABLE)
    }

    #[wasm_split(designs, fallible)]
    fn designs() -> Loaded<designs::Mount> {
        Ok(designs::page::mount)
    }

    #[wasm_split(checker, fallible)]
    fn checker() -> Loaded<&'static designs::Checker> {
        Ok(&designs::CHECKER)
    }

    #[wasm_split(checklist, fallible)]
    fn checklist() -> Loaded<Loader<()>> {
        Ok(|| Box::pin(checklist::mount()))
    }

    #[wasm_split(teach, fallible)]
    fn teach() -> Loaded<&'static teach::Table> {
        Ok(&teach::TABLE)
    }

    #[wasm_split(exercises, fallible)]
    fn exercises() -> Loaded<&'static exercises::Table> {
        Ok(&exercises::TABLE)
    }

    macro_rules! files {
        ($($number:literal $file:ident $module:ident;)*) => {
            $(
                #[wasm_split($file, fallible)]
                fn $file() -> Loaded<&'static TopicPart> {
                    static PART: TopicPart = TopicPart::of(topics::$module::TOPIC);
                    PART.drawings.install();
                    Ok(&PART)
                }
            )*
            fn topic(number: u8) -> Loading<&'static TopicPart> {
                match number {
                    $($number => Box::pin(async { $file().await.ok() }),)*
                    _ => Box::pin(async { None }),
                }
            }
        };
    }

    topics::catalogue!(files);

    macro_rules! drawers {
        ($($file:ident $kind:ident;)*) => {
            $(
                #[wasm_split($file, fallible)]
                fn $file() -> Loaded<&'static Drawer> {
                    // Only the form that imports a log needs regular expressions.
                    if const { matches!(ExhibitKind::$kind, ExhibitKind::Import) } {
                        topics::vector_clocks::shiviz::enable_patterns();
                    }
                    Ok(&const { Drawer::of(ExhibitKind::$kind) })
                }
            )*
            fn drawer(kind: ExhibitKind) -> Loading<&'static Drawer> {
                match kind {
                    $(ExhibitKind::$kind => Box::pin(async { $file().await.ok() }),)*
                }
            }
        };
    }

    async fn drawers() -> Option<&'static Drawers> {
        let mut drawers = Vec::new();
        for kind in KINDS.get() {
            drawers.push(*drawer(*kind).await?);
        }
        Some(Drawers::keep(drawers))
    }

    drawers! {
        drawer_ledger Ledger;
        drawer_intervals Intervals;
        drawer_tree Tree;
        drawer_series Series;
        drawer_cells Cells;
        drawer_history History;
        drawer_ring Ring;
        drawer_documents Documents;
        drawer_machine Machine;
        drawer_import Import;
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {
    faultline::ui::pages::start::start(&program::PARTS);
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!("Faultline is a web site. To build it and get its address, run: cargo xtask serve");
}

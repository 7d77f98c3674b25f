//! Computes the built-in safety map and writes it to `src/map/default.txt`:
//! `cargo run --profile native -p highwater-explorer --example map`.

use highwater_explorer::map::{CellSearch, MapBounds, MapCell, MapPlace, print};

fn main() -> std::io::Result<()> {
    let cells: Vec<MapCell> = MapBounds::DEFAULT.places().into_iter().map(compute).collect();
    std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/src/map/default.txt"), print(&cells))
}

fn compute(place: MapPlace) -> MapCell {
    let mut search = CellSearch::new(place, MapBounds::DEFAULT);
    loop {
        if let Some(cell) = search.run(50_000) {
            return cell;
        }
    }
}

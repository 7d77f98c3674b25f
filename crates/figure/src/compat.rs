//! Released functions that the product no longer uses.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_scene::sketch::Sketch;
use highwater_scene::sketch::travel::Flight;
use highwater_scene::svg;

use crate::take::Take;

impl Take {
    /// A picture as SVG that takes its style from where it is put.
    #[deprecated(note = "use `Figure::picture`")]
    #[must_use]
    pub fn svg(sketch: &Sketch<'_>, ways: &[Flight], style: &str) -> String {
        let picture = sketch.draw();
        let shapes: Vec<_> = ways.iter().map(|way| way.shape.clone()).collect();
        svg::write(&picture, &shapes, svg::PictureHead { title: &sketch.describe(), style })
    }
}

//! The dimensions of a picture file.

use highwater_diagram::sketch::PictureSize;
use highwater_messages::Lang;

use crate::Figure;

/// The width that a picture file is laid out for.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Layout {
    /// 768 px.
    Wide,
    /// 360 px, the column of a blog on a phone.
    Narrow,
}

impl Layout {
    #[must_use]
    pub fn narrow_if(is_narrow: bool) -> Layout {
        if is_narrow { Layout::Narrow } else { Layout::Wide }
    }
}

pub(super) struct Geometry {
    /// The diagram, which is as wide as the file.
    pub(super) picture: PictureSize,
    pub(super) picture_y: i32,
    pub(super) title_width: i32,
    /// The baseline of the side's name: beside the title, or below it.
    pub(super) side_y: i32,
    /// A file is higher only if a caption needs it.
    pub(super) least_height: i32,
}

impl Geometry {
    pub(super) fn of(figure: &Figure, layout: Layout) -> Geometry {
        if layout == Layout::Wide {
            let picture = enlarged(figure, PictureSize { width: 768, height: 258 });
            return Geometry {
                picture,
                picture_y: 46,
                title_width: picture.width - 150,
                side_y: 30,
                least_height: 430,
            };
        }
        let height = if figure.comparison().is_some() { 456 } else { 340 };
        let picture = enlarged(figure, PictureSize { width: 360, height });
        Geometry {
            picture,
            picture_y: 56,
            title_width: picture.width - 36,
            side_y: 49,
            least_height: 480,
        }
    }
}

/// A file can't scroll, so its picture is as high as two runs or the added details need in any scene.
fn enlarged(figure: &Figure, room: PictureSize) -> PictureSize {
    let Some(take) = figure.take() else { return room };
    let heights = (0..take.scenes().len()).map(|scene| match figure.comparison() {
        Some(runs) => runs.height(scene, room),
        None if !figure.model().adds_to_picture() => room.height,
        None => take.diagram(&take.snapshot(scene, usize::MAX), room, Lang::En).height(),
    });
    PictureSize { height: heights.fold(room.height, i32::max), ..room }
}

//! Draws the SVG files of [`highwater_figure::Film`] as PNG and animated GIF, with resvg.
//!
//! This crate is internal to Highwater.
//!
//! Text is set in the bundled Pretendard, which covers Korean and English. The crate writes no files.

mod fonts;
mod gif_writer;
mod palette;

pub use fonts::Fonts;

use highwater_figure::Frame;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree};

use gif_writer::GifWriter;

/// The greatest width and height of a picture, in pixels.
const MAX_SIDE: u32 = 8192;

/// Why a picture can't be drawn.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum RasterError {
    /// A character would be drawn as an empty box.
    #[error("no font can draw `{character}` (U+{:04X}) in \"{text}\"; install a font that has it, or remove it", u32::from(*character))]
    MissingGlyph {
        /// The first such character.
        character: char,
        /// The line that has it.
        text: String,
    },
    /// The width or height is out of range.
    #[error("the picture would have {0} × {1} pixels, and a side can have 1 to {MAX_SIDE}")]
    Size(u32, u32),
    /// The animation is empty, or begins with an overlay.
    #[error("there is no picture to draw")]
    NoPicture,
    /// The SVG parser or an encoder failed.
    #[error("the picture can't be encoded: {0}")]
    Codec(Box<dyn std::error::Error + Send + Sync>),
}

impl RasterError {
    fn codec(error: impl std::error::Error + Send + Sync + 'static) -> Self {
        Self::Codec(Box::new(error))
    }
}

/// Draws pictures at one scale.
pub struct Rasterizer {
    fonts: FontdbResolver,
    scale: u8,
}

impl Rasterizer {
    /// `scale` is the number of pixels per unit of the SVG.
    #[must_use]
    pub fn new(fonts: Fonts, scale: u8) -> Self {
        Self { fonts: FontdbResolver::new(move || fonts.load()), scale }
    }

    /// A picture as a PNG file.
    ///
    /// # Errors
    /// See [`RasterError`].
    pub fn png(&self, svg: &str) -> Result<Vec<u8>, RasterError> {
        self.draw(svg, None)?.encode_png().map_err(RasterError::codec)
    }

    /// An animation as a GIF file that loops. `progress` gets the number of finished frames.
    ///
    /// # Errors
    /// See [`RasterError`].
    pub fn gif(
        &self,
        frames: &[Frame],
        mut progress: impl FnMut(usize),
    ) -> Result<Vec<u8>, RasterError> {
        let first = frames.first().filter(|frame| !frame.overlay).ok_or(RasterError::NoPicture)?;
        let mut background = self.draw(&first.svg, None)?;
        let mut writer = GifWriter::new(&background).map_err(RasterError::codec)?;
        for (frame, done) in frames.iter().zip(1..) {
            let picture = self.draw(&frame.svg, Some(&background))?;
            if !frame.overlay {
                background.clone_from(&picture);
            }
            writer.add(picture, frame.duration_ms).map_err(RasterError::codec)?;
            progress(done);
        }
        writer.finish().map_err(RasterError::codec)
    }

    fn draw(&self, svg: &str, background: Option<&Pixmap>) -> Result<Pixmap, RasterError> {
        let options = Options { style_sheet: Some(fonts::STYLE.to_owned()), ..Options::default() };
        let resolvers = Resolvers { font: &self.fonts, ..Resolvers::default() };
        let tree = Tree::from_str(svg, &options, &resolvers).map_err(RasterError::codec)?;
        fonts::check_glyphs(tree.root())?;
        let mut pixmap = background.cloned().map_or_else(|| self.empty_pixmap(&tree), Ok)?;
        let scale = f32::from(self.scale);
        resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixmap.as_mut());
        Ok(pixmap)
    }

    fn empty_pixmap(&self, tree: &Tree) -> Result<Pixmap, RasterError> {
        let size = tree.size().to_int_size();
        let [width, height] =
            [size.width(), size.height()].map(|side| side.saturating_mul(self.scale.into()));
        let pixmap = if width.max(height) <= MAX_SIDE { Pixmap::new(width, height) } else { None };
        pixmap.ok_or(RasterError::Size(width, height))
    }
}

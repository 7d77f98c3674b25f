//! PNG and GIF files, decoded again. No test uses the system's fonts.

use std::collections::BTreeSet;

use highwater_figure::{Figure, Film, Palette, STYLE};
use highwater_messages::{Lang, pack};
use highwater_raster::{Fonts, RasterError, Rasterizer};
use highwater_scenario::Settings;
use highwater_scenario::library;
use resvg::tiny_skia::Pixmap;

fn figure(caption: &str) -> Figure {
    let text = format!(
        "scenario mine\ncluster brokers=1 generation=elr\ntopic t rf=1\nsay ko \"시작\"\nproduce m1\nuntil acked m1\nsay ko \"{caption}\"\n"
    );
    Figure::parse(&text, Settings::default()).unwrap()
}

fn film(figure: &Figure, theme: Palette) -> Film<'_> {
    Film { figure, lang: Lang::Ko, theme, style: STYLE }
}

fn draw(svg: &str) -> Result<Pixmap, RasterError> {
    Rasterizer::new(Fonts::Bundled, 1).png(svg).map(|png| Pixmap::decode_png(&png).unwrap())
}

fn last_scene(caption: &str, theme: Palette) -> Result<Pixmap, RasterError> {
    draw(&film(&figure(caption), theme).still(1).unwrap())
}

#[test]
fn themes_have_their_colours_without_css() {
    let (white, dark) = ([255; 4], [0x1a, 0x1d, 0x21, 255]);
    for (theme, paper) in [(Palette::Light, white), (Palette::Auto, white), (Palette::Dark, dark)] {
        let picture = last_scene("끝", theme).unwrap();
        let count =
            |colour| picture.data().as_chunks::<4>().0.iter().filter(|it| **it == colour).count();
        assert!(count(paper) > 200_000, "{theme:?}");
        // A committed record of epoch 0.
        assert!(count([0, 0x72, 0xb2, 255]) > 200, "{theme:?}");
    }
}

#[test]
fn an_animated_svg_shows_its_last_scene_without_css() {
    let animated = draw(&film(&figure("끝"), Palette::Dark).playing()).unwrap();
    assert!(animated == last_scene("끝", Palette::Dark).unwrap());
}

#[test]
fn hangul_is_drawn_whether_composed_or_not() {
    let [composed, decomposed, other] = ["한", "\u{1112}\u{1161}\u{11ab}", "똠"]
        .map(|text| last_scene(text, Palette::Light).unwrap());
    assert!(composed == decomposed && composed != other);
}

#[test]
fn a_missing_character_is_named_with_its_line() {
    let error = last_scene("<b> & 🔥", Palette::Light).unwrap_err().to_string();
    assert!(error.contains("`🔥` (U+1F525) in \"<b> & 🔥\""), "{error}");
}

/// The site's cards use the same font and have no fallback.
#[test]
fn the_font_covers_the_library_and_the_catalogs() {
    let mut text: String = library::slugs().filter_map(library::text).collect();
    text.extend(Lang::ALL.map(pack::catalog));
    let characters: BTreeSet<_> =
        text.chars().chain(['⚠', '…']).filter(|c| !c.is_ascii()).collect();
    let text = String::from_iter(characters);
    draw(&format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1"><text>{text}</text></svg>"#
    ))
    .unwrap();
}

#[test]
fn a_long_caption_makes_the_picture_higher() {
    for caption in ["가나다라 ".repeat(60), "リーダー".repeat(60), "abcd".repeat(110)] {
        assert!(last_scene(&caption, Palette::Light).unwrap().height() > 450, "{caption}");
    }
}

#[test]
fn a_gif_keeps_its_timing_and_leaves_no_trails() {
    let frames = film(&figure("끝"), Palette::Light).frames().unwrap();
    let mut done = 0;
    let bytes = Rasterizer::new(Fonts::Bundled, 1).gif(&frames, |count| done = count).unwrap();
    assert_eq!(done, frames.len());

    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let mut decoder = options.read_info(&bytes[..]).unwrap();
    let mut screen = vec![[0; 4]; 768 * 430];
    let mut moves = 0;
    for expected in &frames {
        let frame = decoder.read_next_frame().unwrap().unwrap();
        assert!((u32::from(frame.delay) * 10).abs_diff(expected.duration_ms) < 10);
        let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
        moves += usize::from(expected.overlay && (20..400).contains(&width));
        for (at, pixel) in frame.buffer.as_chunks::<4>().0.iter().enumerate() {
            if pixel[3] != 0 {
                screen[(top + at / width) * 768 + left + at % width] = *pixel;
            }
        }
    }
    assert!(moves > 10, "{moves}");
    let last = draw(&frames.last().unwrap().svg).unwrap();
    for (shown, drawn) in screen.iter().zip(last.data().as_chunks::<4>().0) {
        let tolerance = if *drawn == [255; 4] { 0 } else { 48 };
        assert!(
            shown.iter().zip(drawn).all(|(a, b)| a.abs_diff(*b) <= tolerance),
            "{shown:?} for {drawn:?}"
        );
    }
}

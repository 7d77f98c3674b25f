//! A crashed producer in the picture.

use highwater_figure::{Figure, Film, Palette, STYLE};
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::library;

#[test]
fn the_producer_is_shown_as_down_until_it_restarts() {
    let figure =
        Figure::parse(&library::text("open-transaction").unwrap(), Settings::NONE).unwrap();
    let film = Film { figure: &figure, lang: Lang::En, theme: Palette::Light, style: STYLE };
    let scenes = (0..=6).filter_map(|scene| film.still(scene));
    let is_down: Vec<bool> = scenes.map(|svg| svg.to_lowercase().contains(">down<")).collect();
    assert_eq!(is_down, [false, false, false, true, true, false]);
    // The leader has an LSO in every scene. The consumer names it only while it waits there.
    assert_eq!(film.still(3).unwrap().matches("LSO 1<").count(), 2);
    let after_abort = film.still(4).unwrap();
    assert!(
        after_abort.contains(">LSO 4<")
            && !after_abort.contains("LSO 1")
            && !after_abort.contains("at LSO")
    );
}

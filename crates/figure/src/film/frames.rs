//! A figure as a sequence of still pictures, for formats such as GIF. The timing is that of the animated SVG.

use std::fmt::{self, Write};

use highwater_diagram::sketch::travel::Flight;

use super::{FilmWriter, TRAVEL_MS, root};
use crate::presentation::StyleSheet;

/// The most animation steps that [`FilmWriter::frames`] accepts.
const MAX_STEPS: usize = 200;

/// The number of frames in which a message travels.
const FLIGHT_FRAMES: i32 = 16;

/// One picture of an animation. All frames of an animation have the same size.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Frame {
    /// An SVG file that needs no CSS.
    pub svg: String,
    /// How long it is shown.
    pub duration_ms: u32,
    /// Whether it has only the messages in flight, to be drawn over the last frame that is not an overlay.
    pub overlay: bool,
}

/// The scenario is too long to be drawn frame by frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TooManySteps {
    /// The number of animation steps that it has.
    pub steps: usize,
    /// The most that it may have.
    pub limit: usize,
}

impl fmt::Display for TooManySteps {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the scenario has {} animation steps, and a GIF can have {}",
            self.steps, self.limit
        )
    }
}

impl std::error::Error for TooManySteps {}

impl FilmWriter<'_> {
    /// All scenes as frames. The automatic theme is drawn light.
    ///
    /// # Errors
    /// The scenario has more than 200 animation steps. Nothing is drawn in that case.
    pub fn frames(&self) -> Result<Vec<Frame>, TooManySteps> {
        let Some(take) = self.figure.take() else { return Ok(Vec::new()) };
        let steps = (0..self.scene_count(take)).map(|scene| self.figure.beat_count(scene)).sum();
        if steps > MAX_STEPS {
            return Err(TooManySteps { steps, limit: MAX_STEPS });
        }
        let css = self.css();
        let style = StyleSheet::parse(&css);
        let height = self.height(take, 0..self.scene_count(take));
        // A GIF has no partial transparency for rounded corners.
        let head = root(self.geometry.picture.width, height) + &self.background(height, 0);
        let mut frames = Vec::new();
        for step in self.steps(take) {
            let mut still = head.clone();
            self.picture(&mut still, take, step.scene, step.beat);
            self.text(&mut still, take, step.caption);
            frames.push(Frame {
                svg: style.apply(&(still + "</svg>")),
                duration_ms: step.duration_ms,
                overlay: false,
            });
            let flights = self.flights(take, &step);
            if !flights.is_empty() {
                frames.extend((1..=FLIGHT_FRAMES).map(|number| Frame {
                    svg: style.apply(&overlay(self, &flights, number, height)),
                    duration_ms: TRAVEL_MS / FLIGHT_FRAMES as u32,
                    overlay: true,
                }));
            }
        }
        Ok(frames)
    }
}

fn overlay(film: &FilmWriter<'_>, flights: &[Flight], number: i32, height: i32) -> String {
    // Smoothstep, 3t² − 2t³, is close to CSS's ease-in-out.
    let eased = |distance: i32| {
        distance * number.pow(2) * (3 * FLIGHT_FRAMES - 2 * number) / FLIGHT_FRAMES.pow(3)
    };
    let mut out = root(film.geometry.picture.width, height);
    let arrows = String::from_iter(flights.iter().map(|flight| film.element(&flight.arrow)));
    let _ = write!(out, r#"<g transform="translate(0 {})">{arrows}</g>"#, film.geometry.picture_y);
    for Flight { shape, by, .. } in flights {
        let (x, y) = (eased(by.0), film.geometry.picture_y + eased(by.1));
        let _ = write!(out, r#"<g transform="translate({x} {y})">{}</g>"#, film.element(shape));
    }
    out + "</svg>"
}

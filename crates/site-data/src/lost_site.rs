//! The numbers of Learn's chapter "A site is lost", from the runs of its two figures.

use std::error::Error;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_messages::Lang;
use highwater_messages::outcome::duration;
use highwater_scenario::{Settings, Timeline, library};
use serde_json::{Value, json};

pub(crate) fn columns(lang: Lang) -> Result<Value, Box<dyn Error>> {
    Ok(
        json!({ "stretched": column("site-lost-stretched", lang)?, "mirrored": column("site-lost-mirrored", lang)? }),
    )
}

fn column(slug: &str, lang: Lang) -> Result<Value, Box<dyn Error>> {
    let run = Timeline::run(Rc::new(library::scenario(slug).ok_or(slug)?), Settings::NONE)?;
    let Assessment { outcome, first_ack, .. } = Assessment::of(&run);
    let first_ack = first_ack.ok_or(slug)?;
    Ok(
        json!({ "ackMs": first_ack, "lost": outcome.lost, "outage": duration(lang, outcome.without_writes) }),
    )
}

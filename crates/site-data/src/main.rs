//! Computes the site's data and pictures: `highwater-site-data FOLDER`.
//!
//! `web/tooling/build` writes the pages from `data`. `card` is Learn's table of settings, `listing` the library for other
//! programs, and `played` compares recordings of real clusters with the engine.
//! It plays scenarios but decides nothing about them.

mod card;
mod data;
mod exports;
mod library;
mod listing;
mod lost_site;
mod myths;
mod opening;
mod played;
mod scenarios;
mod search;

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    let folder = PathBuf::from(env::args_os().nth(1).ok_or("name the folder of the built page")?);
    fs::create_dir_all(&folder)?;
    data::write(&folder)?;
    exports::write(&folder)?;
    listing::write(&folder)?;
    opening::write(&folder)?;
    Ok(())
}

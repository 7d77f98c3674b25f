//! Writes what the built page has for other pages: `highwater-site [FOLDER]`, by default the folder that trunk
//! is building into.
//!
//! The scripts get their texts from `data`, and each scenario has a page of its own in each language, with
//! pictures for those who run no script (`pages`). The story (`story`) ends with a table of settings (`card`).
//! `library` and `myths` are pages of their own. `listing` is the library as data, and `search` its entries for the search.
//! `played` compares recordings of real clusters with the engine.
//! It plays scenarios but decides nothing about them.

mod card;
mod data;
mod exports;
mod layout;
mod library;
mod listing;
mod myths;
mod pages;
mod played;
mod rescue;
mod search;
mod story;

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    let folder = env::args_os().nth(1).or_else(|| env::var_os("TRUNK_STAGING_DIR"));
    let folder = PathBuf::from(folder.ok_or("name the folder of the built page")?);
    fs::create_dir_all(&folder)?;
    data::write(&folder)?;
    exports::write(&folder)?;
    played::write(&folder)?;
    pages::write(&folder)?;
    story::write(&folder)?;
    library::write(&folder)?;
    myths::write(&folder)?;
    listing::write(&folder)?;
    Ok(())
}

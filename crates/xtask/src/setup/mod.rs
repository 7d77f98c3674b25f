//! Finding out what this machine lacks, and installing it.
//!
//! What is there already is never installed again, and nothing is installed that the task at hand
//! does not need. Trunk goes to a folder that all clones share; Node packages stay in the
//! clone; only browsers are installed for the whole machine, by its package manager.

mod browser;
mod node;
mod prebuilt;
mod rust;

use std::fs::{self, File};
use std::path::Path;

use anyhow::{Context, Result};

use crate::child::Programs;
use crate::places::Places;
use crate::progress;

pub(crate) use browser::Browser;
pub(crate) use rust::WASM_TARGET;

/// Something a task can't do without.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    /// The standard library for WebAssembly.
    WasmTarget,
    /// The development server, which builds the site again after each edit.
    Trunk,
    /// esbuild, wasm-opt, and what the browser tests import.
    NodeTools,
    /// Chromium, and a font with Korean letters.
    Browser,
    /// Firefox and WebKitGTK. They are large, so they are installed only on request.
    OtherBrowsers,
}

impl Need {
    /// What building the site and testing it need.
    pub(crate) const FOR_TESTS: &[Need] = &[Need::WasmTarget, Need::NodeTools, Need::Browser];
}

/// A machine on which what was asked for is in place.
pub(crate) struct Ready {
    pub(crate) programs: Programs,
    /// Present when [`Need::Browser`] was asked for.
    pub(crate) browser: Option<Browser>,
}

/// Puts `needs` in place.
pub(crate) fn ensure(places: &Places, needs: &[Need]) -> Result<Ready> {
    let programs = Programs::new(places)?;
    // What comes from the network in seconds goes first: a machine that lacks Node or a package
    // manager hears of it before it has compiled for minutes.
    if needs.contains(&Need::NodeTools) {
        node::ensure(places, &programs)?;
    }
    let browser =
        if needs.contains(&Need::Browser) { Some(browser::ensure(&programs)?) } else { None };
    if needs.contains(&Need::OtherBrowsers) {
        browser::ensure_others(&programs)?;
    }
    if needs.contains(&Need::WasmTarget) {
        rust::ensure_wasm_target(&programs)?;
    }
    if needs.contains(&Need::Trunk) {
        ensure_trunk(places, &programs)?;
    }
    // A native wasm-opt is faster than the Node package, which is compiled to WebAssembly.
    let installed = Programs::preferring_installed(places)?;
    let is_usable =
        needs.contains(&Need::WasmTarget) && node::has_pinned_wasm_opt(places, &installed);
    let programs = if is_usable { installed } else { programs };
    Ok(Ready { programs, browser })
}

fn ensure_trunk(places: &Places, programs: &Programs) -> Result<()> {
    if rust::has_trunk(programs) {
        return Ok(());
    }
    let _alone = lock(&places.tools)?;
    // Another clone may have installed it while this one waited for the lock.
    if !rust::has_trunk(programs)
        && let Err(failure) = prebuilt::install(places, programs)
    {
        progress::note(&format!("trunk: {failure:#}; compiling it instead"));
    }
    // This also catches a downloaded binary that does not run on this system.
    if rust::has_trunk(programs) { Ok(()) } else { rust::compile_trunk(places, programs) }
}

/// Keeps two set-ups from working in the same tool folder until the file is dropped.
fn lock(tools: &Path) -> Result<File> {
    let during = || format!("prepare the tool folder {}", tools.display());
    fs::create_dir_all(tools).context(during())?;
    let file = File::create(tools.join("set-up.lock")).context(during())?;
    if file.try_lock().is_err() {
        progress::note("another set-up works in the same tool folder: waiting for it");
        file.lock().context(during())?;
    }
    Ok(file)
}

//! Builds the site: the modules and the generated data, and then the pages.

use std::path::Path;
use std::process::Command;
use std::{env, fs, thread};

use anyhow::{Context, Result};

use crate::child::{self, Programs};
use crate::modules::{self, Profile};
use crate::places::Places;
use crate::progress;
use crate::setup::{self, Need};

/// What building the site needs.
pub(crate) const NEEDS: &[Need] = &[Need::WasmTarget, Need::NodeTools];

/// The variable from which `web/tooling/build` reads the site's address.
const BASE_URL: &str = "HIGHWATER_SITE";

/// Builds the release site into `dist`. The base URL takes precedence over the environment's. `variables` are for
/// `web/tooling/build`.
pub(crate) fn build(
    places: &Places,
    base_url: Option<&str>,
    variables: &[(&str, &str)],
) -> Result<()> {
    let programs = &setup::ensure(places, NEEDS)?.programs;
    let base_url = base_url.map(Into::into).or_else(|| env::var_os(BASE_URL)).unwrap_or_default();
    if !base_url.is_empty() {
        child::run(tool(places, programs, "check-base-url").env(BASE_URL, &base_url))?;
    }
    let dist = places.dist();
    progress::step(&format!("the release site into {}/", places.relative(&dist).display()));
    // A build that fails leaves the former site in place.
    let staging = dist.with_extension("part");
    remove_folder(&staging)?;
    write_inputs(places, programs, Profile::Release, &staging)?;
    let template = places.node().join("index.html");
    fs::copy(template, staging.join("index.html")).context("copy web/index.html")?;
    let mut pages = script(places, programs, "main", Profile::Release, &staging);
    child::run(pages.env(BASE_URL, base_url).envs(variables.iter().copied()))?;
    remove_folder(&dist)?;
    fs::rename(staging, &dist).with_context(|| format!("replace {}", dist.display()))
}

/// The hook of Trunk.toml. It completes the folder into which trunk has written `index.html`.
pub(crate) fn build_for_trunk(places: &Places) -> Result<()> {
    let staging = env::var_os("TRUNK_STAGING_DIR").context("only trunk passes --for-trunk")?;
    let is_release = env::var_os("TRUNK_PROFILE").is_some_and(|name| name == "release");
    let profile = if is_release { Profile::Release } else { Profile::Serve };
    let programs = &setup::ensure(places, NEEDS)?.programs;
    write_inputs(places, programs, profile, staging.as_ref())?;
    child::run(&mut script(places, programs, "main", profile, staging.as_ref()))
}

/// Builds only the playground, which needs no generated data.
pub(crate) fn build_preview(places: &Places, programs: &Programs) -> Result<()> {
    let folder = places.preview();
    remove_folder(&folder)?;
    modules::build(places, programs, Profile::Serve)?;
    let catalogs = ["run", "--quiet", "--package=highwater-catalog", "--"];
    child::run(programs.command("cargo").args(catalogs).arg(folder.join("words")))?;
    child::run(&mut script(places, programs, "preview", Profile::Serve, &folder))
}

/// Builds the modules, and meanwhile writes the catalogs, the pictures and the pages' data into `staging`.
fn write_inputs(
    places: &Places,
    programs: &Programs,
    profile: Profile,
    staging: &Path,
) -> Result<()> {
    // `--package` would select other features than the tests do, and compile the engine again.
    let site_data = ["run", "--quiet", "--bin=highwater-site-data", "--"];
    thread::scope(|scope| {
        let modules = scope.spawn(|| modules::build(places, programs, profile));
        let data = child::run(programs.command("cargo").args(site_data).arg(staging));
        modules.join().expect("no panic").and(data)
    })
}

/// An entry point of `web/tooling/build`, which adds the modules, the scripts and the pages to `staging`.
fn script(
    places: &Places,
    programs: &Programs,
    name: &str,
    profile: Profile,
    staging: &Path,
) -> Command {
    let mut command = programs.command("tsx");
    command.arg(format!("tooling/build/{name}.ts")).current_dir(places.node());
    command.env("HIGHWATER_STAGING", staging).env("HIGHWATER_PROFILE", profile.name());
    command.env("HIGHWATER_MODULES", places.modules(profile));
    command
}

fn remove_folder(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| format!("remove {}", folder.display()))?;
    }
    Ok(())
}

/// Draws the link cards of the site in `dist`.
pub(crate) fn cards(places: &Places) -> Result<()> {
    let ready = setup::ensure(places, &[Need::NodeTools])?;
    child::run(tool(places, &ready.programs, "cards").arg(places.dist()))
}

/// Measures what visits to the release site load; fails when a budget is exceeded.
pub(crate) fn size(places: &Places) -> Result<()> {
    let ready = setup::ensure(places, &[Need::NodeTools, Need::Browser])?;
    let mut command = tool(places, &ready.programs, "size");
    if let Some(browser) = &ready.browser {
        command.env("CHROME", &browser.chrome);
    }
    child::run(command.arg(places.dist()))
}

fn tool(places: &Places, programs: &Programs, name: &str) -> Command {
    let mut command = programs.command("tsx");
    command.arg(places.node().join(format!("tooling/scripts/{name}.ts")));
    command
}

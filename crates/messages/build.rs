//! Makes the table of keys and the packed words out of `crates/catalog/`. A mistake there ends the build and names
//! its line.

use std::error::Error;
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

use heck::ToSnakeCase;
use highwater_catalog::{Key, catalog};

/// The modules whose functions are generated, each with the prefix of its keys.
const MODULES: &[(&str, &str)] = &[
    ("assessment", "Assess"),
    ("author", "Author"),
    ("budget", "Budget"),
    ("capacity", "Capacity"),
    ("checks", "Checks"),
    ("consumers", "Consumers"),
    ("copies", "Copies"),
    ("decisions", "Decision"),
    ("glossary", "Glossary"),
    ("logs", "Logs"),
    ("marks", "Mark"),
    ("menus", "Menu"),
    ("metadata", "Metadata"),
    ("mirror", "Pair"),
    ("moments", "Moment"),
    ("my_app", "MyApp"),
    ("releases", "Release"),
    ("result", "Result"),
    ("snapshot", "Snapshot"),
    ("status", "Status"),
    ("tiers", "Tier"),
    ("tradeoffs", "Trade"),
];

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=build.rs");
    let folder = env::var("OUT_DIR")?;
    let folder = Path::new(&folder);
    let keys = highwater_catalog::keys(catalog::KEYS)?;
    fs::write(folder.join("keys.rs"), table(&keys)?)?;
    fs::write(folder.join("messages.rs"), messages(&keys)?)?;
    // The page fetches its catalog, so editing a sentence or a title must not rebuild its modules.
    #[cfg(feature = "embedded")]
    {
        let scenarios = "../../scenarios";
        println!("cargo::rerun-if-changed={scenarios}");
        if let Err(error) = catalog::write(Path::new(scenarios), folder) {
            println!("cargo::error={error}");
        }
    }
    Ok(())
}

/// The keys as rows of the macro in `src/keys.rs`.
fn table(keys: &[Key<'_>]) -> Result<String, std::fmt::Error> {
    let mut rows = String::from("keys! {\n");
    for Key { name, values, has_why } in keys {
        let why = if *has_why { " why" } else { "" };
        writeln!(rows, "    {name} {:?}{why};", values.join(", "))?;
    }
    rows.push_str("}\n");
    Ok(rows)
}

/// The modules of `src/messages.rs`. A key with a second line has no function, which would drop that line.
fn messages(keys: &[Key<'_>]) -> Result<String, std::fmt::Error> {
    let mut code = String::new();
    for (module, prefix) in MODULES {
        writeln!(code, "pub mod {module} {{ crate::compose::unchecked_messages! {{")?;
        for Key { name, values, .. } in keys.iter().filter(|key| !key.has_why) {
            if let Some(rest) = name.strip_prefix(prefix)
                && rest.starts_with(char::is_uppercase)
            {
                writeln!(code, "    r#{}({}) = {name};", rest.to_snake_case(), values.join(", "))?;
            }
        }
        code.push_str("} }\n");
    }
    Ok(code)
}

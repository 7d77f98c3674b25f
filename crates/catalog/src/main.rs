//! `highwater-catalog DIR` writes the compiled catalogs into a folder, for the page to load. Without an argument, it
//! updates `keys.txt`.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

use highwater_catalog::{EN, catalog, keys};

fn main() -> Result<(), Box<dyn Error>> {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let Some(folder) = env::args_os().nth(1).map(PathBuf::from) else {
        let keys = keys(EN).map_err(|mistake| mistake.located("en.txt"))?;
        return Ok(fs::write(package.join("keys.txt"), catalog::keys_file(&keys))?);
    };
    fs::create_dir_all(&folder)?;
    catalog::write(&package.join("../../scenarios"), &folder)?;
    for language in ["en", "ko"] {
        let whole = fs::read_to_string(folder.join(format!("{language}.txt")))?;
        catalog::write_for_pages(&folder, language, &whole)?;
    }
    Ok(())
}

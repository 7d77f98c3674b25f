//! Writes the packed words of each language into a folder, for the page to load: `highwater-words DIR`.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

use highwater_words::{EN, KO, keys, pack, titles};

fn main() -> Result<(), Box<dyn Error>> {
    let folder = env::args().nth(1).ok_or("name the folder that the words go to")?;
    fs::create_dir_all(&folder)?;
    let keys = keys(EN).map_err(|mistake| mistake.located("en.txt"))?;
    let scenarios = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../scenarios");
    for (name, text) in [("en.txt", EN), ("ko.txt", KO)] {
        let packed = pack(text, &keys).map_err(|mistake| mistake.located(name))?;
        let packed = titles::insert(&packed, &keys, &scenarios, name.trim_end_matches(".txt"))?;
        fs::write(Path::new(&folder).join(name), packed)?;
    }
    Ok(())
}

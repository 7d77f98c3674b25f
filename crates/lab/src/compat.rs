//! Released items that the product no longer uses.

use crate::page::{comparison, title};
use crate::witness::Witness;

/// The page of a recording; `others` are releases on which all came out alike.
#[must_use]
pub fn page(real: &Witness, engine: &Witness, others: &[&str]) -> String {
    let (title, comparison) = (title(real), comparison(real, engine, others));
    format!(
        "<!doctype html>\n<html lang=\"ko\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width\"><title>{title}</title>\
         <link rel=\"icon\" href=\"../icon.svg\"><link rel=\"stylesheet\" href=\"../played.css\">\n\
         <h1>{title}</h1>\n{comparison}"
    )
}

//! The texts of handwritten functions, in both languages, as one file that a reader can go through.
//!
//! `UPDATE_EXPECT=1 cargo test --test messages texts::` writes `texts.txt` anew; a change
//! of a sentence then shows as a difference of that file.

#[macro_use]
mod page;
mod caption;
mod cause;
mod compare;
mod danger;
mod facts;
mod fate;
mod fault;
mod figure;
mod inspect;
mod label;
mod outcome;
mod runs;
mod schedule;
mod searching;

use expect_test::expect_file;
use page::Page;

#[test]
fn every_text_is_as_it_was_read() {
    let mut page = Page::default();
    label::put(&mut page);
    facts::put(&mut page);
    outcome::put(&mut page);
    caption::put(&mut page);
    fault::put(&mut page);
    schedule::put(&mut page);
    searching::put(&mut page);
    danger::put(&mut page);
    compare::put(&mut page);
    inspect::put(&mut page);
    cause::put(&mut page);
    fate::put(&mut page);
    figure::put(&mut page);
    expect_file!["texts.txt"].assert_eq(&page.text);
}

const HOST_ACTIONS: [highwater_engine::host::HostAction; 8] = {
    use highwater_engine::host::HostAction::*;
    [
        Freeze,
        Resume,
        FillDisk(1),
        FailDisk(2),
        RepairDisk,
        Throttle(Some(6)),
        Throttle(Some(120)),
        Throttle(None),
    ]
};

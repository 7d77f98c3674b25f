//! The digests of the last state and of the events of every run of the library, natively. The browser tests compare
//! WebAssembly with this list. What the runs do is pinned in the readable traces of `highwater-answers`.
//!
//! `UPDATE_EXPECT=1 cargo test -p highwater-scenario --test digests` writes the list anew.

use std::fmt::Write;
use std::rc::Rc;

use expect_test::expect_file;
use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::{Timeline, library};

#[test]
fn the_list_for_the_browser_is_current() {
    let mut list = String::new();
    // Reordering the library must not change the file. New scenarios go to its end.
    let pinned = include_str!("digests.txt");
    let mut slugs: Vec<&str> = library::slugs().collect();
    slugs.sort_by_key(|slug| {
        pinned.lines().take_while(|line| line.split(' ').next() != Some(slug)).count()
    });
    for slug in slugs {
        let scenario = Rc::new(library::scenario(slug).expect("the library parses"));
        for generation in Generation::ALL {
            let overrides = Settings::NONE.with_generation(Some(generation));
            let timeline = Timeline::run(Rc::clone(&scenario), overrides).expect("it starts");
            let last = timeline.last();
            let (state, events) = (last.digest(), last.events_digest());
            let _ = writeln!(list, "{slug} {generation} {state:016x} {events:016x}");
        }
    }
    expect_file!["digests.txt"].assert_eq(&list);
}

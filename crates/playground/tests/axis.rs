//! The bar on which moments and time are one axis.

use highwater_playground::axis::{Axis, LENGTH};
use highwater_playground::intent::Intent;

use crate::intents::open;

#[test]
fn dragging_to_a_moment_reaches_its_time_and_never_goes_back() {
    for link in ["disk-dies?kafka=4.4", "two-crashes"] {
        let mut store = open(link, []);
        let (run, moments) = (store.timeline().clone(), store.moments().unwrap().clone());
        let axis = Axis::new(&run, Some(&moments));
        for (index, moment) in moments.on_timeline().iter().enumerate() {
            store.apply(axis.seek(Axis::middle(index, moments.list.len())));
            assert_eq!(run.time_at(store.position()), run.time_at(moment.now.position), "{link}");
        }
        let units = Vec::from_iter((0..=LENGTH).step_by(50).map(|place| match axis.seek(place) {
            Intent::SeekTime(time) => time,
            Intent::Seek(position) => position as u64,
            _ => unreachable!("the axis only seeks"),
        }));
        assert!(units.is_sorted() && units[0] == 0, "{link}: {units:?}");
        assert_eq!(axis.of_position(run.len()), LENGTH);
    }
}

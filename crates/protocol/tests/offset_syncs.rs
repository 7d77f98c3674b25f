//! Which offset syncs MirrorMaker 2 keeps. The expected offsets are the output of `OffsetSyncStore` 4.3.1 for these inputs.

use std::collections::BTreeSet;

use highwater_protocol::Offset;
use highwater_protocol::mirror::{OffsetPair, SyncStore};

/// The repeated distances between 200 syncs, and every translation that is earlier than the exact one.
const CASES: [(&[u32], &[u32]); 4] = [
    (&[1], &[7, 135, 167, 183, 191, 199]),
    (&[101], &[107, 13035, 16267, 17883, 18691, 19499, 19903, 20105]),
    (&[1, 7, 3, 101, 40], &[7, 3665, 4577, 5489, 5793, 5945, 6046]),
    (&[5, 5, 900, 2], &[11, 29200, 36496, 40144, 43792, 44704]),
];

#[test]
fn a_group_goes_back_as_far_as_in_kafka() {
    for (distances, expected) in CASES {
        let (mut store, mut source) = (SyncStore::default(), Offset(0));
        for distance in distances.iter().cycle().take(200) {
            source = source.plus(*distance);
            store.add(OffsetPair { source, target: source.plus(5) });
        }
        let early = (0..=source.0)
            .filter_map(|it| store.translate(Offset(it)))
            .filter(|it| it.target != it.source.plus(5));
        assert_eq!(
            Vec::from_iter(BTreeSet::from_iter(early.map(|it| it.target.0))),
            expected,
            "{distances:?}"
        );
    }
}

//! The releases that a broker's request versions allow. No response names the release itself.

use std::ops::RangeInclusive;

use super::Release;

const PRODUCE: i16 = 0;
const FETCH: i16 = 1;
const LIST_OFFSETS: i16 = 2;
const METADATA: i16 = 3;
const JOIN_GROUP: i16 = 11;
const API_VERSIONS: i16 = 18;
const INIT_PRODUCER_ID: i16 = 22;
const ADD_PARTITIONS_TO_TXN: i16 = 24;
const DESCRIBE_LOG_DIRS: i16 = 35;

/// A request version that each release was the first to support. 3.4 added none to these requests.
/// Source: `ApiKeys.latestVersion` in each release's `kafka-clients`.
const FIRST_SUPPORTED: [(Release, i16, i16); 22] = [
    (Release(2, 1), METADATA, 7),
    (Release(2, 2), LIST_OFFSETS, 5),
    (Release(2, 3), FETCH, 11),
    (Release(2, 4), PRODUCE, 8),
    (Release(2, 5), INIT_PRODUCER_ID, 3),
    (Release(2, 6), DESCRIBE_LOG_DIRS, 2),
    (Release(2, 7), FETCH, 12),
    (Release(2, 8), PRODUCE, 9),
    (Release(3, 0), LIST_OFFSETS, 7),
    (Release(3, 1), FETCH, 13),
    (Release(3, 2), JOIN_GROUP, 9),
    (Release(3, 3), DESCRIBE_LOG_DIRS, 4),
    (Release(3, 5), FETCH, 15),
    (Release(3, 6), ADD_PARTITIONS_TO_TXN, 4),
    (Release(3, 7), PRODUCE, 10),
    (Release(3, 8), PRODUCE, 11),
    (Release(3, 9), FETCH, 17),
    (Release(4, 0), METADATA, 13),
    (Release(4, 1), FETCH, 18),
    (Release(4, 2), LIST_OFFSETS, 11),
    (Release(4, 3), DESCRIBE_LOG_DIRS, 5),
    (Release(4, 4), API_VERSIONS, 5),
];

impl Release {
    /// The releases that a broker can run, given its highest version of each API key; `None` before 2.1.
    /// An API that it does not offer, as on some managed services, rules nothing out.
    #[doc(hidden)]
    pub fn with_api_versions(
        highest: impl Fn(i16) -> Option<i16>,
    ) -> Option<RangeInclusive<Release>> {
        let supports = |key, version| highest(key).map(|highest| version <= highest);
        let mut rows = FIRST_SUPPORTED.into_iter();
        let (oldest, ..) =
            rows.clone().rfind(|(_, key, version)| supports(*key, *version) == Some(true))?;
        let lacking = rows.find(|(release, key, version)| {
            oldest < *release && supports(*key, *version) == Some(false)
        });
        let is_possible =
            |release: &Release| lacking.is_none_or(|(lacking, ..)| *release < lacking);
        Some(oldest..=Release::ALL.iter().copied().rfind(is_possible)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: [i16; 9] = [0, 1, 2, 3, 11, 18, 22, 24, 35];

    fn releases(versions: [i16; 9]) -> Option<String> {
        let highest =
            |key| KEYS.into_iter().zip(versions).find(|it| it.0 == key && it.1 >= 0).map(|it| it.1);
        Release::with_api_versions(highest).map(|it| format!("{} {}", it.start(), it.end()))
    }

    #[test]
    fn request_versions_narrow_the_release() {
        assert_eq!(releases([6, 8, 3, 6, 3, 2, 1, 1, 1]), None);
        for (versions, expected) in [
            ([7, 10, 4, 7, 3, 2, 1, 1, 1], "2.1 2.1"),
            ([9, 12, 6, 11, 7, 3, 4, 3, 2], "2.8 2.8"),
            ([9, 13, 7, 12, 9, 3, 4, 3, 4], "3.3 3.4"),
            ([9, 15, 8, 12, 9, 3, 4, 4, 4], "3.6 3.6"),
            ([9, 15, 8, 12, 9, 3, 4, -1, -1], "3.5 3.6"),
            ([11, 17, 9, 12, 9, 4, 5, 5, 4], "3.9 3.9"),
            ([13, 18, 11, 13, 9, 5, 5, 5, 5], "4.4 4.4"),
        ] {
            assert_eq!(releases(versions).as_deref(), Some(expected));
        }
    }
}

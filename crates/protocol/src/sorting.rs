//! Sorts lists of any type with one instance of the standard library's stable sort. Each further instance would add one
//! or two kilobytes to a page's download.

use std::cmp::Ordering;

/// In place of `sort` and `sort_by_key`, in code that a page loads.
pub trait SharedSort<T> {
    fn sort_shared(&mut self)
    where
        T: Ord;

    fn sort_shared_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);

    fn sort_shared_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);
}

impl<T> SharedSort<T> for [T] {
    fn sort_shared_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        sort_by(self, compare);
    }

    fn sort_shared(&mut self)
    where
        T: Ord,
    {
        sort_by(self, T::cmp);
    }

    fn sort_shared_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        sort_by(self, |left, right| key(left).cmp(&key(right)));
    }
}

/// In place of `collect` into a `BTreeMap` or `BTreeSet`, which sorts the items first.
pub trait InsertAll: Iterator + Sized {
    fn insert_all<C: Default + Extend<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }
}

impl<I: Iterator> InsertAll for I {}

fn sort_by<T>(list: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    if list.len() > 1 {
        for (one, other) in swaps(list.len(), &|left, right| compare(&list[left], &list[right])) {
            list.swap(one, other);
        }
    }
}

/// The swaps that sort a list.
fn swaps(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources = Vec::from_iter(0..len);
    sources.sort_by(|left, right| compare(*left, *right));
    let mut swaps = Vec::new();
    for start in 0..len {
        let mut place = start;
        while sources[place] != start {
            let source = std::mem::replace(&mut sources[place], place);
            swaps.push((place, source));
            place = source;
        }
        sources[place] = place;
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_is_that_of_the_stable_sort() {
        for len in 0..60 {
            let mut list = Vec::from_iter((0..len).map(|index| (index * 37 % 11, len - index)));
            let mut expected = list.clone();
            list.sort_shared_by_key(|(key, _)| *key);
            expected.sort_by_key(|(key, _)| *key);
            assert_eq!(list, expected);
        }
    }
}

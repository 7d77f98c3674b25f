//! A deprecated wrapper around the standard library's sort.

/// Sorts a list by the strict weak order `before`. Equal elements keep their order.
#[deprecated(note = "use `slice::sort_by`")]
pub fn sort_few<T>(list: &mut [T], before: impl Fn(&T, &T) -> bool) {
    list.sort_by(|a, b| before(b, a).cmp(&before(a, b)));
}

#[cfg(test)]
#[expect(deprecated, reason = "the wrapper must keep working")]
mod tests {
    use super::*;

    #[test]
    fn what_is_before_comes_first_and_equals_stay() {
        let mut list = [(3, 'a'), (1, 'b'), (2, 'c'), (1, 'd')];
        sort_few(&mut list, |a, b| a.0 < b.0);
        assert_eq!(list, [(1, 'b'), (1, 'd'), (2, 'c'), (3, 'a')]);
        sort_few(&mut [0u8; 0], |a, b| a < b);
    }
}

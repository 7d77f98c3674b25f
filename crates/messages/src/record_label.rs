//! What records of steady traffic are called for people. Their numbers count from 1 and would be mistaken for offsets,
//! so they are written in letters, as the columns of a spreadsheet are.

/// `#I` for `#9` and for `#7+2`, `#G+` for the batch `#7+`. Any other name is its own label.
#[must_use]
pub fn record_label(name: &str) -> String {
    let lettered = || {
        let rest = name.strip_prefix('#')?;
        // A copy that the application has sent again has primes.
        if let Some(end) = name.bytes().position(|byte| byte == b'\'') {
            return Some(record_label(&name[..end]) + &name[end..]);
        }
        let (first, place) = rest.split_once('+').unwrap_or((rest, "0"));
        let first: u32 = first.parse().ok()?;
        Some(match place {
            "" => letters(first) + "+",
            place => letters(first.checked_add(place.parse().ok()?)?),
        })
    };
    lettered().unwrap_or_else(|| name.to_owned())
}

/// 9 for `#I`: the number of the traffic's record that has this label.
#[must_use]
pub fn traffic_number(label: &str) -> Option<u32> {
    label.strip_prefix('#')?.bytes().try_fold(0_u32, |number, letter| {
        let digit = letter.is_ascii_uppercase().then(|| letter - b'A' + 1)?;
        number.checked_mul(26)?.checked_add(digit.into())
    })
}

/// `#A` to `#Z` for 1 to 26, then `#AA`.
fn letters(number: u32) -> String {
    let Some(index) = number.checked_sub(1) else { return "#".to_owned() };
    let mut text = letters(index / 26);
    text.push(char::from(b'A' + (index % 26) as u8));
    text
}

#[cfg(test)]
mod tests {
    use super::record_label;

    #[test]
    fn traffic_has_letters_and_other_names_stay() {
        let names = ["#1", "#26", "#27", "#702", "#703", "#7+", "#7+2", "m2", "#x"];
        let labels = ["#A", "#Z", "#AA", "#ZZ", "#AAA", "#G+", "#I", "m2", "#x"];
        assert_eq!(names.map(record_label), labels);
    }
}

//! Aligns rows of text in columns.

use unicode_width::UnicodeWidthStr;

/// The side of its column at which a cell stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Align {
    Left,
    Right,
}

/// One line for each row. The first row is the heading, and cells beyond its length are not aligned.
pub(crate) fn table(rows: &[Vec<String>], align: Align) -> String {
    let width =
        |column| rows.iter().filter_map(|row| row.get(column)).map(|it: &String| it.width()).max();
    let widths: Vec<usize> = (0..rows.first().map_or(0, Vec::len)).filter_map(width).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().enumerate().map(|(column, cell)| {
            let padding = " ".repeat(widths.get(column).map_or(0, |width| width - cell.width()));
            if align == Align::Left { format!("{cell}{padding}") } else { padding + cell }
        });
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}

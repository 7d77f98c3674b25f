//! Divides a command line into its prompt, its programs and their words.

/// One program of a command line, with its arguments.
#[derive(Default)]
pub(super) struct Program {
    /// Without quotes, redirections and a comment.
    pub(super) words: Vec<String>,
    /// Whether the program reads the output of the one before it.
    pub(super) is_piped: bool,
    pub(super) is_redirected: bool,
}

/// The prompt, which is empty if the line has none, and the rest of the line.
pub(super) fn split_prompt(line: &str) -> (&str, &str) {
    let mut words = line.split_whitespace();
    let last = if line.starts_with('➜') {
        // Oh My Zsh shows the directory, the branch, and a mark for uncommitted changes.
        let directory = words.nth(1);
        words.take_while(|word| word.starts_with("git:(") || *word == "✗").last().or(directory)
    } else {
        words.take(4).find_map(|word| match word.split_once('>') {
            Some((path, _)) if path.contains(":\\") || line.starts_with("PS ") => {
                Some(&word[..=path.len()])
            }
            _ => word.ends_with(['$', '#', '%', '❯']).then_some(word),
        })
    };
    let end = last.map_or(0, |word| word.as_ptr().addr() - line.as_ptr().addr() + word.len());
    (&line[..end], line[end..].trim_start())
}

pub(in crate::paste) fn without_prompt(line: &str) -> &str {
    split_prompt(line).1
}

/// The programs in their order. One in `$(…)` counts as a program of its own.
pub(super) fn programs(command: &str) -> Vec<Program> {
    let (mut programs, mut program) = (Vec::new(), Program::default());
    let (mut word, mut quote, mut previous) = (String::new(), None, ' ');
    for c in command.chars().chain(['\n']) {
        let is_substitution = quote != Some('\'') && (c == '`' || c == '(' && previous == '$');
        match c {
            _ if quote == Some(c) => quote = None,
            _ if quote.is_some() && c != '\n' && !is_substitution => word.push(c),
            '\'' | '"' => quote = Some(c),
            '#' if word.is_empty() && previous == ' ' => break,
            '&' if previous == '>' => {}
            ' ' | '\t' | '\n' | '>' | '|' | ';' | '&' | '(' | ')' | '`' => {
                let is_descriptor = c == '>' && word == "2";
                let text = std::mem::take(&mut word);
                if !text.is_empty() && !is_descriptor && !program.is_redirected {
                    program.words.push(text);
                }
                program.is_redirected |= c == '>';
                if !matches!(c, ' ' | '\t' | '>') {
                    let is_piped = c == '|' && previous != '|';
                    programs.push(std::mem::replace(
                        &mut program,
                        Program { is_piped, ..Program::default() },
                    ));
                    quote = None;
                }
            }
            _ => word.push(c),
        }
        previous = c;
    }
    programs.push(program);
    programs.retain(|program| !program.words.is_empty());
    programs
}

/// The name of a program's file, without the ending of a script.
pub(super) fn program_name(word: &str) -> &str {
    let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
    [".sh", ".bat", ".exe"].iter().find_map(|end| name.strip_suffix(end)).unwrap_or(name)
}

/// Whether a list with spaces between its entries has a word.
pub(super) fn has(list: &str, word: &str) -> bool {
    !word.is_empty() && list.split(' ').any(|listed| listed == word)
}

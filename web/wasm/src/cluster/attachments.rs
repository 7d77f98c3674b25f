//! Reads opened and dropped files, and pastes that are too large for a text area.

use highwater_input::MAX_BYTES;
use highwater_messages::{Lang, cluster as text};
use js_sys::futures::JsFuture;
use js_sys::{Array, JsString, Promise};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ClipboardEvent, Event, File, FileList, FileReader};

use super::messages::Attachment;

/// A longer paste becomes an attachment, because laying it out would block the page.
const MAX_PASTE_BYTES: usize = 200_000;

pub(super) fn listed(list: Option<FileList>) -> Vec<File> {
    list.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index))).collect()
}

/// The text of a paste event as a file, if it is large.
pub(super) fn large_paste(event: &Event, lang: Lang) -> Option<File> {
    let pasted = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text").ok()?;
    if pasted.len() <= MAX_PASTE_BYTES {
        return None;
    }
    File::new_with_str_sequence(&Array::of1(&pasted.into()), &text::pasted(lang)).ok()
}

/// Reads all files or none, since an answer about some of them could pass for one about all.
pub(super) async fn read(
    files: Vec<File>,
    mut room: usize,
    lang: Lang,
) -> Result<Vec<Attachment>, String> {
    let mut attachments = Vec::new();
    for file in files {
        let name = file.name();
        room = room
            .checked_sub(file.size() as usize)
            .ok_or_else(|| text::too_large(lang, &name, MAX_BYTES >> 20))?;
        let text = read_as_text(&file).await.map_err(|_| text::unreadable(lang, &name))?;
        attachments.push(Attachment {
            name,
            modified: file.last_modified(),
            size: file.size() as usize,
            text,
        });
    }
    Ok(attachments)
}

/// The browser decodes the file by its byte order mark. The text stays outside the module's memory.
async fn read_as_text(file: &File) -> Result<JsString, JsValue> {
    let reader = FileReader::new()?;
    reader.read_as_text(file)?;
    JsFuture::from(Promise::new(&mut |ended, _| reader.set_onloadend(Some(&ended)))).await?;
    reader.result()?.dyn_into()
}

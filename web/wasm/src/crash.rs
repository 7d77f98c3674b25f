//! If the program stops: what it has to say is thrown, and `boot.js` puts a card in the place of the dead
//! page. That script does the same when there is no memory left even for a panic.

/// From now on a panic shows the card.
pub(crate) fn install() {
    // Through yew, which would put its own in the place of any other.
    yew::set_custom_panic_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
}

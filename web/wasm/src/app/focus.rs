//! Where the focus goes when the page changes under it: nobody who uses keys is ever left outside.

use highwater_engine::Node;

use super::App;
use crate::components::MENU_CONTROLS;
use crate::intent::Menu;
use crate::page;

impl App {
    /// Moves the focus into a menu that has opened, and back to its button when it has closed.
    pub(super) fn move_focus(&mut self) {
        if self.focused_menu == self.store.borrow().menu {
            return;
        }
        match (self.focused_menu, self.store.borrow().menu) {
            (_, Some(_)) => page::focus(MENU_CONTROLS),
            (Some(menu), None) => {
                // Unless it has gone somewhere else meanwhile.
                if page::focused().is_none_or(|element| element.tag_name() == "BODY") {
                    page::focus(&match menu {
                        Menu::Node(Node::Broker(id)) => format!("[data-broker=\"{}\"]", id.0),
                        // The single consumer can have become a group.
                        Menu::Node(Node::Consumer) => {
                            "[data-testid=menu-consumer], [data-testid=menu-g1]".to_owned()
                        }
                        Menu::Node(node) => format!(
                            "[data-testid=menu-{}]",
                            node.name(self.store.borrow().scenario().node_ids())
                        ),
                        Menu::Cluster => "[data-testid=cluster]".to_owned(),
                    });
                }
            }
            (None, None) => {}
        }
        self.focused_menu = self.store.borrow().menu;
    }

    /// Remembers the element that asked a question. An answer that is ready at once takes the focus when it is shown.
    pub(super) fn note_asker(&mut self) {
        if self.store.borrow().inquiry.question.is_some() && self.asker.is_none() {
            self.asker = page::focused();
        }
    }

    /// Where the focus goes when what had it is no longer there: back to what asked, or to the film.
    pub(super) fn rescue_focus(&mut self) {
        let is_open = self.store.borrow().inquiry.question.is_some();
        let asker = self.asker.take_if(|_| !is_open);
        let lost = match asker {
            Some(_) => "body,[hidden],[hidden] *,:disabled",
            None => "[hidden] *,:disabled",
        };
        if page::focused().is_some_and(|had| had.matches(lost) == Ok(true)) {
            match asker {
                Some(asker) => page::give_focus(&asker),
                None => page::focus("[data-testid=play]"),
            }
        }
    }
}

// The entry point of share.js.

import { ShareDialog } from "./dialog.ts";

let dialog: ShareDialog | undefined;

window.highwaterShare = (subject, page) => {
  if (!dialog?.isOpen) dialog = new ShareDialog(subject, page);
};

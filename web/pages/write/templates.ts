// The texts that a new draft can start from.

import { lang, messages } from "./messages.ts";
import contrast from "./templates/contrast.hw";
import failover from "./templates/failover.hw";
import group from "./templates/group.hw";
import quiz from "./templates/quiz.hw";
import reads from "./templates/reads.hw";
import sliders from "./templates/sliders.hw";

/** A template has each text in both languages. An author gets one, without its tag. */
function inOneLanguage(text: string): string {
  return text.replace(/^(\w+) (ko|en) (.*\n)/gm, (_, head: string, tag: string, rest: string) => (tag === lang ? `${head} ${rest}` : ""));
}

export const TEMPLATES = [
  { name: messages.templateFailover, text: failover },
  { name: messages.templateContrast, text: contrast },
  { name: messages.templateSliders, text: sliders },
  { name: messages.templateQuiz, text: quiz },
  { name: messages.templateReads, text: reads },
  { name: messages.templateGroup, text: group },
  { name: messages.templateBlank, text: "" },
].map(({ name, text }) => ({ name, text: inOneLanguage(text) }));

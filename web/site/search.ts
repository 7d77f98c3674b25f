// Filters the library. Each card carries its keywords in both languages.

/** Only letters and digits count: "NotEnoughReplicas" finds NOT_ENOUGH_REPLICAS. */
const normalize = (text: string) => text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "");

/** Every word, or only the error of a pasted log line. */
function searchTerms(text: string): string[] {
  const error = /\w+(?=Exception)|[A-Z]+(_[A-Z]+)+/.exec(text);
  return (error ? [error[0]] : text.split(/\s+/)).map(normalize);
}

export function enableSearch(): void {
  const form = document.querySelector<HTMLFormElement>("form.find");
  const [field, status] = [form?.querySelector("input"), form?.querySelector("p")];
  if (!form || !field || !status) return;
  const cards = [...document.querySelectorAll<HTMLElement>("[data-find]")];
  const texts = cards.map((card) => normalize(`${card.textContent} ${card.dataset.find}`));
  const filter = () => {
    const terms = searchTerms(field.value);
    cards.forEach((card, index) => (card.hidden = !terms.every((term) => texts[index].includes(term))));
    status.textContent = cards.every((card) => card.hidden) ? (status.dataset.missing ?? "") : "";
  };
  form.hidden = false;
  form.addEventListener("input", filter);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    cards.find((card) => !card.hidden)?.querySelector("a")?.click();
  });
}

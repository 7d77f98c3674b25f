// Filters the library. Each link to a scenario carries its keywords in both languages.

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
  const links = [...document.querySelectorAll<HTMLElement>("[data-find]")];
  const texts = links.map((link) => normalize(`${link.textContent} ${link.dataset.find}`));
  const matches = () => {
    const terms = searchTerms(field.value);
    return links.filter((_, index) => terms.every((term) => texts[index].includes(term)));
  };
  const filter = () => {
    const found = matches();
    for (const card of document.querySelectorAll<HTMLElement>(".library li")) card.hidden = !found.some((link) => card.contains(link));
    status.textContent = found.length === 0 ? (status.dataset.missing ?? "") : "";
  };
  form.hidden = false;
  form.addEventListener("input", filter);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    matches().at(0)?.click();
  });
}

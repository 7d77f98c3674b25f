// A figure's link states its length first, so that the page notices when a chat or a mail program has cut it.

/** In decoded characters, since programs differ in what they encode. */
const lengthOf = (parameters: URLSearchParams) => [...parameters].flatMap((pair) => (pair[0] === "length" ? [] : pair)).join("").length;

export const withLength = (parameters: URLSearchParams): string => `length=${lengthOf(parameters)}&${parameters.toString()}`;

export const isIncomplete = (parameters: URLSearchParams): boolean => lengthOf(parameters) < Number(parameters.get("length"));

// Validates options, since callers may have no types. The module validates the values of settings.

import { IN_LINK, type Settings } from "./settings.ts";

export function checkNames(options: object, known: string[]): void {
  if (typeof options !== "object" || options === null) throw new TypeError(`expected an object with any of ${known.join(", ")}`);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown) throw new TypeError(`unknown option \`${unknown}\`; expected ${known.join(", ")}`);
}

export function ordinal(name: string, value: string | number | undefined): number | undefined {
  if (value === undefined) return undefined;
  if (!/^[1-9]\d{0,8}$/.test(String(value))) throw new TypeError(`invalid ${name} \`${value}\`; expected a whole number from 1`);
  return Number(value);
}

export function wholeNumber(name: string, value: number, least: number, most: number): number {
  if (!Number.isInteger(value) || value < least || value > most) {
    throw new RangeError(`invalid ${name} \`${value}\`; expected a whole number from ${least} to ${most}`);
  }
  return value;
}

/** Settings in the form of a link. */
export function toQuery(settings: Settings | string = {}): string {
  if (typeof settings === "string") return settings;
  checkNames(settings, Object.keys(IN_LINK));
  const { rf, brokers } = settings;
  if (rf && brokers && rf > brokers) throw new RangeError(`rf ${rf} needs ${rf} brokers, and \`brokers\` allows ${brokers}`);
  const values: Record<string, string | number | boolean | undefined> = { ...settings };
  const query = new URLSearchParams();
  for (const [name, { key, words }] of Object.entries(IN_LINK)) {
    const value = String(values[name]);
    if (values[name] !== undefined) query.set(key, new Map(words).get(value) ?? value);
  }
  return query.toString();
}

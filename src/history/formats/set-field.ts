/** Gives an object a field of its own, also under the one name that an assignment would take for something else. */
export function setField(object: Record<string, unknown>, name: string, value: unknown): void {
  const everything = { enumerable: true, configurable: true, writable: true };
  if (name === '__proto__') Object.defineProperty(object, name, { value, ...everything });
  else object[name] = value;
}

/**
 * Sets an own property, even one named `__proto__`, where plain assignment would change the
 * prototype.
 */
export function setField(object: Record<string, unknown>, name: string, value: unknown): void {
  const everything = { enumerable: true, configurable: true, writable: true };
  if (name === '__proto__') Object.defineProperty(object, name, { value, ...everything });
  else object[name] = value;
}

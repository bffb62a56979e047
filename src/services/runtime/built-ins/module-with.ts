/** A built-in module of the host's with some of its exports replaced. Those that the host makes when they are read stay so. */
export function moduleWith<T extends object>(host: T, own: Readonly<Record<string, unknown>>): T {
  const inherited = Object.getOwnPropertyDescriptors(host);
  const replaced = Object.entries(own).map(([name, value]) => [
    name,
    { value, enumerable: true, configurable: true, writable: true },
  ]);
  return Object.create(Object.getPrototypeOf(host) as object, {
    ...inherited,
    ...(Object.fromEntries(replaced) as PropertyDescriptorMap),
  }) as T;
}

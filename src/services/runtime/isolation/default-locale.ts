import type { Replacements } from './replacements.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;

/** The locale of Node.js in a container without `LANG`. */
const LOCALE = 'en-US';

/** Methods that take locales, with the position of that argument. */
const METHODS: readonly (readonly [type: string, name: string, position: number])[] = [
  ['Number', 'toLocaleString', 0],
  ['BigInt', 'toLocaleString', 0],
  ['Date', 'toLocaleString', 0],
  ['Date', 'toLocaleDateString', 0],
  ['Date', 'toLocaleTimeString', 0],
  ['String', 'toLocaleLowerCase', 0],
  ['String', 'toLocaleUpperCase', 0],
  ['String', 'localeCompare', 1],
];

let hostLocale: string | undefined;

function withLocale(args: readonly unknown[], position: number): unknown[] {
  const filled = [...args];
  const locales = filled[position];
  if (locales === undefined || (Array.isArray(locales) && locales.length === 0))
    filled[position] = LOCALE;
  return filled;
}

/**
 * ICU takes its default locale from the host's `LANG` at start-up, and it cannot be changed later.
 */
export function pinDefaultLocale(replacements: Replacements, global: typeof globalThis): void {
  hostLocale ??= new Intl.Collator().resolvedOptions().locale;
  if (hostLocale === LOCALE) return;
  for (const [type, name, position] of METHODS) {
    const { prototype } = Reflect.get(global, type) as { prototype: Record<string, Method> };
    const original = prototype[name]!;
    replacements.setValue(prototype, name, function (this: unknown, ...args: unknown[]) {
      return original.apply(this, withLocale(args, position));
    });
  }
  for (const name of Object.getOwnPropertyNames(global.Intl)) {
    const type = Reflect.get(global.Intl, name) as Method;
    if (!('supportedLocalesOf' in type)) continue;
    const handler: ProxyHandler<Method> = {
      apply: (target, self, args) => Reflect.apply(target, self, withLocale(args, 0)),
      construct: (target, args, newTarget) =>
        Reflect.construct(target, withLocale(args, 0), newTarget) as object,
    };
    replacements.setValue(global.Intl, name, new Proxy(type, handler));
  }
}

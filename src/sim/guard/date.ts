import type { OwnOf, Violate } from './globals.ts';
import { GuardedProperty } from './property.ts';

type AnyFunction = (this: unknown, ...parts: unknown[]) => unknown;

const DATE = ['Date'];
// Only to be replaced.
// eslint-disable-next-line determinism/no-locale
const FORMATTING = Object.getOwnPropertyDescriptors(Intl.DateTimeFormat.prototype);

/** What depends on the time zone, besides the constructor. */
const LOCAL: readonly (readonly [owner: string, names: readonly string[]])[] = [
  ['Date', ['parse']],
  [
    'Date.prototype',
    [
      'getDate',
      'getDay',
      'getFullYear',
      'getHours',
      'getMinutes',
      'getMonth',
      'getSeconds',
      'setDate',
      'setFullYear',
      'setHours',
      'setMinutes',
      'setMonth',
      'setSeconds',
      'getMilliseconds',
      'setMilliseconds',
      'getTimezoneOffset',
      'getYear',
      'setYear',
      'toString',
      'toDateString',
      'toTimeString',
      'toLocaleString',
      'toLocaleDateString',
      'toLocaleTimeString',
    ],
  ],
];

/**
 * Dates in simulated code: they do not read the clock, and local times are those of UTC on every machine. To change the
 * process's time zone costs as much as a short run, so that waits for the first local time that somebody asks for.
 */
export class DateGuard {
  readonly #host: DateConstructor = Date;
  readonly #standIn: DateConstructor;
  readonly #clock: readonly GuardedProperty[];
  readonly #local: readonly GuardedProperty[];
  #zone: string | undefined;
  #isGuarded = false;
  #usesUtc = false;

  constructor(violate: Violate, ownOf: OwnOf) {
    const construct = (date: DateConstructor, parts: unknown[], target: unknown): object => {
      if (parts.length === 0 && this.#isGuarded) {
        const own = ownOf(DATE);
        if (own === undefined) violate('new Date()', construct);
        return Reflect.construct(own as DateConstructor, parts, target as () => void) as object;
      }
      if (parts.length > 1 || typeof parts[0] !== 'number') this.#useUtc();
      return Reflect.construct(date, parts, target as () => void) as object;
    };
    const apply = (date: DateConstructor): string => {
      const own = this.#isGuarded ? ownOf(DATE) : date;
      return own === undefined ? violate('Date()', apply) : (own as DateConstructor)();
    };
    this.#standIn = new Proxy(Date, { construct, apply });
    const date = { value: this.#standIn, writable: true };
    this.#clock = [
      new GuardedProperty('', 'Date', () => date),
      new GuardedProperty('Date.prototype', 'constructor', () => date),
      ...this.#guardFormatting(violate, ownOf),
    ];
    this.#local = [
      ...LOCAL.flatMap(([owner, names]) =>
        names.map((name) => new GuardedProperty(owner, name, (property) => this.#inUtc(property))),
      ),
      new GuardedProperty('Intl', 'DateTimeFormat', () => this.#formatInUtc()),
    ];
  }

  /** Without a date, `format()` and `formatToParts()` would read the host's clock. */
  #guardFormatting(violate: Violate, ownOf: OwnOf): GuardedProperty[] {
    const withDate = (name: string, original: AnyFunction): AnyFunction => {
      const resolveDate = (date: unknown): unknown => {
        if (date !== undefined || !this.#isGuarded) return date;
        const own = ownOf(DATE) as DateConstructor | undefined;
        return own?.now() ?? violate(`Intl.DateTimeFormat.${name}() without a date`, method);
      };
      const method: AnyFunction = function (date) {
        return original.call(this, resolveDate(date));
      };
      return method;
    };
    // `format` is a getter that returns a bound function.
    const get = function (this: unknown): AnyFunction {
      return withDate('format', FORMATTING.format.get!.call(this) as AnyFunction);
    };
    const value = withDate('formatToParts', FORMATTING.formatToParts.value as AnyFunction);
    const owner = 'Intl.DateTimeFormat.prototype';
    return [
      new GuardedProperty(owner, 'format', () => ({ get })),
      new GuardedProperty(owner, 'formatToParts', () => ({ value, writable: true })),
    ];
  }

  /** Whether the host still has the Date that this was made for: a test's fake timers bring one of their own. */
  get isOfHost(): boolean {
    return Date === this.#host || Date === this.#standIn;
  }

  guard(): void {
    this.#isGuarded = true;
    // Before Date itself: they are found through it.
    this.#zone = environment()?.['TZ'];
    if (this.#zone !== 'UTC') for (const property of this.#local) property.guard();
    for (const property of this.#clock) property.guard();
  }

  putBack(): void {
    this.rest();
    for (const property of this.#clock) property.putBack();
    for (const property of this.#local) property.putBack();
  }

  /** As {@link GuardedProperty.rest}. */
  rest(): void {
    this.#isGuarded = false;
    for (const property of this.#clock) property.rest();
    for (const property of this.#local) property.rest();
    const env = environment();
    if (!this.#usesUtc || env === undefined) return;
    this.#usesUtc = false;
    if (this.#zone === undefined) delete env['TZ'];
    else env['TZ'] = this.#zone;
  }

  /** A thread cannot choose: it has its process's zone. */
  #useUtc(): void {
    const env = environment();
    if (!this.#isGuarded || this.#usesUtc || this.#zone === 'UTC' || env === undefined) return;
    this.#usesUtc = true;
    env['TZ'] = 'UTC';
    for (const property of this.#local) property.putBack();
  }

  #inUtc(property: GuardedProperty): object {
    const useUtc = (): void => {
      this.#useUtc();
    };
    const value: AnyFunction = function (...parts) {
      useUtc();
      return Reflect.apply(property.original as AnyFunction, this, parts);
    };
    return { value, writable: true };
  }

  #formatInUtc(): object {
    const construct = (format: AnyFunction, parts: unknown[], target: unknown): object => {
      this.#useUtc();
      return Reflect.construct(format, parts, target as AnyFunction) as object;
    };
    const apply = (format: AnyFunction, self: unknown, parts: unknown[]): unknown => {
      this.#useUtc();
      return Reflect.apply(format, self, parts);
    };
    // Only to be put in its place.
    // eslint-disable-next-line determinism/no-locale
    const original = Intl.DateTimeFormat as unknown as AnyFunction;
    return { value: new Proxy(original, { construct, apply }), writable: true };
  }
}

/** None in a browser. */
function environment(): Record<string, string> | undefined {
  return (globalThis as { process?: { env?: Record<string, string> } }).process?.env;
}

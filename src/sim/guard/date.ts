import type { FindOverride, Violate } from './globals.ts';
import { GuardedProperty } from './property.ts';

type AnyFunction = (this: unknown, ...args: unknown[]) => unknown;

const DATE = ['Date'];
// These descriptors are only read in order to replace them.
// eslint-disable-next-line determinism/no-locale
const FORMATTING = Object.getOwnPropertyDescriptors(Intl.DateTimeFormat.prototype);

/** The methods that depend on the time zone, in addition to the constructor. */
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
 * Guards `Date` in simulated code: it cannot read the real clock, and local time is UTC outside of
 * services. Changing the process's time zone costs as much as a short run, so it is deferred until
 * local time is first used.
 */
export class DateGuard {
  readonly #host: DateConstructor = Date;
  readonly #replacement: DateConstructor;
  readonly #clock: readonly GuardedProperty[];
  readonly #local: readonly GuardedProperty[];
  #zone: string | undefined;
  #isGuarded = false;
  #usesUtc = false;

  constructor(violate: Violate, findOverride: FindOverride) {
    const construct = (date: DateConstructor, args: unknown[], target: unknown): object => {
      if (args.length === 0 && this.#isGuarded) {
        const override = findOverride(DATE);
        if (override === undefined) violate('new Date()', construct);
        return Reflect.construct(override as DateConstructor, args, target as () => void) as object;
      }
      const isLocal = args.length > 1 || typeof args[0] !== 'number';
      if (isLocal) this.#useUtc();
      // A simulated process has a time zone of its own.
      const override = isLocal ? (findOverride(DATE) as DateConstructor | undefined) : undefined;
      return Reflect.construct(override ?? date, args, target as () => void) as object;
    };
    const apply = (date: DateConstructor): string => {
      const override = this.#isGuarded ? findOverride(DATE) : date;
      return override === undefined ? violate('Date()', apply) : (override as DateConstructor)();
    };
    this.#replacement = new Proxy(Date, { construct, apply });
    const date = { value: this.#replacement, writable: true };
    this.#clock = [
      new GuardedProperty('', 'Date', () => date),
      new GuardedProperty('Date.prototype', 'constructor', () => date),
      ...this.#guardFormatting(violate, findOverride),
    ];
    this.#local = [
      ...LOCAL.flatMap(([owner, names]) =>
        names.map(
          (name) => new GuardedProperty(owner, name, (property) => this.#wrapInUtc(property)),
        ),
      ),
      new GuardedProperty('Intl', 'DateTimeFormat', () => this.#formatInUtc()),
    ];
  }

  /** Without a date, `format()` and `formatToParts()` would read the host's clock. */
  #guardFormatting(violate: Violate, findOverride: FindOverride): GuardedProperty[] {
    const withDate = (name: string, original: AnyFunction): AnyFunction => {
      const resolveDate = (date: unknown): unknown => {
        if (date !== undefined || !this.#isGuarded) return date;
        const override = findOverride(DATE) as DateConstructor | undefined;
        return override?.now() ?? violate(`Intl.DateTimeFormat.${name}() without a date`, method);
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

  /**
   * Whether the global `Date` is still the one that this guard wraps. Fake timers in a test replace
   * it.
   */
  get wrapsCurrentDate(): boolean {
    return Date === this.#host || Date === this.#replacement;
  }

  guard(): void {
    this.#isGuarded = true;
    // Guard the methods before `Date` itself, because they are looked up through it.
    this.#zone = getProcessEnv()?.['TZ'];
    if (this.#zone !== 'UTC') for (const property of this.#local) property.guard();
    for (const property of this.#clock) property.guard();
  }

  restore(): void {
    this.deactivate();
    for (const property of this.#clock) property.restore();
    for (const property of this.#local) property.restore();
  }

  /**
   * Ends the run but leaves the replacements installed, like {@link GuardedProperty.deactivate}.
   */
  deactivate(): void {
    this.#isGuarded = false;
    for (const property of this.#clock) property.deactivate();
    for (const property of this.#local) property.deactivate();
    const env = getProcessEnv();
    if (!this.#usesUtc || env === undefined) return;
    this.#usesUtc = false;
    if (this.#zone === undefined) delete env['TZ'];
    else env['TZ'] = this.#zone;
  }

  /**
   * Switches the process to UTC. This has no effect in a worker thread, which inherits the
   * process's zone.
   */
  #useUtc(): void {
    const env = getProcessEnv();
    if (!this.#isGuarded || this.#usesUtc || this.#zone === 'UTC' || env === undefined) return;
    this.#usesUtc = true;
    env['TZ'] = 'UTC';
    for (const property of this.#local) property.restore();
  }

  #wrapInUtc(property: GuardedProperty): object {
    const useUtc = (): void => {
      this.#useUtc();
    };
    const value: AnyFunction = function (...args) {
      useUtc();
      return Reflect.apply(property.original as AnyFunction, this, args);
    };
    return { value, writable: true };
  }

  #formatInUtc(): object {
    const construct = (format: AnyFunction, args: unknown[], target: unknown): object => {
      this.#useUtc();
      return Reflect.construct(format, args, target as AnyFunction) as object;
    };
    const apply = (format: AnyFunction, self: unknown, args: unknown[]): unknown => {
      this.#useUtc();
      return Reflect.apply(format, self, args);
    };
    // The constructor is only read in order to replace it.
    // eslint-disable-next-line determinism/no-locale
    const original = Intl.DateTimeFormat as unknown as AnyFunction;
    return { value: new Proxy(original, { construct, apply }), writable: true };
  }
}

/** Returns `process.env`, or undefined in a browser. */
function getProcessEnv(): Record<string, string> | undefined {
  return (globalThis as { process?: { env?: Record<string, string> } }).process?.env;
}

// V8 has one time zone for all threads, and a worker thread cannot change it. During a run, every
// function that uses local time is therefore replaced by one that uses the active process's zone.

import { types } from 'node:util';

import { HostDate } from '../../../sim/host/index.ts';
import { AmbientGuard } from '../../../sim/index.ts';
import { getOrCreate, TimeZone, type Replacements } from '../../../util/index.ts';
import { formatLocalDate, formatLocalTime, parseDateMs } from './date-text.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;
type LocalMethod = (date: unknown, args: unknown[], zone: TimeZone) => unknown;

/** The part of a process that decides its local time. */
interface ZoneSource {
  readonly zone: TimeZone;
  /** Called with each zone that the process passes to `Intl`. */
  noteZone(name: string): void;
}

const FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
const LOCALE_METHODS = ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'];

const getOriginal = (name: string): Method => Reflect.get(HostDate.prototype, name) as Method;
const [getTime, setTime] = [getOriginal('getTime'), getOriginal('setTime')];
const readMs = (date: unknown): number => getTime.call(date) as number;

const sources = new WeakMap<object, ZoneSource>();
/** A function keeps its replacement, because a run installs them again whenever it resumes. */
const proxies = new WeakMap<Method, Method>();

export function registerZoneSource(globals: object, source: ZoneSource): void {
  sources.set(globals, source);
}

function findSource(): ZoneSource | undefined {
  const globals = AmbientGuard.programGlobals;
  return globals === null ? undefined : sources.get(globals);
}

/** Returns UTC outside of a simulated process. */
export function getActiveZone(): TimeZone {
  return findSource()?.zone ?? TimeZone.UTC;
}

/** Returns the time of `new Date(...args)`, for at least one argument. */
export function toTimeMs(args: readonly unknown[], zone: TimeZone): number {
  if (args.length > 1) return zone.toUtcMs(HostDate.UTC(...(args as [number, number])));
  const [value] = args;
  if (typeof value === 'number') return value;
  const primitive = types.isDate(value) ? readMs(value) : toPrimitive(value);
  return typeof primitive === 'string'
    ? parseDateMs(primitive, zone)
    : Math.trunc(primitive as number);
}

function toPrimitive(value: unknown): unknown {
  if (Object(value) !== value) return value;
  const convert = Reflect.get(value as object, Symbol.toPrimitive) as Method | undefined;
  // The method of `Date` performs the ordinary conversion on any object.
  return convert === undefined
    ? HostDate.prototype[Symbol.toPrimitive].call(value, 'number')
    : convert.call(value, 'default');
}

function createGetter(field: string): LocalMethod {
  const getUtc = getOriginal(`getUTC${field}`);
  return (date, _args, zone) => getUtc.call(new HostDate(zone.toLocalMs(readMs(date))));
}

function createSetter(field: string): LocalMethod {
  const setUtc = getOriginal(`setUTC${field}`);
  return (date, args, zone) => {
    const localMs = setUtc.apply(new HostDate(zone.toLocalMs(readMs(date))), args) as number;
    return setTime.call(date, zone.toUtcMs(localMs));
  };
}

function createFormatter(...parts: (typeof formatLocalDate)[]): LocalMethod {
  return (date, _args, zone) => {
    const ms = readMs(date);
    return Number.isNaN(ms) ? 'Invalid Date' : parts.map((format) => format(ms, zone)).join(' ');
  };
}

const METHODS: Readonly<Record<string, LocalMethod>> = {
  ...Object.fromEntries([...FIELDS, 'Day'].map((field) => [`get${field}`, createGetter(field)])),
  ...Object.fromEntries(FIELDS.map((field) => [`set${field}`, createSetter(field)])),
  getYear: (date, args, zone) => (METHODS['getFullYear']!(date, args, zone) as number) - 1900,
  setYear: (date, [value], zone) => {
    const year = Math.trunc(value as number);
    return METHODS['setFullYear']!(date, [year >= 0 && year <= 99 ? 1900 + year : year], zone);
  },
  getTimezoneOffset: (date, _args, zone) =>
    Math.trunc((readMs(date) - zone.toLocalMs(readMs(date))) / 60_000),
  toString: createFormatter(formatLocalDate, formatLocalTime),
  toDateString: createFormatter(formatLocalDate),
  toTimeString: createFormatter(formatLocalTime),
};

function withZone([locales, options = {}]: readonly unknown[]): unknown[] {
  if (options === null) return [locales, options]; // The wrapped function throws its own error.
  const { timeZone } = options as { readonly timeZone?: unknown };
  if (typeof timeZone === 'string') findSource()?.noteZone(timeZone);
  if (timeZone !== undefined) return [locales, options];
  return [
    locales,
    Object.create(Object(options) as object, { timeZone: { value: getActiveZone().name } }),
  ];
}

const PASS_ZONE: ProxyHandler<Method> = {
  apply: (target, self, args) => Reflect.apply(target, self, withZone(args)),
  construct: (target, args, newTarget) =>
    Reflect.construct(target, withZone(args), newTarget) as object,
};

function wrap(
  replacements: Replacements,
  owner: object,
  name: string,
  handler: ProxyHandler<Method>,
): void {
  const original = Reflect.get(owner, name) as Method;
  replacements.setValue(
    owner,
    name,
    getOrCreate(proxies, original, () => new Proxy(original, handler)),
  );
}

/** Makes a `Date` class use the active process's zone, until the replacements are undone. */
export function redirectDateClass(replacements: Replacements, date: DateConstructor): void {
  for (const [name, method] of Object.entries(METHODS))
    wrap(replacements, date.prototype, name, {
      apply: (_, self, args) => method(self, args, getActiveZone()),
    });
  wrap(replacements, date, 'parse', {
    apply: (_, _self, [text]) => parseDateMs(String(text), getActiveZone()),
  });
  for (const name of LOCALE_METHODS) wrap(replacements, date.prototype, name, PASS_ZONE);
}

/** Like {@link redirectDateClass}, for everything in `global` that uses local time. */
export function redirectLocalTime(replacements: Replacements, global: typeof globalThis): void {
  // Fake timers in a test may have replaced the global class, which processes do not use.
  redirectDateClass(replacements, global === globalThis ? HostDate : global.Date);
  const { Intl: intl } = global;
  const temporal = Reflect.get(global, 'Temporal') as typeof Temporal | undefined;
  if (temporal !== undefined)
    wrap(replacements, temporal.Instant.prototype, 'toLocaleString', PASS_ZONE);
  wrap(replacements, intl, 'DateTimeFormat', PASS_ZONE);
  replacements.setValue(intl.DateTimeFormat.prototype, 'constructor', intl.DateTimeFormat);
}

import type { Above, ConfigRow } from './config-table.ts';
import { DURATION_PATTERN, durationUs, shownValue } from './durations.ts';
import { ConfigError } from '../definition/config.ts';

// Factories for the rows of a config table, one for each type of value.

/** A shorter period would flood the run with timer events, and no network responds faster. */
const LEAST_PERIOD = '1ms';

/**
 * A default that is computed, because it depends on earlier rows or cannot be written in a file.
 */
class WorkedOut<Value> {
  readonly words: string;
  readonly of: (above: Above) => Value;

  constructor(words: string, of: (above: Above) => Value) {
    this.words = words;
    this.of = of;
  }
}

/** Creates a computed default. `description` describes it in the documentation. */
export function workedOut<Value>(words: string, of: (above: Above) => Value): WorkedOut<Value> {
  return new WorkedOut(words, of);
}

/** Optional members of a {@link ConfigRow}. */
interface More {
  readonly example?: string;
  readonly needs?: string;
}

/** The parser and the schema for one type of value. */
interface Kind<Value, Unit extends string> {
  readonly type: string;
  readonly unit: Unit;
  readonly schema: Readonly<Record<string, unknown>>;
  /**
   * Parses a value. `sample` is a valid value in scenario notation, which error messages suggest.
   * @throws ConfigError
   */
  readonly parse: (key: string, value: unknown, model: string, above: Above) => Value;
}

type Written = string | number | boolean | readonly string[] | Readonly<Record<string, never>>;

/** Creates a row for any type of value, including a type that only one protocol uses. */
export function row<Value, Unit extends string, Other = never>(
  { type, unit, schema, parse }: Kind<Value, Unit>,
  preset: Written | WorkedOut<Value | Other>,
  sentence: string,
  { example, needs }: More = {},
): ConfigRow<Value | Other, Unit> {
  const about = {
    type,
    unit,
    sentence,
    ...(example === undefined ? {} : { example }),
    ...(needs === undefined ? {} : { needs }),
  };
  if (preset instanceof WorkedOut)
    return {
      ...about,
      preset: preset.words,
      schema,
      read: (key, value, above) =>
        value === undefined ? preset.of(above) : parse(key, value, example ?? preset.words, above),
    };
  const words = asWritten(preset);
  return {
    ...about,
    preset: words,
    schema: { ...schema, default: preset },
    read: (key, value, above) => parse(key, value ?? preset, example ?? words, above),
  };
}

/** Formats a default value as one line of a scenario file. */
function asWritten(value: Written): string {
  if (Array.isArray(value)) return `[${value.join(', ')}]`;
  return typeof value === 'object' ? '{}' : String(value);
}

const DURATION = { type: 'string', pattern: DURATION_PATTERN.source };

interface Bounds extends More {
  /** The shortest allowed duration. */
  readonly least?: string;
  /** Also allows 0, which means never. */
  readonly orZero?: boolean;
  /** The longest allowed duration. */
  readonly most?: string;
  /** Explains why a duration of `ms` milliseconds is out of range. */
  readonly because?: (ms: number) => string;
}

/** A duration of 0 or more. */
export function duration<Other = never>(
  preset: string | WorkedOut<number | Other>,
  sentence: string,
  { least = '0s', orZero = false, most, because, ...more }: Bounds = {},
): ConfigRow<number | Other, 'Us'> {
  const leastUs = durationUs('least', least);
  const mostUs = most === undefined ? Infinity : durationUs('most', most);
  const bounds = [
    ...(leastUs === 0 ? [] : [`${orZero ? '0s or ' : ''}at least ${least}`]),
    ...(most === undefined ? [] : [`at most ${most}`]),
  ].join(' and ');
  const parse = (key: string, value: unknown, model: string): number => {
    const us = durationUs(key, value);
    if ((us >= leastUs && us <= mostUs) || (us === 0 && orZero)) return us;
    throw new ConfigError(
      key,
      because?.(us / 1_000) ??
        `${key} is ${shownValue(value)}, ${us < leastUs ? `below the minimum of ${least}` : `above the maximum of ${most}`}`,
      us < leastUs ? `write ${model}, or at least ${least}` : `write at most ${most}`,
    );
  };
  const type = bounds === '' ? 'duration' : `duration, ${bounds}`;
  return row({ type, unit: 'Us', schema: DURATION, parse }, preset, sentence, more);
}

/**
 * An interval or a timeout. It has a minimum, because a run with a shorter one would spend all its
 * events on timers.
 */
export function period<Other = never>(
  preset: string | WorkedOut<number | Other>,
  sentence: string,
  bounds: Bounds = {},
): ConfigRow<number | Other, 'Us'> {
  return duration(preset, sentence, { least: LEAST_PERIOD, ...bounds });
}

/** A duration greater than 0. `why` explains why 0 is invalid. */
export function delay(
  preset: string,
  sentence: string,
  { why, ...more }: More & { readonly why?: string } = {},
): ConfigRow<number, 'Us'> {
  const parse = (key: string, value: unknown, model: string): number => {
    const us = durationUs(key, value);
    if (us > 0) return us;
    throw new ConfigError(
      key,
      why ?? `${key} must be greater than 0`,
      `write more than 0s, for example ${model}`,
    );
  };
  const type = 'duration, more than 0s';
  return row({ type, unit: 'Us', schema: DURATION, parse }, preset, sentence, more);
}

/** A range of durations, `[shortest, longest]`, or one duration for both. */
export function range(
  preset: readonly [string, string],
  sentence: string,
): ConfigRow<readonly [number, number], 'Us'> {
  const parse = (key: string, value: unknown): readonly [number, number] => {
    if (!Array.isArray(value)) {
      const us = durationUs(key, value);
      return [us, us];
    }
    if (value.length === 2) {
      const [shortestUs, longestUs] = [durationUs(key, value[0]), durationUs(key, value[1])];
      if (shortestUs <= longestUs) return [shortestUs, longestUs];
    }
    throw new ConfigError(key, `${key} is ${shownValue(value)}`, 'write [shortest, longest]');
  };
  const pair = { type: 'array', items: DURATION, minItems: 2, maxItems: 2 };
  const schema = { anyOf: [DURATION, pair] };
  return row(
    { type: 'duration, or [shortest, longest]', unit: 'Us', schema, parse },
    preset,
    sentence,
  );
}

/** A non-empty list of durations. */
export function durations(
  preset: readonly string[],
  sentence: string,
): ConfigRow<readonly number[], 'Us'> {
  const parse = (key: string, value: unknown): readonly number[] => {
    if (Array.isArray(value) && value.length > 0)
      return value.map((entry) => durationUs(key, entry));
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not a list of durations`,
      'write at least one, for example [0s, 15s, 30s]',
    );
  };
  const schema = { type: 'array', items: DURATION, minItems: 1 };
  return row({ type: 'list of durations', unit: 'Us', schema, parse }, preset, sentence);
}

/** An integer within an inclusive range. */
export function count(
  preset: number | WorkedOut<number>,
  sentence: string,
  [least, most]: readonly [least: number, most?: number] = [0],
  more: More = {},
): ConfigRow<number, ''> {
  const bounds = most === undefined ? `of at least ${least}` : `from ${least} to ${most}`;
  const parse = (key: string, value: unknown, model: string, above: Above): number => {
    if (
      typeof value === 'number' &&
      Number.isSafeInteger(value) &&
      value >= least &&
      value <= (most ?? Infinity)
    )
      return value;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not an integer ${bounds}`,
      `write an integer, for example ${preset instanceof WorkedOut ? preset.of(above) : model}`,
    );
  };
  const schema = {
    type: 'integer',
    minimum: least,
    ...(most === undefined ? {} : { maximum: most }),
  };
  const type = `integer ${bounds}`;
  return row({ type, unit: '', schema, parse }, preset, sentence, more);
}

/** A fraction in the range [0, 1). */
export function share(preset: number, sentence: string): ConfigRow<number, ''> {
  const parse = (key: string, value: unknown, model: string): number => {
    if (typeof value === 'number' && value >= 0 && value < 1) return value;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not a fraction from 0 to less than 1`,
      `write a number such as ${model}`,
    );
  };
  const schema = { type: 'number', minimum: 0, exclusiveMaximum: 1 };
  return row({ type: 'fraction from 0 to less than 1', unit: '', schema, parse }, preset, sentence);
}

export function flag(
  preset: boolean | WorkedOut<boolean>,
  sentence: string,
): ConfigRow<boolean, ''> {
  const parse = (key: string, value: unknown): boolean => {
    if (typeof value === 'boolean') return value;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not a boolean`,
      'write true or false',
    );
  };
  return row(
    { type: 'true or false', unit: '', schema: { type: 'boolean' }, parse },
    preset,
    sentence,
  );
}

/** One of `values`. The first is the default. */
export function choice<const Word extends string>(
  words: readonly [Word, ...Word[]],
  sentence: string,
  more: More = {},
): ConfigRow<Word, ''> {
  const parse = (key: string, value: unknown): Word => {
    const found = words.find((word) => word === value);
    if (found !== undefined) return found;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}`,
      `write one of: ${words.join(', ')}`,
    );
  };
  const type = `one of ${words.join(', ')}`;
  return row({ type, unit: '', schema: { enum: words }, parse }, words[0], sentence, more);
}

/** A map from names to lists of names, such as `{ x: [y, z] }`. */
export function namesByName(
  sentence: string,
  example: string,
): ConfigRow<Readonly<Record<string, readonly string[]>>, ''> {
  const isList = (names: unknown): boolean =>
    Array.isArray(names) &&
    names.length > 0 &&
    names.every((name) => typeof name === 'string' && name !== '');
  const parse = (key: string, value: unknown): Readonly<Record<string, readonly string[]>> => {
    if (typeof value === 'object' && !Array.isArray(value) && Object.values(value!).every(isList))
      return byName(Object.entries(value as Record<string, readonly string[]>));
    throw new ConfigError(key, `${key} is ${shownValue(value)}`, `write ${example}`);
  };
  const names = { type: 'array', items: { type: 'string', minLength: 1 }, minItems: 1 };
  const schema = { type: 'object', additionalProperties: names };
  return row({ type: 'map of names to lists of names', unit: '', schema, parse }, {}, sentence, {
    example,
  });
}

/** A map from names to durations, such as `{ c1: 9s }`. */
export function durationsByName(
  sentence: string,
  example: string,
): ConfigRow<Readonly<Record<string, number>>, 'Us'> {
  const parse = (key: string, value: unknown): Readonly<Record<string, number>> => {
    if (typeof value !== 'object' || Array.isArray(value))
      throw new ConfigError(key, `${key} is ${shownValue(value)}`, `write ${example}`);
    const entries = Object.entries(value as Record<string, unknown>);
    return byName(entries.map(([name, text]) => [name, durationUs(key, text, `${key}.${name}`)]));
  };
  const schema = { type: 'object', additionalProperties: DURATION };
  return row({ type: 'map of names to durations', unit: 'Us', schema, parse }, {}, sentence, {
    example,
  });
}

/**
 * Accepts the values of `inner` or a keyword. The keyword is the default and parses to `meaning`.
 */
export function orWord<Value, Unit extends string, Meaning>(
  word: string,
  meaning: Meaning,
  inner: ConfigRow<Value, Unit>,
): ConfigRow<Value | Meaning, Unit> {
  const { default: example, ...schema } = inner.schema;
  return {
    ...inner,
    type: `${inner.type}, or ${word}`,
    preset: word,
    example: String(example),
    schema: { anyOf: [{ const: word }, schema], default: word },
    read: (key, value, above) =>
      value === undefined || value === word ? meaning : inner.read(key, value, above),
  };
}

/** Creates an object without a prototype, because a name may be `constructor` or similar. */
function byName<T>(entries: readonly (readonly [string, T])[]): Readonly<Record<string, T>> {
  return Object.assign(Object.create(null) as Record<string, T>, Object.fromEntries(entries));
}

import type { Above, ConfigRow } from './config-table.ts';
import { DURATION_PATTERN, durationUs, shownValue } from './durations.ts';
import { ConfigError } from '../definition/config.ts';

// The kinds of row that a table of config keys is made of.

/** What is done more often fills a run with events of its own, and no network answers sooner. */
const LEAST_PERIOD = '1ms';

/** What a key is when a file leaves it out, where that is no value one writes, or follows from the rows above. */
class WorkedOut<Value> {
  readonly words: string;
  readonly of: (above: Above) => Value;

  constructor(words: string, of: (above: Above) => Value) {
    this.words = words;
    this.of = of;
  }
}

/** A preset that is computed; `words` say the same to people. */
export function workedOut<Value>(words: string, of: (above: Above) => Value): WorkedOut<Value> {
  return new WorkedOut(words, of);
}

/** What else there is to say of a row: see {@link ConfigRow}. */
interface More {
  readonly example?: string;
  readonly needs?: string;
}

/** What a kind of row knows of its values. */
interface Kind<Value, Unit extends string> {
  readonly type: string;
  readonly unit: Unit;
  readonly schema: Readonly<Record<string, unknown>>;
  /** `model`: a value that works, as one writes it, for the fix of a complaint. @throws ConfigError */
  readonly parse: (key: string, value: unknown, model: string, above: Above) => Value;
}

type Written = string | number | boolean | readonly string[] | Readonly<Record<string, never>>;

/** A row of any kind: of one below, or of one that a single protocol has. */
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

/** As a file has it on one line. */
function asWritten(value: Written): string {
  if (Array.isArray(value)) return `[${value.join(', ')}]`;
  return typeof value === 'object' ? '{}' : String(value);
}

const DURATION = { type: 'string', pattern: DURATION_PATTERN.source };

interface Bounds extends More {
  /** Shorter ones are refused. */
  readonly least?: string;
  /** But 0 is fine: it means never. */
  readonly orZero?: boolean;
  /** Longer ones are refused. */
  readonly most?: string;
  /** What is wrong with those, of so many ms. */
  readonly because?: (ms: number) => string;
}

/** A time of 0 or more. */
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
        `${key} is ${shownValue(value)}, ${us < leastUs ? `less than the ${least} that it must be` : `more than the ${most} that it may be`}`,
      us < leastUs ? `write ${model}, or at least ${least}` : `write at most ${most}`,
    );
  };
  const type = bounds === '' ? 'duration' : `duration, ${bounds}`;
  return row({ type, unit: 'Us', schema: DURATION, parse }, preset, sentence, more);
}

/** How long until something is done again, or given up: a run with a shorter one would do nothing else. */
export function period<Other = never>(
  preset: string | WorkedOut<number | Other>,
  sentence: string,
  bounds: Bounds = {},
): ConfigRow<number | Other, 'Us'> {
  return duration(preset, sentence, { least: LEAST_PERIOD, ...bounds });
}

/** A time that must pass; `why`: what is wrong with none. */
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
      why ?? `${key} is over before it begins`,
      `write more than 0s, for example ${model}`,
    );
  };
  const type = 'duration, more than 0s';
  return row({ type, unit: 'Us', schema: DURATION, parse }, preset, sentence, more);
}

/** `[shortest, longest]`, or one duration for both. */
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

/** At least one duration. */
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

/** A whole number within bounds, both included. */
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
      `${key} is ${shownValue(value)}, not a whole number ${bounds}`,
      `write a whole number, for example ${preset instanceof WorkedOut ? preset.of(above) : model}`,
    );
  };
  const schema = {
    type: 'integer',
    minimum: least,
    ...(most === undefined ? {} : { maximum: most }),
  };
  const type = `whole number ${bounds}`;
  return row({ type, unit: '', schema, parse }, preset, sentence, more);
}

/** A part of 1, less than all of it. */
export function share(preset: number, sentence: string): ConfigRow<number, ''> {
  const parse = (key: string, value: unknown, model: string): number => {
    if (typeof value === 'number' && value >= 0 && value < 1) return value;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not a share from 0 to less than 1`,
      `write a number such as ${model}`,
    );
  };
  const schema = { type: 'number', minimum: 0, exclusiveMaximum: 1 };
  return row({ type: 'share from 0 to less than 1', unit: '', schema, parse }, preset, sentence);
}

export function flag(
  preset: boolean | WorkedOut<boolean>,
  sentence: string,
): ConfigRow<boolean, ''> {
  const parse = (key: string, value: unknown): boolean => {
    if (typeof value === 'boolean') return value;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not a switch`,
      'write true or false',
    );
  };
  return row(
    { type: 'true or false', unit: '', schema: { type: 'boolean' }, parse },
    preset,
    sentence,
  );
}

/** One of `words`; the first is the preset. */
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

/** Lists of names by name, such as `{ x: [y, z] }`. */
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
  return row({ type: 'lists of names, by name', unit: '', schema, parse }, {}, sentence, {
    example,
  });
}

/** Durations by name, such as `{ c1: 9s }`. */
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
  return row({ type: 'durations, by name', unit: 'Us', schema, parse }, {}, sentence, { example });
}

/** As `inner`, or a word, which is the preset and comes to `meaning`. */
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

/** An object that has these names and no others: one may be a word that every object has, such as `constructor`. */
function byName<T>(entries: readonly (readonly [string, T])[]): Readonly<Record<string, T>> {
  return Object.assign(Object.create(null) as Record<string, T>, Object.fromEntries(entries));
}

import type { z } from 'zod';

import {
  describeValue,
  formatPath,
  getValueAt,
  isMapping,
  ScenarioError,
  slugify,
  suggest,
  type Path,
  type ScenarioProblem,
  type YamlSource,
} from '../../util/index.ts';
import { guessDuration } from '../../protocols/index.ts';
import { DURATION, FAULTS, PERCENT, PLAIN_NAME, SIGNED_DURATION } from './schema-values.ts';

/** The checked value, and the text that it was parsed from, if there is one. */
type Source = Pick<YamlSource, 'value'> & Partial<YamlSource>;

/** The checked value, if it differs from the source because synonyms have been replaced. */
interface Revision {
  readonly value: unknown;
  toWrittenPath?(path: Path): Path;
}

/** Collects the errors of one file with their positions, so that all are reported at once. */
export class Problems {
  readonly #file: string;
  readonly #source: Source;
  readonly #hasLines: boolean;
  readonly #revision: Revision;
  readonly #advice = new Map<string, string>();
  readonly #filters: ((path: Path, key?: string) => boolean)[] = [];
  readonly #found: ScenarioProblem[] = [];
  /** Problems that do not prevent the file from running. */
  readonly warnings: ScenarioProblem[] = [];

  /** @param hasLines False for generated text, whose line numbers would mislead. */
  constructor(file: string, source: Source, hasLines = true, revision: Revision = source) {
    this.#revision = revision;
    this.#file = file;
    this.#source = source;
    this.#hasLines = hasLines;
  }

  add(path: Path, message: string, fix: string, key?: string): void {
    if (this.#filters.some((isIgnored) => isIgnored(path, key))) return;
    const problem = this.#createProblem(path, message, fix, key);
    this.#found.push({ ...problem, fix: this.#advice.get(problem.path) ?? fix });
  }

  /** Sets the fix for any error that is later found at `path`. */
  advise(path: Path, fix: string | undefined): void {
    if (fix !== undefined) this.#advice.set(formatPath(this.#toWrittenPath(path)), fix);
  }

  /** Leaves out the later errors that match, because they only follow from a reported one. */
  ignore(matches: (path: Path, key?: string) => boolean): void {
    this.#filters.push(matches);
  }

  /** Returns the scalar at `path` as the user typed it. */
  getSourceText(path: Path): string | undefined {
    return this.#source.sourceText?.(this.#toWrittenPath(path));
  }

  #toWrittenPath(path: Path): Path {
    return this.#revision.toWrittenPath?.(path) ?? path;
  }

  warn(path: Path, message: string, fix: string, key?: string): void {
    this.warnings.push(this.#createProblem(path, message, fix, key));
  }

  /** Returns the file and the line of a key. The line is 0 if the source has no lines. */
  locate(path: Path, key: string): { readonly file: string; readonly line: number } {
    return { file: this.#file, line: this.#createProblem(path, '', '', key).line };
  }

  #createProblem(path: Path, message: string, fix: string, key?: string): ScenarioProblem {
    const { value } = this.#revision;
    const stored = findWrittenPath(value, path);
    const fullPath = this.#toWrittenPath(key === undefined ? stored : [...stored, key]);
    const written = key === undefined ? fullPath : fullPath.slice(0, -1);
    const writtenKey = key === undefined ? undefined : String(fullPath.at(-1));
    const position =
      (this.#hasLines ? this.#source.locate?.(written, writtenKey) : null) ?? WHOLE_FILE;
    return { ...position, path: formatPath(fullPath), message, fix };
  }

  /**
   * Adds the errors that the schema found.
   * @param keysAt Lists the known keys at a path, for suggestions.
   * @param instead The fix for each top-level key that only other entry points support.
   */
  addSchemaIssues(
    issues: readonly z.core.$ZodIssue[],
    keysAt: (path: Path) => readonly string[],
    instead: Readonly<Record<string, string>> = {},
  ): void {
    for (const issue of narrowIssues(issues, this.#revision.value)) {
      const path = getIssuePath(issue);
      if (issue.code === 'unrecognized_keys')
        for (const key of issue.keys) {
          const advice = path.length === 0 && Object.hasOwn(instead, key) ? instead[key]! : null;
          if (advice === null) this.#addKeyIssue(path, key, keysAt(path));
          else this.add(path, `"${key}" is not supported here`, advice, key);
        }
      else if (issue.code === 'invalid_key')
        // The path ends with the invalid key, so report the key rather than its value.
        this.add(
          path.slice(0, -1),
          issue.issues[0]?.message ?? 'expected another key',
          'rename this key',
          String(path.at(-1)),
        );
      else this.#addValueIssue(issue, path);
    }
  }

  #addKeyIssue(path: Path, key: string, known: readonly string[]): void {
    // The key belongs to another alternative of this section, such as `fault` in a trigger that has
    // `mark`.
    if (known.includes(key))
      this.add(
        path,
        `"${key}" cannot be combined with the other keys here`,
        'remove it, or the keys that conflict with it',
        key,
      );
    else this.add(path, `unknown key "${key}"`, suggest(key, known), key);
  }

  #addValueIssue(issue: z.core.$ZodIssue, path: Path): void {
    const value = getValueAt(this.#revision.value, path);
    if (value === undefined) {
      this.add(path, `missing: ${describeExpected(issue)}`, 'add this key');
      return;
    }
    const digits = typeof value === 'number' ? this.getSourceText(path) : undefined;
    const written = digits ?? describeValue(value);
    const got = written.length > MAX_SHOWN ? `${written.slice(0, MAX_SHOWN - 3)}...` : written;
    this.add(
      path,
      `${describeExpected(issue)} (got ${got})`,
      suggestFix(issue, value, written, this.#source.usualUnit?.(path) ?? guessUnit(path, value)),
    );
  }

  get any(): boolean {
    return this.#found.length > 0;
  }

  throwIfAny(): void {
    if (this.any) {
      this.#found.sort((a, b) => a.line - b.line || a.column - b.column);
      throw new ScenarioError(this.#file, this.#found);
    }
  }
}

/** Replaces each union error with the errors of the alternative that the user meant, if it is clear. */
export function narrowIssues(
  issues: readonly z.core.$ZodIssue[],
  document: unknown,
): z.core.$ZodIssue[] {
  return issues.flatMap((issue) => narrowUnion(issue, document));
}

/**
 * Narrows a union error to the alternative that the user meant: the only one whose keys match
 * those written.
 */
function narrowUnion(issue: z.core.$ZodIssue, document: unknown): readonly z.core.$ZodIssue[] {
  if (issue.code !== 'invalid_union') return [issue];
  const forms = issue.errors.map((form) =>
    form.map((inner) => ({ ...inner, path: [...issue.path, ...inner.path] })),
  );
  if (issue.message === FAULTS) {
    const value = getValueAt(document, getIssuePath(issue));
    const form = Array.isArray(value) ? forms[0] : isMapping(value) ? forms.at(-1) : undefined;
    return form?.flatMap((inner) => narrowUnion(inner, document)) ?? [issue];
  }
  const depth = issue.path.length;
  const candidates = forms.filter((form) =>
    form.every(
      (inner) =>
        inner.path.length > depth && getValueAt(document, getIssuePath(inner)) !== undefined,
    ),
  );
  return candidates.length === 1
    ? candidates[0]!.flatMap((inner) => narrowUnion(inner, document))
    : [issue];
}

/** Maps a path in the stored form of a scenario to the place where the user wrote that setting. */
function findWrittenPath(written: unknown, path: Path): Path {
  const [first, ...rest] = path;
  const has = (...keys: Path): boolean => getValueAt(written, keys) !== undefined;
  if (first === 'nemesis' && !has('nemesis') && has('faults')) return ['faults', ...rest];
  if (first === 'faults' && typeof rest[0] === 'number' && has('faults', 'scheduled'))
    return ['faults', 'scheduled', ...rest];
  if (first !== 'topology' || has('topology') || !(has('services') || has('nodes'))) return path;
  return [rest[0] === 'clients' ? 'clients' : has('services') ? 'services' : 'nodes'];
}

const WHOLE_FILE = { line: 0, column: 0 };
const MAX_SHOWN = 60;

const TYPE_LABELS: Readonly<Record<string, string>> = {
  string: 'text',
  object: 'a mapping (key: value)',
  record: 'a mapping (key: value)',
  array: 'a list',
  tuple: 'a list',
  boolean: 'true or false',
  number: 'a number',
  int: 'a whole number',
};

/** The `safeParse` options, with default messages for schemas that have none. */
export const PARSE_OPTIONS: z.core.ParseContext<z.core.$ZodIssue> = {
  // Compiling a parser for each object schema takes longer than validating one file without.
  jitless: true,
  error(issue) {
    if (issue.code === 'invalid_type')
      return `expected ${TYPE_LABELS[issue.expected] ?? issue.expected}`;
    return issue.code === 'too_small' ? `expected at least ${String(issue.minimum)}` : undefined;
  },
};

function describeExpected(issue: z.core.$ZodIssue): string {
  return issue.code === 'invalid_value'
    ? `expected one of ${issue.values.map(String).join(', ')}`
    : issue.message;
}

/** Suggests a valid name for an invalid one. */
function suggestName(written: string): string {
  const name = slugify(written);
  return name === '' ? 'write a name such as my-scenario' : `write ${name}`;
}

/** These keys are times on the scale of a run, unlike a latency or a protocol's timeout. */
const RUN_TIME_KEYS: readonly unknown[] = [
  'duration',
  'liveness',
  'idle',
  'within',
  'at',
  'for',
  'until',
];
const MAX_LIKELY_SECONDS = 60;

function guessUnit(path: Path, value: unknown): string {
  return RUN_TIME_KEYS.includes(path.at(-1)) && Number(value) <= MAX_LIKELY_SECONDS ? 's' : 'ms';
}

function suggestFix(
  issue: z.core.$ZodIssue,
  value: unknown,
  written: string,
  usualUnit: string,
): string {
  if (value === null) return 'the value is empty: write a value, or remove the key';
  if (issue.code === 'invalid_value' && typeof value === 'string')
    return suggest(value, issue.values.map(String));
  const keywords = listKeywords(issue);
  if (typeof value === 'string' && keywords.length > 0) return suggest(value, keywords);
  if (typeof value !== 'object' && wantsDuration(issue))
    return suggestDuration(value, issue.message === SIGNED_DURATION, usualUnit);
  if (issue.message === PERCENT && typeof value === 'number')
    return `write it with a percent sign, such as ${value > 0 && value < 1 ? formatNumber(value * 100) : written}%`;
  if (issue.code === 'invalid_type' && issue.expected === 'string' && typeof value === 'number')
    return `write "${written}" in quotes`;
  if (issue.message === PLAIN_NAME) return suggestName(written);
  if (issue.code === 'too_big' && issue.origin === 'string')
    return 'shorten it, and move the details to the title or the claim';
  // The message already explains the fix.
  return '';
}

/** Lists the keywords that a union accepts. */
function listKeywords(issue: z.core.$ZodIssue): string[] {
  if (issue.code !== 'invalid_union') return [];
  const whole = issue.errors.flat().filter(({ path }) => path.length === 0);
  return whole.flatMap((inner) =>
    inner.code === 'invalid_value' ? inner.values.map(String) : listKeywords(inner),
  );
}

/** Returns true if a duration is expected, including as one alternative of a union. */
function wantsDuration(issue: z.core.$ZodIssue): boolean {
  if (issue.code === 'invalid_union') {
    const whole = issue.errors.flat().filter((inner) => inner.path.length === 0);
    // A union whose message comes from one alternative may accept a plain number: skip it.
    return !whole.some(({ message }) => message === issue.message) && whole.some(wantsDuration);
  }
  return issue.message === DURATION || issue.message === SIGNED_DURATION;
}

function suggestDuration(value: unknown, signed: boolean, usualUnit: string): string {
  const isNegative = typeof value === 'number' ? value < 0 : String(value).startsWith('-');
  if (isNegative && !signed) return 'this duration cannot be negative';
  const size = !isNegative ? value : typeof value === 'number' ? -value : String(value).slice(1);
  const candidates = guessDuration(typeof size === 'number' ? `${size}${usualUnit}` : size);
  const sign = isNegative ? '-' : '';
  if (candidates !== null)
    return `write ${typeof value === 'number' ? 'the unit: ' : ''}${sign}${candidates}`;
  if (typeof value === 'number') return 'write a number with its unit, such as 5s';
  if (typeof value === 'string' && /\d/.test(value))
    return 'use one of the units us, ms, s, m, h and d, directly after the number';
  return 'write a duration';
}

function formatNumber(value: number): string {
  return String(Number(value.toPrecision(6)));
}

function getIssuePath(issue: z.core.$ZodIssue): Path {
  return issue.path.filter((part) => typeof part !== 'symbol');
}

import { tmpdir } from 'node:os';
import { dirname, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

import { expect, onTestFinished } from 'vitest';

/** A name, key, value or place that a message must contain, whatever its wording. */
export type Detail = string | number | RegExp;

/** Appears in the output when splitbrain reports a bug of its own. */
export const STACK_FRAME = /\n +at .+:\d+:\d+/;

const escape = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

const REPOSITORY = dirname(import.meta.dirname);
/** A temporary folder. Its relative path omits the directories that it shares with the checkout. */
const TEMPORARY = new RegExp(
  `(?:(?:\\.\\./)*/?${escape(tmpdir().slice(1))}/|${escape(relative(REPOSITORY, tmpdir()))}/splitbrain-)[\\w.-]+`,
  'g',
);
/** A number with its unit of time or size, if any, or a hash. */
const NUMBER = /\b[\da-f]{8,}\b|(?<![\w#]|UTF-)\d+(?:[.,]\d+)*(?: ?(?:[µum]?s|min|[kKMG]i?B)\b)?/g;

/** The messages that the running test has matched. */
const matched = new Set<string>();

/**
 * Matches a text, an error or a list of lines that contains every detail, in any order:
 *
 *     expect(() => stepper.goto(999)).toThrow(matchMessage(999, run.events));
 *     expect(stderr).toEqual(matchMessage('--seeds', '"x"'));
 *
 * The lines that contain the details are also compared with the test's snapshot, which
 * `npm run test:update` regenerates. Pass enough details to tell this message from a wrong one:
 * an update accepts any wording. Does not support concurrent tests.
 */
export function matchMessage(...details: readonly Detail[]): Message {
  return new Message(details);
}

export class Message {
  readonly $$typeof = Symbol.for('jest.asymmetricMatcher');
  readonly details: readonly Detail[];

  constructor(details: readonly Detail[]) {
    this.details = details;
  }

  asymmetricMatch(actual: unknown): boolean {
    const text = readText(actual);
    const patterns = this.details.map(toPattern);
    if (!text || !patterns.every((pattern) => pattern.test(text))) return false;
    record(mask(selectLines(text, patterns), this.details));
    return true;
  }

  toString(): string {
    return `matchMessage(${this.details.join(', ')})`;
  }

  toAsymmetricMatcher(): string {
    return this.toString();
  }
}

function readText(actual: unknown): string | undefined {
  if (typeof actual === 'string') return stripVTControlCharacters(actual);
  if (Array.isArray(actual)) return actual.map(readText).join('\n');
  return actual instanceof Object && 'message' in actual ? readText(actual.message) : undefined;
}

/** Matches whole words only, so that `1` is not found in `n1`, `10` or `1.5`. */
function toPattern(detail: Detail): RegExp {
  if (detail instanceof RegExp) return detail;
  const text = String(detail);
  const start = /^\w/.test(text) ? '(?<!\\w|\\d\\.)' : '';
  const end = /\w$/.test(text) ? '(?!\\w|\\.\\d)' : '';
  return new RegExp(start + escape(text) + end);
}

/** Keeps the lines with every detail or, if there are none, the lines with any detail. */
function selectLines(text: string, patterns: readonly RegExp[]): string {
  const lines = text.trim().split('\n');
  // A message and its fix belong together.
  if (lines.length <= 2) return lines.join('\n');
  const withAll = lines.filter((line) => patterns.every((pattern) => pattern.test(line)));
  const withAny = lines.filter((line) => patterns.some((pattern) => pattern.test(line)));
  return (withAll.length > 0 ? withAll : withAny).join('\n');
}

/** Hides what can differ between machines: paths, padding, and numbers that are not details. */
function mask(text: string, details: readonly Detail[]): string {
  const asserted = new Set(details.join(' | ').match(NUMBER));
  return (process.platform === 'win32' ? maskWindowsPaths(text) : text)
    .replace(/\bat [^()\n]*\([^()\n]*:\d+:\d+\)/g, 'at <frame>')
    .replaceAll(REPOSITORY, '<repository>')
    .replaceAll(process.version, '<Node.js version>')
    .replace(TEMPORARY, '<temporary>')
    .replace(NUMBER, (number) => (asserted.has(number) ? number : 'N'))
    .replace(/^ +| +$/gm, '')
    .replace(/ {2,}/g, ' ');
}

function maskWindowsPaths(text: string): string {
  const paths = new RegExp(`${escape(tmpdir())}[\\\\/][\\w.-]+(\\S*)`, 'g');
  return text.replace(paths, (_, rest: string) => `<temporary>${rest.replaceAll('\\', '/')}`);
}

function record(text: string): void {
  if (matched.size === 0)
    onTestFinished(({ task }) => {
      const wording = [...matched].join('\n');
      matched.clear();
      if (task.result?.state !== 'fail') expect(wording).toMatchSnapshot();
    });
  matched.add(text);
}

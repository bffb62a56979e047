import { canonicalJson } from '../canonical-json.ts';
import type { Status, WordOutcome } from '../history.ts';
import { returnsValue } from '../interpret/divide-value.ts';

/**
 * The outcome in a status cell. `not-found` is HTTP 404 or 410, which means that a read returned null or
 * that another operation failed.
 */
export type RowStatus = Status | 'not-found';

/** The status cell that states each outcome. */
export const OUTCOME_CELLS: Readonly<Record<WordOutcome, string>> = {
  ok: 'ok',
  fail: 'fail',
  info: 'info',
  'not-found': '404',
  mismatch: '412',
};

const STATUS_NAMES: Readonly<Record<Status, readonly string[]>> = {
  ok: ['ok', 'success', 'succeeded', 'successful', 'committed', 'true', 'yes'],
  fail: ['fail', 'failed', 'failure', 'aborted', 'rejected', 'false', 'no'],
  info: ['info', 'unknown', 'timeout', 'timedout', 'error', 'pending', 'indeterminate'],
};

/** Placeholders in an error column that mean no error. */
const NO_ERROR = /^(?:|-|0|false|no|none|nil|<nil>|null|n\/a|ok)$/i;

/** @standard The network errors of POSIX and libuv, and the statuses of RFC 9110 that ask for a retry */
const NO_ANSWER =
  /\b(?:timed?[ -]?out|deadline[ -]exceeded|E(?:TIMEDOUT|CONN(?:ABORTED|REFUSED|RESET)|PIPE|(?:HOST|NET)(?:UNREACH|DOWN)|AI[ -]AGAIN))\b|^(?:408|429|50[234])\b/gi;
/** The addresses, durations and words around such an error that say nothing about the data. */
const NO_ANSWER_DETAILS =
  /\b(?:(?:\d{1,3}(?:\.\d{1,3}){3}|localhost)(?::\d+)?|\d+(?:\.\d+)? ?(?:m?s|(?:milli)?seconds?)|i\/o|java\.net|error|exception|context|client|socket|network|dial|tcp|connect(?:ion)?|request|operation|read|write|the|of|after|exceeded|(?:bad )?gateway|service unavailable|too many requests)\b/gi;

/** Whether a text is nothing but a timeout or a network error. Any other word may be an answer. */
function isNoAnswer(text: string): boolean {
  const words = text.replaceAll(/(?<=[a-z])(?=[A-Z])|_/g, ' ');
  const rest = words.replaceAll(NO_ANSWER, '');
  // Single quotes remain, because Python's KeyError for the key `timeout` is `'timeout'`.
  return rest !== words && /^[\s.,:;!()[\]">-]*$/.test(rest.replaceAll(NO_ANSWER_DETAILS, ''));
}

/** Whether an error is known to say nothing about the data, as a timeout does. */
export const isStandardError = (text: string): boolean =>
  isNoAnswer(text) ||
  (parseStatusWord(text) ?? 'ok') !== 'ok' ||
  (/^[45]\d\d$/.test(text) && !/404|410|412/.test(text));

/**
 * Whether a status or an error shows that an operation was refused. A word such as `failed` does
 * not, because clients also record it when they stop waiting.
 */
export const isHttpRefusal = (cell: unknown): boolean =>
  ['fail', 'not-found'].includes(parseHttpStatus(cell) ?? '');

export const STATUS_FIX =
  'Map it with --status VALUE=ok, fail, info or not-found. Use fail only if the operation had no effect, and info if that is unknown.';

export const STATUS_CHOICES =
  'ok, fail, info (or timeout, unknown, error), true, false, or an HTTP status of 2xx, 4xx or 5xx';

/** Parses a status word or a boolean. Returns undefined for anything else. */
export function parseStatusWord(cell: unknown): Status | undefined {
  if (typeof cell !== 'string' && typeof cell !== 'boolean') return undefined;
  const word = String(cell)
    .toLowerCase()
    .replaceAll(/[\s:_-]/g, '');
  return (['ok', 'fail', 'info'] as const).find((status) => STATUS_NAMES[status].includes(word));
}

/**
 * Parses `200`, `"503"` or `"404 Not Found"`. Returns undefined for a redirect, which does not
 * determine the outcome.
 */
export function parseHttpStatus(cell: unknown): RowStatus | undefined {
  if (typeof cell !== 'string' && typeof cell !== 'number') return undefined;
  const code = Number(/^([245]\d\d)(?:\.0+)?(?: \D.*)?$/.exec(String(cell).trim())?.[1]);
  if (Number.isNaN(code)) return undefined;
  if (code >= 500 || [202, 408, 499].includes(code)) return 'info';
  return code < 300 ? 'ok' : code === 404 || code === 410 ? 'not-found' : 'fail';
}

/** Parses the cell of an `ok` or `success` column, where 1 and 0 are unambiguous. */
export function parseSuccess(cell: unknown): Status | undefined {
  const letter = typeof cell === 'string' || typeof cell === 'number' ? String(cell) : '';
  if (/^[1ty]$/i.test(letter)) return 'ok';
  return /^[0fn]$/i.test(letter) ? 'fail' : parseStatusWord(cell);
}

/** Starts the error with the status if that is 404, 410 or 412, which say more than `fail` does. */
export function addStatus(error: unknown, status: unknown, f: string): unknown {
  if (parseOutcome(status, f) !== 'fail') return error;
  const code = /^(?:404|410|412)/.exec(String(status).trim())?.[0];
  if (code === undefined || !isError(error)) return code ?? error;
  const text = typeof error === 'string' ? error : canonicalJson(error);
  return text.startsWith(code) ? text : `${code} ${text}`;
}

export const saysNotFound = (error: string): boolean => /^(?:404|410)\b/.test(error);

export function isError(cell: unknown): boolean {
  if (typeof cell === 'string') return !NO_ERROR.test(cell.trim());
  return Boolean(cell);
}

/** Returns the outcome that a cell states for the operation `f`, or undefined if it states none. */
export function parseOutcome(cell: unknown, f: string): Status | undefined {
  const status = parseHttpStatus(cell) ?? parseStatusWord(cell);
  if (status !== 'not-found') return status;
  return returnsValue(f) ? 'ok' : 'fail';
}

import { visible } from '../../util/text/visible.ts';
import { canonicalJson } from '../canonical-json.ts';
import type { Status } from '../history.ts';
import { formatTable } from '../../util/text/table.ts';

// Formats operations in the same way for the terminal, reports, explanations and exports.

export interface Request {
  readonly f: string;
  /** `undefined` or `null` if the operation has no key. */
  readonly key?: unknown;
  readonly input?: unknown;
}

export interface Answered extends Request {
  readonly output?: unknown;
  readonly status: Status;
  readonly error?: string | null;
}

const TAKES: readonly string[] = [
  'read',
  'get',
  'r',
  'dequeue',
  'pop',
  'poll',
  'peek',
  'contains',
  'length',
];
/** Operations for which null is a real argument that must be displayed. */
const SETS: readonly string[] = ['write', 'put', 'w', 'set', 'enqueue', 'push'];

/** Whether the operation is a query, so that its result is always displayed. */
export function answers({ f }: Request): boolean {
  return TAKES.includes(f);
}

export function keyText(key: unknown): string {
  return typeof key === 'string' ? visible(key) : canonicalJson(key);
}

/**
 * Formats a request as `write x 2`, `cas x 1 -> 2` or `read x`. Values are truncated to `maxLength`
 * characters.
 */
export function requestText({ f, key, input }: Request, most = Infinity): string {
  const words = [f];
  if (key !== undefined && key !== null) words.push(shortened(keyText(key), key, most));
  if (f === 'cas' && Array.isArray(input))
    words.push(`${valueText(input[0], most)} -> ${valueText(input[1], most)}`);
  else if (input !== undefined && (input !== null || SETS.includes(f)))
    words.push(valueText(input, most));
  return visible(words.join(' '));
}

/**
 * Formats an outcome as `ok`, `ok -> 1`, `failed (reason)` or
 * `outcome unknown: may have taken effect`.
 */
export function outcomeText(
  { f, input, output, status, error = null }: Answered,
  most = Infinity,
): string {
  const because = error === null ? '' : ` (${visible(error)})`;
  if (status === 'info') return `outcome unknown${because}: may have taken effect`;
  if (status === 'fail')
    return f === 'cas' && (error === null || error.startsWith('compare'))
      ? 'failed: value did not match'
      : `failed${because}`;
  const telling =
    output !== undefined && output !== null && canonicalJson(output) !== canonicalJson(input);
  return telling || answers({ f }) ? `ok -> ${visible(valueText(output, most))}` : 'ok';
}

function valueText(value: unknown, most: number): string {
  return shortened(canonicalJson(value), value, most);
}

/** Truncates a long value. For a list it appends the length: `[1,2,3... (1200)`. */
function shortened(text: string, value: unknown, most: number): string {
  if (text.length <= most) return text;
  const size = Array.isArray(value) ? ` (${value.length})` : '';
  return `${text.slice(0, most - 3)}...${size}`;
}

/** The maximum length of a value in a table of operations. */
const LONGEST_IN_TABLE = 48;

/** Formats operations as a table with the columns index, client, request, interval and outcome. */
export function operationTable<Op extends Answered & { readonly index: number }>(
  operations: readonly Op[],
  clientOf: (op: Op) => string,
  intervalOf: (op: Op) => string,
): string[] {
  const rows = operations.map((op) => [
    `#${op.index}`,
    clientOf(op),
    requestText(op, LONGEST_IN_TABLE),
    intervalOf(op),
    outcomeText(op, LONGEST_IN_TABLE),
  ]);
  return formatTable(rows, { indent: 4 });
}

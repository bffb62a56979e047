import { visible } from '../../util/text/visible.ts';
import { canonicalJson } from '../canonical-json.ts';
import type { Status } from '../history.ts';
import { formatTable } from '../../util/text/table.ts';

// How an operation reads, wherever people meet it: in terminals and reports, in a checker's reasons, in exports.

export interface Request {
  readonly f: string;
  /** `undefined` and `null`: it has none. */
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
/** Functions whose argument may well be null. */
const SETS: readonly string[] = ['write', 'put', 'w', 'set', 'enqueue', 'push'];

/** Whether the operation's answer is what it is about. */
export function answers({ f }: Request): boolean {
  return TAKES.includes(f);
}

export function keyText(key: unknown): string {
  return typeof key === 'string' ? visible(key) : canonicalJson(key);
}

/** `write x 2`, `cas x 1 -> 2`, `read x`. Of values longer than `most` letters the beginning. */
export function requestText({ f, key, input }: Request, most = Infinity): string {
  const words = [f];
  if (key !== undefined && key !== null) words.push(shortened(keyText(key), key, most));
  if (f === 'cas' && Array.isArray(input))
    words.push(`${valueText(input[0], most)} -> ${valueText(input[1], most)}`);
  else if (input !== undefined && (input !== null || SETS.includes(f)))
    words.push(valueText(input, most));
  return visible(words.join(' '));
}

/** `ok -> 1`, `ok`, `failed (why)`, `no answer: may or may not have happened`. */
export function outcomeText(
  { f, input, output, status, error = null }: Answered,
  most = Infinity,
): string {
  const because = error === null ? '' : ` (${visible(error)})`;
  if (status === 'info') return `no answer${because}: may or may not have happened`;
  if (status === 'fail')
    return f === 'cas' && (error === null || error.startsWith('compare'))
      ? 'refused: compare failed'
      : `failed${because}`;
  const telling =
    output !== undefined && output !== null && canonicalJson(output) !== canonicalJson(input);
  return telling || answers({ f }) ? `ok -> ${visible(valueText(output, most))}` : 'ok';
}

function valueText(value: unknown, most: number): string {
  return shortened(canonicalJson(value), value, most);
}

/** `[1,2,3...(1200)`: of a list also how long it is. */
function shortened(text: string, value: unknown, most: number): string {
  if (text.length <= most) return text;
  const size = Array.isArray(value) ? ` (${value.length})` : '';
  return `${text.slice(0, most - 3)}...${size}`;
}

/** Of a longer value a table shows the beginning. */
const LONGEST_IN_TABLE = 48;

/** Operations as lines with aligned columns: number, client, what was asked, when, and the answer. */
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

import { formatTable, visible, fact, factText, phrase, type Fact } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import type { Status } from '../history.ts';

// Formats operations in the same way for the terminal, reports, explanations and exports.

export interface Request {
  readonly f: string;
  /** `undefined` or `null` if the operation has no key. */
  readonly key?: unknown;
  readonly input?: unknown;
}

export interface CompletedRequest extends Request {
  readonly output?: unknown;
  readonly status: Status;
  readonly error?: string | null;
}

const QUERIES: readonly string[] = [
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
export function isQuery({ f }: Request): boolean {
  return QUERIES.includes(f);
}

export function formatKey(key: unknown): string {
  return typeof key === 'string' ? visible(key) : canonicalJson(key);
}

/**
 * Formats a request as `write x 2`, `cas x 1 -> 2` or `read x`. Values are truncated to `maxLength`
 * characters.
 */
export function formatRequest(request: Request, maxLength = Infinity): string {
  return visible([request.f, ...formatArguments(request, maxLength)].join(' '));
}

/** The text of {@link formatRequest} as data. */
export function describeRequest(request: Request, maxLength = Infinity): Fact {
  const parts = formatArguments(request, maxLength).map((part) => visible(part));
  if (request.f === 'write' && parts.length === 2) return fact`write ${parts[0]!} ${parts[1]!}`;
  const { amount, to, price } = Object(request.input) as Readonly<Record<string, unknown>>;
  // The English shows the argument as JSON. A translation can name its fields.
  if (request.f === 'transfer' && parts[1] === `{"amount":${String(amount)},"to":"${String(to)}"}`)
    return fact`transfer ${parts[0]!} {"amount":${String(amount)},"to":"${String(to)}"}`;
  if (request.f === 'order' && parts[1] === `{"price":${String(price)}}`)
    return fact`order ${parts[0]!} {"price":${String(price)}}`;
  const name = phrase(visible(request.f));
  return parts.length === 0 ? name : fact`${name} ${parts.join(' ')}`;
}

function formatArguments({ f, key, input }: Request, maxLength: number): string[] {
  const parts: string[] = [];
  if (key !== undefined && key !== null) parts.push(truncate(formatKey(key), key, maxLength));
  if (f === 'cas' && Array.isArray(input))
    parts.push(`${formatValue(input[0], maxLength)} -> ${formatValue(input[1], maxLength)}`);
  else if (input !== undefined && (input !== null || SETS.includes(f)))
    parts.push(formatValue(input, maxLength));
  return parts;
}

/**
 * Formats an outcome as `ok`, `ok -> 1`, `failed (reason)` or
 * `outcome unknown: may have taken effect`.
 */
export function formatOutcome(operation: CompletedRequest, maxLength = Infinity): string {
  return factText(describeResult(operation, maxLength));
}

/** The text of {@link formatOutcome} as data. */
export function describeResult(
  { f, input, output, status, error = null }: CompletedRequest,
  maxLength = Infinity,
): Fact {
  const because = error === null ? '' : fact` (${phrase(visible(error))})`;
  if (status === 'info') return fact`outcome unknown${because}: may have taken effect`;
  if (status === 'fail')
    return f === 'cas' && (error === null || error.startsWith('compare'))
      ? fact`failed: value did not match`
      : fact`failed${because}`;
  const isInformative =
    output !== undefined && output !== null && canonicalJson(output) !== canonicalJson(input);
  return isInformative || isQuery({ f })
    ? { ...fact`ok -> ${visible(formatValue(output, maxLength))}`, kind: 'value' }
    : fact`ok`;
}

const MAX_SENTENCE_VALUE_LENGTH = 40;

/** Describes a completed operation: `c1 write x 2: ok`. */
export function describeCompletion(client: string, operation: CompletedRequest): Fact {
  const request = describeRequest(operation, MAX_SENTENCE_VALUE_LENGTH);
  return fact`${client} ${request}: ${describeResult(operation, MAX_SENTENCE_VALUE_LENGTH)}`;
}

function formatValue(value: unknown, maxLength: number): string {
  return truncate(canonicalJson(value), value, maxLength);
}

/** Truncates a long value. For a list it appends the length: `[1,2,3... (1200)`. */
function truncate(text: string, value: unknown, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const size = Array.isArray(value) ? ` (${value.length})` : '';
  return `${text.slice(0, maxLength - 3)}...${size}`;
}

/** The maximum length of a value in a table of operations. */
const MAX_TABLE_VALUE_LENGTH = 48;

/** Formats operations as a table with the columns index, client, request, interval and outcome. */
export function formatOperationTable<Op extends CompletedRequest & { readonly index: number }>(
  operations: readonly Op[],
  clientOf: (op: Op) => string,
  intervalOf: (op: Op) => string,
): string[] {
  const rows = operations.map((op) => [
    `#${op.index}`,
    clientOf(op),
    formatRequest(op, MAX_TABLE_VALUE_LENGTH),
    intervalOf(op),
    formatOutcome(op, MAX_TABLE_VALUE_LENGTH),
  ]);
  return formatTable(rows, { indent: 4 });
}

import { formatOutcome, formatRequest } from '../../history/index.ts';
import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import { Kind, type Fault, type FaultBegun, type Message, type TraceRow } from '../../sim/index.ts';
import { isMapping, omit } from '../../util/index.ts';
import { describeStartedFault } from './describe-fault.ts';
import { formatCount, formatDuration } from './format.ts';
import { formatEndpoints, formatSourceLine, summarizeSegment } from './segment-text.ts';
import { NODE_FIELDS, toNodeNames } from './node-fields.ts';

/** Optional details that a row does not store itself. */
export interface RowContext {
  /** Prints payload fields without shortening them. */
  readonly whole?: boolean;
  /** Prints the names of nodes in place of their numbers, which only a built-in protocol allows. */
  readonly namesNodes?: boolean;
  /** Returns the ids of the faults that could have dropped a message. */
  readonly droppedBy?: (row: TraceRow) => string;
  /** Describes a node's clock after a change, such as `now 5 s ahead of true time`. */
  readonly clock?: (row: TraceRow) => string;
}

/** Marks that read as "n1 has acquired". All other marks read as "n1 is leader". */
const ACTION_MARKS: ReadonlySet<string> = new Set(
  'acquired claimed committed decided discarded downgraded ended evicted lost prewritten released reread restarted rolled-back'.split(
    ' ',
  ),
);

/** A delivery that never reached the user's code is shown as a drop. */
export function getShownKind({ kind, dropped }: TraceRow): number {
  return dropped === undefined ? kind : Kind.DROP;
}

/** Describes a trace row. Rows that occur inside an event are indented by two spaces. */
export function describeRow(
  stored: TraceRow,
  names: readonly string[],
  context: RowContext = {},
): string {
  const row = context.namesNodes === true ? withNodeNames(stored, names) : stored;
  const whole = context.whole ?? false;
  const node = names[row.node] ?? '';
  const peer = names[row.peer] ?? '';
  switch (row.kind) {
    case Kind.START:
      return row.a > 1 ? `${node} restarts (incarnation ${row.a})` : `${node} starts`;
    case Kind.DELIVER: {
      if (row.dropped !== undefined)
        return `dropped (${row.dropped}): ${formatTransfer(row, peer, node, whole)}`;
      const [from, to] = formatEndpoints(row.payload, peer, node) ?? [];
      const message = formatMessage(row.payload, whole);
      return to === undefined
        ? `${node} receives ${message} from ${peer}`
        : `${to} <- ${from!}  ${message}`;
    }
    case Kind.SEND: {
      const text =
        formatSegment(row, node, peer, whole) ??
        `${node} sends ${formatMessage(row.payload, whole)} to ${peer}`;
      return `  ${text}${formatSourceLine(row.payload)}`;
    }
    case Kind.DROP:
      return `  dropped (${Kind.DROP_REASONS[row.a] ?? '?'}${prefixComma(context.droppedBy?.(row))}): ${formatTransfer(row, node, peer, whole)}`;
    case Kind.DUPLICATE:
      return `  duplicated: ${formatTransfer(row, node, peer, whole)}`;
    case Kind.TIMER:
      return `${node} timer ${String(row.payload)} fires`;
    case Kind.WAKE:
      return `${node} task ${row.a} resumes`;
    case Kind.SYNCED:
      return `${node} fsync ${row.a} ${row.payload === null ? 'completes' : 'FAILED'}`;
    case Kind.CONTROL:
      return row.payload === 'heal' ? 'all faults are healed' : String(row.payload);
    case Kind.MARK: {
      const { name, detail, text } = row.payload as {
        name: string;
        detail: Record<string, unknown>;
        text?: string;
      };
      if (text !== undefined && !whole) return `  ${text}`;
      // A summary only repeats the other fields.
      const fields = Object.fromEntries(
        Object.entries(detail).filter(([key]) => key !== 'summary'),
      );
      return `  ${node} ${ACTION_MARKS.has(name) ? 'has' : 'is'} ${name}${formatFields(fields, whole)}`;
    }
    case Kind.PRINT:
      return `  ${node} prints: ${String(row.payload)}`;
    case Kind.FILE_CHANGE:
      return `  ${node} file change: ${String(row.payload)}`;
    case Kind.FILE:
    case Kind.SOCKET:
      return `${node} resumes after ${String(row.payload)}`;
    case Kind.TCP_TIMER:
      return `${node} TCP timer fires (retransmission, keep-alive or delayed write)`;
    case Kind.BUSY:
      return `${node} was busy for ${formatDuration(row.a)}`;
    case Kind.CRASH:
      return `  ${node} goes down (${String(row.payload)})`;
    case Kind.POWER_LOSS:
      if (row.a === Kind.DISK_RESTORED) return `  ${node} has its disk restored from a backup`;
      return `  ${node} loses ${row.a < 0 ? 'its whole disk' : formatCount(row.a, 'unsynced write')}`;
    case Kind.PAUSE:
      return `  ${node} is paused`;
    case Kind.RESUME:
      return `  ${node} resumes (${formatCount(row.a, 'event')} queued)`;
    case Kind.CLOCK:
      return `  ${node}'s clock changes${prefixComma(context.clock?.(row))}`;
    case Kind.FAULT_START:
      return `  fault starts: ${describeStartedFault(row.payload as FaultBegun)}`;
    case Kind.FAULT_END:
      return `  fault ends: ${(row.payload as Fault).id}`;
    case Kind.INVOKE:
      return `  ${node} invokes: ${operationText(row.payload as OperationRequest)}`;
    case Kind.COMPLETE: {
      const { operation, outcome } = row.payload as {
        operation: OperationRequest;
        outcome: Outcome;
      };
      return `  ${node} completes: ${operationText(operation)} ${learnedText(operation, outcome)}`;
    }
    default:
      return Kind.KIND_NAMES[row.kind] ?? `kind ${row.kind}`;
  }
}

/** A field that holds the names of nodes. It prints without quotes. */
class NodeNames {
  readonly #value: unknown;

  constructor(value: unknown) {
    this.#value = value;
  }

  toJSON(): unknown {
    return this.#value;
  }
}

function withNodeNames(row: TraceRow, names: readonly string[]): TraceRow {
  const rename = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(rename);
    if (!isMapping(value) || 'toJSON' in value) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [
        name,
        NODE_FIELDS.has(name) && (typeof field === 'number' || Array.isArray(field))
          ? new NodeNames(toNodeNames(field, names))
          : rename(field),
      ]),
    );
  };
  const isMessage = [Kind.SEND, Kind.DELIVER, Kind.DROP, Kind.DUPLICATE].includes(row.kind);
  return isMessage ? { ...row, payload: rename(row.payload) } : row;
}

/** Formats the request of an operation: `write x 1`. */
export function operationText({ f, key, value }: OperationRequest): string {
  return formatRequest({ f, key, input: value });
}

/** Formats the outcome of an operation: `ok -> 1`. */
export function learnedText(
  { f, key, value }: OperationRequest,
  { type, value: output, error }: Outcome,
): string {
  return formatOutcome({ f, key, input: value, status: type, output, error: error ?? null });
}

/** Formats a TCP segment as `api1 -> redis:6379  FIN`. Returns null for any other message. */
function formatSegment(row: TraceRow, from: string, to: string, whole: boolean): string | null {
  const endpoints = formatEndpoints(row.payload, from, to);
  return endpoints === null
    ? null
    : `${endpoints.join(' -> ')}  ${formatMessage(row.payload, whole)}`;
}

function formatTransfer(row: TraceRow, from: string, to: string, whole: boolean): string {
  return (
    formatSegment(row, from, to, whole) ??
    `${formatMessage(row.payload, whole)} from ${from} to ${to}`
  );
}

function prefixComma(text: string | undefined): string {
  return text === undefined || text === '' ? '' : `, ${text}`;
}

/** Formats a message as `AppendEntries term=2 entries=[3]`. */
function formatMessage(payload: unknown, whole = false): string {
  if (payload === undefined) return 'a message';
  const segment = whole ? null : summarizeSegment(payload);
  if (segment !== null) return segment;
  const { type, ...fields } = payload as Message & Record<string, unknown>;
  const { body, ...outer } = fields;
  // An adapter's message travels in an envelope of the same type.
  const isWrapped = isMapping(body) && body['type'] === type && Object.keys(outer).length === 0;
  return `${type}${formatFields(isWrapped ? omit(body, 'type') : fields, whole)}`;
}

const MAX_FIELD_CHARACTERS = 40;

function formatFields(fields: Readonly<Record<string, unknown>>, whole: boolean): string {
  const defined = Object.entries(fields).filter(([, value]) => value !== undefined);
  const parts = defined.map(([name, value]) => {
    if (value instanceof NodeNames) return `${name}=${JSON.stringify(value).replaceAll('"', '')}`;
    if (whole) return `${name}=${JSON.stringify(value)}`;
    const text =
      Array.isArray(value) && value.some((item) => typeof item === 'object')
        ? `[${value.length}]`
        : JSON.stringify(value);
    return `${name}=${text.length > MAX_FIELD_CHARACTERS ? `${text.slice(0, MAX_FIELD_CHARACTERS - 3)}...` : text}`;
  });
  return parts.length === 0 ? '' : ` ${parts.join(' ')}`;
}

import { Kind } from '../../sim/index.ts';
import { findCause } from './causality.ts';
import type { RunModel } from './run-model.ts';

/**
 * Longer runs are not analyzed. Their messages are bundled anyway, and decoding each would take
 * seconds.
 */
const MAX_ROWS = 100_000;
/**
 * With more operations than this, only the causes of the violation's operations are kept visible.
 */
const MAX_OPERATIONS = 200;
const MAX_CHAIN_LENGTH = 40;

/**
 * Returns 1 for each send row whose content equals the previous message of its type on the same
 * link, such as heartbeats, retries and polls. Messages that caused a client response or the
 * violation never count as repeats.
 */
export function findRepeatedMessages(model: RunModel): Uint8Array {
  const repeated = new Uint8Array(model.count);
  if (model.count > MAX_ROWS) return repeated;
  const links = groupByLink(model);
  const counters = findVolatileFields(links);
  for (const { type, messages } of links) {
    let before = '';
    for (const { send, leaves, fate } of messages) {
      const content = [...leaves].filter(([path]) => !counters.has(`${type} ${path}`));
      const now = `${fate} ${JSON.stringify(content)}`;
      if (now === before) repeated[send] = 1;
      before = now;
    }
  }
  keepRequests(model, repeated);
  keepResponseCauses(model, repeated);
  return repeated;
}

interface SentMessage {
  readonly send: number;
  /** The row kind of the message's outcome. A drop after a series of deliveries is not a repeat. */
  readonly fate: number;
  readonly leaves: ReadonlyMap<string, unknown>;
}

/** The messages of one type from one node to another, in send order. */
interface Link {
  readonly type: string;
  readonly messages: SentMessage[];
}

function groupByLink(model: RunModel): Link[] {
  const links = new Map<string, Link>();
  const { kind, node, peer } = model.data.rows;
  for (let send = 0; send < model.count; send += 1) {
    if (kind[send] !== Kind.SEND || model.isSignal[send] === 1) continue;
    const type = model.messageType(send);
    const name = `${node[send]!} ${peer[send]!} ${type}`;
    const leaves = new Map<string, unknown>();
    collectLeaves(model.payload(send), '', leaves);
    const link = links.get(name) ?? { type, messages: [] };
    link.messages.push({ send, fate: kind[model.outcomeRow[send]!] ?? -1, leaves });
    links.set(name, link);
  }
  return [...links.values()];
}

function collectLeaves(value: unknown, path: string, leaves: Map<string, unknown>): void {
  if (typeof value !== 'object' || value === null) leaves.set(path, value);
  else {
    const entries = Object.entries(value);
    if (entries.length === 0) leaves.set(path, '');
    for (const [name, part] of entries) collectLeaves(part, `${path}.${name}`, leaves);
  }
}

/**
 * Finds fields that change in most messages, such as sequence numbers, timestamps and random
 * tokens. The comparison ignores them.
 */
function findVolatileFields(links: readonly Link[]): Set<string> {
  const seen = new Map<string, { compared: number; changed: number }>();
  for (const { type, messages } of links)
    for (const [index, { leaves }] of messages.entries()) {
      const before = messages[index - 1]?.leaves;
      for (const [path, value] of before === undefined ? [] : leaves) {
        if (!before!.has(path)) continue;
        const name = `${type} ${path}`;
        const count = seen.get(name) ?? { compared: 0, changed: 0 };
        count.compared += 1;
        if (before!.get(path) !== value) count.changed += 1;
        seen.set(name, count);
      }
    }
  return new Set(
    [...seen].filter(([, { compared, changed }]) => changed > compared / 2).map(([name]) => name),
  );
}

/** Keeps a request visible if its response is visible. */
function keepRequests(model: RunModel, repeated: Uint8Array): void {
  const { kind } = model.data.rows;
  for (let send = model.count - 1; send >= 0; send -= 1) {
    if (kind[send] !== Kind.SEND || repeated[send] === 1) continue;
    const event = findCause(model, send);
    if (kind[event] === Kind.DELIVER) repeated[findCause(model, event)] = 0;
  }
}

function keepResponseCauses(model: RunModel, repeated: Uint8Array): void {
  const { operations, properties, told: primary, violationRow } = model.data.head;
  const followed =
    operations.length <= MAX_OPERATIONS
      ? operations
      : (properties[primary]?.operations ?? []).map((index) => operations[index]!);
  const keep = (from: number, first: number): void => {
    let at = from;
    for (let step = 0; step < MAX_CHAIN_LENGTH && at >= Math.max(0, first); step += 1) {
      repeated[at] = 0;
      at = findCause(model, at);
    }
  };
  for (const { invokeRow, completeRow } of followed)
    if (invokeRow >= 0) keep(completeRow, invokeRow);
  // An invariant violation has no request to trace back to, so keep a fixed number of its causes.
  let at = violationRow;
  for (let step = 0; step < 8 && at >= 0; step += 1, at = findCause(model, at)) repeated[at] = 0;
}

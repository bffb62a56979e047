import * as Kind from '../../../sim/engine/event-kind.ts';
import { causeOf } from './causality.ts';
import type { RunModel } from './run-model.ts';

/**
 * Longer runs are not analyzed. Their messages are bundled anyway, and decoding each would take
 * seconds.
 */
const MOST_ROWS = 100_000;
/**
 * With more operations than this, only the causes of the violation's operations are kept visible.
 */
const MOST_OPERATIONS = 200;
const LONGEST_CHAIN = 40;

/**
 * Returns 1 for each send row whose content equals the previous message of its type on the same
 * link, such as heartbeats, retries and polls. Messages that caused a client response or the
 * violation never count as repeats.
 */
export function repeatedMessages(model: RunModel): Uint8Array {
  const repeated = new Uint8Array(model.count);
  if (model.count > MOST_ROWS) return repeated;
  const links = linksOf(model);
  const counters = countersOf(links);
  for (const { type, messages } of links) {
    let before = '';
    for (const { send, leaves, fate } of messages) {
      const said = [...leaves].filter(([path]) => !counters.has(`${type} ${path}`));
      const now = `${fate} ${JSON.stringify(said)}`;
      if (now === before) repeated[send] = 1;
      before = now;
    }
  }
  keepQuestions(model, repeated);
  keepWhatLedToAnswers(model, repeated);
  return repeated;
}

interface Said {
  readonly send: number;
  /** The row kind of the message's outcome. A drop after a series of deliveries is not a repeat. */
  readonly fate: number;
  readonly leaves: ReadonlyMap<string, unknown>;
}

/** The messages of one type from one node to another, in send order. */
interface Link {
  readonly type: string;
  readonly messages: Said[];
}

function linksOf(model: RunModel): Link[] {
  const links = new Map<string, Link>();
  const { kind, node, peer } = model.data.rows;
  for (let send = 0; send < model.count; send += 1) {
    if (kind[send] !== Kind.SEND || model.isSignal[send] === 1) continue;
    const type = model.messageType(send);
    const name = `${node[send]!} ${peer[send]!} ${type}`;
    const leaves = new Map<string, unknown>();
    collectLeaves(model.payload(send), '', leaves);
    const link = links.get(name) ?? { type, messages: [] };
    link.messages.push({ send, fate: kind[model.fate[send]!] ?? -1, leaves });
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
function countersOf(links: readonly Link[]): Set<string> {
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
function keepQuestions(model: RunModel, repeated: Uint8Array): void {
  const { kind } = model.data.rows;
  for (let send = model.count - 1; send >= 0; send -= 1) {
    if (kind[send] !== Kind.SEND || repeated[send] === 1) continue;
    const event = causeOf(model, send);
    if (kind[event] === Kind.DELIVER) repeated[causeOf(model, event)] = 0;
  }
}

function keepWhatLedToAnswers(model: RunModel, repeated: Uint8Array): void {
  const { operations, properties, told, violationRow } = model.data.head;
  const followed =
    operations.length <= MOST_OPERATIONS
      ? operations
      : (properties[told]?.operations ?? []).map((index) => operations[index]!);
  const keep = (from: number, first: number): void => {
    let at = from;
    for (let step = 0; step < LONGEST_CHAIN && at >= Math.max(0, first); step += 1) {
      repeated[at] = 0;
      at = causeOf(model, at);
    }
  };
  for (const { invokeRow, completeRow } of followed)
    if (invokeRow >= 0) keep(completeRow, invokeRow);
  // An invariant violation has no request to trace back to, so keep a fixed number of its causes.
  let at = violationRow;
  for (let step = 0; step < 8 && at >= 0; step += 1, at = causeOf(model, at)) repeated[at] = 0;
}

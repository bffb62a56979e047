import * as Kind from '../../../sim/engine/event-kind.ts';
import { causeOf } from './causality.ts';
import type { RunModel } from './run-model.ts';

/** In longer runs messages are drawn in bundles anyway, and reading each would take seconds. */
const MOST_ROWS = 100_000;
/** With more operations than these only those of the violation are followed. */
const MOST_OPERATIONS = 200;
const LONGEST_CHAIN = 40;

/**
 * By row: 1 for the send of a message that says what the one before it said on the same link: heartbeats, retries, polls. What led
 * to an answer of a client or to the violation is none, however often it was said.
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
  /** What became of it: the first loss after arrivals is news. */
  readonly fate: number;
  readonly leaves: ReadonlyMap<string, unknown>;
}

/** The messages of one type from one node to another, in order. */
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

/** Fields that are another in most messages: sequence numbers, times, random tokens. They make no news. */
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

/** An answer with news is not drawn without its question. */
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
  // What a monitor saw has no question that it answers: a few steps back are enough.
  let at = violationRow;
  for (let step = 0; step < 8 && at >= 0; step += 1, at = causeOf(model, at)) repeated[at] = 0;
}

// Recognizes the usual mistakes in calls to `env`. Each function returns the message, or null.

import { describeValue } from '../../util/index.ts';
import type { NodeHost } from './node-host.ts';

const UNITS_US: Readonly<Record<string, number>> = { us: 1, ms: 1_000, s: 1_000_000 };

/** Returns `50_000` for 50000. */
export function formatLiteral(count: number): string {
  return String(Math.round(count)).replace(/\B(?=(?:\d{3})+$)/g, '_');
}

export function findNodeMistake(hosts: readonly NodeHost[], id: unknown): string | null {
  if (typeof id === 'number' && hosts[id] !== undefined) return null;
  const named = hosts.find(({ name }) => name === id);
  const fix =
    named === undefined
      ? `The ids are 0 to ${hosts.length - 1}, in the order of the nodes`
      : `The id of ${named.name} is ${named.id}`;
  return `expected the id of a node, got ${describeArgument(id)}. ${fix}`;
}

export function findDurationMistake(us: unknown): string | null {
  if ((us as number) >= 0) return null;
  const [, count, unit] = /^([\d.]+) ?(us|ms|s)$/.exec(typeof us === 'string' ? us : '') ?? [];
  const example = unit === undefined ? 50_000 : Number(count) * UNITS_US[unit]!;
  const fix = `${unit === undefined ? 'For 50 ms, write' : 'Write'} ${formatLiteral(example)}`;
  return `expected 0 or more microseconds, got ${describeArgument(us)}. ${fix}`;
}

export function findMessageMistake(message: unknown): string | null {
  const isWrong =
    message === undefined ||
    message === null ||
    typeof message === 'function' ||
    isPending(message);
  return isWrong
    ? `expected a message such as { type: 'ping' }, got ${describeArgument(message)}`
    : null;
}

export function findNameMistake(name: unknown): string | null {
  return typeof name === 'function' || typeof name === 'object' || name === undefined
    ? `expected a name first, got ${describeArgument(name)}`
    : null;
}

/** Whether an `await` or `yield*` is missing before a value. Reading `then` would start a step. */
export function isPending(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'then' in value;
}

export function describeArgument(value: unknown): string {
  return isPending(value) ? 'a promise (is `await` missing?)' : describeValue(value);
}

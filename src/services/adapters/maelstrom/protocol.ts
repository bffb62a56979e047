// Maelstrom's messages and workloads, from doc/protocol.md and doc/workloads.md of jepsen-io/maelstrom.

import type { ModelName } from '../../../checker/index.ts';
import type { OperationRequest } from '../../../protocols/index.ts';
import type { MaelstromWorkload } from '../options.ts';

export type Body = Readonly<Record<string, unknown>>;

export const SERVICES: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'];

export const NOT_SUPPORTED = 10;
export const MALFORMED_REQUEST = 12;
export const KEY_DOES_NOT_EXIST = 20;
export const PRECONDITION_FAILED = 22;
/** These errors mean that the request had no effect. After any other, its outcome is unknown. */
export const DEFINITE_ERRORS: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

interface Workload {
  readonly model: ModelName;
  readonly mix: Readonly<Record<string, number>>;
  /** The field of `read_ok` that holds the result. */
  readonly result: { readonly field: string; readonly type: 'number' | 'list' };
  toFields(operation: OperationRequest): Body;
}

export const WORKLOADS: Readonly<Record<MaelstromWorkload, Workload>> = {
  'lin-kv': {
    model: 'kv',
    mix: { read: 2, write: 2, cas: 1 },
    result: { field: 'value', type: 'number' },
    toFields: ({ f, key, value }) => ({
      // Maelstrom's keys are integers, and ours are names.
      key: /^k\d+$/.test(key!) ? Number(key!.slice(1)) : key,
      ...(f === 'write' && { value }),
      ...(f === 'cas' && { from: (value as unknown[])[0], to: (value as unknown[])[1] }),
    }),
  },
  broadcast: {
    model: 'broadcast',
    mix: { broadcast: 1, read: 1 },
    result: { field: 'messages', type: 'list' },
    toFields: ({ f, value }) => (f === 'read' ? {} : { message: value }),
  },
  'g-set': {
    model: 'set-full',
    mix: { add: 1, read: 1 },
    result: { field: 'value', type: 'list' },
    toFields: ({ f, value }) => (f === 'read' ? {} : { element: value }),
  },
  'g-counter': {
    model: 'eventual-counter',
    mix: { add: 1, read: 1 },
    result: { field: 'value', type: 'number' },
    toFields: ({ f, value }) => (f === 'read' ? {} : { delta: value }),
  },
};

/** Maelstrom's `cas` cannot create a key, so this operation has no request. */
export function expectsMissingKey({ f, value }: OperationRequest): boolean {
  return f === 'cas' && (value as unknown[])[0] === null;
}

/** Maelstrom's `--node-count` starts at n0, and many nodes rely on that. */
export function nameNodes(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `n${index}`);
}

/** Returns the neighbours of each node in Maelstrom's default topology, a square grid. */
export function createGrid(nodes: readonly string[]): Record<string, string[]> {
  const side = Math.ceil(Math.sqrt(nodes.length));
  const areNeighbours = (a: number, b: number): boolean =>
    Math.abs(a - b) === side || (Math.abs(a - b) === 1 && Math.max(a, b) % side !== 0);
  return Object.fromEntries(
    nodes.map((node, a) => [node, nodes.filter((_, b) => areNeighbours(a, b))]),
  );
}

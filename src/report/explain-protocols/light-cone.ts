import { type TraceRow, Kind, type FaultBegun, type Trace } from '../../sim/index.ts';
import type { Causes } from '../trace/causes.ts';

/**
 * The rows that happened before a point on some nodes (Lamport 1978). A lost message counts like a
 * delivered one, in both directions, because a node also acts on what it does not hear.
 */
export class LightCone {
  /** For each node, its last row in the cone. */
  readonly #lastRows: number[];
  readonly #trace: Trace;
  readonly #names: readonly string[];

  constructor(
    trace: Trace,
    causes: Causes,
    names: readonly string[],
    tip: { readonly row: number; readonly nodes: readonly number[] },
  ) {
    this.#trace = trace;
    this.#names = names;
    const lastRows = (this.#lastRows = names.map((_, node) =>
      tip.nodes.includes(node) ? tip.row : -1,
    ));
    const extend = (node: number, row: number): void => {
      lastRows[node] = Math.max(lastRows[node]!, row);
    };
    for (let index = tip.row; index >= 0; index -= 1) {
      const { kind, node, peer } = trace.row(index);
      if (kind === Kind.DELIVER && this.has(index)) extend(peer, causes.findSend(index));
      else if (kind === Kind.DROP && this.has(index))
        for (const end of [node, peer]) extend(end, index);
    }
  }

  has(index: number): boolean {
    return listAffectedNodes(this.#trace.row(index), this.#names).some(
      (node) => index <= this.#lastRows[node]!,
    );
  }
}

export function listAffectedNodes(
  { kind, node, peer, payload }: TraceRow,
  names: readonly string[],
): number[] {
  if (kind === Kind.DROP) return [node, peer];
  if (kind !== Kind.FAULT_START) return node < 0 ? [] : [node];
  const { targets, links } = payload as FaultBegun;
  return [...new Set([...targets.map((name) => names.indexOf(name)), ...links.flat()])];
}

import type { NodeId } from '../../../sim/engine/env.ts';
import type { Copy } from '../../../redis/index.ts';

type Peek = (key: string) => Copy | null;

/** The copies of one value, by node and in true time. */
interface Lives {
  /** When it came. */
  readonly beginsUs: (number | undefined)[];
  /** When it went. */
  readonly endsUs: (number | undefined)[];
}

/**
 * Which nodes hold which value, in true time. A copy ends when its node's wall clock reaches the deadline, noticed or
 * not; an expiry that is noticed late is dated back by how long it was overdue.
 */
export class Copies {
  readonly #nowUs: () => number;
  /** By node. */
  readonly #peeks: (Peek | undefined)[] = [];
  /** By value. */
  readonly #lives = new Map<string, Lives>();
  /** By node: when its wall clock was last set. */
  readonly #steppedUs = new Map<NodeId, number>();

  constructor(nowUs: () => number) {
    this.#nowUs = nowUs;
  }

  started(node: NodeId, peek: Peek): void {
    this.#peeks[node] = peek;
  }

  /** Its clock was set: what is overdue from now on was not so before. */
  clockStepped(node: NodeId): void {
    this.#steppedUs.set(node, this.#nowUs());
  }

  ended(node: NodeId, value: string, overdueMs: number): void {
    const { beginsUs, endsUs } = this.#livesOf(value);
    endsUs[node] ??= Math.max(beginsUs[node] ?? 0, this.#overdueSinceUs(node, overdueMs));
  }

  began(node: NodeId, value: string): void {
    const { beginsUs, endsUs } = this.#livesOf(value);
    beginsUs[node] = this.#nowUs();
    endsUs[node] = undefined;
  }

  /** The node has restarted: what it does not bring back has gone now. */
  restarted(node: NodeId): void {
    this.#lives.forEach(({ beginsUs, endsUs }, value) => {
      if (beginsUs[node] !== undefined && endsUs[node] === undefined) this.ended(node, value, 0);
    });
  }

  /** Whether this node keeps `value` for `key` now, by its own clock. */
  isThere(node: NodeId, key: string, value: string): boolean {
    const copy = this.#peeks[node]?.(key) ?? null;
    return copy?.value === value && (copy.remainingMs === null || copy.remainingMs > 0);
  }

  /** When fewer than `needed` nodes held `value` for `key` from then on; null while enough do. */
  supportEndUs(
    key: string,
    value: string,
    nodes: readonly NodeId[],
    needed: number,
  ): number | null {
    const endUs = reachedBy(
      needed,
      nodes.map((node) => this.#endUs(node, key, value)),
    );
    return endUs === Infinity ? null : endUs;
  }

  /** The time to live, in µs of the nodes' wall clocks, that at least `needed` copies still have. */
  remainingUs(key: string, value: string, nodes: readonly NodeId[], needed: number): number {
    return reachedBy(
      needed,
      nodes.map((node) => this.#leftUs(node, key, value)),
    );
  }

  #leftUs(node: NodeId, key: string, value: string): number {
    const copy = this.#peeks[node]?.(key) ?? null;
    if (copy === null || copy.value !== value) return 0;
    return copy.remainingMs === null ? Infinity : copy.remainingMs * 1_000;
  }

  #endUs(node: NodeId, key: string, value: string): number {
    const known = this.#lives.get(value)?.endsUs[node];
    if (known !== undefined) return known;
    const copy = this.#peeks[node]?.(key) ?? null;
    if (copy === null || copy.value !== value) return 0;
    const overdueMs = -(copy.remainingMs ?? 1);
    return overdueMs < 0 ? Infinity : this.#overdueSinceUs(node, overdueMs);
  }

  #overdueSinceUs(node: NodeId, overdueMs: number): number {
    const sinceUs = this.#nowUs() - 1_000 * Math.max(0, overdueMs);
    return Math.max(sinceUs, this.#steppedUs.get(node) ?? 0);
  }

  #livesOf(value: string): Lives {
    let lives = this.#lives.get(value);
    if (lives === undefined) this.#lives.set(value, (lives = { beginsUs: [], endsUs: [] }));
    return lives;
  }
}

/** The greatest of `values` that `needed` of them reach; 0 when there are fewer. */
export function reachedBy(needed: number, values: readonly (number | undefined)[]): number {
  let greatest = -Infinity;
  for (let at = 0; at < values.length; at += 1) {
    const value = values[at] ?? -Infinity;
    if (value <= greatest) continue;
    let count = 0;
    for (let other = 0; other < values.length; other += 1)
      if ((values[other] ?? -Infinity) >= value) count += 1;
    if (count >= needed) greatest = value;
  }
  return needed < 1 || greatest === -Infinity ? 0 : greatest;
}

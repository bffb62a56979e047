import type { NodeId } from '../../../sim/index.ts';
import type { ObservedKey } from '../../../redis/index.ts';
import { getOrCreate } from '../../../util/index.ts';

type Peek = (key: string) => ObservedKey | null;

/** The lifetime of one lock value on each node, in true time. */
interface Lifetime {
  /** The time at which each node stored the value. */
  readonly beginsUs: (number | undefined)[];
  /** The time at which each node lost the value. */
  readonly endsUs: (number | undefined)[];
}

/**
 * Tracks which nodes hold which lock value, in true time. A key ends when its node's wall clock
 * reaches the deadline, even if the node has not noticed. A late expiry is backdated by the time it
 * was overdue.
 */
export class KeyLifetimes {
  readonly #nowUs: () => number;
  /** Indexed by node. */
  readonly #peeks: (Peek | undefined)[] = [];
  /** Keyed by lock value. */
  readonly #lifetimes = new Map<string, Lifetime>();
  /** The values that have begun and not ended, indexed by node. */
  readonly #stored: (Set<string> | undefined)[] = [];
  /** The time at which each node's wall clock last jumped. */
  readonly #steppedUs = new Map<NodeId, number>();
  /** A node grants nothing from a crash until it serves again, so its keys last as they were. */
  readonly #silent = new Set<NodeId>();

  constructor(nowUs: () => number) {
    this.#nowUs = nowUs;
  }

  started(node: NodeId, peek: Peek): void {
    this.#peeks[node] = peek;
    this.#silent.delete(node);
  }

  crashed(node: NodeId): void {
    this.#silent.add(node);
  }

  /** Records a clock jump. A key that the jump expires must not be backdated to before it. */
  clockStepped(node: NodeId): void {
    this.#steppedUs.set(node, this.#nowUs());
  }

  ended(node: NodeId, value: string, overdueMs: number): void {
    if (this.#silent.has(node)) return;
    const { beginsUs, endsUs } = this.#getLifetime(value);
    this.#stored[node]?.delete(value);
    endsUs[node] ??= Math.max(beginsUs[node] ?? 0, this.#overdueSinceUs(node, overdueMs));
  }

  began(node: NodeId, value: string): void {
    const { beginsUs, endsUs } = this.#getLifetime(value);
    beginsUs[node] = this.#nowUs();
    endsUs[node] = undefined;
    (this.#stored[node] ??= new Set()).add(value);
  }

  /** Records a restart. Keys that the node does not recover end now. */
  restarted(node: NodeId): void {
    for (const value of this.#stored[node] ?? []) this.ended(node, value, 0);
  }

  /** Returns whether the node holds `value` under `key` and it is unexpired on the node's clock. */
  holdsValue(node: NodeId, key: string, value: string): boolean {
    const copy = this.#peeks[node]?.(key) ?? null;
    return copy?.value === value && (copy.remainingMs === null || copy.remainingMs > 0);
  }

  /**
   * Returns when the number of nodes that hold `value` fell below `needed`, or null if it has not.
   */
  getGrantEndUs(
    key: string,
    value: string,
    nodes: readonly NodeId[],
    needed: number,
  ): number | null {
    const endUs = findQuorumValue(
      needed,
      nodes.map((node) => this.#endUs(node, key, value)),
    );
    return endUs === Infinity ? null : endUs;
  }

  /** Returns the TTL that remains on at least `needed` nodes, in µs on their wall clocks. */
  remainingUs(key: string, value: string, nodes: readonly NodeId[], needed: number): number {
    return findQuorumValue(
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
    const known = this.#lifetimes.get(value)?.endsUs[node];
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

  #getLifetime(value: string): Lifetime {
    return getOrCreate(this.#lifetimes, value, () => ({ beginsUs: [], endsUs: [] }));
  }
}

/** Returns the highest number that at least `needed` of `values` reach, or 0 if there is none. */
export function findQuorumValue(needed: number, values: readonly (number | undefined)[]): number {
  let greatest = -Infinity;
  for (let index = 0; index < values.length; index += 1) {
    const value = values[index] ?? -Infinity;
    if (value <= greatest) continue;
    let count = 0;
    for (let other = 0; other < values.length; other += 1)
      if ((values[other] ?? -Infinity) >= value) count += 1;
    if (count >= needed) greatest = value;
  }
  return needed < 1 || greatest === -Infinity ? 0 : greatest;
}

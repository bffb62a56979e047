import { fact } from '../../checker/index.ts';
import type { NodeId } from '../../sim/index.ts';
import { addToGroup } from '../../util/index.ts';
import type { InvariantViolation } from '../kit/protocol.ts';
import { createViolation, type ViolationReporter } from '../kit/violations.ts';

/** Checks that the writes that a queue or a cache has acknowledged are applied, and in order. */
export class PendingWrites {
  /** The longest time from an acknowledgement to the database write. */
  longestUs = 0;
  deadLetters = 0;
  readonly #reporter: ViolationReporter;
  /** The ids of the pending writes. The value is the key if the writes must stay in order. */
  readonly #acknowledged = new Map<string, string | null>();
  /** A late retry can have a write acknowledged again after it was applied. */
  readonly #applied = new Set<string>();
  readonly #inOrder = new Map<string, string[]>();

  constructor(reporter: ViolationReporter) {
    this.#reporter = reporter;
  }

  /**
   * Records a write that a queue or a write-behind cache has acknowledged. `key` is null if order
   * is not guaranteed.
   */
  acknowledged(id: string, key: string | null): void {
    if (this.#applied.has(id)) return;
    const isFirst = !this.#acknowledged.has(id);
    this.#acknowledged.set(id, key);
    if (key === null || !isFirst) return;
    addToGroup(this.#inOrder, key, id);
  }

  /** Records that an acknowledged write has been applied. */
  applied(node: NodeId, id: string, tookUs: number): void {
    this.longestUs = Math.max(this.longestUs, tookUs);
    this.#applied.add(id);
    const first = this.#removePending(id);
    if (first === null || first === id) return;
    const queue = this.#reporter.name(node);
    this.#reporter.violated(
      'kept-order',
      [node],
      fact`${queue} delivered write ${id} before ${first}, an earlier acknowledged write to the same key.`,
    );
  }

  /**
   * Removes a pending write and returns the oldest pending write to its key. Returns null if the
   * write is unordered or was already applied.
   */
  #removePending(id: string): string | null {
    const key = this.#acknowledged.get(id) ?? null;
    this.#acknowledged.delete(id);
    const pending = key === null ? undefined : this.#inOrder.get(key);
    if (pending === undefined) return null;
    const first = pending[0]!;
    pending.splice(pending.indexOf(id), 1);
    return first;
  }

  /** Records that a write was dead-lettered. */
  deadLettered(id: string): void {
    this.#removePending(id);
    this.deadLetters += 1;
  }

  unfinished(): readonly InvariantViolation[] {
    const [first] = this.#acknowledged.keys();
    if (first === undefined) return [];
    const count = this.#acknowledged.size;
    return [
      createViolation(
        'promises-kept',
        [],
        fact`${count} acknowledged writes were never applied; the first was ${first}.`,
      ),
    ];
  }

  countBacklog(): number {
    return this.#acknowledged.size;
  }
}

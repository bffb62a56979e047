import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import type { NodeId } from '../../sim/index.ts';

/** The operations of the lock models: each acquisition with its release. */
const RELEASES: ReadonlyMap<string, string> = new Map([
  ['acquire', 'release'],
  ['lock', 'unlock'],
]);
const isRelease = (f: string): boolean => f === 'release' || f === 'unlock';

/** An acquisition that has succeeded, and has not been released. */
export interface RecordedHold {
  readonly node: NodeId;
  readonly process: number;
  readonly release: OperationRequest;
  /** The index in the history of the release that stands for the crash of its client. */
  crashIndex: number | null;
}

/** Follows the lock operations that clients record, to know which locks a crash gives up. */
export class LockHolders {
  /** Whether any client has tried to acquire a lock. */
  isUsed = false;
  readonly #isOwnerless: boolean;
  #holds: RecordedHold[] = [];
  /** For each pending release, the hold that it would end. */
  readonly #releasing = new Map<OperationRequest, RecordedHold | undefined>();

  /** @param isOwnerless Whether any client may release a lock, as in the model `mutex`. */
  constructor(isOwnerless: boolean) {
    this.#isOwnerless = isOwnerless;
  }

  listHeldBy(node: NodeId): RecordedHold[] {
    return this.#holds.filter((hold) => hold.node === node && hold.crashIndex === null);
  }

  onInvoke(process: number, operation: OperationRequest): void {
    const { f, key } = operation;
    this.isUsed ||= RELEASES.has(f);
    if (!isRelease(f)) return;
    const holds = this.#holds.filter((hold) => hasKey(hold, key));
    const own = holds.find((hold) => hold.process === process);
    this.#releasing.set(operation, own ?? (this.#isOwnerless ? holds[0] : undefined));
  }

  /** Returns the hold that the operation has certainly released, if there is one. */
  onComplete(
    node: NodeId,
    process: number,
    operation: OperationRequest,
    { type }: Outcome,
  ): RecordedHold | undefined {
    const { f, key } = operation;
    if (RELEASES.has(f) && type === 'ok') {
      const release = { f: RELEASES.get(f)!, key, value: null };
      this.#holds = this.#holds.filter((hold) => hold.crashIndex === null || !hasKey(hold, key));
      this.#holds.push({ node, process, release, crashIndex: null });
    }
    const hold = isRelease(f) && type !== 'fail' ? this.#releasing.get(operation) : undefined;
    this.#releasing.delete(operation);
    if (hold === undefined || !this.#holds.includes(hold)) return undefined;
    if (type === 'info' && hold.process !== process) return undefined;
    this.#holds = this.#holds.filter((other) => other !== hold);
    return type === 'ok' ? hold : undefined;
  }
}

/** A recorded key may be any value. */
function hasKey({ release }: RecordedHold, key: unknown): boolean {
  return (
    release.key === key ||
    (typeof key === 'object' && JSON.stringify(release.key) === JSON.stringify(key))
  );
}

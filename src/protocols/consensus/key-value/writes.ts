import { INNER_STATE } from '../../../sim/index.ts';
import { getOrCreate, fact, type Fact } from '../../../util/index.ts';
import type { OperationRequest } from '../../kit/protocol.ts';

/**
 * A write as its client observed it. Times are positions in the sequence of invocations and
 * responses.
 */
export interface SeenWrite {
  readonly key: string;
  readonly value: unknown;
  readonly invokedAt: number;
  /** Infinity until the write completes. */
  completedAt: number;
  failed: boolean;
}

interface KeyWrites {
  /** Writes by value. A value that was written more than once is ambiguous and maps to null. */
  readonly byValue: Map<unknown, SeenWrite | null>;
  /** The most recently invoked write that has completed. */
  latest: SeenWrite | null;
  /** True after an append or delete, which produces values that no single operation wrote. */
  opaque: boolean;
}

/**
 * Black-box record of client writes, used to detect reads that no order of the writes can explain.
 */
export class WriteTracker {
  readonly #keys = new Map<string, KeyWrites>();
  #clock = 0;

  [INNER_STATE](): unknown {
    return [this.#keys, this.#clock];
  }

  /** Records an invocation. Returns null unless the operation is a plain write. */
  invoked({ f, key, value }: OperationRequest): SeenWrite | null {
    this.#clock += 1;
    if (f === 'read') return null;
    const writes = this.#getOrCreate(key ?? '');
    if (f !== 'write' && f !== 'cas') {
      writes.opaque = true;
      return null;
    }
    const written = f === 'cas' ? (value as readonly unknown[])[1] : value;
    const seen: SeenWrite = {
      key: key ?? '',
      value: written,
      invokedAt: this.#clock,
      completedAt: Infinity,
      failed: false,
    };
    writes.byValue.set(written, writes.byValue.has(written) ? null : seen);
    // Only the response shows whether a compare-and-set wrote, so it never counts as the latest
    // write.
    return f === 'write' ? seen : null;
  }

  failed(write: SeenWrite | null): void {
    if (write !== null) write.failed = true;
  }

  completed(write: SeenWrite | null): void {
    if (write === null) return;
    this.#clock += 1;
    write.completedAt = this.#clock;
    const writes = this.#getOrCreate(write.key);
    if (writes.latest === null || write.invokedAt > writes.latest.invokedAt) writes.latest = write;
  }

  /** Returns the most recently invoked write to the key that has completed. */
  latest(key: string): SeenWrite | null {
    return this.#keys.get(key)?.latest ?? null;
  }

  /** Returns true if no client has tried to write this value to the key. */
  isUnknown(key: string, value: unknown): boolean {
    const writes = this.#keys.get(key);
    // The map compares by identity, so object values cannot be checked here.
    if (typeof value === 'object' || value === undefined || writes?.opaque === true) return false;
    return writes?.byValue.has(value) !== true;
  }

  /**
   * Returns the reason why no order can explain a read of `value`, or null. A read is impossible if
   * the value was never written, if its write failed, or if `before` overwrote it: `before` began
   * after the value's write completed, and completed before the read began.
   */
  findContradiction(key: string, value: unknown, before: SeenWrite | null): Fact | null {
    if (this.isUnknown(key, value)) return fact`no client wrote this value`;
    const writes = this.#keys.get(key);
    if (writes === undefined || writes.opaque) return null;
    if (writes.byValue.get(value)?.failed === true) return fact`its write was reported as failed`;
    if (before === null) return null;
    if (writes.byValue.get(before.value) !== before) return null;
    const read = writes.byValue.get(value);
    if (value === null && read === undefined)
      return fact`${JSON.stringify(before.value)} was written before the read began`;
    if (read === undefined || read === null || read === before) return null;
    if (read.completedAt >= before.invokedAt) return null;
    return fact`it was overwritten with ${JSON.stringify(before.value)} before the read began`;
  }

  #getOrCreate(key: string): KeyWrites {
    return getOrCreate(this.#keys, key, () => ({
      byValue: new Map(),
      latest: null,
      opaque: false,
    }));
  }
}

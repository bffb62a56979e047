// Overview: Checks linearizability online, while operations are being recorded. object-stream.ts
// runs the frontier search for one object and keeps only the configurations that open operations
// need. call-compiler.ts converts running calls to the integer actions that the search uses.

import {
  canonicalJson,
  DEFAULT_DIALECT,
  type Dialect,
  type Status,
} from '../../../history/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { CheckError } from '../../check-error.ts';
import { appendStore } from '../../models/kv-store.ts';
import { findModel } from '../../models/catalogue.ts';
import type { Call, Model } from '../../models/model.ts';
import { Specification } from '../../models/specification.ts';
import { plainStoreDefinition } from '../../models/register.ts';
import type { RunningCall } from './call-compiler.ts';
import { ObjectStream } from './object-stream.ts';

/** The first event after which the history is not linearizable. */
export interface StreamViolation {
  /** The zero-based number of the event, counting both invocations and completions. */
  readonly event: number;
  /** The index, in invocation order, of the operation that completed. */
  readonly operation: number;
  readonly process: number | string;
  readonly key: unknown;
}

/**
 * Checks a history as it is recorded, and reports the first event that makes it non-linearizable.
 * It retains only the state that open operations need, so memory use drops at quiescent points. It
 * gives up on an object that has too many configurations. Pass the recorded history to `check()`
 * for an explanation.
 */
export class IncrementalChecker {
  readonly #model: Model;
  readonly #dialect: Dialect;
  readonly #objects = new Map<string, ObjectStream>();
  readonly #open = new Map<number | string, { call: RunningCall; operation: number }>();
  #isPartitionedByResult = false;
  #events = 0;
  #operations = 0;
  #violation: StreamViolation | undefined;

  /** @throws CheckError if the model is unknown. */
  constructor(model: string | Model, dialect: Partial<Dialect> = {}) {
    const known = typeof model === 'string' ? findModel(model) : Specification.of(model);
    if (known === undefined)
      throw new CheckError(
        {},
        `unknown model ${JSON.stringify(model)}`,
        'the name of a built-in data type',
        '',
      );
    this.#model = known === plainStoreDefinition ? appendStore : known;
    this.#dialect = { ...DEFAULT_DIALECT, ...dialect };
  }

  /** The first violation. Once set, it never changes. */
  get violation(): StreamViolation | undefined {
    return this.#violation;
  }

  /**
   * Whether the checker gave up on an object with too many configurations, or on a model whose
   * `partition` reads results. Violations of such an object are not reported.
   */
  get undecided(): boolean {
    return this.#isPartitionedByResult || [...this.#objects.values()].some(({ gaveUp }) => gaveUp);
  }

  /**
   * The number of events and configurations retained, a machine-independent measure of memory use.
   */
  get retained(): number {
    let sum = this.#open.size;
    for (const object of this.#objects.values()) sum += object.retained;
    return sum;
  }

  /**
   * Records an invocation.
   * @param id If the operations of a process overlap, a unique name to pass to `complete()` in place
   *   of the process.
   * @throws CheckError if the model does not support `f`, or the process already has an open
   * operation.
   */
  invoke(
    process: number | string,
    f: string,
    key: unknown,
    input: unknown,
    id: number | string = process,
  ): void {
    if (!this.#model.functions.includes(f))
      throw new CheckError(
        {},
        `the model does not support the operation "${f}"`,
        this.#model.functions.join(', '),
        '',
      );
    if (this.#open.has(id))
      throw new CheckError(
        {},
        `process ${process} already has an open operation`,
        'its completion before the next invocation',
        '',
      );
    const call: RunningCall = {
      f,
      process,
      key,
      input,
      output: undefined,
      status: undefined,
      error: null,
    };
    this.#open.set(id, { call, operation: this.#operations++ });
    const event = this.#events++;
    this.#getStream(call)?.invoke(call, event);
  }

  /**
   * Records a completion, and returns the first violation so far, if any.
   * @throws CheckError if the process has no open operation.
   */
  complete(
    process: number | string,
    status: Status,
    output?: unknown,
    error: string | null = null,
  ): StreamViolation | undefined {
    const open = this.#open.get(process);
    if (open === undefined)
      throw new CheckError(
        {},
        `process ${process} has no open operation`,
        'an invocation before each completion',
        '',
      );
    this.#open.delete(process);
    const { call, operation } = open;
    call.output = output;
    call.error = error;
    call.status = status;
    const event = this.#events++;
    if (this.#violation === undefined && this.#getStream(call)?.complete(call, event) === false)
      this.#violation = { event, operation, process: call.process, key: call.key };
    return this.#violation;
  }

  /** Returns null if a result selects the object, because it is unknown at the invocation. */
  #getStream(call: RunningCall): ObjectStream | null {
    const { partition } = this.#model;
    const name =
      partition === null
        ? ''
        : canonicalJson(partition?.(this.#hideResult(call)) ?? call.key ?? null);
    if (this.#isPartitionedByResult) return null;
    return getOrCreate(this.#objects, name, () => new ObjectStream(this.#model, this.#dialect));
  }

  /** Returns the call as it is known at its invocation, and records any attempt to read more. */
  #hideResult({ f, process, key, input }: RunningCall): Call {
    const onResultRead = (): void => {
      this.#isPartitionedByResult = true;
    };
    return {
      f,
      process,
      key,
      input,
      get output() {
        onResultRead();
        return undefined;
      },
      get outcome() {
        onResultRead();
        return 'unknown' as const;
      },
    };
  }
}

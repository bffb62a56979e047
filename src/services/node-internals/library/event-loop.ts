import { drainMicrotasks } from '../../../sim/index.ts';
import type { BindingContext } from './binding-context.ts';
import type { Scope } from './context-hooks.ts';
import { LoopPhases } from './loop-phases.ts';

/** A libuv-style handle, which keeps the process alive while it is active and referenced. */
export interface LoopTask {
  /** @param kind The name of the handle in `process.getActiveResourcesInfo()`. */
  begin(kind?: string): void;
  end(): void;
  ref(): void;
  unref(): void;
  readonly hasRef: boolean;
}

export type Scheduler = (name: string, callback: () => void) => void;

/**
 * The event loop of one simulated process, as its bindings use it: callback scheduling, liveness
 * and name resolution.
 */
export class EventLoop {
  readonly #context: BindingContext;
  /** Captures the current async context for a callback that runs later. */
  readonly scope: () => Scope;
  readonly phases: LoopPhases;
  #requestCount = 0;
  /** The handles that keep the process alive. */
  readonly #handles = new Set<{ kind: string | undefined }>();
  /**
   * The number of times that the process has been reused for another run. Handles from earlier runs
   * are ignored.
   */
  reuseCount = 0;
  /** The number of DNS requests that have not completed. */
  pendingLookups = 0;

  constructor(context: BindingContext, scope: () => Scope) {
    this.#context = context;
    this.scope = scope;
    this.phases = new LoopPhases(context);
    context.onReuse(() => {
      this.#requestCount = 0;
      this.#handles.clear();
      this.pendingLookups = 0;
      this.reuseCount += 1;
    });
  }

  /** The machine's monotonic time. */
  get nowUs(): number {
    return this.#context.env.monotonicUs();
  }

  /** Whether any pending request or referenced handle keeps the process alive. */
  get isAlive(): boolean {
    return this.#requestCount > 0 || this.#handles.size > 0;
  }

  listHandleKinds(): string[] {
    return [...this.#handles].flatMap(({ kind }) => kind ?? []);
  }

  /** Whether the process has exited or been killed. */
  get hasExited(): boolean {
    return this.#context.hasEnded;
  }

  /**
   * Runs ticks and promise jobs within an event, as Node.js does after each callback from native
   * code.
   */
  drainMicrotasks(): void {
    if (!this.hasExited) drainMicrotasks(this.#context.host);
  }

  /** Schedules `callback` as an I/O callback, which runs after the pending ticks. */
  scheduleCallback(name: string, callback: () => void): void {
    if (this.hasExited) return;
    this.phases.scheduleCallback(name, this.pending(callback));
  }

  /**
   * Returns a {@link scheduleCallback} whose callbacks run in the current async context, as those of
   * a handle do. Another thread must use one, or its own context would leak into this thread.
   */
  createScheduler(): Scheduler {
    const scope = this.scope();
    return (name, callback) => {
      if (!this.hasExited) this.phases.scheduleCallback(name, this.pending(callback, scope));
    };
  }

  /** Runs the close callback of a handle, after the pending immediates. */
  afterClose(callback: () => void): void {
    if (!this.hasExited) this.phases.scheduleClose(this.pending(callback));
  }

  /**
   * Wraps a completion callback. The process stays alive until it is called, and it runs in the
   * current async context.
   */
  pending<T extends unknown[]>(
    callback: (...args: T) => void,
    scope: Scope = this.scope(),
  ): (...args: T) => void {
    this.#requestCount += 1;
    return (...args) => {
      this.#requestCount -= 1;
      scope(() => {
        callback(...args);
      });
    };
  }

  task(): LoopTask {
    const state = { isUnderWay: false, hasRef: true, kind: undefined as string | undefined };
    const { reuseCount } = this;
    const change = (key: 'isUnderWay' | 'hasRef', value: boolean): void => {
      state[key] = value;
      if (state.isUnderWay && state.hasRef && reuseCount === this.reuseCount)
        this.#handles.add(state);
      else this.#handles.delete(state);
    };
    return {
      begin: (kind) => {
        state.kind = kind;
        change('isUnderWay', true);
      },
      end: () => {
        change('isUnderWay', false);
      },
      ref: () => {
        change('hasRef', true);
      },
      unref: () => {
        change('hasRef', false);
      },
      get hasRef() {
        return state.hasRef;
      },
    };
  }

  /** Whether a DNS fault makes this lookup fail. `localhost` does not need DNS. */
  isLookupFailing(hostname: string): boolean {
    return hostname !== 'localhost' && this.#context.tcp.isDnsFailing();
  }

  /** Resolves a host name to its addresses. The result is empty if the name is unknown. */
  lookUp(hostname: string): string[] {
    const name = hostname.toLowerCase().replace(/\.$/, '');
    const { network, tcp } = this.#context;
    if (network.hostTable.isLoopbackName(name)) return ['127.0.0.1'];
    const nodes = network.hostTable.resolve(name, tcp.host);
    if (nodes.length === 0) this.#context.onUnknownHost(name);
    return nodes.map(({ id }) => network.addressOf(id));
  }

  /** Returns the name of the node with this address, or null if there is none. */
  nameOf(address: string): string | null {
    const node = this.#context.network.nodeAt(address);
    return node < 0 ? null : this.#context.network.simulation.nameOf(node);
  }

  isReachable(address: string): boolean {
    const isKnown = this.#context.network.nodeAt(address) >= 0;
    if (!isKnown) this.#context.onUnknownHost(address);
    return isKnown;
  }
}

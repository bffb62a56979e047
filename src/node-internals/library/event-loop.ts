import { settle } from '../../sim/engine/settle.ts';
import type { BindingSite } from './binding-site.ts';
import type { Scope } from './context-hooks.ts';
import { LoopPhases } from './loop-phases.ts';

/** A libuv-style handle, which keeps the process alive while it is active and referenced. */
export interface LoopTask {
  begin(): void;
  end(): void;
  ref(): void;
  unref(): void;
  readonly hasRef: boolean;
}

/**
 * The event loop of one simulated process, as its bindings use it: callback scheduling, liveness
 * and name resolution.
 */
export class EventLoop {
  readonly #site: BindingSite;
  /** Captures the current async context for a callback that runs later. */
  readonly scope: () => Scope;
  readonly phases: LoopPhases;
  #alive = 0;
  /**
   * The number of times that the process has been reused for another run. Handles from earlier runs
   * are ignored.
   */
  moves = 0;

  constructor(site: BindingSite, scope: () => Scope) {
    this.#site = site;
    this.scope = scope;
    this.phases = new LoopPhases(site);
    site.onMove(() => {
      this.#alive = 0;
      this.moves += 1;
    });
  }

  /** The machine's monotonic time. */
  get nowUs(): number {
    return this.#site.env.monotonicUs();
  }

  /** Whether any pending request or referenced handle keeps the process alive. */
  get isAlive(): boolean {
    return this.#alive > 0;
  }

  /** Whether the process has exited or been killed. */
  get isOver(): boolean {
    return this.#site.isLeft;
  }

  /**
   * Runs ticks and promise jobs within an event, as Node.js does after each callback from native
   * code.
   */
  settle(): void {
    if (!this.isOver) settle(this.#site.host);
  }

  /** Schedules `callback` as an I/O callback, which runs after the pending ticks. */
  later(name: string, tell: () => void): void {
    if (this.isOver) return;
    this.phases.scheduleCallback(name, this.pending(tell));
  }

  /** Runs the close callback of a handle, after the pending immediates. */
  afterClose(callback: () => void): void {
    if (!this.isOver) this.phases.scheduleClose(this.pending(callback));
  }

  /**
   * Wraps a completion callback. The process stays alive until it is called, and it runs in the
   * current async context.
   */
  pending<T extends unknown[]>(answer: (...given: T) => void): (...given: T) => void {
    const scope = this.scope();
    this.#alive += 1;
    return (...given) => {
      this.#alive -= 1;
      scope(() => {
        answer(...given);
      });
    };
  }

  task(): LoopTask {
    const state = { isUnderWay: false, hasRef: true };
    const { moves } = this;
    const count = (by: number): void => {
      if (state.isUnderWay && state.hasRef && moves === this.moves) this.#alive += by;
    };
    const change = (key: keyof typeof state, value: boolean): void => {
      count(-1);
      state[key] = value;
      count(1);
    };
    return {
      begin: () => {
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
  isNameless(hostname: string): boolean {
    return hostname !== 'localhost' && this.#site.tcp.misses();
  }

  /** Resolves a node's name to its address. Returns null if no node has that name. */
  lookUp(hostname: string): string | null {
    const name = hostname.toLowerCase().replace(/\.$/, '');
    if (name === 'localhost') return '127.0.0.1';
    const { hosts } = this.#site.network.simulation;
    const node = hosts.findIndex((host) => host.name.toLowerCase() === name);
    if (node >= 0) return this.#site.network.addressOf(node);
    this.#site.onUnknown(name);
    return null;
  }

  /** Returns the name of the node with this address, or null if there is none. */
  nameOf(address: string): string | null {
    const node = this.#site.network.nodeAt(address);
    return node < 0 ? null : this.#site.network.simulation.nameOf(node);
  }

  isReachable(address: string): boolean {
    const isKnown = this.#site.network.nodeAt(address) >= 0;
    if (!isKnown) this.#site.onUnknown(address);
    return isKnown;
  }
}

import { settle } from '../../sim/engine/settle.ts';
import type { BindingSite } from './binding-site.ts';
import type { Scope } from './context-hooks.ts';
import { LoopPhases } from './loop-phases.ts';

/** Something for which the process stays alive, unless it was told not to. */
export interface LoopTask {
  begin(): void;
  end(): void;
  ref(): void;
  unref(): void;
  readonly hasRef: boolean;
}

/** What the parts of Node's ground need of the one process that they belong to. */
export class EventLoop {
  readonly #site: BindingSite;
  /** For what is asked for now and comes later. */
  readonly scope: () => Scope;
  readonly phases: LoopPhases;
  #alive = 0;
  /** How often the process has moved to another run: what packages keep from an earlier one is of no account. */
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

  /** By the machine's clock that nobody sets. */
  get nowUs(): number {
    return this.#site.env.monotonicUs();
  }

  /** Whether anything is under way for which the process goes on. */
  get isAlive(): boolean {
    return this.#alive > 0;
  }

  /** The process has ended, or was killed. */
  get isOver(): boolean {
    return this.#site.isLeft;
  }

  /** Lets ticks and promise jobs run in the middle of an event, as Node does after each call from its C++. */
  settle(): void {
    if (!this.isOver) settle(this.#site.host);
  }

  /** As a callback of the event loop: after all ticks, before anything else that is still to come. */
  later(name: string, tell: () => void): void {
    if (this.isOver) return;
    this.phases.scheduleCallback(name, this.pending(tell));
  }

  /** Runs the close callback of a handle, after the pending immediates. */
  afterClose(callback: () => void): void {
    if (!this.isOver) this.phases.scheduleClose(this.pending(callback));
  }

  /** The process waits for `answer` to be called, and hears it in the context in which it asked. */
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

  /** Whether the name server keeps silent now. `localhost` needs none. */
  isNameless(hostname: string): boolean {
    return hostname !== 'localhost' && this.#site.tcp.misses();
  }

  /** Every node is called by its name. Null: nobody is called so. */
  lookUp(hostname: string): string | null {
    const name = hostname.toLowerCase().replace(/\.$/, '');
    if (name === 'localhost') return '127.0.0.1';
    const { hosts } = this.#site.network.simulation;
    const node = hosts.findIndex((host) => host.name.toLowerCase() === name);
    if (node >= 0) return this.#site.network.addressOf(node);
    this.#site.onUnknown(name);
    return null;
  }

  /** Null: no node has this address. */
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

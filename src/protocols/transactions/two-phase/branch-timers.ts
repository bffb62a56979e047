import type { NodeEnv } from '../../../sim/engine/env.ts';

/**
 * The timers of one branch. Each name is built on first use, so a timer without a name needs no
 * cancelling.
 */
export class BranchTimers {
  readonly #env: NodeEnv;
  readonly #gid: string;
  #idle: string | null = null;
  #lock: string | null = null;
  #doubt: string | null = null;
  #heuristic: string | null = null;

  constructor(env: NodeEnv, gid: string) {
    this.#env = env;
    this.#gid = gid;
  }

  setIdle(delayUs: number): void {
    this.#env.setTimer((this.#idle ??= `idle:${this.#gid}`), delayUs);
  }

  setLock(delayUs: number): void {
    this.#env.setTimer((this.#lock ??= `lock:${this.#gid}`), delayUs);
  }

  setDoubt(delayUs: number): void {
    this.#env.setTimer((this.#doubt ??= `doubt:${this.#gid}`), delayUs);
  }

  setHeuristic(delayUs: number): void {
    this.#env.setTimer((this.#heuristic ??= `heuristic:${this.#gid}`), delayUs);
  }

  cancelLock(): void {
    this.#cancel(this.#lock);
  }

  cancelAll(): void {
    this.#cancel(this.#idle);
    this.#cancel(this.#lock);
    this.#cancel(this.#doubt);
    this.#cancel(this.#heuristic);
  }

  #cancel(name: string | null): void {
    if (name !== null) this.#env.cancelTimer(name);
  }
}

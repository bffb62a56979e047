import { suspendStrictRejections } from '../../node-internals/host/strict-rejections.ts';
import { AmbientAccessError, AmbientGuard } from './guard.ts';
import { forgetRejections, listenToRejections } from '../engine/promise-jobs.ts';

/**
 * What programs share beyond the world: put in place while their simulation goes on.
 * @internal
 */
export interface Realm {
  enter(): void;
  leave(): void;
  /** The program with this global object runs next. Null: one that has none. */
  switchTo?(globals: object | null): void;
}

/**
 * Keeps the host's time, randomness and I/O out of a simulation while it runs, and the simulation's
 * realm in place.
 * @internal
 */
export class RunGuard {
  /** It stays up between runs: for many short ones in a row, each of which takes less time than to put it up. */
  staysUp = false;
  readonly #guard: AmbientGuard | null;
  readonly #onRejection: (reason: unknown, promise: unknown) => void;
  /** Null: it is down. */
  #stopListening: (() => void) | null = null;
  #resumeStrictRejections: (() => void) | null = null;
  #realm: Realm | null = null;

  /** `guard`: null: nothing is refused. `onRejection` hears of promises of simulated code that nobody waits for. */
  constructor(
    guard: AmbientGuard | null,
    onRejection: (reason: unknown, promise: unknown) => void,
  ) {
    this.#guard = guard;
    this.#onRejection = onRejection;
  }

  /** @throws AmbientAccessError when `part` touched what is refused, even if it swallowed the exception. */
  within(realm: Realm | null, part: () => void): void {
    let isDone = false;
    try {
      this.#putUp(realm);
      part();
      isDone = true;
    } finally {
      if (!isDone || !this.staysUp) this.takeDown();
    }
    this.check();
  }

  /** Enters a realm that comes into being in the middle of a run. */
  adopt(realm: Realm): void {
    if (this.#stopListening === null) return;
    this.#realm = realm;
    realm.enter();
  }

  #putUp(realm: Realm | null): void {
    if (this.staysUp && this.#stopListening !== null) return;
    this.#guard?.install();
    this.#stopListening = listenToRejections((reason, promise) => {
      // The guard has kept it and ends the run with it.
      if (!(reason instanceof AmbientAccessError)) this.#onRejection(reason, promise);
    });
    this.#resumeStrictRejections = suspendStrictRejections((work) => AmbientGuard.asTool(work));
    this.#realm = realm;
    realm?.enter();
  }

  /** Gives the host's own back. */
  takeDown(): void {
    if (this.#stopListening === null) return;
    this.#realm?.leave();
    this.#guard?.uninstall();
    this.#resumeStrictRejections?.();
    this.#stopListening();
    this.#stopListening = null;
    if (this.#guard?.violation != null)
      forgetRejections((reason) => reason instanceof AmbientAccessError);
  }

  /** Throws the first access to what is refused, if there was one. */
  check(): void {
    this.#guard?.check();
  }
}

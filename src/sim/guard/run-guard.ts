import { suspendStrictRejections } from '../host/index.ts';
import { AmbientAccessError, AmbientGuard } from './guard.ts';
import { ignoreRejections, listenToRejections } from '../engine/promise-jobs.ts';

/**
 * Process-wide state that simulated programs need. It is installed only while their simulation
 * runs.
 * @internal
 */
export interface Realm {
  enter(): void;
  leave(): void;
  /**
   * Called before the program with this global object runs. Null means a program without simulated
   * globals.
   */
  switchTo?(globals: object | null): void;
}

/**
 * Installs the determinism guard, the rejection handler and the realm while a simulation runs.
 * @internal
 */
export class RunGuard {
  /**
   * Keeps the guard installed between calls, for many short runs that are each cheaper than
   * installing it.
   */
  staysInstalled = false;
  /** The node whose code is running, or -1. */
  runningNode = -1;
  readonly #output: Realm | null;
  readonly #guard: AmbientGuard | null;
  readonly #onRejection: (reason: unknown, promise: unknown) => void;
  /** Null while the guard is not installed. */
  #stopListening: (() => void) | null = null;
  #resumeStrictRejections: (() => void) | null = null;
  #realm: Realm | null = null;

  /**
   * With a null `guard`, nothing is blocked. `onRejection` receives the unhandled rejections of
   * simulated code.
   */
  constructor(
    guard: AmbientGuard | null,
    onRejection: (reason: unknown, promise: unknown) => void,
    output: Realm | null = null,
  ) {
    this.#output = output;
    this.#guard = guard;
    this.#onRejection = onRejection;
  }

  /**
   * Runs `part` with the guard installed.
   * @throws AmbientAccessError if `part` made a forbidden access, even if it caught the error.
   */
  within(realm: Realm | null, part: () => void): void {
    let isDone = false;
    try {
      this.#install(realm);
      part();
      isDone = true;
    } finally {
      this.runningNode = -1;
      if (!isDone || !this.staysInstalled) this.uninstall();
    }
    this.check();
  }

  /** Enters a realm that was created in the middle of a run. */
  adopt(realm: Realm): void {
    if (this.#stopListening === null) return;
    this.#realm = realm;
    realm.enter();
  }

  #install(realm: Realm | null): void {
    if (this.staysInstalled && this.#stopListening !== null) return;
    this.#output?.enter();
    this.#guard?.install();
    this.#stopListening = listenToRejections((reason, promise) => {
      // The guard has already recorded an `AmbientAccessError` and will fail the run with it.
      if (!(reason instanceof AmbientAccessError)) this.#onRejection(reason, promise);
    });
    this.#resumeStrictRejections = suspendStrictRejections((work) =>
      AmbientGuard.runUnguarded(work),
    );
    this.#realm = realm;
    realm?.enter();
  }

  /** Uninstalls the guard and restores the real globals. */
  uninstall(): void {
    if (this.#stopListening === null) return;
    this.#realm?.leave();
    this.#guard?.uninstall();
    this.#output?.leave();
    this.#resumeStrictRejections?.();
    this.#stopListening();
    this.#stopListening = null;
    if (this.#guard?.violation != null)
      ignoreRejections((reason) => reason instanceof AmbientAccessError);
  }

  /** Throws the first forbidden access, if there was one. */
  check(): void {
    this.#guard?.check();
  }
}

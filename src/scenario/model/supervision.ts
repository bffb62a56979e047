export interface SupervisorOptions {
  /** The nodes that start when the set-up has ended. */
  readonly clients: readonly string[];
  /** The jobs that ran before this simulation, and the time that they took. */
  readonly prepared: { readonly jobs: readonly string[]; readonly endUs: number };
  readonly hasFaultActed: () => boolean;
  /** Starts the clients and the faults. */
  readonly onReady: () => void;
}

/** The part of a subject that starts and restarts its nodes in one run. @internal */
export interface Supervision {
  /** Whether it is too early to tell if a restarted service has recovered. */
  readonly isRecovering: boolean;
  /** @throws SetupError if the set-up has failed. */
  throwIfFailed(): void;
  onSend(node: number): void;
  onEvent(): void;
  onCrash(node: number): void;
  onHeal(): void;
  /** Returns a function that polls the `http`, `port` or `log` check of a restarted process. */
  createReadyCheck(node: number): (() => boolean) | undefined;
  /** Calls `then` once every restarted service is stable, or one has failed again and again. */
  awaitRecovery(then: () => void): void;
}

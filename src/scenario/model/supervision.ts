import type { Fact } from '../../util/index.ts';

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

export interface ExitRulesOptions extends Pick<SupervisorOptions, 'clients' | 'hasFaultActed'> {
  /** Whether the links lose messages without any fault. */
  readonly mayLose: boolean;
  readonly runsToEnd: boolean;
  /** The time after the heal in which a process may still fail for the sake of a dependency. */
  readonly recoveryUs: number;
}

/** Decides what follows when a process of an adapter ends by itself. */
export interface ExitRules {
  /** Whether it is too early to tell a recovery from a crash loop. */
  readonly isRecovering: boolean;
  onNodeChange(node: number, change: string): void;
  onHeal(unhealed: readonly string[]): void;
  /** Lists the exits and survived errors that may explain a violation. */
  listHints(): Fact[];
}

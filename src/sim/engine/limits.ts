/** Something that simulated code asked for and that splitbrain does not simulate. */
export interface UnsupportedFeature {
  /** The node that asked for it. */
  readonly node: string;
  /** The command, option, flag or API, as the user would search for it: `worker_threads.Worker`. */
  readonly feature: string;
  /** Full sentences: who used what and where, and what to do instead. */
  readonly message: string;
}

/** A caveat that the summary shows. It does not change the verdict. */
export interface RunNote {
  /** A stable name for programs and tests: `native-add-on`. */
  readonly kind: string;
  readonly message: string;
}

export interface RunPosition {
  readonly event: number;
  readonly timeUs: number;
}

/** An unsupported call that failed in a way that the caller may be prepared for. */
export interface ToleratedUse extends UnsupportedFeature {
  /** The error that the caller received. */
  readonly error: Error;
  /** True for a feature test at startup: only a crash with {@link error} is attributed to it. */
  readonly isProbe: boolean;
}

/**
 * Collects the places where one run reached a limit of the simulator. They are recorded here, and not
 * only thrown, because the user's code may catch the error.
 */
export class SimulatorLimits {
  readonly unsupported: UnsupportedFeature[] = [];
  readonly notes: RunNote[] = [];
  readonly tolerated: (ToleratedUse & RunPosition)[] = [];
  /** Where the first feature was rejected. */
  rejectedAt: RunPosition | null = null;
  onReject: (() => void) | null = null;
  readonly #now: () => RunPosition;

  constructor(now: () => RunPosition) {
    this.#now = now;
  }

  /**
   * Makes the run inconclusive. A scenario stops after the current event, because the real system
   * would behave differently from here on. Only the first use of a feature is kept.
   */
  reject(use: UnsupportedFeature): void {
    if (this.unsupported.some(({ feature }) => feature === use.feature)) return;
    this.unsupported.push(use);
    this.rejectedAt ??= this.#now();
    this.onReject?.();
  }

  /** Lets the run continue and pass with a note. A violation that follows makes it inconclusive. */
  tolerate(use: ToleratedUse): void {
    this.note({ kind: 'unsupported-call', message: use.message });
    // A probe is matched by its error, so each one is kept. Probes happen only at startup.
    if (use.isProbe || this.tolerated.every(({ isProbe }) => isProbe))
      this.tolerated.push({ ...use, ...this.#now() });
  }

  /** Adds a note to the summary, unless an equal note is already there. */
  note(note: RunNote): void {
    if (!this.notes.some(({ message }) => message === note.message)) this.notes.push(note);
  }
}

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

/**
 * Collects the places where one run reached a limit of the simulator. They are recorded here, and not
 * only thrown, because the user's code may catch the error. Nothing here enters the trace hash.
 */
export class SimulatorLimits {
  readonly unsupported: UnsupportedFeature[] = [];
  readonly notes: RunNote[] = [];

  /** Makes the run inconclusive. Only the first use of a feature is kept. */
  reject(use: UnsupportedFeature): void {
    if (!this.unsupported.some(({ feature }) => feature === use.feature))
      this.unsupported.push(use);
  }

  /** Adds a note to the summary, unless an equal note is already there. */
  note(note: RunNote): void {
    if (!this.notes.some(({ message }) => message === note.message)) this.notes.push(note);
  }
}

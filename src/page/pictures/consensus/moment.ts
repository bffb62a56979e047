export type MomentKind =
  | 'start'
  | 'campaign'
  | 'elected'
  | 'not-elected'
  | 'split-vote'
  | 'step-down'
  | 'role'
  | 'append'
  | 'commit'
  | 'old-commit'
  | 'discard'
  | 'repair'
  | 'leader-crash'
  | 'crash'
  | 'partition'
  | 'fault'
  | 'key-event'
  | 'loss'
  | 'end';

/** An event after which the logs are worth a snapshot. */
export interface Moment {
  readonly kind: MomentKind;
  /** The last row of the event. */
  readonly row: number;
  readonly caption: string;
  /** The term of the server at which it happened. */
  readonly term?: number;
  /** The log index that the snapshot must include. */
  readonly index?: number | undefined;
  /** For a discarded entry, its term and that of its replacement. */
  readonly rivalTerms?: readonly number[] | undefined;
}

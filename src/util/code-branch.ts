// The branches of the user's code, which the runtime records and a campaign adds up.

export const HANDLER_KINDS = [
  'catch block',
  'rejection handler',
  'error listener',
  'error branch',
  'error middleware',
] as const;

export type HandlerKind = (typeof HANDLER_KINDS)[number];
export type BranchKind = HandlerKind | 'if' | 'else' | 'conditional' | 'case' | 'function';

export interface BranchShape {
  /** The lines of the code that the branch runs. */
  readonly firstLine: number;
  readonly lastLine: number;
  /** Reports name the branches with a higher priority first. */
  readonly priority: number;
  /** The id of the innermost branch around this one. */
  readonly parent?: string;
}

/** A branch in the code as the user wrote it. */
export interface BranchSite {
  /** The path from the working directory. */
  readonly file: string;
  /** `line:column:kind`. Lines and columns count from 1. */
  readonly id: string;
  readonly shape: BranchShape;
}

/** The branches of each script that a run loaded, with a counter for each that is 0 unless it ran. */
export type RunBranches = ReadonlyMap<readonly BranchSite[], ArrayLike<number>>;

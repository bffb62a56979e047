import type { NodeProgram } from '../../../sim/index.ts';
import type { LaneReader } from '../lane.ts';
import type { LockTimeline } from '../lock-timeline.ts';

/**
 * Controls how the command line and the HTML report show the protocol.
 *
 * By default they show a node's public fields, or the result of its `describe()` method. The
 * default role is the node's `role` field, or the name of its class.
 *
 * @example
 * report: { product: { description: 'a Redis primary with replicas', lacks: 'Sentinel' } }
 */
export interface ProtocolReport<Monitor = unknown> {
  /** For `list --protocols`: the real system that is modeled, and the features that are not. */
  readonly product?: { readonly description: string; readonly lacks: string };
  /** Reads the role and the state of a running server. */
  readonly view?: ServerView;
  /** Creates the reader that draws a node's timeline. Called once per run, so it may keep state. */
  readonly createLaneReader?: () => LaneReader;
  /** The wording of marks in timelines. Other marks are printed with their fields. */
  readonly markTexts?: MarkTexts;
  /** For lock services: returns the grants and the writes that the lock diagram shows. */
  lockTimeline?(monitor: Monitor): LockTimeline;
}

/**
 * For each mark, the words after the node's name: in general, and optionally for one occurrence,
 * where `{field}` stands for a field of the mark. A part in square brackets is left out if its
 * field is null. A mark's own `text` or `summary` field comes first.
 *
 * @example
 * { leader: ['becomes leader', 'becomes leader in term {term}'] }
 */
export type MarkTexts = Readonly<Record<string, readonly [general: string, template?: string]>>;

/** Reads a running server for reports, fault targets and liveness checks. */
export interface ServerView {
  /** The role that fault targets and `when` triggers match, such as `leader`. */
  role(program: NodeProgram): string;
  /** If several servers claim a role, the highest rank is selected. Raft returns the term. */
  rank(program: NodeProgram): number;
  /** One line of state for `show`, such as `leader t3 log 1..7 commit 6`. */
  describe(program: NodeProgram): string;
}

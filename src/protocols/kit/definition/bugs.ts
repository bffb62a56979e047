/**
 * Deliberate bugs that show that the checks can fail. A scenario selects one with `bug:`, and
 * `splitbrain mutants` searches for each of them.
 *
 * @example
 * bugs: {
 *   planted: [
 *     {
 *       id: 'no-sync',
 *       mutation: 'The server replies before it syncs.',
 *       source: 'classic',
 *       caughtBy: ['linearizable'],
 *       needs: ['a power loss'],
 *       rarity: 'easy',
 *       classes: { server: UnsyncedCounter },
 *     },
 *   ],
 * }
 */
export interface ProtocolBugs<Classes = unknown> {
  readonly planted: readonly PlantedBug<Classes>[];
  /**
   * Returns why these bugs cannot be planted together, or null if they can.
   * @defaultValue A scenario may select only one bug.
   */
  findConflict?(bugs: readonly PlantedBug<Classes>[]): string | null;
  /** Returns why no fault can trigger a bug under this configuration, or null. */
  findObstacle?(bug: PlantedBug<Classes>, config: never): string | null;
  /**
   * Returns the classes that contain all of these bugs.
   * @defaultValue The replacements are applied in order.
   */
  combine?(bugs: readonly PlantedBug<Classes>[], correct: Classes): Classes;
}

/** A bug and the code that contains it. */
export interface PlantedBug<Classes = unknown> extends BugDefinition {
  /** Replacements for entries of `nodes.classes`. Without them, nodes can test `context.bug`. */
  readonly classes?: Partial<Classes>;
}

/** A bug as `list --bugs` prints it. */
export interface BugDefinition {
  readonly id: string;
  /** The mistake in the code, in one sentence. */
  readonly mutation: string;
  /** The paper or bug report that describes the bug. */
  readonly source: string;
  /** The properties that may catch it. The first is the expected one. */
  readonly caughtBy: readonly string[];
  /** Descriptions of the faults that trigger it. */
  readonly needs: readonly string[];
  readonly rarity: 'easy' | 'medium' | 'hard';
  /**
   * The scenario settings that it needs.
   * @defaultValue Any run may trigger it.
   */
  readonly setup?: BugSetup;
}

/** The settings that a bug needs, in scenario notation so that a campaign can apply them. */
export interface BugSetup {
  /**
   * `topology.servers`.
   * @defaultValue 5
   */
  readonly servers?: number;
  /** Server names instead of a count, for protocols with several kinds of server. */
  readonly serverNames?: readonly string[];
  /** Added to the `config:` section. */
  readonly config?: Readonly<Record<string, unknown>>;
  /**
   * The fault profile for `nemesis:`.
   * @defaultValue `default`, or none if `faults` is set.
   */
  readonly nemesis?: string;
  /** The `faults:` section, which replaces random faults. */
  readonly faults?: readonly Readonly<Record<string, unknown>>[];
  /**
   * `disk.unsynced`: which unsynced writes survive a power loss.
   * @defaultValue `none`
   */
  readonly unsynced?: 'none' | 'prefix' | 'subset';
  /** Properties that correct code also violates under these settings. */
  readonly breaks?: readonly string[];
  /** Random search needs thousands of runs, so a scripted test triggers the bug. */
  readonly byScript?: boolean;
}

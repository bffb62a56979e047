import type { NemesisKind, NodeProgram } from '../../../sim/index.ts';

/**
 * Hints for `fuzz`, `shrink` and `explore`.
 *
 * @example
 * search: {
 *   campaign: { variants: [[{}, { batch: '5ms' }]], focuses: [] },
 *   fatalFaults: ({ durable }) => (durable ? [] : selectFaults(['loses-unsynced-data'])),
 * }
 */
export interface ProtocolSearch<Config = unknown, Monitor = unknown> {
  /** The settings that a swarm campaign may vary beyond the scenario. */
  readonly campaign?: CampaignHints;
  /**
   * The situations that the protocol exists for. A campaign with random faults names those that no
   * run reached.
   * @defaultValue `[]`
   */
  readonly goals?: readonly CoverageGoal<Monitor>[];
  /**
   * The kinds of nemesis fault that this configuration is not designed to survive. Named profiles
   * leave them out, but explicit weights do not. Use `selectFaults`, which also covers future kinds.
   * @defaultValue `[]`
   */
  fatalFaults?(config: Config): readonly string[];
  /**
   * Whether servers never message each other. The nemesis then injects no faults between them.
   * @defaultValue false
   */
  hasIndependentServers?(config: Config): boolean;
  /**
   * The names of nodes that shrinking must not remove.
   * @defaultValue `[]`
   */
  readonly requiredNodes?: readonly string[];
  /**
   * Lets `explore` recognize equal states.
   * @defaultValue Servers are compared by their inputs, which merges fewer states.
   */
  readonly states?: StateSpec<Monitor>;
  /**
   * For built-in protocols without `states`: declares that the monitor keeps all of its state in
   * fields and none in closures, so that `explore` can cache transitions.
   * @defaultValue `explore` executes every transition.
   */
  readonly monitorState?: {
    /** Fields that affect no verdict before the run ends, such as metrics and configuration. */
    readonly ignored: readonly string[];
    /** The only value that nodes read from the monitor, if there is one. */
    learned?(monitor: Monitor): number;
  };
}

/** A situation that a campaign must reach to have tested a protocol. */
export interface CoverageGoal<Monitor = unknown> {
  /** A noun phrase, such as `leader change`. */
  readonly name: string;
  /** Called when a run has ended. */
  isReached(monitor: Monitor): boolean;
  /**
   * Whether the run that has ended could reach the goal, for example because its feature was on.
   * @defaultValue Every run with random faults.
   */
  appliesTo?(monitor: Monitor): boolean;
  /**
   * The number of such runs that correct code needs to reach the goal with near certainty. With
   * fewer, a suite names the unreached goal but passes.
   * @defaultValue 20
   */
  readonly minRuns?: number;
  /** Whether the configuration has this goal at all. If not, no summary names it. @internal */
  existsIn?(config: never): boolean;
}

/** A few operations, at each step of which the systematic search tries each fault. */
export interface SmallRun {
  /** A noun phrase, such as `two conflicting transactions`. */
  readonly name: string;
  /** The search adds servers if a setting needs them. */
  readonly topology: { readonly servers: number; readonly clients: number };
  /** The settings that the run needs. The search does not vary them. */
  readonly config?: Readonly<Record<string, unknown>>;
  /** The longest outage ends here, so this must outlast the timeouts that matter. */
  readonly duration: string;
  /** As in a scenario file. A message takes 1 to 2 ms, and an fsync 1 ms. */
  readonly script: readonly Readonly<Record<string, unknown>>[];
  /** As in a scenario file, to set the scene, such as a follower that has fallen behind. */
  readonly faults?: readonly Readonly<Record<string, unknown>>[];
  /** The properties that this run's settings give up. The others are still checked. */
  readonly properties?: Readonly<Record<string, 'violated'>>;
}

/** A timer whose length may differ between servers. @internal */
export interface UnevenTimer {
  /** The `timer` of a `limit-timer` fault. */
  readonly timer: string;
  /** The servers that set it. */
  readonly servers: readonly string[];
  /** The shortest configured length. */
  readonly usualUs: number;
  /** The range in which the protocol stays safe, and recovers although the server takes part. */
  readonly minUs: number;
  readonly maxUs?: number;
  /**
   * For a timer that starts elections: a `config:` fragment under which it may be arbitrarily
   * short on a server that receives nothing, while the others must recover.
   */
  readonly outsiderConfig?: Readonly<Record<string, unknown>>;
}

/** The traits that distinguish the suites of one protocol. @internal */
interface SuiteTraits {
  readonly isSuite: boolean;
  readonly suiteLevel: 'sequential' | 'causal' | undefined;
  readonly config: Readonly<Record<string, unknown>>;
  /** The operations of the workload and the script. */
  readonly operations: readonly string[];
}

/** The settings that a campaign may vary beyond the scenario. */
export interface CampaignHints {
  /**
   * The runs that the systematic search uses in place of a workload, smallest first.
   * @defaultValue Each kind of write in the workload, alone and from two clients at once.
   */
  readonly smallRuns?: readonly SmallRun[];
  /**
   * The groups of `config:` fragments for small runs, which cover every valid pair of fragments.
   * @defaultValue `variants` and `suiteVariants`
   */
  readonly smallRunVariants?: CampaignHints['variants'];
  /** Groups of `config:` fragments. A run takes one from each, so all combinations must compile. */
  readonly variants: readonly (readonly Readonly<Record<string, unknown>>[])[];
  /**
   * Further groups that only a suite varies. A fragment is left out if it sets a key of the suite's
   * own `config:`, or does not compile with it.
   */
  readonly suiteVariants?: CampaignHints['variants'];
  /**
   * What the variants that need it may assume, and the properties that they may fail. A setting that
   * the user wrote gets neither. @internal
   */
  readonly variantsAssume?: readonly string[];
  /** Returns other settings, focuses and small runs, if the protocol has several suites. @internal */
  readonly select?: (scenario: SuiteTraits) => CampaignHints | undefined;
  /** The `config:` keys that a suite never varies and the faults that it never draws, with reasons. */
  readonly unvaried?: Readonly<Record<string, string>>;
  /**
   * The servers of which any one may lose its disk, without harm to safety or liveness. If the list
   * is empty, a suite only damages a disk, and checks safety alone in those runs.
   * @defaultValue A suite neither wipes nor damages a disk.
   */
  readonly expendableDisks?: (config: never, servers: readonly string[]) => readonly string[];
  /** Combinations of features and nemesis faults that are likely to expose bugs. */
  readonly focuses: readonly {
    readonly name: string;
    readonly config: Readonly<Record<string, unknown>>;
    readonly kinds: readonly string[];
    /** True if the bugs need operations that wait for each other: many clients on few keys. */
    readonly isContended?: boolean;
  }[];
  /** The long faults to draw from for the first client that begins a long hold. @internal */
  readonly holderOutages?: readonly NemesisKind[];
  /** The timers that a suite makes much shorter or longer on one server. @internal */
  readonly unevenTimers?: (
    config: never,
    servers: readonly string[],
    roundTripUs: number,
  ) => readonly UnevenTimer[];
  /** Background work that is safe at any time, so that a suite may hurry it. @internal */
  readonly housekeeping?: {
    /** A `config:` fragment that turns it on. */
    readonly config: Readonly<Record<string, unknown>>;
    readonly timers: readonly string[];
  };
  /** Lets a swarm campaign devote some runs to patterns of faults, such as repeated failovers. */
  readonly elections?: {
    /** The mark that a new leader emits. */
    readonly mark: string;
    /** The timer that makes a follower start an election. */
    readonly timer: string;
    /** A `config:` fragment under which that timer may safely fire early, so without leases. */
    readonly config: Readonly<Record<string, unknown>>;
  };
  /** The mark of a new leader, for an adapter, whose timers have no names. @internal */
  readonly leaderMark?: string;
  /**
   * The longest time that one lost message may block other nodes. A campaign with random links
   * derives its liveness bound from this, unless the protocol defines `liveness.recovery`.
   */
  readonly stallUs?: (config: never) => number;
  /**
   * The time after which a server counts as unresponsive. A campaign skips the liveness check on
   * links and disks that are usually slower.
   * @defaultValue Clients wait indefinitely.
   */
  readonly answersWithinUs?: (config: never, servers: number) => number;
  /**
   * The timeout to which a swarm campaign scales its short faults and think times.
   * @defaultValue 300 ms
   */
  readonly timeoutUs?: (config: never) => number;
  /** A `config:` fragment that keeps paths short in `explore`. */
  readonly small?: Readonly<Record<string, unknown>>;
}

/**
 * Extracts the state that determines a protocol's future. `explore` merges clusters whose states
 * are equal. Fields whose names end in `Us` are times, and are left out of the comparison.
 */
export interface StateSpec<Monitor = unknown> {
  server(program: NodeProgram): unknown;
  monitor(monitor: Monitor): unknown;
  /**
   * The only value that servers read from the monitor. With it, a server's inputs determine its
   * state, so servers with equal inputs are not inspected again.
   */
  learned?(monitor: Monitor): number;
  /**
   * Whether the state of a correct server determines all that it does until its next timeout. This
   * holds if it uses randomness only for the length of timeouts.
   * @defaultValue false
   */
  decides?(config: never): boolean;
  /** Names of fields that are not state, such as the environment and the configuration. */
  readonly ignored: readonly string[];
  /** A plain object that has a field with one of these names is immutable, and is hashed once. */
  readonly constants?: readonly string[];
}

// Overview: A scenario describes one simulation: subject, topology, network, workload, faults and
// expectations. This folder has its compiled form, its subject and the names of its properties,
// which all other folders share. spec/ parses a scenario, compile/ turns it into a `Scenario`,
// runner/ executes it in a world of run/, and checks/ produces the verdicts.

import type { Assumption } from '../../protocols/index.ts';
import type { ArrivalPlan } from '../../resilience/index.ts';
import type { ProtocolDefinition, RecoveryContext } from '../../protocols/index.ts';
import type {
  Capacity,
  DiskOptions,
  Fault,
  LinkProfile,
  Moment,
  NemesisProfile,
} from '../../sim/index.ts';
import type { Requirements } from './requirements.ts';
import type { Experiment } from './experiment.ts';
import type { CheckName } from './resilience-checks.ts';
import type { ScenarioProblem } from '../../util/index.ts';
import type { RunSubject } from './subject.ts';

/** The time that a correct system may need to recover after the heal. */
export interface RecoveryBound {
  readonly boundUs: number;
  /**
   * The timeouts that make up the bound, such as `ttl 10s, 3 x hold 20ms`. Empty if there are none.
   */
  readonly basis: string;
}

/** One scripted client operation. */
export interface ScriptStep {
  readonly id: string;
  readonly start: Moment;
  readonly client: string;
  readonly f: string;
  readonly key: string | null;
  readonly value: unknown;
  /** @internal */
  readonly choices?: SuiteChoices;
}

/** The choices that the suite of an adapter would otherwise draw for an operation. @internal */
export interface SuiteChoices {
  readonly server?: string | undefined;
  readonly givesUp?: boolean | undefined;
  readonly holdUs?: number | undefined;
  readonly otherCaller?: 'asks' | 'holds' | 'releases' | 'takes-another' | undefined;
  readonly refusedBy?: string[] | undefined;
}

/** The random operations that each client performs. */
export interface WorkloadPlan {
  /** The fault phase is extended until this many operations have succeeded. */
  readonly minSuccesses?: number;
  /** The number of clients that start operations only in reaction to faults and new leaders. */
  readonly spareClients?: number;
  /** The number of further keys, which only spare clients write. */
  readonly spareKeys?: number;
  /** The number of operations for each client. Infinity means until the fault phase ends. */
  readonly operations: number;
  readonly mix: readonly { readonly f: string; readonly weight: number }[];
  readonly keys: number;
  /** The names of the keys. By default they are x, y, z and so on. */
  readonly keyNames?: readonly string[] | undefined;
  /** The Zipf exponent of key popularity. By default, keys are chosen uniformly. */
  readonly skew?: number | undefined;
  /** Deletes choose among this many of the first keys. By default they choose among all. */
  readonly deletedKeys?: number | undefined;
  /** The number of distinct values to write, or `unique` for a new value each time. */
  readonly values: 'unique' | number;
  readonly thinkMinUs: number;
  readonly thinkMaxUs: number;
  readonly fromUs: number;
  /**
   * The open-loop arrival times. By default, each client waits for its response and its think time.
   */
  readonly arrivals?: ArrivalPlan | undefined;
}

interface ClockPlan {
  readonly node: string;
  readonly offsetUs: number;
  readonly driftPpm: number;
}

/**
 * The permanent faults that a server outside the quorum core can get, in addition to its active
 * ones.
 */
export const LEFT_STATES = ['cut', 'down', 'paused'] as const;
export type LeftState = (typeof LEFT_STATES)[number];

/** The servers that are healed at the end of the fault phase. */
export type HealPlan =
  | { readonly kind: 'all' }
  /** A quorum picked from the seed. The other servers keep their faults, or get more. */
  | { readonly kind: 'quorum-core' }
  /** A quorum that the scenario lists. */
  | {
      readonly kind: 'core';
      readonly core: readonly string[];
      readonly left: Readonly<Partial<Record<string, LeftState>>>;
    };

/** The highest loss rate at which a link still counts as healthy. */
export const MAX_HEALTHY_LOSS_PPM = 100_000;

/** The tag of a scenario from which each seed generates its own settings. */
export const SUITE_TAG = 'swarm-suite';

export type Declared = 'holds' | 'violated';

/**
 * A compiled scenario. Names are resolved, defaults are applied, and durations are in microseconds.
 */
export interface Scenario {
  readonly name: string;
  readonly title: string;
  readonly claim: string;
  readonly source: string;
  readonly tags: readonly string[];
  /** A level to check besides those that the protocol declares. */
  readonly suiteLevel?: 'sequential' | 'causal';
  /** The name of the scenario to compare this one with. */
  readonly baseline?: string | undefined;
  /** The source file, or null. */
  readonly file: string | null;
  readonly defaultSeed: string;
  /** The definition of the protocol, or the `protocol` of a `simulation()`. */
  readonly protocol: ProtocolDefinition;
  /** The protocol or the services under test. The simulator reads only this form. @internal */
  readonly subject: RunSubject;
  readonly bug: string | null;
  readonly config: unknown;
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  readonly network: LinkProfile;
  /** The first entry that has both ends of a link applies to it. */
  readonly links: readonly {
    readonly from: readonly string[];
    readonly to: readonly string[];
    readonly profile: LinkProfile;
  }[];
  /** True if the claim and the expected results were written for another run. */
  readonly isEdited?: boolean;
  /** @internal */
  readonly isShrunk?: boolean;
  /** True continues after every violation, and false stops at the first unexpected one. */
  readonly runsToEnd?: boolean;
  /** True if a link can drop messages without an injected fault. */
  readonly mayLose?: boolean;
  readonly disk: DiskOptions;
  /**
   * The processing capacity, by node name. A node without an entry handles every message instantly.
   */
  readonly capacity?: Readonly<Record<string, Capacity>> | undefined;
  /** In ms since 1970. Missing unless the scenario sets `startDate`. */
  readonly startDateMs?: number;
  readonly clocks: readonly ClockPlan[];
  readonly ties: 'fifo' | 'shuffled';
  /** In the scenario of a result, it includes the extension for `workload.minSuccesses`. */
  readonly durationUs: number;
  /** The duration before that extension, with which a repeated run starts. @internal */
  readonly plannedDurationUs?: number;
  /** The liveness bound, or null if there is no liveness phase. */
  readonly livenessUs: number | null;
  /** Whether that bound starts again whenever the protocol's backlog shrinks. */
  readonly extendsLiveness?: boolean;
  /** True for `liveness.check: full`. @internal */
  readonly checksProgress?: boolean;
  /** @internal */
  readonly maxMessageChain?: number;
  /** True if a stated bound is checked on what the clients do, for lack of final reads. @internal */
  readonly watchesClients?: boolean;
  /** The recovery time that this configuration may need. It is the default of `livenessUs`. */
  readonly recovery?: RecoveryBound;
  /** @internal */
  readonly recoveryContext: RecoveryContext;
  readonly heal: HealPlan;
  /**
   * The longest time that an undisturbed quorum may go without committing, or null if that is not
   * checked.
   */
  readonly quorumCommitsUs: number | null;
  /** The length of the idle phase, which follows the liveness phase and has no requests. */
  readonly idleUs: number;
  readonly maxEvents: number;
  readonly workload: WorkloadPlan | null;
  readonly script: readonly ScriptStep[];
  readonly faults: readonly Fault[];
  /** The ids of the faults that need not have an effect. */
  readonly mayMiss: ReadonlySet<string>;
  readonly nemesis: {
    readonly profile: NemesisProfile;
    /** True for `auto`, which draws faults from a baseline run and does not use `profile`. */
    readonly isAuto?: boolean;
    /** True if the scenario lists the fault kinds itself, rather than naming a profile. */
    readonly hasOwnWeights?: boolean;
    /** True for the profile `default`, unless the scenario replaces its weights. */
    readonly isDefault?: boolean;
    /** True if the scenario sets `gap` or `for`. */
    readonly hasOwnTimes?: boolean;
    /** True if some runs cut a replica of a service off for a long time. */
    readonly hasReplicaOutage?: boolean;
    /** The share of the runs whose short faults are aimed, if the scenario sets it. */
    readonly aimedPpm?: number;
    readonly fromUs: number;
    /** The latest start of a random fault. Defaults to the end of the fault phase. */
    readonly untilUs?: number;
  } | null;
  /** The resilience checks that are on. It is missing if there are none. */
  readonly checks?: readonly CheckName[];
  /** Those of `checks` that a campaign must exercise. It is missing if there are none. */
  readonly requiredChecks?: readonly CheckName[];
  /** Those of `requests-linearizable` and `requests-atomic` that are on. It is missing if neither is. */
  readonly experimentChecks?: readonly string[];
  /** The experiment that every run carries out, whether or not its check is in `experimentChecks`. */
  readonly experiment?: Experiment;
  /** The failures of experiments to accept. */
  readonly acceptedDifferences?: readonly string[];
  /** The routes of the API that the clients leave out. */
  readonly skippedRoutes?: readonly string[];
  /** The marks that some run of a campaign must reach. */
  readonly requiredMarks?: readonly string[];
  readonly requireOkDuringFaults: readonly string[];
  /** The rest of the `require` section. */
  readonly required: Requirements;
  /** The expected verdicts that the scenario lists. All other properties must pass. */
  readonly declared: Readonly<Record<string, Declared>>;
  /** The properties that are declared `may-fail`. They are not in `declared`. */
  readonly mayFail: readonly string[];
  readonly assumes: readonly Assumption[];
  /** The durations that the scenario has under `config`. @internal */
  readonly writtenTimeouts: readonly { readonly setting: string; readonly us: number }[];
  /** Problems that do not prevent the scenario from running. */
  readonly warnings?: readonly ScenarioProblem[];
}

/** `workload.minSuccesses` extends the fault phase to at most this many times `duration`. */
export const MAX_DURATION_FACTOR = 4;

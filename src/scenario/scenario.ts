import type { ArrivalPlan } from '../resilience/arrivals.ts';
import type { ProtocolDefinition } from '../protocols/kit/protocol.ts';
import type { Fault, Moment } from '../sim/faults/fault.ts';
import type { NemesisProfile } from '../sim/faults/nemesis-profile.ts';
import type { Capacity } from '../sim/capacity/capacity.ts';
import type { LinkProfile } from '../sim/network/link.ts';
import type { DiskOptions } from '../sim/storage/disk-array.ts';
import type { Requirements } from './checks/requirements.ts';
import type { ScenarioProblem } from './spec/scenario-error.ts';

/** How long a correct system may need after the heal, and what that follows from. */
export interface RecoveryBound {
  readonly boundUs: number;
  /** `ttl 10s, 3 x hold 20ms`; empty: nothing worth counting. */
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
}

/** Random operations of every client. */
export interface WorkloadPlan {
  /** Per client; Infinity: until the fault phase ends. */
  readonly operations: number;
  readonly mix: readonly { readonly f: string; readonly weight: number }[];
  readonly keys: number;
  /** Absent: all keys are wanted alike. */
  readonly skew?: number | undefined;
  /** 'unique', or how many different values. */
  readonly values: 'unique' | number;
  readonly thinkMinUs: number;
  readonly thinkMaxUs: number;
  readonly fromUs: number;
  /** Absent: each client asks again when it has been answered and has thought. */
  readonly arrivals?: ArrivalPlan | undefined;
}

interface ClockPlan {
  readonly node: string;
  readonly offsetUs: number;
  readonly driftPpm: number;
}

/** What becomes of a server outside the core, for good and beside the faults that were under way. */
export const LEFT_STATES = ['cut', 'down', 'paused'] as const;
export type LeftState = (typeof LEFT_STATES)[number];

/** What the end of the fault phase heals. */
export type HealPlan =
  | { readonly kind: 'all' }
  /** A set of servers that suffices, drawn from the seed; the others stay as broken as they are, or more. */
  | { readonly kind: 'quorum-core' }
  /** The same, written out. */
  | {
      readonly kind: 'core';
      readonly core: readonly string[];
      readonly left: Readonly<Partial<Record<string, LeftState>>>;
    };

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
  /** The file it came from, or null. */
  readonly file: string | null;
  readonly defaultSeed: string;
  readonly protocol: ProtocolDefinition;
  readonly bug: string | null;
  readonly config: unknown;
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  readonly network: LinkProfile;
  readonly links: readonly {
    readonly from: string;
    readonly to: string;
    readonly profile: LinkProfile;
  }[];
  /** Whether some link loses messages by itself. */
  readonly mayLose?: boolean;
  readonly disk: DiskOptions;
  /** By node; one that is not named answers at once, however much it is asked. */
  readonly capacity?: Readonly<Record<string, Capacity>> | undefined;
  readonly clocks: readonly ClockPlan[];
  readonly ties: 'fifo' | 'shuffled';
  readonly durationUs: number;
  /** Null: liveness is not asked. */
  readonly livenessUs: number | null;
  /** What correct code may need under this configuration; the default of `livenessUs`. */
  readonly recovery?: RecoveryBound;
  readonly heal: HealPlan;
  /** During the fault phase: how long a quorum that no fault touches may commit nothing; null: not asked. */
  readonly quorumCommitsUs: number | null;
  /** After the liveness phase: so long nothing is asked, and nothing may change. */
  readonly idleUs: number;
  readonly maxEvents: number;
  readonly workload: WorkloadPlan | null;
  readonly script: readonly ScriptStep[];
  readonly faults: readonly Fault[];
  /** Ids of faults that may stay without effect. */
  readonly mayMiss: ReadonlySet<string>;
  readonly nemesis: {
    readonly profile: NemesisProfile;
    /** The scenario lists the kinds of fault itself, rather than naming a profile. */
    readonly hasOwnWeights?: boolean;
    readonly fromUs: number;
    /** Absent: faults are drawn up to the heal. */
    readonly untilUs?: number;
  } | null;
  readonly requireOkDuringFaults: readonly string[];
  /** What else must have happened. */
  readonly required: Requirements;
  /** Only what the file says; anything else is declared to hold. */
  readonly declared: Readonly<Record<string, Declared>>;
  /** What is worth saying about the file, though it can be run. */
  readonly warnings?: readonly ScenarioProblem[];
}

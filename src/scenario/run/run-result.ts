import type { History } from '../../history/history.ts';
import type { Figure } from '../../protocols/kit/protocol.ts';
import type { RunNote, UnsupportedFeature } from '../../sim/engine/limits.ts';
import type { NodeFailure } from '../../sim/engine/ports.ts';
import type { Checkpoint, Trace } from '../../sim/engine/trace.ts';
import type { FaultReport, Fault } from '../../sim/faults/fault.ts';
import type { Anomaly, Fact } from '../../checker/verdict/fact.ts';
import type { QuorumCore } from '../compile/quorum-core.ts';
import type { Declared, Scenario } from '../scenario.ts';
import type { OperationCount, World } from './world.ts';

export type PropertyVerdict = 'holds' | 'violated' | 'inconclusive' | 'vacuous';

/** The kind of a reason that is a line of a stack, not a sentence. */
export const STACK_FRAME = 'stack frame';

/** The verdict on one property of a run, with its explanation. */
export interface PropertyResult {
  readonly name: string;
  readonly verdict: PropertyVerdict;
  readonly declared: Declared;
  /** Why it was not judged, though nothing speaks against it; absent: it was. */
  readonly notJudged?: string;
  /** What went wrong, as data; of a violation that a run found. Who compares failures compares its kind. */
  readonly anomaly?: Anomaly;
  /** Why, as data. */
  readonly reasons?: readonly Fact[];
  /** One plain sentence for anything but `holds`: {@link anomaly} in words, where there is one. */
  readonly sentence: string;
  /** The because-chain, a sentence each: {@link reasons} in words, where there are any. */
  readonly because: readonly string[];
  /** Names of the nodes that broke the rule, where a monitor knows them. */
  readonly nodes?: readonly string[];
  /** Indexes of the history's operations that matter. */
  readonly operations: readonly number[];
  /** The event at which it was seen, when it was seen at one. */
  readonly event: number | null;
  /** What judged it: `white box`, or the checker's procedure. */
  readonly procedure: string;
}

interface RunTimings {
  /** Real milliseconds; never part of a verdict or a hash. */
  readonly simulateMs: number;
  readonly checkMs: number;
}

/** One run of one scenario under one seed. */
export interface RunResult {
  readonly scenario: Scenario;
  readonly seed: string;
  /** 64-bit trace hash, 16 hexadecimal digits. */
  readonly hash: string;
  readonly checkpoints: readonly Checkpoint[];
  readonly events: number;
  readonly virtualUs: number;
  readonly schedule: readonly Fault[];
  /** Who was healed after the fault phase; null: everything. */
  readonly core: QuorumCore | null;
  readonly faults: readonly FaultReport[];
  readonly properties: readonly PropertyResult[];
  /** What was measured, from inside by the protocol and of what clients saw; computed when it is first read. */
  readonly figures: readonly Figure[];
  readonly operations: ReadonlyMap<string, OperationCount>;
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  readonly history: History;
  readonly failures: readonly NodeFailure[];
  /** Features that the run used and that are not simulated. Any entry makes it inconclusive. */
  readonly unsupported: readonly UnsupportedFeature[];
  /** Caveats about what the run tested. */
  readonly notes: readonly RunNote[];
  readonly trace: Trace;
  readonly world: World;
  readonly timings: RunTimings;
}

/** What a run means for its exit code: as declared, not as declared, or not put to the test. */
export type RunOutcome = 'passed' | 'failed' | 'inconclusive';

/** `violated` that was declared is a pass; `holds` where a violation was declared is a failure. */
export function outcomeOf(properties: readonly PropertyResult[]): RunOutcome {
  if (properties.some((property) => isFailure(property))) return 'failed';
  return properties.some(({ verdict }) => verdict === 'inconclusive' || verdict === 'vacuous')
    ? 'inconclusive'
    : 'passed';
}

/** The verdict in words: what a rule excused does not hold, and is not violated either. */
export function verdictWord({ verdict, notJudged }: PropertyResult): string {
  return notJudged === undefined ? verdict : 'not judged';
}

export function isFailure({ verdict, declared }: PropertyResult): boolean {
  return declared === 'holds' ? verdict === 'violated' : verdict === 'holds';
}

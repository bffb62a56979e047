import type { Untested, VacuousCause } from '../../checker/verdict/untested.ts';
import type { Verdict } from '../../checker/verdict/verdict.ts';
import { OK, type History } from '../../history/history.ts';
import type { NodeFailure } from '../../sim/engine/ports.ts';
import { because, fact, tell } from '../../checker/verdict/fact.ts';
import { isInternalFrame } from '../../util/package-paths.ts';
import { STACK_FRAME, type PropertyResult, type PropertyVerdict } from '../run/run-result.ts';
import type { Declared } from '../scenario.ts';
import { formatDuration } from '../spec/units.ts';
import type { World } from '../run/world.ts';

// The judgements that runs of scenarios, recorded histories and people's own simulations have in common.

/** Of an exception's stack, so many frames of the node's own code are told. */
const MAX_FRAMES = 5;

/** What is known of one property; the rest of its result has defaults. */
export interface Judgement extends Partial<PropertyResult> {
  readonly verdict: PropertyVerdict;
  /** Set if the history is vacuous because its reads or its writes failed. */
  readonly failure?: { readonly cause: VacuousCause; readonly reason: string };
  /** The checker's caveats. They go into the run's notes. */
  readonly notes?: readonly string[];
}

/** Properties by name. Null: the run does not have this one. */
export type Findings = readonly (readonly [name: string, judgement: Judgement | null])[];

export function propertyOf(
  name: string,
  judgement: Judgement,
  declared: Declared = 'holds',
): PropertyResult {
  const property = {
    name,
    declared,
    sentence: '',
    because: [],
    operations: [],
    event: null,
    procedure: 'white box',
    ...judgement,
  };
  // These two are for the code that judges a run, and are no part of its result.
  if ('failure' in property) Reflect.deleteProperty(property, 'failure');
  if ('notes' in property) Reflect.deleteProperty(property, 'notes');
  return property;
}

/** Null when some client got an answer: where none did, nothing is shown. */
export function unanswered({ columns, length }: History): Judgement | null {
  if (columns.status.includes(OK)) return null;
  return {
    verdict: 'vacuous',
    sentence: `0 of ${length} operations succeeded; the property was never put to the test.`,
    procedure: 'none',
  };
}

/**
 * A history is vacuous if its reads or its writes all failed, and skipped if the clients never
 * tried what the model needs. Undefined when something was put to the test.
 */
export function untested({ vacuous, vacuousCause: cause }: Untested): Judgement | undefined {
  if (vacuous === undefined) return undefined;
  if (cause === undefined || cause === 'nothing-to-compare') return skip(vacuous);
  return {
    verdict: 'vacuous',
    sentence: `${vacuous}, so the recorded operations prove nothing.`,
    because: [
      'Check why these operations fail. If faults cause it, let the clients retry or continue after the faults end.',
    ],
    procedure: 'none',
    failure: { cause, reason: vacuous },
  };
}

/** A property that was not checked, and that leaves the run's outcome as it is. */
export function skip(reason: string): Judgement {
  return { verdict: 'holds', notJudged: reason, procedure: 'none' };
}

/** What correct code may break here by nature is no alarm, and no proof either: the reason is said. Null: it is judged. */
export function excused(world: World, property: string): Judgement | null {
  const reason = world.excuses.given.get(property);
  return reason === undefined
    ? null
    : {
        verdict: 'holds',
        notJudged: reason,
        sentence: `not judged: ${reason}`,
        procedure: 'none',
      };
}

export function isUntested({ notJudged, procedure }: Judgement): boolean {
  return notJudged !== undefined && procedure === 'none';
}

/** A run has no budget of its own. */
export const WHOSE_BUDGET =
  'The option is that of `splitbrain check`, which judges the history.jsonl that the run leaves.';

/** What the checker says of a history, as a property. */
export function judgementOf(checked: Verdict): Judgement {
  const { verdict, anomaly, reasons, summary, inconclusive, procedure, core, context } = checked;
  const nothingShown = untested(checked);
  if (nothingShown !== undefined) return nothingShown;
  // Rules of a workload that were never asked, as of a queue that was never emptied: no budget could decide them.
  if (checked.consistency === 'invariant' && verdict === 'inconclusive')
    return { verdict: 'vacuous', sentence: summary, procedure };
  if (anomaly === undefined)
    return {
      verdict,
      sentence: verdict === 'holds' ? '' : summary,
      because: inconclusive === undefined ? [] : [inconclusive.advice, WHOSE_BUDGET],
      procedure,
      ...(checked.notes === undefined ? {} : { notes: checked.notes }),
    };
  return {
    verdict,
    ...tell(anomaly, reasons),
    operations: [...core, ...context].sort((a, b) => a - b),
    procedure,
  };
}

/** Exceptions that left a node's code; the first is told. */
export function judgeExceptions(
  [failure]: readonly NodeFailure[],
  nameOf: (node: number) => string,
): Judgement {
  if (failure === undefined) return { verdict: 'holds' };
  const { node, event, timeUs, error, incarnation } = failure;
  // At the very beginning no fault has befallen anybody.
  const neverStarts = incarnation === 1 && timeUs === 0;
  const crash = neverStarts
    ? fact`${nameOf(node)} does not start, also without any fault: ${error.name}: ${error.message}`
    : fact`${nameOf(node)} crashed: ${error.name}: ${error.message}`;
  return {
    verdict: 'violated',
    ...tell({ ...crash, kind: thrownIn(error) }, [
      ...ownFrames(error).map((frame) => because(STACK_FRAME, fact`${frame}`)),
      because('thrown at', fact`At event ${event}, ${formatDuration(timeUs)} into the run.`),
      ...(UNANSWERED.test(String((error as NodeJS.ErrnoException).code))
        ? [
            because(
              'unanswered',
              fact`Any fault may leave a request without an answer: catch that.`,
            ),
          ]
        : []),
    ]),
    nodes: [nameOf(node)],
    event,
  };
}

/** The function that threw, without its line: the line moves with every edit, and differs between sources and build. */
function thrownIn({ name, stack = '' }: Error): string {
  const frame = /^\s*at (?:async )?(?:new )?([\w$.<>#]+) /m.exec(stack);
  return frame === null ? name : `${name} in ${frame[1]!}`;
}

/** The watchdog's way into a program is a script without a file. */
const OF_NODE = /node:|\(<anonymous>\)|at <anonymous>$|at evalmachine\./;
/** How Node tells that nobody answered. */
const UNANSWERED = /^E(?:CONN|HOST|NET|PIPE|TIMEDOUT)/;

/**
 * Below the node's own code lies the simulator's, which says nothing about the mistake. Where people's code threw, its lines are told, and
 * those of what it called.
 */
function ownFrames({ stack = '' }: Error): string[] {
  const all = stack.split('\n').slice(1);
  const theirs = all.findLastIndex((frame) => !OF_NODE.test(frame) && !isInternalFrame(frame));
  // What Node throws by itself, as a refused connection, has no line of theirs; ours below it say nothing.
  const isOfNode = theirs < 0 && OF_NODE.test(all[0] ?? '');
  const frames = isOfNode
    ? all.filter((frame) => !isInternalFrame(frame))
    : all.slice(0, theirs < 0 ? undefined : theirs + 1);
  const boundary = frames.findIndex((frame) => / NodeHost\./.test(frame));
  // What refused a call of the node's, such as a timer of no length, lies beside it.
  const [simulator = null] = /[^\s()]*[/\\]/.exec(frames[boundary] ?? '') ?? [];
  const own = frames
    .slice(0, boundary < 0 ? undefined : boundary)
    .filter((frame) => simulator === null || !frame.includes(simulator));
  return own.slice(0, MAX_FRAMES).map((line) => line.trim());
}

import {
  because,
  fact,
  renderViolation,
  type Fact,
  type Untested,
  type VacuousCause,
  type Verdict,
} from '../../checker/index.ts';
import { OK, type History } from '../../history/index.ts';
import type { NodeFailure } from '../../sim/index.ts';
import { isInternalFrame } from '../../util/index.ts';
import { STACK_FRAME, type PropertyResult, type PropertyVerdict } from '../run/run-result.ts';
import type { Declared } from '../model/scenario.ts';
import { formatDuration } from '../spec/units.ts';
import type { World } from '../run/world.ts';
import { describeLines, isFailedAssertion } from './failed-assertion.ts';

// Check results that scenario runs, recorded histories and user-defined simulations share.

/** The maximum number of stack frames of node code to report for an exception. */
const MAX_FRAMES = 5;

/** The result of one check. The omitted fields of `PropertyResult` get defaults. */
export interface CheckResult extends Partial<PropertyResult> {
  readonly verdict: PropertyVerdict;
  /** Set if the history is vacuous because its reads or its writes failed. */
  readonly failure?: { readonly cause: VacuousCause; readonly reason: string };
  /** The checker's caveats. They go into the run's notes. */
  readonly notes?: readonly string[];
}

/**
 * Check results by property name. A null result means that the property does not apply to the run.
 */
export type Findings = readonly (readonly [name: string, result: CheckResult | null])[];

export function createProperty(
  name: string,
  result: CheckResult,
  declared: Declared = 'holds',
): PropertyResult {
  const { operations: indexes = [] } = result;
  const property = {
    name,
    declared,
    sentence: '',
    because: [],
    operations: [],
    event: null,
    procedure: 'white box',
    ...(indexes.length > 0 && { subject: { kind: 'operations' as const, indexes } }),
    ...result,
  };
  // These two fields are internal, and must not appear in the run's result.
  if ('failure' in property) Reflect.deleteProperty(property, 'failure');
  if ('notes' in property) Reflect.deleteProperty(property, 'notes');
  return property;
}

/** Returns a vacuous result if no operation succeeded, and null otherwise. */
export function reportNoSuccess({ columns, length }: History): CheckResult | null {
  if (columns.status.includes(OK)) return null;
  return {
    verdict: 'vacuous',
    sentence: `0 of ${length} operations succeeded, so the property was not tested.`,
    procedure: 'none',
  };
}

/**
 * A history is vacuous if its reads or its writes all failed, and skipped if the clients never
 * tried what the model needs. Returns undefined if the history tested something.
 */
export function reportUntested({
  vacuous,
  vacuousCause: cause,
}: Untested): CheckResult | undefined {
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

/** Creates the result of a skipped check, which does not affect the run's outcome. */
export function skip(reason: string): CheckResult {
  return { verdict: 'holds', notJudged: reason, procedure: 'none' };
}

/** Creates the result of a check that another property's violation kept from finishing. */
export function cutShort(reason = 'the run stopped at another violation.'): CheckResult {
  return { verdict: 'inconclusive', cutShort: true, sentence: reason, procedure: 'none' };
}

export const NOT_HEALED = 'it needs a fully healed cluster, but some servers stay faulty';

/** Like {@link skip}, for a check that does not apply to the run. */
export function skipUnasked(reason: string): CheckResult {
  return { verdict: 'holds', notJudged: reason, procedure: 'not asked' };
}

/** Returns the result of a property whose violations were excused, or null if it had none. */
export function reportExempt(world: World, property: string): CheckResult | null {
  const reason = world.exemptions.reasons.get(property);
  return reason === undefined
    ? null
    : {
        verdict: 'holds',
        notJudged: reason,
        excused: true,
        sentence: `excused: ${reason}`,
        procedure: 'none',
      };
}

export function isUntested({ notJudged, procedure }: CheckResult): boolean {
  return notJudged !== undefined && procedure === 'none';
}

/** Follows advice to raise a checker budget, because `splitbrain run` has no budget options. */
export const BUDGET_ADVICE =
  "Budget options belong to `splitbrain check`: run it on the history.jsonl in the run's folder.";

/** Converts the history checker's verdict to a check result. */
export function toCheckResult(checked: Verdict): CheckResult {
  const { verdict, anomaly, reasons, summary, inconclusive, procedure, core, context } = checked;
  const untestedResult = reportUntested(checked);
  if (untestedResult !== undefined) return untestedResult;
  // The workload's invariants were never exercised (a queue that was never drained, for example),
  // so a larger budget would not help.
  if (checked.consistency === 'invariant' && verdict === 'inconclusive')
    return { verdict: 'vacuous', sentence: summary, procedure };
  if (anomaly === undefined)
    return {
      verdict,
      sentence: verdict === 'holds' ? '' : summary,
      because: inconclusive === undefined ? [] : [inconclusive.advice, BUDGET_ADVICE],
      procedure,
      ...(checked.notes === undefined ? {} : { notes: checked.notes }),
    };
  return {
    verdict,
    ...renderViolation(anomaly, reasons),
    operations: [...core, ...context].sort((a, b) => a - b),
    procedure,
  };
}

/** Reports the first exception that escaped from a node's code. */
export function checkExceptions(
  [failure]: readonly NodeFailure[],
  nameOf: (node: number) => string,
  isClient: (node: number) => boolean = () => false,
): CheckResult {
  if (failure === undefined) return { verdict: 'holds' };
  const { node, event, timeUs, error, incarnation } = failure;
  // No fault can have been injected yet at time 0.
  const neverStarts = incarnation === 1 && timeUs === 0;
  const crash = neverStarts
    ? fact`${nameOf(node)} failed to start, before any fault was injected: ${error.name}: ${error.message}`
    : fact`${nameOf(node)} crashed: ${error.name}: ${error.message}`;
  const isAssertion = isFailedAssertion(error, isClient(node));
  const frames = listOwnFrames(error);
  // A client has all its requests in one function, so only the line tells their errors apart.
  const lines = describeLines(isAssertion ? frames : frames.slice(0, isClient(node) ? 1 : 0));
  const summary = isAssertion ? fact`assertion failed in ${nameOf(node)}: ${error.message}` : crash;
  return {
    verdict: 'violated',
    ...renderViolation({ ...summary, kind: describeThrowSite(error) + lines }, [
      ...listCauses(error).map((cause) => because('caused by', fact`Caused by ${cause}`)),
      ...listUserFrames(error).map((frame) => because(STACK_FRAME, fact`${frame}`)),
      because('thrown at', fact`At event ${event}, ${formatDuration(timeUs)} into the run.`),
      ...adviseOnConnection(error),
    ]),
    nodes: [nameOf(node)],
    event,
  };
}

/** The number of nested causes to print. It also ends a chain that is a cycle. */
const MAX_CAUSES = 3;

/** Describes the `cause` chain of an error, which has the real reason for `fetch failed`. */
export function listCauses(error: Error): string[] {
  const causes: string[] = [];
  let { cause } = error;
  while (cause instanceof Error && causes.length < MAX_CAUSES) {
    causes.push(`${cause.name}: ${cause.message}`);
    cause = cause.cause;
  }
  return causes;
}

/** @guess Chooses the advice. */
function adviseOnConnection(error: Error): Fact[] {
  const isPeerGone = error.message.includes(' and was not restarted.');
  const emitter = isPeerGone ? null : findUnhandledEmitter(error);
  if (emitter !== null)
    return [
      because(
        'unhandled event',
        fact`${emitter} emitted it as an 'error' event that had no listener. \`catch\` cannot handle that: add \`.on('error', ...)\`.`,
      ),
    ];
  if (!isConnectionError(error)) return [];
  const advice = isPeerGone
    ? fact`If the service relies on a start order or a supervisor, set its \`dependsOn\` or \`restart\`.`
    : fact`Any fault can make a request fail or time out. Handle this error with \`try\`/\`catch\` or \`.catch()\`, and assume that the request may have taken effect.`;
  return [because('unanswered', advice)];
}

/** `fetch` and many client libraries wrap the error of the socket. */
function isConnectionError(error: unknown, depth = 0): boolean {
  const { code, name, cause } = Object(error) as NodeJS.ErrnoException;
  if (CONNECTION_ERROR.test(String(code)) || name === 'TimeoutError') return true;
  return depth < MAX_CAUSES && isConnectionError(cause, depth + 1);
}

/**
 * Returns the error's name and the function that threw. It omits the line number, which changes
 * with every edit and differs between source and build.
 * @standard V8's stack traces
 */
function describeThrowSite({ name, stack = '' }: Error): string {
  const frame = /^\s*at (?:async )?(?:new )?([\w$.<>#]+) /m.exec(stack);
  return frame === null ? name : `${name} in ${frame[1]!}`;
}

/** @standard V8's stack traces */
function listOwnFrames(error: Error): string[] {
  return listUserFrames(error).filter((one) => isUserFrame(one) && !one.includes('node_modules'));
}

function isUserFrame(frame: string): boolean {
  return !NODE_JS_FRAME.test(frame) && !isInternalFrame(frame);
}

/**
 * Matches stack frames of Node.js itself, and the anonymous script through which the watchdog calls
 * a program.
 * @standard V8's stack traces
 */
const NODE_JS_FRAME = /node:|\(<anonymous>\)|at <anonymous>$|at evalmachine\./;
/**
 * Matches the Node.js error codes for a failed connection or a timeout.
 * @guess Chooses the advice.
 */
const CONNECTION_ERROR =
  /^(?:E(?:CONN|HOST|NET|PIPE|TIMEDOUT|AI_AGAIN)|UND_ERR_(?:SOCKET|\w+_TIMEOUT))/;

/**
 * Returns the stack frames of user code and of the functions that it called. The simulator's frames
 * below them do not help to find the bug.
 * @standard V8's stack traces
 */
export function listUserFrames({ stack = '' }: Error): string[] {
  const all = stack.split('\n').filter((line) => /^\s+at /.test(line));
  const lastUserFrame = all.findLastIndex(isUserFrame);
  // An error that Node.js throws itself, such as ECONNREFUSED, has no user frame. Only the Node.js
  // frames are useful then.
  const isFromNodeJs = lastUserFrame < 0 && NODE_JS_FRAME.test(all[0] ?? '');
  const frames = isFromNodeJs
    ? all.filter((frame) => !isInternalFrame(frame))
    : all.slice(0, lastUserFrame < 0 ? undefined : lastUserFrame + 1);
  const boundary = frames.findIndex((frame) => / NodeHost\./.test(frame));
  // If the simulator rejected a call (a zero-length timer, for example), its frames are on top of
  // the stack. They are in the same folder as NodeHost.
  const simulator = /\((.*[/\\])/.exec(frames[boundary] ?? '')?.[1];
  const userFrames = frames
    .slice(0, boundary < 0 ? undefined : boundary)
    .filter((frame) => simulator === undefined || !frame.includes(simulator));
  // The frames of the module loader, simulated bindings and task queues would crowd out the user's.
  const outside = userFrames
    .slice(0, userFrames.findLastIndex(isUserFrame) + 1 || undefined)
    .filter((frame) => !isInternalFrame(frame));
  return (outside.length > 0 ? outside : userFrames)
    .slice(0, MAX_FRAMES)
    .map((line) => line.trim());
}

/**
 * Returns the class of the emitter if an error was thrown because its 'error' event had no listener,
 * and otherwise null. Node.js marks such an error with the function that extends its printed stack.
 * @guess Chooses the advice.
 */
function findUnhandledEmitter(error: Error): string | null {
  const key = Object.getOwnPropertySymbols(error).find(
    ({ description }) => description === 'kEnhanceStackBeforeInspector',
  );
  const enhanceStack: unknown = key === undefined ? undefined : Reflect.get(error, key);
  if (typeof enhanceStack !== 'function') return null;
  const stack = String((enhanceStack as () => unknown)());
  return /Emitted 'error' event on ([\w$]+) instance/.exec(stack)?.[1] ?? 'EventEmitter';
}

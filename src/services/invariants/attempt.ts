import { inspect, stripVTControlCharacters } from 'node:util';

import { PortableStacks } from '../runtime/index.ts';
import { AmbientAccessError, type Simulation } from '../../sim/index.ts';
import {
  getRequestFailure,
  ignoredAssertions,
  isError,
  isInternalFrame,
} from '../../util/index.ts';
import { describeLines, isFailedAssertion } from '../../scenario/checks/failed-assertion.ts';
import { analyzeCheck } from './check-syntax.ts';
import { ControlRun } from './control-run.ts';
import { Examination, isPlainObject, type ControlResult } from './examination.ts';
import type { ClientResponse, InvariantContext } from '../spec/invariant-options.ts';
import type { Check } from './parse-checks.ts';
import type { Attempt, CheckRead } from './run-state.ts';
import type { FailedAssertion, LastRead } from '../../scenario/run/evidence.ts';

/** The process that evaluates the checks. */
export interface Checker {
  readonly simulation: Simulation;
  readonly sleep: (us: number) => Promise<void>;
  readonly timers: typeof import('node:timers');
  /** @param onMissing Called when the check asks for something that does not exist. */
  readonly createContext: (onMissing: (message: string) => void) => InvariantContext;
}

interface Call extends CheckRead {
  readonly stack?: string;
  isPending: boolean;
  /** Whether another call finished while this one was pending. */
  isOvertaken?: boolean;
}

/** The calls and reads of an attempt so far. */
interface Activity {
  readonly simulation: Simulation;
  readonly calls: Call[];
  readonly examination: Examination;
}

type Verdict = Pick<Attempt, 'result' | 'message'> & Partial<Attempt>;

/** Longer than the timeout of a request, whose error says more. */
const TIMEOUT_MS = 60_000;
const TIMED_OUT = Symbol('timed out');
const MAX_FRAMES = 3;
const MAX_VALUE_LENGTH = 240;
/** @own The functions of an invariant's context */
const SYNCHRONOUS = ['requests', 'effects', 'responses'];
const TRACKED = ['sql', 'redis', 'mongodb', 'messages', 'wait', ...SYNCHRONOUS];
const HTTP_METHODS = ['get', 'post', 'put', 'patch', 'delete'];

/** Evaluates a check once. */
export async function attemptCheck(check: Check, checker: Checker): Promise<Attempt> {
  const syntax = analyzeCheck(check.run);
  // Its callbacks would go on after the attempt, and a failure in one would crash the checker.
  if (syntax.unawaitedMethod !== null)
    return { details: [], frames: [], reads: [], ...rejectAsyncCallback(syntax.unawaitedMethod) };
  const examination = new Examination(syntax);
  const activity: Activity = { simulation: checker.simulation, calls: [], examination };
  const missing: string[] = [];
  const context = checker.createContext((message) => missing.push(message));
  const trackHttp = (http: InvariantContext['http']): InvariantContext['http'] => ({
    ...trackCalls(http, HTTP_METHODS, 'http.', activity),
    with: (options) => trackHttp(http.with(options)),
  });
  const tracked = {
    ...trackCalls(context, TRACKED, '', activity),
    http: trackHttp(context.http),
    get data(): unknown {
      return examination.watch(context.data, 'data');
    },
  };
  const verdict = await evaluate(check, tracked, activity, checker);
  const reads = activity.calls.filter(({ name }) => name !== 'wait');
  const last = reads.at(-1);
  const hasPassed = verdict.result === 'passed';
  const control = (): Promise<ControlResult> => runControl(check, context, reads, checker);
  const emptiness = hasPassed
    ? (missing[0] ?? (await examination.explainEmptyPass(control)))
    : null;
  const hints = hasPassed ? [] : missing.map((message) => `Note that ${message}.`);
  return {
    frames: listUserFrames(last ?? {}),
    ...verdict,
    reads: hasPassed ? [] : reads,
    details: [...(verdict.details ?? describeLastCall(last)), ...new Set(hints)],
    ...(verdict.details === undefined && { lastRead: toLastRead(last) }),
    ...(emptiness !== null && { result: 'empty', message: `had nothing to check: ${emptiness}` }),
  };
}

async function runControl(
  check: Check,
  context: InvariantContext,
  reads: readonly CheckRead[],
  checker: Checker,
): Promise<ControlResult> {
  const control = new ControlRun(reads);
  const replay = (names: readonly string[], prefix: string): object =>
    Object.fromEntries(
      names.map((name) => [name, control.replay(prefix + name, !SYNCHRONOUS.includes(name))]),
    );
  const http: InvariantContext['http'] = {
    ...context.http,
    ...replay(HTTP_METHODS, 'http.'),
    with: () => http,
  };
  const run = (): ReturnType<typeof evaluate> => {
    const replayed = { ...context, ...replay(TRACKED, ''), http, data: control.fill(context.data) };
    const examination = new Examination(analyzeCheck(check.run));
    const activity = { simulation: checker.simulation, calls: [], examination };
    return evaluate(check, replayed, activity, checker);
  };
  const hasFailed = (await run()).result === 'failed' || control.isPolling;
  // A check may store what it reads for the test, which must not be left with placeholders.
  control.hasPlaceholders = false;
  await run();
  return { hasFailed, hasReadFields: control.hasReadFields };
}

async function evaluate(
  check: Check,
  context: InvariantContext,
  { calls, examination }: Activity,
  { timers }: Checker,
): Promise<Verdict> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise((resolve) => {
    timer = timers.setTimeout(resolve, TIMEOUT_MS, TIMED_OUT);
  });
  const ignoredBefore = ignoredAssertions.count;
  try {
    // A method call would add `[as run]` to the user's stack frame.
    const { run } = check;
    const value = await Promise.race([run(context), timeout]);
    const pending = calls.find((call) => call.isPending && !isTimeLimit(call, check));
    if (value === TIMED_OUT) return fault(`it did not finish within ${TIMEOUT_MS / 1_000} s.`);
    if (examination.unawaitedMethod !== null)
      return rejectAsyncCallback(examination.unawaitedMethod);
    if (pending !== undefined)
      return {
        ...fault(`it returned before ${pending.name}() had finished. Add the missing \`await\`.`),
        frames: listUserFrames(pending),
      };
    if (ignoredAssertions.count > ignoredBefore)
      return fault("`expect` is not available here. Import it from 'vitest', or use node:assert.");
    return interpretValue(check, value);
  } catch (error) {
    if (error instanceof AmbientAccessError) throw error;
    return interpretError(error);
  } finally {
    timers.clearTimeout(timer);
  }
}

const fault = (message: string): Verdict => ({ result: 'error', message });

function rejectAsyncCallback(method: string): Verdict {
  return fault(`${method}() does not wait for an async callback. Use for...of with \`await\`.`);
}

/** A `wait` that has lost a race is pending on purpose. */
function isTimeLimit({ name, isOvertaken = false }: Call, { run }: Check): boolean {
  return name === 'wait' && (isOvertaken || analyzeCheck(run).hasRace);
}

/** A count or a list of rows could mean either verdict, so it is an error and not a pass. */
function interpretValue({ kind, run }: Check, value: unknown): Verdict {
  if (value === false) return { result: 'failed', message: 'the invariant returned false' };
  const { canFail, onlyAsserts, messages } = analyzeCheck(run);
  if (typeof value === 'string' && value !== '' && kind !== 'sometimes') {
    const index = messages.findIndex((one) => one.test(value));
    if (index < 0) return { result: 'failed', message: value };
    const site = messages.length > 1 ? ` at message ${index + 1}` : '';
    return { result: 'failed', message: value, site, origin: `message ${String(messages[index])}` };
  }
  if (value === undefined && kind !== 'sometimes' && !canFail)
    return {
      result: 'empty',
      message: 'cannot fail: it has no assertion and returns nothing. Add `return` or an assertion',
    };
  // Without an assertion, a `sometimes` check that returns nothing has found nothing.
  const needsTrue = kind === 'sometimes' && !onlyAsserts;
  if (needsTrue ? value === true : isNothing(value)) return { result: 'passed', message: '' };
  return fault(`it returned ${formatValue(value)}. Return true or false, or use an assertion.`);
}

/** An arrow function may return what its assertions return: vitest's `expect` returns itself. */
function isNothing(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(isNothing);
  return value === undefined || value === true || '__flags' in Object(value);
}

function interpretError(error: unknown): Verdict {
  if (!isError(error))
    return { result: 'failed', message: typeof error === 'string' ? error : formatValue(error) };
  // Summaries show only the first lines, so the source of `assert(condition)` moves up.
  // @guess Chooses the layout.
  const message = stripVTControlCharacters(error.message)
    .replace(/(?<=falsy value:)\s+/, ' ')
    .trim();
  const frames = listUserFrames(error);
  PortableStacks.restore(error);
  const place = frames.length > 0 && {
    frames,
    site: describeLines(frames),
    origin: listUserFrames(error),
  };
  if (!isFailedAssertion(error, true) || getRequestFailure(error) !== undefined)
    return { ...fault(`${error.name}: ${message}`), details: [], ...place };
  const values = formatComparison(error);
  if (values === undefined) return { result: 'failed', message, ...place };
  const { actual, expected } = values;
  // A custom message replaces the values, and campaigns show only the message.
  const isCustom = (error as { generatedMessage?: boolean }).generatedMessage === false;
  return isCustom && !message.includes('\n')
    ? {
        result: 'failed',
        message: `${message} (actual: ${actual}, expected: ${expected})`,
        ...place,
      }
    : {
        result: 'failed',
        message,
        ...place,
        details: [`Actual: ${actual}`, `Expected: ${expected}`],
        compared: values,
      };
}

function formatComparison(error: object): FailedAssertion['compared'] {
  const source = ('matcherResult' in error ? error.matcherResult : error) as object;
  const { actual, expected, operator } = Object(source) as Readonly<Record<string, unknown>>;
  // The values of `assert.ok` and `assert.fail` say nothing.
  if ((actual ?? expected) === undefined || (operator === '==' && expected === true))
    return undefined;
  // @standard The operators of node:assert
  const relation = /^not|^!/.test(String(operator)) ? 'anything but ' : '';
  const isWhole = (value: unknown): boolean =>
    formatValue(value) ===
    inspect(unwrap(value), { breakLength: Infinity, compact: true, depth: 4 });
  return {
    actual: formatValue(actual),
    expected: relation + formatValue(expected),
    isTruncated: !isWhole(actual) || !isWhole(expected),
  };
}

/** Without compared values, what the check read last is the best evidence. */
function describeLastCall(call: Call | undefined): string[] {
  if (call === undefined || !('result' in call)) return [];
  return [`${formatCall(call)} returned ${formatValue(call.result)}`];
}

function toLastRead(call: Call | undefined): LastRead | undefined {
  if (call === undefined || !('result' in call)) return undefined;
  const value = formatValue(call.result);
  return { name: call.name, value, isTruncated: value.length > MAX_VALUE_LENGTH };
}

function formatCall({ name, args }: Call): string {
  return `${name}(${args.map(formatValue).join(', ')})`;
}

function formatValue(value: unknown): string {
  const text = inspect(unwrap(value), {
    breakLength: Infinity,
    compact: true,
    depth: 3,
    maxArrayLength: 10,
  });
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}...` : text;
}

/** Copies the levels that are shown, because `inspect` would name the proxies that watch a value. */
function unwrap(value: unknown, depth: number = 5): unknown {
  if (depth === 0) return value;
  if (Array.isArray(value)) return Array.from(value, (item) => unwrap(item, depth - 1));
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [key, unwrap(field, depth - 1)]),
  );
}

/** @standard V8's stack traces */
function listUserFrames({ stack = '' }: { readonly stack?: string }): string[] {
  return stack
    .split('\n')
    .filter((line) => /^\s+at .*:\d+:\d+\)?$/.test(line))
    .filter((line) => !isInternalFrame(line) && !/node:|node_modules|evalmachine/.test(line))
    .slice(0, MAX_FRAMES)
    .map((line) => line.trim());
}

/** Returns a copy of `target` whose functions with these names record their calls. */
function trackCalls<Target extends object>(
  target: Target,
  names: readonly string[],
  prefix: string,
  { simulation: { trace }, calls, examination }: Activity,
): Target {
  const finish = (call: Call, result: unknown): unknown => {
    Object.assign(call, { isPending: false, endEvent: trace.events, result });
    if (call.name === 'wait') return result;
    return call.name === 'responses'
      ? examination.watchResponses(result as ClientResponse[], formatCall(call))
      : examination.watch(result, formatCall(call));
  };
  const track = (name: string) =>
    function tracked(...args: unknown[]): unknown {
      const call: Call = { name: prefix + name, args, isPending: false };
      Error.captureStackTrace(call, tracked);
      calls.push(call);
      const result = (Reflect.get(target, name) as (...args: unknown[]) => unknown)(...args);
      if (!(result instanceof Promise)) return finish(call, result);
      call.isPending = true;
      const watched = result.then((value: unknown) => {
        for (const other of calls) other.isOvertaken ||= call.name !== 'wait';
        return finish(call, value);
      });
      watched.catch(() => Object.assign(call, { isPending: false, endEvent: trace.events }));
      return watched;
    };
  return { ...target, ...Object.fromEntries(names.map((name) => [name, track(name)])) };
}

// The part of the invariants that runs in simulated processes. It is loaded with the service
// runtime.

import { AssertionError } from 'node:assert';
import { format } from 'node:util';

import { createQueries, type Queries } from '../queries/index.ts';
import {
  createFunctionProcess,
  getActivity,
  getMachines,
  resetActivity,
} from '../runtime/index.ts';
import { CallLog, IncarnationEnv, type NodeEnv, type NodeProgram } from '../../sim/index.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import type { Checker } from './attempt.ts';
import { listResponses } from './client-responses.ts';
import { isRepeatingClient } from './client-syntax.ts';
import type { InvariantContext } from '../spec/invariant-options.ts';
import { parseChecks, type Check, type CheckSource } from './parse-checks.ts';
import { runChecks } from './run-checks.ts';
import { findInvariantRun, registerChecks } from './run-state.ts';
import { checkSharedVariables } from './shared-variables.ts';
import { createStubReaders } from './stub-requests.ts';

export { createReplay } from '../lifecycle/replay.ts';

const MAX_QUERY_LENGTH = 80;

type Load = (name: string) => unknown;
type ClientTools = Queries & Pick<InvariantContext, 'wait'>;

/** Registers the checks for this run, and makes the client keep its responses for them. */
export function prepareClient(env: NodeEnv, checks: readonly Check[]): void {
  if (checks.length === 0) return;
  const { tcp } = getMachines(env);
  registerChecks(tcp.simulation, checks);
  findInvariantRun(tcp.simulation)!.clients.set(env.id, getActivity(tcp.machineOf(env.id)));
  CallLog.of(tcp.simulation).keptNodes.add(env.id);
}

/** Records whether the end of the run may cut this client function off. */
export function classifyClient(env: NodeEnv, client: unknown, id: number): void {
  getActivity(getMachines(env).tcp.machineOf(env.id)).isRepeating = isRepeatingClient(client, id);
}

/**
 * Returns the checks of the options and of the clients file.
 * @throws TypeError
 */
export function collectChecks(
  { checks, file, ruleNames, recoveryUs }: CheckSource,
  exported: unknown,
): Check[] {
  const { client, invariants = {} } = exported as Readonly<Record<string, unknown>>;
  const own = parseChecks(
    invariants,
    [...ruleNames, ...checks.map(({ name }) => name)],
    recoveryUs,
  );
  checkSharedVariables(file!, client, own);
  return [...checks, ...own];
}

/** Creates `wait` and the query functions. They never return once the client has to stop. */
export function createClientTools(
  env: NodeEnv,
  load: Load,
  onMissing?: (message: string) => void,
): ClientTools {
  const { tcp } = getMachines(env);
  const activity = getActivity(tcp.machineOf(env.id));
  makeConsoleAssertThrow(load);
  const never = (): Promise<never> => new Promise(() => undefined);
  const { sql, redis, mongodb, messages } = createQueries({
    tcp,
    load,
    ...(onMissing && { onMissing }),
  });
  const unlessClosing =
    <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> =>
      activity.isClosing ? never() : call(...args);
  const trackQuery = <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    unlessClosing((...args: Args) => {
      const text = `\`${String(args[1]).replace(/\s+/g, ' ').slice(0, MAX_QUERY_LENGTH)}\` from ${String(args[0])}`;
      const query = { text, sentUs: activity.machine.nowUs };
      activity.queries.add(query);
      return call(...args).finally(() => activity.queries.delete(query));
    });
  return {
    sql: trackQuery(sql),
    redis: trackQuery(redis),
    mongodb: trackQuery(mongodb),
    messages: unlessClosing(messages),
    wait: unlessClosing((time) =>
      IncarnationEnv.sleepFor(
        env,
        'wait',
        typeof time === 'number' ? time * 1_000 : parseDurationUs(time),
      ),
    ),
  };
}

/** `console.assert` only prints a warning, so a check that uses it could never fail. */
function makeConsoleAssertThrow(load: Load): void {
  (load('console') as Console).assert = function check(condition?: unknown, ...details: unknown[]) {
    if (condition) return;
    const message = details.length === 0 ? 'console.assert() failed' : format(...details);
    throw new AssertionError({ message, stackStartFn: check });
  };
}

/** Returns the process that evaluates the checks, or null if the node should run a client. */
export function createChecker(
  env: NodeEnv,
  source: CheckSource,
  data: () => unknown,
): NodeProgram | null {
  const machines = getMachines(env);
  const { tcp } = machines;
  const { simulation } = tcp;
  const run = findInvariantRun(simulation);
  if (run?.phase !== 'checking') return null;
  // The requests of the checks must not count as requests of the clients.
  const machine = tcp.machineOf(env.id);
  const { responseCount } = machine;
  resetActivity(machine).observe('client');
  const evaluate = async (checker: Checker, open: (file: string) => unknown): Promise<void> => {
    // The functions of the file's first copy belong to a process that has ended.
    const { file } = source;
    const checks = file === null ? source.checks : collectChecks(source, await open(file));
    await runChecks(checks, run, checker);
    machine.responseCount = responseCount;
    simulation.stop();
  };
  return createFunctionProcess(machines, env, evaluate, (http, load) => ({
    simulation,
    sleep: (us) => env.sleepAsync(us),
    timers: load('timers') as Checker['timers'],
    createContext: (onMissing) => ({
      ...createClientTools(env, load, onMissing),
      ...createStubReaders(tcp, onMissing),
      http,
      data: data(),
      notExercised: onMissing,
      responses: (route = '*') =>
        listResponses(simulation, run.clients, load('zlib') as never, route, onMissing),
    }),
  }));
}

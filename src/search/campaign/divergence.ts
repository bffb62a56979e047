import { formatDuration, runInSteps, type RunResult, type Scenario } from '../../scenario/index.ts';
import { firstDivergence, KIND_NAMES, type Divergence, type TraceRow } from '../../sim/index.ts';
import type { Executor } from './search-runs.ts';

/**
 * Repeats a run and returns null if the hashes match. Otherwise it runs twice more with a trace,
 * and describes the first event at which those runs differ. If they do not differ, the first run
 * must have left state behind.
 * @param repeat Performs the first repetition, and may take shortcuts.
 */
export function* findDivergence(
  scenario: Scenario,
  first: RunResult,
  invariants: boolean,
  execute: Executor = runInSteps,
  repeat: Executor = execute,
): Generator<unknown, string | null> {
  const options = { seed: first.seed, invariants, judgeBug: false };
  const second = yield* repeat(scenario, { ...options, trace: 'off' });
  if (second.hash === first.hash) return null;
  const trace = (): Generator<unknown, RunResult> =>
    execute(scenario, { ...options, trace: 'events' });
  const [left, right] = [yield* trace(), yield* trace()];
  const divergence = firstDivergence(left.trace, right.trace);
  const names = [...scenario.servers, ...scenario.clients];
  const details =
    divergence === null
      ? `the hashes were ${first.hash} and ${second.hash}, but later runs agree (${left.hash}). Likely cause: an earlier run left state outside the nodes, such as a module variable or a cache.`
      : `${formatDivergence(divergence, names)}. Likely cause: ${guessCause(divergence)}`;
  return `two runs of ${scenario.name} seed ${first.seed} differ: ${details}`;
}

/** Describes the first event at which two runs differ, and what each run did there. */
function formatDivergence({ event, left, right }: Divergence, names: readonly string[]): string {
  return `first divergent event ${event}: ${formatTraceRow(left, names)}; the other run: ${formatTraceRow(right, names)}`;
}

export function formatTraceRow(row: TraceRow | null, names: readonly string[]): string {
  if (row === null) return 'had ended';
  const node = row.node < 0 ? 'the simulator' : (names[row.node] ?? `node ${row.node}`);
  const peer = row.peer < 0 ? '' : ` (peer ${names[row.peer] ?? String(row.peer)})`;
  return `${node} ${KIND_NAMES[row.kind] ?? `kind ${row.kind}`}${peer} at ${formatDuration(row.timeUs)}`;
}

function guessCause({ left, right }: Divergence): string {
  if (left !== null && right !== null && left.draws !== right.draws)
    return 'one run had drawn more random numbers, so a draw depends on something other than the seed.';
  if (left !== null && right !== null && left.digest !== right.digest && left.kind === right.kind)
    return 'the same event has different contents, so a value comes from outside the run (a counter, a clock or the order of keys).';
  return 'node code reads something outside its env (Date, Math.random, a module variable or the order of a set).';
}

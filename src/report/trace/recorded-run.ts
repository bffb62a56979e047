import type { RunResult } from '../../scenario/run/run-result.ts';
import { runScenario, type RunOptions } from '../../scenario/run/run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { World } from '../../scenario/run/world.ts';
import { CLOCK } from '../../sim/engine/event-kind.ts';
import type { Trace } from '../../sim/engine/trace.ts';
import { StateLog } from './state-log.ts';

/** A node's wall clock as it stood after it was set, stepped, frozen, or changed its rate. */
export interface ClockChange {
  readonly node: number;
  readonly event: number;
  readonly timeUs: number;
  /** How far ahead of true time; negative: behind. */
  readonly offsetUs: number;
  /** It no longer runs at the true rate: it drifts or stands still. */
  readonly offRate: boolean;
}

/** What can be said of a run row by row, be it over or not. */
export interface RunRows {
  readonly result: Pick<RunResult, 'trace' | 'scenario'>;
  /** Servers, then clients: the `node` of a row is an index of this list. */
  readonly names: readonly string[];
  readonly clocks: readonly ClockChange[];
  /** The indexes of the rows, in their order. Payloads may be gone of rows before the one ahead of it. */
  readonly rows: () => Iterable<number>;
}

/** A run with everything kept that a picture or a text of it needs: every row of the trace, and the servers' states. */
export interface RecordedRun extends RunRows {
  readonly result: RunResult;
  readonly states: StateLog;
}

/** Runs a scenario and keeps all of it. The hash is that of the same run without watching. */
export function recordRun(
  scenario: Scenario,
  options: Omit<RunOptions, 'trace' | 'freeze'>,
): RecordedRun {
  const states = new StateLog(scenario.servers.length);
  const clocks: ClockChange[] = [];
  const result = runScenario(scenario, {
    ...options,
    trace: 'full',
    prepare: (world) => {
      options.prepare?.(world);
      watchRun(world, clocks, states);
    },
  });
  const { trace } = result;
  return { result, names: namesOf(scenario), states, clocks, rows: () => rowsFrom(trace, 0) };
}

export function namesOf({ servers, clients }: Scenario): readonly string[] {
  return [...servers, ...clients];
}

/** The rows that there are, from this one on. */
export function* rowsFrom(trace: Trace, first: number): Generator<number> {
  for (let index = first; index < trace.keptRows(); index += 1) yield index;
}

/** Notes how clocks stand and, when somebody asks for them, the states of servers: the trace has neither. */
export function watchRun(world: World, clocks: ClockChange[], states: StateLog | null): void {
  const { simulation, scenario } = world;
  const { trace, hosts } = simulation;
  const { view } = scenario.protocol;
  const noteState = (node: number): void => {
    const { program, status } = hosts[node]!;
    const down = program === null || status === 'down';
    const role = down ? 'down' : view.role(program);
    states!.note(
      node,
      trace.events,
      simulation.nowUs,
      role,
      down ? 'down' : view.describe(program),
    );
  };
  const noteClock = (node: number): void => {
    const { clock } = hosts[node]!;
    const { events: event } = trace;
    const timeUs = simulation.nowUs;
    const offsetUs = clock.wallUs(timeUs) - timeUs;
    clocks.push({ node, event, timeUs, offsetUs, offRate: !clock.nominal });
  };
  for (const { id, clock } of hosts) if (clock.wallUs(0) !== 0 || !clock.nominal) noteClock(id);
  let seen = 0;
  const touched = new Set<number>();
  const observer = simulation.observer ?? {};
  const onEvent = observer.onEvent?.bind(observer);
  observer.onEvent = (event) => {
    for (; seen < trace.rows; seen += 1) {
      const { node, kind } = trace.row(seen);
      if (kind === CLOCK) noteClock(node);
      if (states !== null && node >= 0 && node < world.servers.length) touched.add(node);
    }
    for (const node of touched) noteState(node);
    touched.clear();
    onEvent?.(event);
  };
  simulation.observer = observer;
}

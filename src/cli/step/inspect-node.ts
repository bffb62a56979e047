import { programData, toCompleteData, type PlainData } from '../../protocols/index.ts';
import type { RecordedRun } from '../../report/index.ts';
import { runScenario } from '../../scenario/index.ts';
import type { NodeHost } from '../../sim/index.ts';
import { CommandError } from '../io/exit-codes.ts';

/** A node's state before and after an event. */
export interface InspectedNode {
  readonly before: PlainData;
  readonly after: PlainData;
  readonly status: string;
}

/**
 * Reruns up to the event and reads the node's state, because the trace does not store it. Each
 * state has a run of its own, so an adapter's `state()` cannot affect a later event.
 */
export function inspectNode(run: RecordedRun, node: number, event: number): InspectedNode {
  const { scenario, seed, schedule } = run.result;
  const runUntil = (untilEvent: number): NodeHost =>
    runScenario(scenario, { seed, schedule, untilEvent }).world.simulation.hosts[node]!;
  const before = event === 1 ? null : readState(runUntil(event - 1));
  const host = runUntil(event);
  return { before, after: readState(host), status: host.status };
}

function readState({ name, program }: NodeHost): PlainData {
  let state: unknown;
  try {
    state = program?.inspectState?.();
    if (!(state instanceof Promise))
      return state === undefined ? programData(program) : toCompleteData(state);
  } catch (error) {
    throw new CommandError(`state() threw on ${name}: ${String(error)}. Correct it in the adapter`);
  }
  state.catch(() => undefined);
  throw new CommandError(`state() returned a promise on ${name}: return the data itself`);
}

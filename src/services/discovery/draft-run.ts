// Runs the user's simulation with its services and `setup`, but with discovery as its only client.

import type { RunResult } from '../../scenario/index.ts';
import type { Simulation } from '../../sim/index.ts';
import { runGenerated, type StartFailure } from './generated-run.ts';
import type { ServiceClient } from '../spec/service-options.ts';
import type { SimulationDefinition } from '../define/define-simulation.ts';

const HOOK = 'splitbrain.discovery';

/** A simulation without the client that discovery is about to learn. */
export interface SimulationDraft {
  readonly text: string;
  /** The position after `simulation(`. */
  readonly callAt: number;
}

type Client = (context: ServiceClient) => Promise<void>;

export async function runDraft(
  file: string,
  { text, callAt }: SimulationDraft,
  createClient: (simulation: Simulation) => Client,
): Promise<{ readonly run: RunResult | StartFailure; readonly hasOwnClient: boolean }> {
  const state: { client?: Client; hasOwnClient: boolean } = { hasOwnClient: false };
  const hook = (
    define: (definition: object) => unknown,
    written: SimulationDefinition,
  ): unknown => {
    // The options that discovery replaces must be valid too.
    define({ client: () => Promise.resolve(), ...written });
    const parts = written.learned ?? [];
    state.hasOwnClient = [written, ...parts].some(({ client }) => client !== undefined);
    return define({
      ...written,
      // With a `setup`, the run reports a service that does not start.
      learned: [{ setup: () => undefined }, ...parts.map(({ setup }) => ({ setup }))],
      client: (context: ServiceClient) => state.client!(context),
      clients: 1,
      invariants: {},
      always: {},
      eventually: {},
      faults: [],
      duration: '60m',
    });
  };
  // The call stays on its line and in its file, to which messages refer.
  const start = text.slice(0, callAt - 'simulation('.length);
  const hooked = `${start}globalThis[Symbol.for('${HOOK}')](simulation, ${text.slice(callAt)}`;
  Reflect.set(globalThis, Symbol.for(HOOK), hook);
  try {
    const run = await runGenerated({
      file,
      text: hooked,
      prepare({ simulation }) {
        state.client = createClient(simulation);
      },
    });
    return { run, hasOwnClient: state.hasOwnClient };
  } finally {
    Reflect.deleteProperty(globalThis, Symbol.for(HOOK));
  }
}

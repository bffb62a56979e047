import {
  runInSteps,
  type RunOptions,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import { Trace } from '../../sim/index.ts';
import {
  listNodeNames,
  rowsFrom,
  observeRun,
  type ClockChange,
  type RunRows,
} from './recorded-run.ts';

/**
 * Streams the rows of a run while it executes. Payloads are discarded once they have been read, so
 * a long run needs little memory.
 */
export class StreamingRun implements RunRows {
  readonly names: readonly string[];
  readonly clocks: ClockChange[] = [];
  readonly result: RunRows['result'];
  readonly #steps: Generator<unknown, RunResult>;
  #last: IteratorResult<unknown, RunResult>;

  constructor(scenario: Scenario, options: Pick<RunOptions, 'seed' | 'schedule'>) {
    this.names = listNodeNames(scenario);
    let trace: Trace | null = null;
    this.#steps = runInSteps(scenario, {
      ...options,
      trace: 'full',
      judgeBug: false,
      prepare: (world) => {
        ({ trace } = world.simulation);
        observeRun(world, this.clocks, null);
      },
    });
    // The first step creates the world, and with it the trace.
    this.#last = this.#steps.next();
    this.result = { trace: trace!, scenario };
  }

  *rows(): Generator<number> {
    const { trace } = this.result;
    let next = 0;
    for (;;) {
      yield* rowsFrom(trace, next);
      if (this.#last.done === true) return;
      next = trace.keptRows();
      // Keep the last payload, because a consumer may compare a row with the previous one.
      trace.forgetPayloads(next - 1);
      this.#last = this.#steps.next();
    }
  }

  /** Finishes the run and returns its result. */
  end(): RunResult {
    while (this.#last.done !== true) this.#last = this.#steps.next();
    return this.#last.value;
  }
}

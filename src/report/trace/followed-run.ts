import type { RunResult } from '../../scenario/run/run-result.ts';
import { runInSteps, type RunOptions } from '../../scenario/run/run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { Trace } from '../../sim/engine/trace.ts';
import { namesOf, rowsFrom, watchRun, type ClockChange, type RunRows } from './recorded-run.ts';

/** A run that is read while it goes on: what was read is forgotten, so that its length costs little memory. */
export class FollowedRun implements RunRows {
  readonly names: readonly string[];
  readonly clocks: ClockChange[] = [];
  readonly result: RunRows['result'];
  readonly #steps: Generator<unknown, RunResult>;
  #last: IteratorResult<unknown, RunResult>;

  constructor(scenario: Scenario, options: Pick<RunOptions, 'seed' | 'schedule'>) {
    this.names = namesOf(scenario);
    let trace: Trace | null = null;
    this.#steps = runInSteps(scenario, {
      ...options,
      trace: 'full',
      judgeBug: false,
      prepare: (world) => {
        ({ trace } = world.simulation);
        watchRun(world, this.clocks, null);
      },
    });
    // The world is made with the first step.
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
      // Whoever looks at a row may look at the one ahead of it.
      Trace.forgetPayloads(trace, next - 1);
      this.#last = this.#steps.next();
    }
  }

  /** How it ended. */
  end(): RunResult {
    while (this.#last.done !== true) this.#last = this.#steps.next();
    return this.#last.value;
  }
}

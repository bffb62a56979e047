import { stripVTControlCharacters } from 'node:util';

import { isConsistencyLevel } from '../checker/consistency/lattice/consistency.ts';
import type { EndedRun, InvariantViolation } from '../protocols/kit/protocol.ts';
import { nodeNamesOf } from '../scenario/compile/node-source.ts';
import {
  judgeExitsAfterRestart,
  listExitsAfterRestart,
} from '../scenario/checks/services/restarted-workers.ts';
import type { PropertyResult, RunResult } from '../scenario/run/run-result.ts';
import { runScenarioInTurns, type RunOptions } from '../scenario/run/run.ts';
import { simulatedRun, type SimulatedRun } from '../scenario/run/simulate.ts';
import { UnsupportedFeatureError } from '../scenario/run/unsupported-feature-error.ts';
import type { OwnSimulation } from '../scenario/spec/own-simulation.ts';
import type { Subject } from '../search/documents/document.ts';
import { runPromiseJobs } from '../sim/engine/promise-jobs.ts';
import { because, fact, tell } from '../checker/verdict/fact.ts';
import type { DeclaredTest } from './declared-test.ts';
import { BrokenRule, SimWorld } from './sim-world.ts';
import { EXPECTATIONS, testProtocol, type TestRun } from './test-protocol.ts';
import { compileTest, writeTestDocument } from './test-scenario.ts';
import { userFrames } from './user-frames.ts';

/** What came of a test's body under one seed. */
export interface Attempt {
  readonly world: SimWorld;
  /** Null: it passed. */
  readonly error: Error | null;
  /** Null: the body did not come to the end of a run. */
  readonly result: RunResult | null;
}

type AttemptOptions = Pick<RunOptions, 'prepare' | 'schedule'>;

/** Runs the body as its test runner does: it calls, and the simulation runs meanwhile. */
export async function attempt(
  test: DeclaredTest,
  seed: string,
  prepare?: RunOptions['prepare'],
): Promise<Attempt> {
  const ran = await runBody(test, seed, prepare === undefined ? {} : { prepare });
  const { world, error, result } = ran;
  if (error !== null || result === null) return ran;
  // These verdicts have to wait for the end of the body.
  const late =
    (world.hasReadHistory ? null : findWrongAnswers(result)) ?? (await judgeRestarts(test, result));
  if (late === null) return ran;
  return { ...ran, error: new BrokenRule(late.name, late.sentence, world.result!) };
}

async function runBody(
  test: DeclaredTest,
  seed: string,
  options: AttemptOptions,
): Promise<Attempt> {
  let result: RunResult | null = null;
  const world = new SimWorld(
    seed,
    async (sim) => {
      result = await simulateFor(test, sim, options);
      return deliverRun(test, sim, result);
    },
    test.options,
  );
  try {
    await test.body(world);
    return { world, error: null, result };
  } catch (error) {
    return { world, error: error instanceof Error ? error : new Error(String(error)), result };
  }
}

/** The run without faults gets a body of its own, because a body's variables belong to one run. */
async function judgeRestarts(test: DeclaredTest, run: RunResult): Promise<PropertyResult | null> {
  const exits = listExitsAfterRestart(run);
  if (exits.length === 0) return null;
  const { result } = await runBody(test, run.seed, { schedule: [] });
  return result === null ? null : judgeExitsAfterRestart(exits, result.world);
}

function findWrongAnswers({ properties }: RunResult): PropertyResult | null {
  return (
    properties.find(({ name, verdict }) => isConsistencyLevel(name) && verdict === 'violated') ??
    null
  );
}

async function simulateFor(
  test: DeclaredTest,
  world: SimWorld,
  given: AttemptOptions,
): Promise<RunResult> {
  const { seed } = world;
  const options: RunOptions = {
    seed,
    trace: 'events',
    freeze: true,
    judgeRestarts: false,
    ...given,
  };
  return (await runScenarioInTurns(compileTest(test, world), options, () => true))!;
}

function deliverRun(test: DeclaredTest, world: SimWorld, result: RunResult): SimulatedRun {
  const wrong = test.options.model === undefined ? null : findWrongAnswers(result);
  if (wrong !== null) world.wrongAnswers = { rule: wrong.name, message: wrong.sentence };
  try {
    return simulatedRun(result);
  } catch (error) {
    if (error instanceof UnsupportedFeatureError) world.limit = error;
    throw error;
  }
}

/**
 * The same the other way round: the run goes first, and the body is carried along, up to `sim.run` before it and to its end
 * after it. So a test can be run by all that runs scenarios.
 */
class CarriedBody implements TestRun {
  readonly world: SimWorld;
  readonly #nodes: readonly string[];
  #goOn: (run: SimulatedRun) => void = () => undefined;
  #error: unknown = null;

  /** @throws Error when the body waits for something else before it calls `sim.run`. */
  constructor({ name, options, body }: DeclaredTest, seed: string) {
    this.#nodes = nodeNamesOf(options.nodes);
    this.world = new SimWorld(
      seed,
      () =>
        new Promise((resolve) => {
          this.#goOn = resolve;
        }),
      options,
    );
    body(this.world).catch((error: unknown) => {
      this.#error = error;
    });
    if (!this.world.hasRun)
      throw new Error(`${name}: the test body must not await anything before \`sim.run(...)\``);
  }

  end(run: EndedRun): readonly InvariantViolation[] {
    // There `sim.run` throws, and the verdict is known.
    if (run.failures.length > 0 || run.unsupported.length > 0) return [];
    this.#goOn({ ...run, nodes: this.#nodes, always: this.world.listRules(), broken: null });
    runPromiseJobs();
    return this.#error === null ? [] : [unmet(this.#error)];
  }
}

/** An expectation at the end of a body, by its line: others of the same body are other mistakes. */
function unmet(thrown: unknown): InvariantViolation {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  const [frame] = userFrames(error);
  const [, line = ''] = /:(\d+):\d+\)?$/.exec(frame ?? '') ?? [];
  return {
    invariant: EXPECTATIONS,
    ...tell(
      {
        ...fact`${stripVTControlCharacters(error.message).trim()}`,
        kind: `${error.name} at line ${line}`,
      },
      frame === undefined ? [] : [because('stack frame', fact`${frame.trim()}`)],
    ),
    nodes: [],
  };
}

/** The test for all that runs scenarios; `file`: where it is declared. */
export function testSubject(test: DeclaredTest, world: SimWorld, file: string): Subject {
  const protocol = testProtocol(test, world.listRules(), (seed) => new CarriedBody(test, seed));
  return { document: writeTestDocument(test, world), file, protocols: { [test.name]: protocol } };
}

/** Converts a test to a simulation, with the faults that its body plans for seed 1. */
export function testSimulation(test: DeclaredTest, file: string): OwnSimulation {
  const { world } = new CarriedBody(test, '1');
  const { document, protocols } = testSubject(test, world, file);
  return { scenario: document, protocol: protocols[test.name]! };
}

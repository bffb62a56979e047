// Loads a file's `simTest`s as simulations. A campaign interleaves the runs of several tests, so
// if there are hooks, each test gets its own instance of the project's modules for them to set up.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { SetupError, switchVariables, type HostVariables } from '../../../scenario/index.ts';
import { ModuleError, type Omission } from '../../../search/index.ts';
import { toError } from '../../../util/index.ts';
import type { AnyTest, DeclaredTest } from '../declared-test.ts';
import type { SimWorld } from '../sim-world.ts';
import { createTestSubject, planTestBody } from '../test-run.ts';
import { importFile, toLoadError, type Exported } from './import-file.ts';
import { findRunner, listUnsupportedSettings } from './runner-config.ts';
import type { Runner } from './runner-declarations.ts';
import { listRunnerVariables } from './runner-variables.ts';
import { stubTestRunners } from './runner-globals.ts';
import { getLoadedRunners } from './runner-stand-ins.ts';
import { TestCollection } from '../test-collection.ts';
import { applyHooks, hasHooks } from './test-hooks.ts';
import { describeUnsupported, recordUnsupported, takeUnsupported } from './unsupported-features.ts';
import type { SimulationModule } from '../../define/define-simulation.ts';

export interface TestFile {
  readonly exported: Exported;
  readonly simulations: readonly SimulationModule[];
  readonly omissions: readonly Omission[];
  /** The features because of which the tests may behave differently than in their runner. */
  readonly unsupported: readonly string[];
  /** The runner's environment variables, with the values that the file and its hooks left. */
  readonly variables: HostVariables;
}

/** A scenario has one plan for all seeds. The plans of this many seeds are compared. */
const COMPARED_SEEDS = 20;

let instanceCount = 0;
/** Files share the project's modules only while they have the same environment variables. */
let shared: { readonly runner: Runner | null; readonly instance: number } | undefined;

/** @throws ModuleError */
export async function loadTestFile(path: string): Promise<TestFile> {
  const hostGlobals = new Set(Object.keys(globalThis));
  try {
    const { exported, collection } = await collectInRunner(path, findRunner(resolve(path)));
    const hasTests = collection.simTests.length > 0;
    if (hasTests) checkSettings(path);
    const tests = await prepareTests(path, collection, hostGlobals);
    const simulations: SimulationModule[] = [];
    for (const test of tests) {
      if ('createSimulation' in test) {
        simulations.push(test.createSimulation(test.body));
        continue;
      }
      const world = await plan(test);
      if (world !== null) simulations.push(createSimulation(test, world, path));
    }
    const used = takeUnsupported();
    const unsupported = hasTests ? used : [];
    return {
      exported,
      simulations,
      omissions: collection.listOmitted(),
      unsupported,
      variables: switchVariables({}),
    };
  } catch (error) {
    // A missing feature is the likely cause of the error.
    const failure = toLoadError(path, error);
    if (getLoadedRunners().size > 0 && existsSync(path)) checkSettings(path);
    switchVariables({});
    const unsupported = takeUnsupported();
    if (unsupported.length > 0) failure.message += `\n${path}: ${describeUnsupported(unsupported)}`;
    throw failure;
  }
}

async function collectInRunner(path: string, runner: Runner | null): ReturnType<typeof collect> {
  switchVariables(listRunnerVariables(runner));
  if (shared?.runner !== runner)
    shared = { runner, instance: shared === undefined ? 0 : ++instanceCount };
  const collected = await collect(path, shared.instance);
  // The file may get `simTest` through a package or an alias, which only loading it reveals.
  const loaded = [...getLoadedRunners().keys()].at(-1);
  const isMissed =
    runner === null && loaded !== undefined && collected.collection.simTests.length > 0;
  return isMissed ? collectInRunner(path, loaded) : collected;
}

async function collect(
  path: string,
  instance: number,
): Promise<{ readonly exported: Exported; readonly collection: TestCollection }> {
  const collection = new TestCollection();
  const restore = stubTestRunners(resolve(path));
  try {
    return { exported: await collection.collect(() => importFile(path, instance)), collection };
  } finally {
    restore();
  }
}

function checkSettings(path: string): void {
  const runners = [...getLoadedRunners().keys()];
  for (const runner of runners.length > 0 ? runners : (['mocha'] as const))
    for (const setting of listUnsupportedSettings(runner, resolve(path)))
      recordUnsupported(setting);
}

async function prepareTests(
  path: string,
  collection: TestCollection,
  hostGlobals: ReadonlySet<string>,
): Promise<AnyTest[]> {
  const selected = collection.listSelected();
  const isIsolated = selected.some(({ block }) => hasHooks(block));
  const tests: AnyTest[] = [];
  for (const [index, first] of selected.entries()) {
    const before = readSharedState(hostGlobals);
    // Even the first test needs a new instance, because other files share the original modules.
    const instance = isIsolated
      ? (await collect(path, ++instanceCount)).collection.listSelected()
      : selected;
    const own = instance[index];
    if (own?.test.name !== first.test.name)
      throw new ModuleError(
        path,
        describeUnsupported(['hooks in a file that declares other tests when it is loaded again']),
      );
    tests.push(await applyHooks(own, instance.slice(0, index)));
    const after = readSharedState(hostGlobals);
    for (const key of index === 0 ? [] : [...before.keys(), ...after.keys()])
      if (!Object.is(before.get(key), after.get(key)))
        recordUnsupported(`a different value of ${key} for each test`);
  }
  return tests;
}

/** Returns the variables that all instances of the modules share. */
function readSharedState(hostGlobals: ReadonlySet<string>): Map<string, unknown> {
  const state = new Map<string, unknown>();
  for (const [key, value] of Object.entries(process.env)) state.set(`process.env.${key}`, value);
  for (const key of Object.keys(globalThis))
    if (!hostGlobals.has(key)) state.set(`globalThis.${key}`, Reflect.get(globalThis, key));
  return state;
}

/** Returns null if the body does not reach `sim.run()`. A saved run of another test still opens. */
async function plan(test: DeclaredTest): Promise<SimWorld | null> {
  let returned: unknown;
  try {
    return planTestBody({ ...test, body: (sim) => (returned = test.body(sim)) });
  } catch (error) {
    // The body's own error says more than that it did not call `sim.run()`.
    const cause = await Promise.race([returned, setImmediate()]).then(() => error, toError);
    recordUnsupported(`"${test.name}", which stops before sim.run() (${toError(cause).message})`);
    return null;
  }
}

function createSimulation(test: DeclaredTest, world: SimWorld, path: string): SimulationModule {
  const readPlan = (sim: SimWorld): unknown => [sim.faults, sim.durationUs, sim.listRules()];
  for (let seed = 2; seed <= COMPARED_SEEDS; seed += 1)
    if (!isDeepStrictEqual(readPlan(world), readPlan(planTestBody(test, String(seed)))))
      recordUnsupported(`faults, rules or a duration that depend on the seed ("${test.name}")`);
  const { document, protocols } = createTestSubject(test, world, resolve(path), (hasReturned) => {
    if (!hasReturned)
      recordUnsupported('waiting for real timers or I/O after sim.run(), in the body or in a hook');
    const unsupported = takeUnsupported();
    if (unsupported.length > 0)
      throw new SetupError(`${test.name}: ${describeUnsupported(unsupported)}`);
  });
  return { scenario: document, protocol: protocols[test.name]! };
}

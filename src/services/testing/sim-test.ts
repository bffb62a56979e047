import { performance } from 'node:perf_hooks';

import { addTestFileSecrets, omit, visible, type KeySet } from '../../util/index.ts';
import { SetupError, type Rules, type SimulationSpec } from '../../scenario/index.ts';
import { EndlessEventError, onNextMacrotask } from '../../sim/index.ts';
import {
  addReport,
  emptyTally,
  evaluateCampaign,
  withDocument,
  type Subject,
  type Tally,
} from '../../search/index.ts';
import {
  declareAdapterTest,
  hasAdapter,
  runAdapterTest,
  type AdapterTestOptions,
} from './adapter-test.ts';
import { BodyRunner, type TestReport } from './body-runner.ts';
import type { CampaignFormatter } from './check-campaign.ts';
import { TestNames, type AnyTest, type DeclaredTest } from './declared-test.ts';
import { explainSeed, type ExplainedSeed } from './explain-seed.ts';
import { TestCollection } from './test-collection.ts';
import { NotExercisedError, type SimWorld } from './sim-world.ts';
import { TestCoverage } from './test-coverage.ts';
import { compileTest, createEmptyWorld } from './test-scenario.ts';
import { findUserFile } from './user-frames.ts';
import {
  DEFAULT_TIMEOUT_MS,
  captureCallSite,
  createTestError,
  isCi,
  printNotes,
  withMaskedErrors,
  SEED_TIME_FRACTION,
  SHRINK_TIME_FRACTION,
  selectSeeds,
  checkSeedCount,
  type Environment,
  type RegisterTest,
  type SeedOptions,
} from './runner.ts';
import { createServiceNodes } from '../define/services.ts';
import { expandCompose, type ComposeServiceOptions } from '../define/expand-compose.ts';
import {
  HISTORY_OPTION_KEYS,
  resolveLevels,
  type HistoryOptions,
} from '../define/history-options.ts';
import { parseSpec, withStringSeed, type EntryPoint } from '../define/program-spec.ts';
import { SERVICE_OPTION_KEYS } from '../define/check-services.ts';
import { waitForServices } from '../lifecycle/service-runtime.ts';

/**
 * The options of `simTest()`: the code under test, the seeds, and a {@link SimulationSpec}.
 *
 * Unless the test has `liveness`, `idle` or an `eventually` rule, no random
 * fault starts in the last third of the run, so that the nodes can recover before the assertions.
 *
 * @example
 * ```ts
 * simTest(
 *   'the cluster keeps one leader',
 *   { nodes: { n: [Server, 3] }, network: { loss: '1%' }, faults: 'default', seeds: 50 },
 *   async (sim) => {
 *     const leaders = () => sim.nodes<Server>('n').filter(isLeader);
 *     sim.always('at most one leader', () => leaders().length <= 1);
 *     sim.at('2s').kill('n1', '1s');
 *     await sim.run('10s');
 *     expect(leaders()).toHaveLength(1);
 *   },
 * );
 * ```
 */
export interface SimTestOptions
  extends Omit<SimulationSpec, 'seed'>, ComposeServiceOptions, HistoryOptions, SeedOptions {
  /** Runs only this seed, instead of `seeds`. */
  readonly seed?: string | number | undefined;
  /** Rules that must hold after every event. The body can add more with `sim.always()`. */
  readonly always?: Rules;
  /** Rules that must become true after the faults have ended; see also `sim.eventually()`. */
  readonly eventually?: Rules;
  /**
   * The real time limit of the whole test. No new seed starts after 60% of it has passed.
   * @defaultValue 60000
   */
  readonly timeoutMs?: number;
  /**
   * Whether to shrink the first failure, which runs the body many more times. @defaultValue true
   */
  readonly shrink?: boolean;
}

const OPTION_KEYS: KeySet<Omit<SimTestOptions, keyof SimulationSpec>> = {
  ...SERVICE_OPTION_KEYS,
  always: true,
  eventually: true,
  ...HISTORY_OPTION_KEYS,
  seeds: true,
  freshSeeds: true,
  timeoutMs: true,
  shrink: true,
};
const SIM_TEST: EntryPoint = {
  name: 'simTest()',
  // `name` and `title` are allowed so that one definition can be shared with simulation().
  keys: { ...OPTION_KEYS, name: true, title: true },
  advice: {
    sometimes: 'call sim.sometimes(name, rule) in the body',
    bugs: 'define planted bugs with simulation(), and test them with campaign()',
  },
};

function declareTest(
  names: Pick<DeclaredTest, 'name' | 'scenarioName'>,
  options: SimTestOptions | AdapterTestOptions,
  body: DeclaredTest['body'] | undefined,
): AnyTest {
  if (hasAdapter(options)) return declareAdapterTest(names, options, body);
  const { spec, problems } = parseSpec(SIM_TEST, withStringSeed(options));
  if (body === undefined)
    throw new TypeError(
      `simTest(): "${names.name}" needs a body, such as (sim) => sim.run('5s'), or an \`adapter\``,
    );
  const stored = expandCompose(resolveLevels(options, problems), problems);
  const test = {
    ...names,
    options: { ...stored, ...createServiceNodes(stored, stored.notes) },
    spec,
    body,
  };
  // The checks that depend on the body are repeated at `sim.run()`.
  compileTest(test, createEmptyWorld(test));
  return test;
}

/** The details of a failing seed. */
export interface FailedSeed {
  readonly name: string;
  readonly world: SimWorld;
  readonly error: Error;
  /** The seed as a scenario run, or the reason why it cannot be rerun as one. */
  readonly explained: ExplainedSeed | string;
}

/** Formats the error message of a failing seed. */
export type SeedFormatter = (failed: FailedSeed) => string;

/**
 * Creates `simTest(name, options, body)` for a test runner. It registers one test that runs the
 * body once for each seed. A failing seed is run twice. If the two runs differ, the test reports
 * the non-determinism instead, because the failure could not be reproduced.
 */
export function createSimTest(
  register: RegisterTest,
  formatFailure: SeedFormatter,
  env: Environment,
  formatCampaign: CampaignFormatter = ({ bucket }) => `seed ${bucket.seed}: ${bucket.sentence}`,
): (
  name: string,
  options: SimTestOptions | AdapterTestOptions,
  body?: (sim: SimWorld) => unknown,
) => void {
  const namesByFile = new Map<string, TestNames>();
  return function simTest(name, options, body) {
    const declared = captureCallSite(simTest);
    const collection = TestCollection.active;
    if (collection !== null) {
      collection.addSimTest(declareTest(collection.names.assign(name), options, body));
      return;
    }
    const file = findUserFile(declared) ?? name;
    if (!namesByFile.has(file)) {
      namesByFile.set(file, new TestNames());
      addTestFileSecrets(file);
    }
    const declaration = declareTest(namesByFile.get(file)!.assign(name), options, body);
    if ('createSimulation' in declaration) {
      const format: CampaignFormatter = (failed) =>
        formatCampaign({ ...failed, name, testFile: file });
      const test = async (): Promise<void> => {
        const problem = await runAdapterTest(declaration, file, format, env);
        if (problem !== null) throw createTestError(problem, declared);
      };
      register(name, withMaskedErrors(test), declaration.options.timeoutMs);
      return;
    }
    // The runner knows the test by its title, without a number.
    const format: SeedFormatter = (failed) => formatFailure({ ...failed, name });
    const test = async (): Promise<void> => {
      const problem = await checkSeeds(declaration, file, format, env);
      if (problem !== null) throw createTestError(problem.text, declared, problem.thrown);
    };
    register(name, withMaskedErrors(test), options.timeoutMs ?? DEFAULT_TIMEOUT_MS);
  };
}

interface Problem {
  readonly text: string;
  /** The error that user code threw. Missing if the problem is with the test itself. */
  readonly thrown?: Error;
}

/**
 * Runs the seeds up to the first problem. It does not use `runCampaign`, whose time limit abandons
 * the current run: a body cannot be abandoned, and would continue during the next test.
 */
async function checkSeeds(
  test: DeclaredTest,
  file: string,
  format: SeedFormatter,
  env: Environment,
): Promise<Problem | null> {
  await waitForServices();
  const { name, options } = test;
  const { seed, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const untilMs = performance.now() + timeoutMs * SEED_TIME_FRACTION;
  const seeds = selectSeeds(
    seed === undefined ? options : { seeds: [String(seed)], freshSeeds: 0 },
    env,
  );
  const runner = await BodyRunner.open(test, file, seeds, isCi(env));
  const tally = emptyTally();
  const coverage = new TestCoverage();
  let problem: Problem | null;
  do {
    const run = await runner.runTest(seeds.at(tally.runs));
    if (run.report !== null) {
      addReport(tally, test.scenarioName, run.report);
      coverage.add(run.world, run.report.result);
    }
    problem = await checkRun(test, run, runner.subject, format);
  } while (problem === null && tally.runs < seeds.count && performance.now() <= untilMs);
  printNotes(name, tally);
  if (problem !== null) return problem;
  const text =
    describeUntested(name, runner, tally, coverage) ??
    checkSeedCount(name, tally.runs, seeds.count, timeoutMs, env);
  return text === null ? null : { text: visible(text) };
}

async function checkRun(
  test: DeclaredTest,
  { world, error, report }: TestReport,
  subject: Subject,
  format: SeedFormatter,
): Promise<Problem | null> {
  const { name, options } = test;
  if (error instanceof EndlessEventError || error instanceof SetupError)
    return { text: error.message };
  if (error instanceof NotExercisedError)
    return { text: `? NOT EXERCISED  ${name}: ${error.message}` };
  if (world.limit !== null)
    return { text: `? INCONCLUSIVE  ${name}, seed ${world.runName}: ${world.limit.message}` };
  if (typeof report?.divergence === 'string')
    return { text: `! NON-DETERMINISTIC  ${report.divergence}` };
  if (error === null) return null;
  const { timeoutMs = DEFAULT_TIMEOUT_MS, shrink = true } = options;
  const maxMs = shrink ? timeoutMs * SHRINK_TIME_FRACTION : 0;
  // Shrinking reruns the async body synchronously, which only works in a fresh macrotask.
  return onNextMacrotask((): Problem => {
    if (report?.result.experiment !== undefined) {
      const explained = { subject, run: report.result, shrunk: null };
      return { text: format({ name, world, error, explained }) };
    }
    const explained = explainSeed(test, world, subject.file, maxMs);
    return { text: format({ name, world, error, explained }), thrown: error };
  });
}

/** Returns the error message of a test without a failing run, or null if it passed. */
function describeUntested(
  name: string,
  { subject, plan }: BodyRunner,
  tally: Tally,
  coverage: TestCoverage,
): string | null {
  const unused = coverage.describeUnused();
  if (unused.length > 0) return `? NOT EXERCISED  ${name}: ${unused.join('\n')}`;
  // Random faults, and only those, must meet the work of a client, whatever else the test asserts.
  const document = omit(subject.document, 'faults', 'require');
  const { verdict, reasons, coverageReasons } = evaluateCampaign(
    {
      subjects: [withDocument(subject, document)],
      plan,
      tally,
      // A test is a whole search, whichever seeds it has.
      header: { seeds: `1..${tally.runs}`, shard: null },
      seedsAsked: tally.runs,
      ended: 'complete',
      stateError: null,
    },
    false,
  );
  if (verdict === 'passed') return null;
  return `? ${coverageReasons.length > 0 ? 'NOT EXERCISED' : 'INCONCLUSIVE'}  ${reasons.join('\n')}`;
}

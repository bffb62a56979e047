// The default search of `fuzz` in one thread, without files. The playground runs it in a browser.

import type { ConfigInput } from '../../protocols/index.ts';
import { describeWeakenings, listWeakenings, type Scenario } from '../../scenario/index.ts';
import { fact, omit, type Fact } from '../../util/index.ts';
import {
  compileDocument,
  getRunSubject,
  readSubject,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { listTimerLimits } from '../documents/ordinary-timeouts.ts';
import { isSuite } from '../documents/suite.ts';
import { keepClientsIdle } from '../documents/write-scenario.ts';
import { shrinkProtocol } from '../shrink/shrink-protocol.ts';
import { MAX_RUNS, Trials } from '../shrink/trials.ts';
import { fitSetup } from '../strategies/directed.ts';
import { finishRun } from './search-runs.ts';
import { DEFAULT_PLAN, SeedRunner, type RunReport } from './seed-runner.ts';
import { isFollowedBySample, runSample } from './small-run-batches.ts';

interface SearchInput {
  readonly document: ScenarioDocument;
  /** The bundled scenarios of its protocol. */
  readonly bundled: readonly { readonly text: string; readonly tags: readonly string[] }[];
  /** The default values of settings that a suite must not vary. */
  readonly fixed: ConfigInput;
}

const MAX_SEEDS = 2_000;
const MAX_SEARCH_MS = 40_000;
/** After either, the search also tries the faults that the scenario schedules. */
const OWN_FAULTS_SEEDS = 30;
const OWN_FAULTS_MS = 3_000;
const MAX_SHRINK_MS = 10_000;

/** Returns a shrunk failure, or no document if no run had a violation. */
export function findFailure(
  input: SearchInput,
  report: (progress: Fact) => void,
): { readonly document?: ScenarioDocument; readonly summary: Fact } {
  const subject = createSearchSubject(input);
  const { name, workload, script = [] } = subject.document;
  const operations = workload ? Object.keys(workload.mix) : script.map((step) => step.do);
  const tried = fact`Tried ${name} with your settings, the operations ${[...new Set(operations)]}, and random faults.`;
  const runs = runDefaultSearch(subject);
  const startMs = performance.now();
  const scenarios: Scenario[] = [];
  let mayTryOwn = true;
  const toFailure = (searched: Subject, run: RunReport): ScenarioDocument =>
    keepClientsIdle({
      ...omit(shrinkFoundFailure(searched, run), 'claim'),
      name: `${input.document.name.replace(/(?:-failure)?(?:-edited)?$/, '')}-failure`,
      title: 'A failure that the search found',
    });
  for (let seed = 1; ; seed += 1) {
    const run = runs.next().value;
    scenarios.push(run.result.scenario);
    if (hasFailed(run)) {
      report(fact`Seed ${seed} failed. Shrinking it…`);
      const document = toFailure(subject, run);
      const count = document.faults?.length ?? 0;
      const summary =
        document.nemesis === undefined
          ? fact`Seed ${seed} failed. Faults after shrinking: ${count}. ${tried}`
          : fact`Seed ${seed} failed. ${tried}`;
      return { document, summary };
    }
    const elapsedMs = performance.now() - startMs;
    if (mayTryOwn && (seed >= OWN_FAULTS_SEEDS || elapsedMs > OWN_FAULTS_MS)) {
      mayTryOwn = false;
      const own = createOwnSubject(input.document);
      const ownRun = new SeedRunner(own, DEFAULT_PLAN).run(own.document.seed ?? '1');
      if (hasFailed(ownRun))
        return {
          document: toFailure(own, ownRun),
          summary: fact`No failure in ${seed} seeds, but the faults of the scenario itself cause one. ${tried}`,
        };
    }
    if (seed >= MAX_SEEDS || elapsedMs > MAX_SEARCH_MS)
      return { summary: fact`No failure in ${seed} seeds. ${addAssumptions(tried, scenarios)}` };
    report(fact`No failure up to seed ${seed}… ${tried}`);
  }
}

function hasFailed({ failures }: RunReport): boolean {
  return failures.some(({ violated }) => violated);
}

/** Returns the scenario as it is written, but without its expectations. */
function createOwnSubject(document: ScenarioDocument): Subject {
  const checks = Object.keys(document.properties ?? {}).map((name) => [name, 'holds'] as const);
  const rest = omit(document, 'require', 'baseline', 'edited');
  return withDocument(readSubject(document, 'scenario'), {
    ...rest,
    properties: Object.fromEntries(checks),
  });
}

/** Adds what the runs assumed or accepted, because a pass says nothing beyond that. */
export function addAssumptions(text: Fact, scenarios: readonly Scenario[]): Fact {
  const assumed = [...new Set(scenarios.flatMap(listWeakenings))];
  return assumed.length === 0 ? text : fact`${text} Assumed: ${describeWeakenings(assumed)}`;
}

/**
 * Returns the bundled test of a scenario's protocol, with that scenario's servers, settings, planted
 * bug and properties, as `--set` would apply them. Without such a test, the scenario keeps its
 * operations and gets the default faults.
 */
export function createSearchSubject({ document, bundled, fixed }: SearchInput): Subject {
  const subject = readSubject(document, 'scenario');
  const protocol = getRunSubject(subject);
  // A suite with settings is about one kind of store, which may not be the scenario's.
  const base = [
    ...bundled.filter(isSuite),
    ...bundled.filter(({ tags }) => tags.includes('defaults')),
  ]
    .map(({ text }) => readSubject(text, 'bundled').document)
    .find((one) => !isSuite(one) || one.config === undefined);
  // Initial logs, endless timeouts and the settings of single clients belong to a script.
  const timeouts =
    listTimerLimits(compileDocument(subject)).length > 0 ? ['electionTimeout', 'heartbeat'] : [];
  const own = omit(document.config ?? {}, 'logs', ...timeouts, ...(protocol.clientKeys ?? []));
  const checks = Object.keys(document.properties ?? {}).map((name) => [name, 'holds'] as const);
  // The declarations of a bundled scenario were written for its own settings.
  const properties = {
    ...(base && isSuite(base) && base.properties),
    ...Object.fromEntries(checks),
  };
  if (base === undefined) {
    const rest = omit(document, 'faults', 'require', 'idle', 'baseline', 'edited');
    return withDocument(subject, { ...rest, config: own, properties, nemesis: 'default' });
  }
  const config = { ...(isSuite(base) && fixed), ...own };
  const changed: ScenarioDocument = {
    ...omit(base, 'assumes'),
    ...(document.assumes && { assumes: document.assumes }),
    topology: { ...base.topology, servers: document.topology.servers },
    config,
    properties,
    ...(document.bug !== undefined && { bug: document.bug }),
    ...(isSuite(base) && {
      pinned: [
        'topology.servers',
        ...Object.keys(config).map((key) => `config.${key}`),
        ...checks.map(([name]) => `properties.${name}`),
      ],
    }),
  };
  return withDocument(subject, fitSetup(changed, config, protocol));
}

/** Yields the run that `fuzz` counts for each of the seeds 1, 2, 3, ... */
export function* runDefaultSearch(subject: Subject): Generator<RunReport, never> {
  const runner = new SeedRunner(subject, DEFAULT_PLAN);
  for (let number = 1; ; number += 1) {
    const seed = String(number);
    const report = runner.run(seed);
    const takesSample = report.failures.length === 0 && isFollowedBySample(subject, seed);
    const sample = takesSample
      ? finishRun(runSample(runner, seed, ({ failures }) => failures.some((one) => one.violated)))
      : null;
    yield sample?.found ?? report;
  }
}

/** Returns the smallest scenario with the same violation, servers and settings. */
function shrinkFoundFailure(
  searched: Subject,
  { seed, result, failures }: RunReport,
): ScenarioDocument {
  const document = new SeedRunner(searched, DEFAULT_PLAN).getDocument(seed);
  const subject = withDocument(searched, document);
  const failure = failures.find(({ violated }) => violated)!;
  const limits = { maxRuns: MAX_RUNS, maxMs: MAX_SHRINK_MS, explainMs: MAX_SHRINK_MS };
  const trials = new Trials(subject, seed, { document, failure, result }, limits);
  return { ...shrinkProtocol(subject, result, trials, { keepSystem: true }).last.document, seed };
}

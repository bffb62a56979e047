// The jobs that a live report gives to the playground's worker.

import { addCause } from '../../report/html/cause-data.ts';
import { collectRun } from '../../report/html/collect-run.ts';
import { createPlaygroundDocument } from '../../report/html/playground-document.ts';
import type { LiveData } from '../../report/html/report-data.ts';
import { RunProbe } from '../../report/html/run-probe.ts';
import { formatReplayCommand, type RunSelector } from '../../report/replay-command.ts';
import {
  compileScenario,
  EXPECTATIONS_MET,
  FAULTS_TOOK_EFFECT,
  parseSchedule,
  PROTOCOLS,
  runScenario,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import type { Fault } from '../../sim/index.ts';
import { describeFault } from '../../report/text/describe-fault.ts';
import { packRun, type PackedRun } from '../playground/engine/pack-run.ts';

/** Time limit for the reruns that find the cause, because the reader waits for them. */
const MAX_RERUN_MS = 2_000;

interface SeedInput {
  readonly live: LiveData;
  readonly seed: string;
}

export const LIVE_JOBS = {
  listFaults(input: SeedInput): { readonly id: string; readonly text: string }[] {
    return findSchedule(input).map((fault) => ({ id: fault.id, text: describeFault(fault) }));
  },

  hashSeeds({
    live,
    seeds,
  }: {
    readonly live: LiveData;
    readonly seeds: readonly string[];
  }): string[] {
    const { scenario, schedule } = compile(live);
    return seeds.map((seed) => runScenario(scenario, { seed, schedule }).hash);
  },

  /** Runs a seed without the listed faults. */
  runAgain({
    live,
    seed,
    without,
  }: SeedInput & { readonly without: readonly string[] }): PackedRun {
    const { scenario, schedule: embedded } = compile(live);
    const { scenarioText, scenarioFile, overrides = [] } = live;
    const probe = new RunProbe();
    const schedule =
      without.length === 0
        ? embedded
        : findSchedule({ live, seed }).filter(({ id }) => !without.includes(id));
    const result = runScenario(scenario, { seed, schedule, trace: 'full', prepare: probe.attach });
    const reproduce = formatReplayCommand(selectRun(live, seed), result.hash, { without });
    const change = without.length > 0 ? `Without ${without.join(' and ')}` : `With seed ${seed}`;
    const isOriginal = without.length === 0 && seed === live.seed;
    const shown = isOriginal ? result : withoutExpectations(result, change);
    const data = addCause(collectRun(shown, probe, { reproduce }), shown, { maxMs: MAX_RERUN_MS });
    const document = createPlaygroundDocument({ scenarioText, seed, schedule }, scenarioFile, [
      ...overrides,
      ...without.map((id) => `without ${id}`),
    ]);
    const playground = isOriginal ? document : { ...document, edited: true };
    return packRun({ ...data, head: { ...data.head, overrides, playground } });
  },
};

function compile({ scenarioText, scenarioFile, scheduleText }: LiveData): {
  readonly scenario: Scenario;
  readonly schedule: readonly Fault[] | null;
} {
  const scenario = compileScenario(scenarioText, scenarioFile, PROTOCOLS);
  return {
    scenario,
    schedule: scheduleText === null ? null : parseSchedule(scheduleText, 'schedule.json', scenario),
  };
}

/** Returns the embedded schedule if there is one, or else the scripted and random faults. */
function findSchedule({ live, seed }: SeedInput): readonly Fault[] {
  const { scenario, schedule } = compile(live);
  return schedule ?? runScenario(scenario, { seed, untilEvent: 0 }).schedule;
}

/** The claim and the expected results describe the original run, and not the reader's experiment. */
function withoutExpectations(result: RunResult, change: string): RunResult {
  const properties = result.properties
    .filter(({ name }) => name !== EXPECTATIONS_MET && name !== FAULTS_TOOK_EFFECT)
    .map((one) => (one.verdict === 'violated' ? one : { ...one, declared: 'holds' as const }));
  const isViolated = properties.some(({ verdict }) => verdict === 'violated');
  const title = `${change}, there is ${isViolated ? 'a' : 'no'} violation.`;
  return { ...result, properties, scenario: { ...result.scenario, title, claim: '' } };
}

/** Another seed would generate another scenario, so only the generated file repeats that run. */
function selectRun(
  { run, seed: ownSeed, scenarioWord }: SeedInput['live'],
  seed: string,
): RunSelector {
  if (run !== undefined && seed === ownSeed) return run;
  const isFixed = run?.seed !== undefined && run.swarm === undefined;
  return { ...(isFixed ? run : { target: scenarioWord }), seed };
}

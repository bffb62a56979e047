// Overview: Reruns a scenario inside a live report, using the same simulator code as in Node.js.
// This file compiles and runs the scenario, and `live-controls.ts` lets the user change the seed
// and disable faults.

import './no-eval.ts';
import { addCause } from '../../html/cause-data.ts';
import { collectRun } from '../../html/collect-run.ts';
import type { LiveData, RunData } from '../../html/report-data.ts';
import { RunProbe } from '../../html/run-probe.ts';
import { formatReplayCommand } from '../../replay-command.ts';
import {
  compileScenario,
  EXPECTATIONS_MET,
  FAULTS_TOOK_EFFECT,
  parseSchedule,
  PROTOCOLS,
  runScenario,
  type RunResult,
  type Scenario,
} from '../../../scenario/index.ts';
import type { Fault } from '../../../sim/index.ts';

/** Time limit for the reruns that find the cause, because they block the page. */
const MAX_RERUN_MS = 2_000;

/** Runs the scenario of a live report in the browser. */
export class LiveRunner {
  readonly scenario: Scenario;
  readonly #scenarioArgument: string;
  readonly #seed: string;
  readonly #schedule: readonly Fault[] | null;

  constructor({ scenarioText, scenarioFile, scenarioWord, seed, scheduleText }: LiveData) {
    this.#seed = seed;
    this.scenario = compileScenario(scenarioText, scenarioFile, PROTOCOLS);
    this.#scenarioArgument = scenarioWord;
    this.#schedule =
      scheduleText === null ? null : parseSchedule(scheduleText, 'schedule.json', this.scenario);
  }

  /**
   * Returns the faults for a seed: the embedded schedule if any, or else the scripted and random
   * faults.
   */
  schedule(seed: string): readonly Fault[] {
    if (this.#schedule !== null) return this.#schedule;
    return runScenario(this.scenario, { seed, untilEvent: 0 }).schedule;
  }

  /** Runs a seed without recording a trace and returns its hash. */
  hash(seed: string): string {
    return runScenario(this.scenario, { seed, schedule: this.#schedule }).hash;
  }

  /** Runs a seed without the listed faults and returns the full report data. */
  run(seed: string, without: readonly string[]): RunData {
    const probe = new RunProbe();
    const schedule =
      without.length === 0
        ? this.#schedule
        : this.schedule(seed).filter(({ id }) => !without.includes(id));
    const result = runScenario(this.scenario, {
      seed,
      schedule,
      trace: 'full',
      prepare: probe.attach,
    });
    const reproduce = formatReplayCommand(this.#scenarioArgument, seed, without, result.hash);
    const change = without.length > 0 ? `Without ${without.join(' and ')}` : `With seed ${seed}`;
    const shown =
      without.length === 0 && seed === this.#seed ? result : withoutExpectations(result, change);
    return addCause(collectRun(shown, probe, { reproduce }), shown, { maxMs: MAX_RERUN_MS });
  }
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

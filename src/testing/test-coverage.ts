import { isConsistency } from '../checker/index.ts';
import {
  adviseOnTurningOff,
  COVERAGE,
  ENDS,
  INFERRED_MODEL,
  isUserInvariant,
  listNotesForSum,
  listWarnings,
  LIVENESS,
  UNCHECKED_HISTORY,
  type Experiment,
  type RunResult,
} from '../scenario/index.ts';
import type { RunNote } from '../sim/index.ts';
import {
  explainEmptyPlan,
  listCoverageGaps,
  measureCoverage,
  mergeCoverage,
  type CoverageTally,
} from '../search/index.ts';
import { describeFault } from '../report/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { SimWorld } from './sim-world.ts';
import type { Attempt } from './test-run.ts';

/** The key under which a test records that some run checked something. */
const ANY_RUN = 'any run';

/** Decides whether the passing seeds of a `simTest` exercised anything. */
export class TestCoverage {
  readonly #test: DeclaredTest;
  readonly #tally: CoverageTally = {};
  #undecided: string | null = null;
  /** For each scheduled fault and rule: why it has not applied, or null if it has in some seed. */
  readonly #unused = new Map<string, string | null>();

  constructor(test: DeclaredTest) {
    this.#test = test;
  }

  /**
   * Returns the notes of a run. Notes about the model are omitted if the body checks the history
   * itself.
   */
  listNotes({ world, result }: Attempt): RunNote[] {
    const omitted = world.hasReadHistory ? [INFERRED_MODEL, UNCHECKED_HISTORY] : [];
    if (result === null) return [];
    return [...listNotesForSum(result), ...listWarnings(result.scenario)].filter(
      ({ kind }) => !omitted.includes(kind),
    );
  }

  add({ world, result, checks = [] }: Attempt): void {
    if (result === null) return;
    this.#addUse(ANY_RUN, true, () => '');
    const { options } = this.#test;
    const checksItself = options.model === undefined && world.hasReadHistory;
    const properties = result.properties.filter(
      (property) =>
        isUserInvariant(property) ||
        property.name === LIVENESS ||
        // Without services, the body's assertions define what the run has to achieve.
        (property.name === COVERAGE
          ? 'services' in options
          : isConsistency(property.name) && !checksItself),
    );
    mergeCoverage(this.#tally, measureCoverage('test', result, [...properties, ...checks]));
    this.#addFaults(result, world);
    for (const [name, isEvaluated] of world.evaluatedRules)
      this.#addUse(`rule ${name}`, isEvaluated, () => describeUnusedRule(name, world));
    const ends = result.properties.filter(({ name }) => name === ENDS);
    const open = [...ends, ...properties].find(({ verdict }) => verdict === 'inconclusive');
    if (open !== undefined)
      this.#undecided ??= `? INCONCLUSIVE  ${this.#test.name}, seed ${result.seed}: ${isUserInvariant(open) ? `${open.name}: ` : ''}${[open.sentence, ...open.because].join(' ')}`;
  }

  /** Requires that one experiment of each check is carried out. */
  requireExperiments(checks: readonly string[], plan: readonly Experiment[]): void {
    for (const check of checks)
      this.#addUse(check, false, () =>
        plan.some((experiment) => experiment.check === check)
          ? `no experiment of ${check} was carried out. Use more seeds. ${adviseOnTurningOff(check)}`
          : `${check} has no experiment: ${explainEmptyPlan(check)}`,
      );
  }

  addExperiment({ experiment, properties, seed }: RunResult): void {
    const open = properties.find(({ verdict }) => verdict === 'inconclusive');
    if (open !== undefined)
      this.#undecided ??= `? INCONCLUSIVE  ${this.#test.name}, seed ${seed}: ${open.sentence}`;
    const own = properties.find(({ name }) => name === experiment!.experiment.check);
    if (experiment!.isCovered) this.#unused.set(experiment!.experiment.check, null);
    this.#addUse(ANY_RUN, experiment!.isCovered, () => `seed ${seed}: ${own?.sentence ?? ''}`);
  }

  #addFaults({ scenario, faults: reports }: RunResult, world: SimWorld): void {
    // The faults of the body come last.
    const firstOfBody = scenario.faults.length - world.faults.length;
    for (const [index, fault] of scenario.faults.entries()) {
      const report = reports.find(({ id }) => id === fault.id);
      if (scenario.mayMiss.has(fault.id) || report === undefined) continue;
      this.#addUse(`fault ${fault.id}`, report.effect > 0, () => {
        const problem = report.state === 'waiting' ? 'was not injected' : 'had no effect';
        const exemption =
          index < firstOfBody ? 'add `mayMiss: true` to it' : 'call `mayMiss()` before it';
        return `fault ${fault.id} (${describeFault(fault)}) ${problem} in any seed. Change its time, trigger or target, or ${exemption}.`;
      });
    }
  }

  #addUse(key: string, isUsed: boolean, describe: () => string): void {
    if (isUsed) this.#unused.set(key, null);
    else if (!this.#unused.has(key)) this.#unused.set(key, describe());
  }

  /** Returns the error message of the test, or null if its checks were exercised. */
  describeProblem(): string | null {
    const unused = [...this.#unused.values()].filter((reason) => reason !== null);
    if (unused.length > 0) return `? NOT EXERCISED  ${this.#test.name}: ${unused.join('\n')}`;
    const [gap] = listCoverageGaps(this.#tally);
    if (gap === undefined) return this.#undecided;
    const property = gap.name.slice(gap.name.indexOf('/') + 1);
    const subject =
      property === COVERAGE || isConsistency(property) ? 'the checks' : `"${property}"`;
    return `? NOT EXERCISED  ${this.#test.name}: no seed exercised ${subject}. Seed ${gap.seed}: ${gap.reason}`;
  }
}

function describeUnusedRule(name: string, { eventualRules }: SimWorld): string {
  const condition =
    name in eventualRules
      ? 'It needs a liveness phase, so `liveness` must not be `none`.'
      : 'Rules apply only once every node has started.';
  return `the rule "${name}" was not evaluated in any seed. ${condition}`;
}

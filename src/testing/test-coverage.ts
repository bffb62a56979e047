import { isConsistencyLevel } from '../checker/consistency/lattice/consistency.ts';
import { INFERRED_MODEL, UNCHECKED_HISTORY } from '../scenario/checks/infer-model.ts';
import { COVERAGE, ENDS } from '../scenario/checks/property-names.ts';
import { listNotesForSum } from '../scenario/checks/services/service-notes.ts';
import { isUserInvariant } from '../scenario/invariants/verdicts.ts';
import { listWarnings } from '../scenario/spec/program-spec.ts';
import type { RunNote } from '../sim/engine/limits.ts';
import {
  listCoverageGaps,
  measureCoverage,
  mergeCoverage,
  type CoverageTally,
} from '../search/campaign/coverage-tally.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { Attempt } from './test-run.ts';

/** Decides whether the passing seeds of a `simTest` exercised anything. */
export class TestCoverage {
  readonly #test: DeclaredTest;
  readonly #tally: CoverageTally = {};
  #undecided: string | null = null;
  /** The scheduled faults that are required to have an effect, and have had none in any seed. */
  #idleFaults: readonly string[] | null = null;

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

  add({ world, result }: Attempt): void {
    if (result === null) return;
    const { options } = this.#test;
    const checksItself = options.model === undefined && world.hasReadHistory;
    const properties = result.properties.filter(
      (property) =>
        isUserInvariant(property) ||
        // Without services, the body's assertions define what the run has to achieve.
        (property.name === COVERAGE
          ? 'services' in options
          : isConsistencyLevel(property.name) && !checksItself),
    );
    mergeCoverage(this.#tally, measureCoverage('test', result, properties));
    const { faults, mayMiss } = result.scenario;
    this.#idleFaults ??= faults.map(({ id }) => id).filter((id) => !mayMiss.has(id));
    this.#idleFaults = this.#idleFaults.filter((id) =>
      result.faults.some((report) => report.id === id && report.effect === 0),
    );
    const ends = result.properties.filter(({ name }) => name === ENDS);
    const open = [...ends, ...properties].find(({ verdict }) => verdict === 'inconclusive');
    if (open !== undefined)
      this.#undecided ??= `? INCONCLUSIVE  ${this.#test.name}, seed ${result.seed}: ${isUserInvariant(open) ? `${open.name}: ` : ''}${[open.sentence, ...open.because].join(' ')}`;
  }

  /** Returns the error message of the test, or null if its checks were exercised. */
  describeProblem(): string | null {
    const [idle] = this.#idleFaults ?? [];
    if (idle !== undefined)
      return `? NOT EXERCISED  ${this.#test.name}: fault ${idle} had no effect in any seed. Change its time or target, or add \`mayMiss: true\` to it.`;
    const [gap] = listCoverageGaps(this.#tally);
    if (gap === undefined) return this.#undecided;
    const property = gap.name.slice(gap.name.indexOf('/') + 1);
    const subject =
      property === COVERAGE || isConsistencyLevel(property) ? 'the checks' : `"${property}"`;
    return `? NOT EXERCISED  ${this.#test.name}: no seed exercised ${subject}. Seed ${gap.seed}: ${gap.reason}`;
  }
}

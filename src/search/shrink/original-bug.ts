import {
  CONVERGENCE,
  EXPECTATIONS_MET,
  getOutcome,
  type RunOptions,
  type RunResult,
  type RunSubject,
} from '../../scenario/index.ts';
import { getFaultDefinition } from '../../sim/index.ts';
import { omit } from '../../util/index.ts';
import { listViolations, type Failure } from '../campaign/signature.ts';
import { listSettingDifferences, type SettingDifference } from '../documents/differences.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import type { Trial } from './trials.ts';

/** The keys whose changes a report gives as sizes. */
const COUNTED_KEYS = ['seed', 'topology', 'workload', 'script', 'nemesis', 'faults'];
/** Spellings of the default of a random setting. */
const NO_CHANCE: readonly unknown[] = [undefined, '0%', 'fifo'];

const MIN_FURTHER_EVENTS = 500;

/** Returns null if the correct code is not known, or cannot run the document. */
type RunCorrectCode = (
  document: ScenarioDocument,
  options: Partial<RunOptions>,
) => RunResult | null;

/**
 * Decides whether a smaller run still shows the bug of the original one. The same signature is not
 * enough: without `aof: always`, any Redis loses its data in a power loss.
 */
export class OriginalBug {
  readonly #original: Trial & { readonly failure: Failure };
  readonly #subject: RunSubject;
  readonly #runCorrectCode: RunCorrectCode;
  #usualViolations: readonly string[] | null | undefined;

  constructor(
    original: Trial & { readonly failure: Failure },
    subject: RunSubject,
    runCorrectCode: RunCorrectCode,
  ) {
    this.#original = original;
    this.#subject = subject;
    this.#runCorrectCode = runCorrectCode;
  }

  /** Whether the code without the bug is known, and lacks the failure in the original run. */
  get hasCorrectCode(): boolean {
    const { failure } = this.#original;
    this.#usualViolations ??= this.#listViolationsOfCorrectCode(this.#original);
    return this.#usualViolations?.includes(failure.property) === false;
  }

  /** The liveness phase of the original run, with its final reads. */
  get liveness(): ScenarioDocument['liveness'] {
    const { liveness } = this.#original.document;
    return typeof liveness === 'object' ? omit(liveness, 'heal', 'left', 'duringFaults') : liveness;
  }

  isShownBy({ document, failure, result }: Trial): boolean {
    if (failure === null) return false;
    if (this.#subject.searchSettings?.variesOnlyFaults === true) return true;
    const original = this.#original;
    if (findRule(result, failure) !== findRule(original.result, original.failure)) return false;
    if ((failure.assumptions ?? []).length > (original.failure.assumptions ?? []).length)
      return false;
    // Without the time to converge, correct code would fail too.
    const isCut = result.world.quietAfter === null && original.result.world.quietAfter !== null;
    if (failure.property === CONVERGENCE && isCut) return false;
    if (!this.#toleratesAsMuch(result)) return false;
    if (!this.hasCorrectCode) return keepsMajority(result) || !keepsMajority(original.result);
    const violations = this.#listViolationsOfCorrectCode({ document, failure, result });
    return violations?.every((name) => this.#usualViolations!.includes(name)) === true;
  }

  passesWithCorrectCode(document: ScenarioDocument): boolean {
    const result = this.#runCorrectCode(document, {});
    return result !== null && getOutcome(result.properties) === 'passed';
  }

  listChangedSettings(shrunk: ScenarioDocument): SettingDifference[] {
    const documents = [this.#original.document, shrunk];
    const liveness = { path: ['liveness'], values: documents.map(({ liveness }) => liveness) };
    const [before, after] = liveness.values.map((value) => JSON.stringify(value));
    return [
      ...listSettingDifferences(documents).filter(
        ({ path, values }) =>
          !COUNTED_KEYS.includes(path[0]!) && !values.every((value) => NO_CHANCE.includes(value)),
      ),
      ...(before === after ? [] : [liveness]),
    ];
  }

  /** Whether no changed setting has made a kind of fault fatal, or the design unsafe in another way. */
  #toleratesAsMuch({ scenario }: RunResult): boolean {
    const listFatal = ({ config, servers }: RunResult['scenario']): string[] => [
      ...(this.#subject.fatalFaults?.(config) ?? []),
      ...(this.#subject.listRisks?.(config, servers.length) ?? []).flatMap(
        ({ settings, faults = [] }) => [...settings, ...faults],
      ),
    ];
    const before = listFatal(this.#original.result.scenario);
    return listFatal(scenario).every((kind) => before.includes(kind));
  }

  /** The correct code gets well past the point at which the bug stopped the run. */
  #listViolationsOfCorrectCode({ document, result: { world, events } }: Trial): string[] | null {
    const limit = world.isStoppedByViolation && { untilEvent: 2 * events + MIN_FURTHER_EVENTS };
    const result = this.#runCorrectCode(document, { verdictsOnly: true, ...limit });
    if (result === null) return null;
    return listViolations(result)
      .map(({ property }) => property)
      .filter((name) => name !== EXPECTATIONS_MET);
  }
}

/** An invariant has one template for each way to violate it. An anomaly of a history has a kind. */
function findRule({ properties }: RunResult, { property }: Failure): string | undefined {
  const { anomaly, nodes } = properties.find(({ name }) => name === property)!;
  return nodes === undefined ? undefined : anomaly?.template;
}

/** Whether the faults take down only a minority. With too few servers, no protocol survives them. */
function keepsMajority({ faults, scenario: { servers } }: RunResult): boolean {
  const crashed = faults
    .filter(({ kind }) => getFaultDefinition(kind).takesDown === true)
    .flatMap(({ targets }) => targets);
  return 2 * servers.filter((name) => crashed.includes(name)).length < servers.length;
}

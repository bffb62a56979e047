import { beforeAll, describe, expect, it } from 'vitest';

import { Specification, type Step, type Weakening } from './quint.ts';
import type { Run } from './recording.ts';

const MAX_WALKS = 200;
const MAX_SEEDS = 30;

interface Checks {
  readonly file: string;
  readonly invariants: readonly string[];
  /** Predicates that some state of the walks must satisfy. */
  readonly witnesses: readonly string[];
  readonly walks: number;
  readonly walkLength: number;
  /** Weakened rules, each with an invariant that a walk must then violate. */
  readonly weakenings: readonly (readonly [title: string, invariant: string, Weakening])[];
  readonly record: (run: Run) => Step[][];
  /** Runs of the correct protocol, and the beginnings of steps that they must take. */
  readonly runs: readonly Run[];
  readonly exercised: readonly Step[];
  /** Planted bugs, each with the step at which it is rejected and a scenario that triggers it. */
  readonly bugs: readonly (readonly [bug: string, step: string, scenario: string])[];
  /** A scripted run that harms a client if the bug is planted, and the rule that prevents it. */
  readonly incident: Required<Run> & {
    readonly step: string;
    readonly weakening: Weakening;
    readonly invariant: string;
  };
}

/** Returns the first rejected step of the traces, after the steps that lead to it, or nothing. */
function findRejection(specification: Specification, traces: readonly Step[][]): Step[] {
  for (const trace of new Map(traces.map((one) => [JSON.stringify(one, listSets), one])).values()) {
    const index = specification.findRejected(trace);
    if (index >= 0) return trace.slice(Math.max(0, index - 10), index + 1);
  }
  return [];
}

const listSets = (_key: string, value: unknown) => (value instanceof Set ? [...value] : value);

/** Defines the tests of a specification and of the protocol that implements it. */
export function checkSpecification(checks: Checks): void {
  const { file, invariants, record, walkLength, incident } = checks;
  let specification: Specification;
  beforeAll(() => {
    specification = new Specification(file);
  });
  const findRejectedName = (run: Run) => findRejection(specification, record(run)).at(-1)?.[0];
  const withInvariants = (trace: Step[], names: readonly string[]): Step[] => [
    ...trace,
    ...names.map((name) => [name] as const),
  ];

  describe(file, () => {
    it('passes the type check', () => {
      expect(specification.typecheck()).toEqual([]);
    });

    it('keeps its invariants in random walks', () => {
      let unseen = checks.witnesses;
      specification.simulate(checks.walks, walkLength, (holds) => {
        expect(invariants.filter((name) => !holds(name))).toEqual([]);
        unseen = unseen.filter((name) => !holds(name));
        return false;
      });
      expect(unseen).toEqual([]);
    });

    it.each(checks.weakenings)('with %s violates %s', (_, invariant, weakening) => {
      let isViolated = false;
      new Specification(file, weakening).simulate(
        MAX_WALKS,
        walkLength,
        (holds) => (isViolated = !holds(invariant)),
      );
      expect(isViolated).toBe(true);
    });

    it(`without the rule against ${incident.bug} accepts that bug, and violates ${incident.invariant}`, () => {
      const traces = record(incident).map((trace) => withInvariants(trace, [incident.invariant]));
      const rejection = findRejection(new Specification(file, incident.weakening), traces);
      expect(rejection.at(-1)).toEqual([incident.invariant]);
    });

    it('has a weakening for every invariant', () => {
      expect(new Set([...checks.weakenings.map(([, name]) => name), incident.invariant])).toEqual(
        new Set(invariants),
      );
    });
  });

  describe('the implementation', () => {
    it('takes only steps of the specification', () => {
      let unseen = checks.exercised;
      for (const run of [...checks.runs, { scenario: incident.scenario, seed: incident.seed }]) {
        const traces = record(run).map((trace) => withInvariants(trace, invariants));
        expect(
          findRejection(specification, traces),
          `seed ${run.seed} of\n${run.scenario}`,
        ).toEqual([]);
        const steps = traces.flat();
        unseen = unseen.filter(
          (start) => !steps.some((step) => start.every((part, index) => part === step[index])),
        );
      }
      expect(unseen).toEqual([]);
    });

    it.each(checks.bugs)('with %s is rejected at %s', (bug, step, scenario) => {
      let rejected: string | undefined;
      for (let seed = 1; seed <= MAX_SEEDS && rejected !== step; seed += 1)
        rejected = findRejectedName({ scenario, seed, bug });
      expect(rejected).toBe(step);
    });

    it(`with ${incident.bug} is rejected at ${incident.step}`, () => {
      expect(findRejectedName(incident)).toBe(incident.step);
    });
  });
}

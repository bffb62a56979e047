import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';

import { Specification, type Step, type Weakening } from './quint.ts';
import type { Run } from './recording.ts';

const MAX_SEEDS = 30;

/** Takes a step if it is enabled, and returns whether it was. */
export type Attempt = (...step: Step) => boolean;

/** An adversary's schedule. It also attempts steps that only an unsafe specification allows. */
export type DirectedRun = (attempt: Attempt) => void;

interface Checks {
  readonly file: string;
  readonly invariants: readonly string[];
  /** Predicates that the last state of some run must satisfy. */
  readonly witnesses: readonly string[];
  readonly walks: number;
  readonly walkLength: number;
  readonly directedRuns: Readonly<Record<string, DirectedRun>>;
  /** Weakened rules, each with the invariant that a directed run must then violate. */
  readonly weakenings: readonly (readonly [...Weakening, invariant: string, run: string])[];
  readonly record: (run: Run) => Step[][];
  /** Runs of the correct protocol, and the beginnings of steps that they must take. */
  readonly runs: readonly Run[];
  readonly exercised: readonly Step[];
  /** Planted bugs, each with the step at which it is rejected and a scenario that triggers it. */
  readonly bugs: readonly (readonly [bug: string, step: string, scenario: string])[];
  /** A scripted run that harms a client if the bug is planted, and the rule that prevents it. */
  readonly incident: Required<Run> & {
    readonly step: string;
    /** One of `weakenings`. */
    readonly rule: string;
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

/** Returns the invariants that the first unsafe state of a run violates, and the steps to it. */
function findViolation(
  perform: (step: Step) => boolean,
  invariants: readonly string[],
  run: DirectedRun,
): { violated: string[]; steps: string[] } | null {
  const steps: string[] = [];
  let violated: string[] = [];
  run((...step) => {
    if (violated.length > 0 || !perform(step)) return false;
    steps.push(JSON.stringify(step, listSets));
    violated = invariants.filter((name) => !perform([name]));
    return true;
  });
  return violated.length > 0 ? { violated, steps } : null;
}

/** Defines the tests of a specification and of the protocol that implements it. */
export function checkSpecification(checks: Checks): void {
  const { file, invariants, record, walkLength, directedRuns, weakenings, incident } = checks;
  let specification: Specification;
  beforeAll(() => {
    specification = new Specification(file);
  });
  let weakened: Specification | undefined;
  const weaken = (rule: string): Specification =>
    (weakened ??= new Specification(file, weakenings)).weaken(
      weakenings.findIndex(([one]) => one === rule),
    );
  const findRejectedName = (run: Run) => findRejection(specification, record(run)).at(-1)?.[0];
  const withInvariants = (trace: Step[], names: readonly string[]): Step[] => [
    ...trace,
    ...names.map((name) => [name] as const),
  ];

  describe(file, () => {
    it('passes the type check', () => {
      expect(specification.typecheck()).toEqual([]);
    });

    it('keeps its invariants in random walks and directed runs', () => {
      const perform = specification.start();
      let unseen = checks.witnesses;
      const walk: DirectedRun = (attempt) => {
        attempt('init');
        for (let count = 0; count < walkLength; count += 1) attempt('step');
      };
      const walks = Array.from({ length: checks.walks }, (_, index) => [`walk ${index}`, walk]);
      for (const [title, run] of [...Object.entries(directedRuns), ...walks]) {
        expect(findViolation(perform, invariants, run), title).toBeNull();
        unseen = unseen.filter((name) => !perform([name]));
      }
      expect(unseen).toEqual([]);
    });

    it.each(weakenings)('with %j replaced by %j violates %s', (rule, _, invariant, title) => {
      const violation = findViolation(weaken(rule).start(), [invariant], directedRuns[title]!);
      expect(violation?.violated).toEqual([invariant]);
    });

    it(`without the rule against ${incident.bug} accepts that bug, and violates ${incident.invariant}`, () => {
      const traces = record(incident).map((trace) => withInvariants(trace, [incident.invariant]));
      const rejection = findRejection(weaken(incident.rule), traces);
      expect(rejection.at(-1)).toEqual([incident.invariant]);
    });

    it('has a weakening for every invariant', () => {
      expect(new Set(weakenings.map(([, , name]) => name))).toEqual(new Set(invariants));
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
          (start) =>
            !steps.some((step) =>
              start.every((part, index) => isDeepStrictEqual(part, step[index])),
            ),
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

// Tells a failure that the service has recorded or undone from a write that stopped halfway. The
// first leaves something that no step of an undisturbed request does. What that is called never matters.

import { maskIdentifiers } from '../wire/index.ts';
import { mapValues } from '../../util/index.ts';
import type { Comparison } from './compare.ts';
import { ANY, listValues, toText } from './noise.ts';
import type { Outcome } from './trial-runner.ts';

/** The undisturbed trials. */
export interface Controls {
  /** The trial that sends nothing. */
  readonly omitted: Outcome;
  /** For each request, the trial that sends only that one. */
  readonly done: readonly Outcome[];
  readonly others: readonly Outcome[];
}

/** How often an outcome and each control have one label or one kind of effect. */
interface Counts {
  /** The read or the mock. */
  readonly place: string;
  readonly outcome: number;
  readonly omitted: number;
  /** The largest count of `done`. */
  readonly done: number;
  /** The largest count of any control. */
  readonly most: number;
}

const isNew = ({ outcome, omitted, done, most }: Counts): boolean =>
  outcome > most && done <= omitted;

/** Compares the labels and side effects of a disturbed trial with those of its controls. */
export class Traces {
  readonly #labels: readonly Counts[];
  readonly #effects: readonly Counts[];

  constructor(comparison: Comparison, outcome: Outcome, controls: Controls) {
    this.#labels = count(outcome, controls, (one) =>
      mapValues(comparison.clean(one, 'reads'), listLabels),
    );
    this.#effects = count(outcome, controls, (one) =>
      mapValues(comparison.clean(one, 'effects'), (effects) =>
        (effects as readonly { request?: string }[]).map(({ request = '', ...content }) =>
          [maskIdentifiers(request), ...listLabels(content)].join(' '),
        ),
      ),
    );
  }

  /** A mock has executed one of the request's own effects more often than in any control. */
  get hasRepeatedEffect(): boolean {
    return this.#effects.some(
      ({ outcome, omitted, done, most }) => outcome > most && done > omitted,
    );
  }

  /** A mock has executed one of the request's own effects, and nothing that could undo it. */
  get hasStandingEffect(): boolean {
    const told = this.#effects.filter(isNew).map(({ place }) => place);
    return this.#effects.some(
      ({ place, outcome, omitted, done }) =>
        outcome > omitted && done > omitted && !told.includes(place),
    );
  }

  /** A mock has executed something that the request otherwise does not ask for, such as a refund. */
  get hasNewEffect(): boolean {
    return this.#effects.some(isNew);
  }

  /** The reads that show a label which the request otherwise does not write, such as a status. */
  get labelledReads(): string[] {
    return this.#labels.filter(isNew).map(({ place }) => place);
  }
}

function count(
  outcome: Outcome,
  { omitted, done, others }: Controls,
  list: (one: Outcome) => Record<string, string[]>,
): Counts[] {
  const [own, before] = [list(outcome), list(omitted)];
  const [after, rest] = [done.map(list), others.map(list)];
  return Object.entries(own).flatMap(([place, items]) =>
    [...new Set(items)].map((item) => {
      const countIn = (places: typeof own): number =>
        places[place]?.filter((one) => one === item).length ?? 0;
      return {
        place,
        outcome: countIn(own),
        omitted: countIn(before),
        done: Math.max(...after.map(countIn)),
        most: Math.max(...[before, ...after, ...rest].map(countIn)),
      };
    }),
  );
}

/** A label is a boolean or a text without a digit. An amount or a serial number is new in any partial write. */
export function isLabel(json: string): boolean {
  return !/\d/.test(json) && json !== toText(null) && json !== toText(ANY);
}

function listLabels(value: unknown): string[] {
  return [...listValues(value)].flatMap(([field, values]) =>
    values.filter(isLabel).map((text) => `${field} ${text}`),
  );
}

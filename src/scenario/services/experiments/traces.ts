// Tells a failure that the service has recorded or undone from a write that stopped halfway. The
// first leaves something that no step of an undisturbed request does. What that is called never matters.

import { maskIdentifiers } from '../../../services/wire/index.ts';
import { hasErrorStatus } from '../resilience/service-state.ts';
import { getStepKey, mayWrite } from './call-relations.ts';
import type { Comparison } from './compare.ts';
import { ANY, listValues, toText } from './noise.ts';
import type { Recording } from './recording.ts';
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
    this.#labels = count(outcome, controls, (one) => listLabels(comparison.clean(one, 'reads')));
    this.#effects = count(outcome, controls, (one) =>
      Object.entries(comparison.clean(one, 'effects')).flatMap(([mock, effects]) =>
        (effects as readonly { request?: string }[]).map(({ request = '', ...content }) =>
          [mock, maskIdentifiers(request), ...listLabels(content)].join(' '),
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

  /** A mock has executed one of the request's own effects. */
  get hasOwnEffect(): boolean {
    return this.#effects.some(({ outcome, omitted, done }) => outcome > omitted && done > omitted);
  }

  /** A mock has executed something that the request otherwise does not ask for, such as a refund. */
  get hasNewEffect(): boolean {
    return this.#effects.some(isNew);
  }

  /** A read shows a label that the request otherwise does not write, such as a status. */
  get hasNewLabel(): boolean {
    return this.#labels.some(isNew);
  }
}

function count(
  outcome: Outcome,
  { omitted, done, others }: Controls,
  list: (one: Outcome) => string[],
): Counts[] {
  const [own, before] = [list(outcome), list(omitted)];
  const [after, rest] = [done.map(list), others.map(list)];
  return [...new Set(own)].map((item) => {
    const countIn = (items: readonly string[]): number =>
      items.filter((one) => one === item).length;
    return {
      outcome: countIn(own),
      omitted: countIn(before),
      done: Math.max(...after.map(countIn)),
      most: Math.max(...[before, ...after, ...rest].map(countIn)),
    };
  });
}

/** A label is a boolean or a text without a digit. An amount or a serial number is new in any partial write. */
function listLabels(value: unknown): string[] {
  return [...listValues(value)].flatMap(([field, values]) =>
    values
      .filter((text) => !/\d/.test(text) && text !== toText(null) && text !== toText(ANY))
      .map((text) => `${field} ${text}`),
  );
}

/**
 * Whether the user's code wrote at a line that no serial trial and no start reaches, as an error
 * handler does. Queue libraries do so in Redis for their own recovery.
 */
export function hasUnusualWrite(
  { startUpSteps }: Recording,
  outcome: Outcome,
  references: readonly Outcome[],
): boolean {
  const usual = new Set([
    ...startUpSteps,
    ...references.flatMap(({ calls }) => calls.map(getStepKey)),
  ]);
  return outcome.calls.some(
    (call) =>
      call.site !== null &&
      call.protocol !== 'redis' &&
      mayWrite(call) &&
      call.response !== null &&
      !hasErrorStatus(call) &&
      !usual.has(getStepKey(call)),
  );
}

// Compares the outcome of a disturbed trial with those of serial ones.

import type { Call } from '../../../sim/index.ts';
import { isRecord } from '../../../util/index.ts';
import type { Outcome, Reference } from './trial-runner.ts';
import { listValues, Noise, toText } from './noise.ts';
import type { Places, State } from './observe.ts';
import { mayWrite } from './plan-experiments.ts';
import type { Sample } from './recording.ts';

export type Part = keyof State | 'bodies';
/** The parts that a client or a mock can see after the requests. */
export const VISIBLE: readonly Part[] = ['reads', 'effects'];
/** The words with which services record that something did not happen. */
const UNDONE = /fail|cancel|declin|reject|expire|error|refund|revers|compensat|abort|void|releas/i;

export class Comparison {
  readonly #noise: Noise;

  constructor(samples: readonly Sample[], epochMs: number) {
    this.#noise = new Noise(samples.map(({ head, body }) => head + body).join(), epochMs);
  }

  /** Learns the noise from a serial trial and its control run. */
  learn(serial: Outcome, control: Outcome): void {
    const [ours, theirs] = [toParts(serial), toParts(control)];
    this.#noise.learn(ours, theirs);
    this.#noise.learnIds(ours, listCreatedIds(serial));
  }

  /** Returns the places of one part without their noise. */
  clean(outcome: Outcome, part: Part): Places {
    const places = Object.entries(toParts(outcome)[part]);
    return Object.fromEntries(
      places.map(([place, value]) => [place, this.#noise.remove(value, `/${part}/${place}`)]),
    );
  }

  /** Lists the places of these parts in which two outcomes differ. */
  listDifferences(
    one: Outcome,
    other: Outcome,
    parts: readonly Part[],
  ): (readonly [Part, string])[] {
    return parts.flatMap((part) => {
      const [ours, theirs] = [this.clean(one, part), this.clean(other, part)];
      // A table that could not be read says nothing, and neither does a request that was not sent.
      const places = Object.keys(ours).filter((place) => place in theirs);
      return places
        .filter((place) => toText(ours[place]) !== toText(theirs[place]))
        .map((place) => [part, place] as const);
    });
  }

  matches(one: Outcome, other: Outcome, parts: readonly Part[]): boolean {
    return this.listDifferences(one, other, parts).length === 0;
  }

  /**
   * Whether the service recorded or undid a failure on purpose, so that its outcome has no serial
   * counterpart: it shows a status such as `failed`, or calls a route such as `/refunds`.
   */
  showsCompensation(outcome: Outcome, references: readonly Reference[]): boolean {
    const listWords = (one: Outcome): string[] =>
      [...listValues(VISIBLE.map((part) => this.clean(one, part))).values()]
        .flat()
        .filter((text) => UNDONE.test(text));
    const count = (one: Outcome, word: string): number =>
      listWords(one).filter((other) => other === word).length;
    return listWords(outcome).some((word) =>
      references.every((one) => count(one, word) < count(outcome, word)),
    );
  }
}

/** Whether the user's code wrote at a line that no serial trial reached, as an error handler does. Queue libraries do so in Redis for their own recovery. */
export function hasUnusualWrite(outcome: Outcome, references: readonly Reference[]): boolean {
  const getSite = ({ site, pattern }: Call): string => `${site} ${pattern}`;
  const usual = new Set(references.flatMap(({ calls }) => calls.map(getSite)));
  return outcome.calls.some(
    (call) =>
      call.site !== null &&
      call.protocol !== 'redis' &&
      mayWrite(call) &&
      call.response?.isError === false &&
      !usual.has(getSite(call)),
  );
}

function toParts(outcome: Outcome): Readonly<State & { bodies: Places }> {
  const { reads, effects, stored, responses } = outcome;
  const names = responses.length === 1 ? ['response'] : ['first response', 'second response'];
  const bodies = responses.flatMap((one, index) =>
    one?.isSuccess === true ? [[names[index]!, one.body] as const] : [],
  );
  return { reads, effects, stored, bodies: Object.fromEntries(bodies) };
}

/** Lists the ids in the responses of the outcome, at the top level or inside one wrapper. */
function listCreatedIds({ responses }: Outcome): unknown[] {
  return responses
    .flatMap((response) =>
      isRecord(response?.body) ? [response.body, ...Object.values(response.body)] : [],
    )
    .flatMap((item) => (isRecord(item) ? (item['id'] ?? item['_id'] ?? []) : []));
}

// Compares the outcome of a disturbed trial with those of serial ones.

import { isRecord } from '../../../util/index.ts';
import type { Outcome } from './trial-runner.ts';
import { listLocations, omitLocations } from './locations.ts';
import { Noise, toText } from './noise.ts';
import type { Places, State } from './observe.ts';
import type { Sample } from './recording.ts';

export type Part = keyof State | 'bodies';
/** The parts that a client or a mock can see after the requests. */
export const VISIBLE: readonly Part[] = ['reads', 'effects', 'followUps'];

export class Comparison {
  readonly #noise: Noise;
  readonly #accepted: readonly string[];

  /** @param accepted The locations that the user has excluded, as {@link listLocations} names them. */
  constructor(samples: readonly Sample[], epochMs: number, accepted: readonly string[] = []) {
    this.#accepted = accepted;
    this.#noise = new Noise(samples.map(({ head, body }) => head + body).join(), epochMs);
  }

  /** Learns the noise from a serial trial and its control run. */
  learn(serial: Outcome, control: Outcome): void {
    const [ours, theirs] = [toParts(serial), toParts(control)];
    this.#noise.learn(ours, theirs);
    this.#noise.learnIds(ours, listCreatedIds(serial));
  }

  /** Returns the places of one part without their noise, and without what is accepted. */
  clean(outcome: Outcome, part: Part): Places {
    const places = Object.entries(toParts(outcome)[part]).map(
      ([place, value]) => [place, this.#noise.remove(value, `/${part}/${place}`)] as const,
    );
    return omitLocations(Object.fromEntries(places), this.#accepted);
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

  /** Names each field, key and mock of these parts in which two outcomes differ. */
  listLocations(one: Outcome, other: Outcome, parts: readonly Part[]): string[] {
    const locations = this.listDifferences(one, other, parts).flatMap(([part, place]) =>
      listLocations(place, this.clean(one, part)[place], this.clean(other, part)[place], part),
    );
    return [...new Set(locations)];
  }

  matches(one: Outcome, other: Outcome, parts: readonly Part[]): boolean {
    return this.listDifferences(one, other, parts).length === 0;
  }
}

function toParts(outcome: Outcome): Readonly<State & { bodies: Places }> {
  const { reads, effects, stored, followUps, responses } = outcome;
  const name = (index: number): string =>
    responses.length === 2
      ? `${index === 0 ? 'first' : 'second'} response`
      : `response${index === 0 ? '' : ` ${index + 1}`}`;
  const bodies = responses.flatMap((one, index) =>
    one?.isSuccess === true ? [[name(index), one.body] as const] : [],
  );
  return { reads, effects, stored, followUps, bodies: Object.fromEntries(bodies) };
}

/** Lists the ids in the responses of the outcome, at the top level or inside one wrapper. */
function listCreatedIds({ responses }: Outcome): unknown[] {
  return responses
    .flatMap((response) =>
      isRecord(response?.body) ? [response.body, ...Object.values(response.body)] : [],
    )
    .flatMap((item) => (isRecord(item) ? (item['id'] ?? item['_id'] ?? []) : []));
}

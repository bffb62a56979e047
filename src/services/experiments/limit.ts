// Brings a service to the point at which a request can succeed only once more.

import { canBeSent, listTokens, type Recording, type Sample } from './recording.ts';
import { withNewKey } from './request-text.ts';
import { readStoredData, writeStoredNumber, type StoredData } from './stores/stored-data.ts';
import { address, type Addressed, type Trial } from './trial.ts';

const MAX_REPETITIONS = 40;
/** The number of requests that a large stock is reduced to. */
const SHORTENED_STOCK = 3;
const GAP_US = 10_000;
export const TOO_MANY_REQUESTS = 429;

type Row = StoredData[string][number];

/** A stored number that each request reduces. */
interface Countdown {
  readonly place: string;
  readonly row: Row;
  readonly field: string;
  readonly step: number;
}

export interface Limit {
  /** The number of requests that succeed in a row. */
  readonly successCount: number;
  /** It is shortened after the first request, because using it up would take too long. */
  readonly countdown: Countdown | null;
}

/** Returns the requests to repeat, by their index: the later ones of the route with the same target, in turn. */
export function createRepetitions(
  { samples }: Recording,
  first: Sample,
): (index: number) => Addressed {
  const getTarget = (one: Sample): string =>
    listTokens(one)
      .filter((token) => token.includes('/'))
      .join();
  const alike = samples.filter(
    (one) =>
      one.route === first.route &&
      one.nth >= first.nth &&
      canBeSent(one, first) &&
      getTarget(one) === getTarget(first),
  );
  // Requests for different products would not compete for the last one.
  // @guess Chooses the requests that compete.
  const getItems = (one: Sample): string =>
    listTokens(one)
      .filter((token) => !/user|customer|buyer/i.test(token))
      .join();
  const rivals = alike.filter((one) => getItems(one) === getItems(first));
  return (index) => {
    const rival = address(rivals[index % rivals.length]!, first.call.to);
    return index < rivals.length ? rival : { ...rival, bytes: withNewKey(rival.bytes, index) };
  };
}

/** Returns null if the request is never refused. */
export function findLimit(trial: Trial, getRequest: (index: number) => Addressed): Limit | null {
  const before = readStoredData(trial.world);
  let countdown: Countdown | null = null;
  for (let index = 0; index < MAX_REPETITIONS; index += 1) {
    const { isSuccess, isDoubtful, status } = trial.send(getRequest(index));
    if (!isSuccess || (isDoubtful === true && index > 0))
      return index === 0 || status === TOO_MANY_REQUESTS || (status ?? 500) >= 500
        ? null
        : { successCount: index, countdown };
    trial.wait(GAP_US);
    if (index === 0) countdown = shorten(trial, findCountdown(before, readStoredData(trial.world)));
  }
  return null;
}

/** Sends all requests that succeed but one. Returns the index of that one. */
export function approachLimit(
  trial: Trial,
  getRequest: (index: number) => Addressed,
  { successCount, countdown }: Limit,
): number {
  for (let index = 0; index < successCount - 1; index += 1) {
    trial.send(getRequest(index));
    trial.wait(GAP_US);
    if (index === 0) shorten(trial, countdown);
  }
  return successCount - 1;
}

function shorten({ world }: Trial, countdown: Countdown | null): Countdown | null {
  if (countdown === null) return null;
  const { place, row, field, step } = countdown;
  return writeStoredNumber(world, place, row, field, SHORTENED_STOCK * step) ? countdown : null;
}

function findCountdown(before: StoredData, after: StoredData): Countdown | null {
  const getId = (row: Row): unknown =>
    row['id'] ?? row['_id'] ?? row['key'] ?? Object.values(row)[0];
  for (const [place, rows] of Object.entries(after)) {
    const oldRows = new Map(before[place]?.map((row) => [getId(row), row]));
    for (const row of rows)
      for (const [field, value] of Object.entries(row)) {
        const step = Number(oldRows.get(getId(row))?.[field]) - Number(value);
        if (typeof value === 'number' && step > 0 && value > SHORTENED_STOCK * step)
          return { place, row, field, step };
      }
  }
  return null;
}

// Chooses the steps of a lesson among the events of its runs.

import { RANK, type Candidate } from './candidates.ts';

/** A sentence, and the indexes of the runs of which it is true. */
export interface Line {
  readonly runs: readonly number[];
  readonly text: string;
  readonly isViolation?: boolean;
}

export interface Step {
  readonly timeUs: number;
  /** A key event has at most one line for each run. */
  readonly lines: readonly Line[];
}

interface RunEvent extends Candidate {
  readonly runs: number[];
}

/** The conclusion is the tenth step. */
const MAX_KEY_EVENTS = 9;
/** An event of each rank is added only to a lesson with fewer steps than this. */
const MAX_STEPS_BY_RANK = [MAX_KEY_EVENTS, MAX_KEY_EVENTS, MAX_KEY_EVENTS, 7, 3];

/** @param names The names of the nodes. Sentences that differ only in names and numbers are alike. */
export function chooseSteps(
  byRun: readonly (readonly Candidate[])[],
  names: readonly string[],
): Step[] {
  const events = sortByImportance(mergeEqual(byRun), new Set(names));
  const groups: RunEvent[][] = [];
  for (const event of events) {
    const partner = groups.find((group) =>
      group.every(
        ({ timeUs, runs }) =>
          timeUs === event.timeUs && !runs.some((run) => event.runs.includes(run)),
      ),
    );
    if (partner !== undefined) partner.push(event);
    else if (groups.length < MAX_STEPS_BY_RANK[event.rank]!) groups.push([event]);
  }
  const getOrder = ({ runs, text, timeUs }: RunEvent): number =>
    byRun[runs[0]!]!.findIndex((other) => other.text === text && other.timeUs === timeUs);
  return groups
    .sort(([a], [b]) => a!.timeUs - b!.timeUs || a!.row - b!.row || getOrder(a!) - getOrder(b!))
    .map((group) => ({
      timeUs: group[0]!.timeUs,
      lines: group.toSorted((a, b) => a.runs[0]! - b.runs[0]!),
    }));
}

function mergeEqual(byRun: readonly (readonly Candidate[])[]): RunEvent[] {
  const merged = new Map<string, RunEvent>();
  for (const [run, candidates] of byRun.entries())
    for (const candidate of candidates) {
      const key = `${candidate.timeUs} ${candidate.text}`;
      const known = merged.get(key) ?? { ...candidate, runs: [] };
      merged.set(key, {
        ...known,
        rank: Math.min(known.rank, candidate.rank),
        runs: [...new Set([...known.runs, run])],
      });
    }
  return [...merged.values()];
}

/** Each repetition of a sentence matters less, and the runs take turns within a rank. */
function sortByImportance(events: readonly RunEvent[], names: ReadonlySet<string>): RunEvent[] {
  const counts = new Map<string, number>();
  const count = (key: string): number => counts.set(key, (counts.get(key) ?? -1) + 1).get(key)!;
  return events
    .toSorted((a, b) => a.rank - b.rank || a.timeUs - b.timeUs)
    .map((event) => {
      const shape = event.text
        .replaceAll(/\w+/g, (word) => (names.has(word) || /\d/.test(word) ? '' : word))
        .replaceAll(/[ ,]/g, '');
      const repeats = count(`${event.runs.join()} ${shape}`);
      const weight = event.rank + (event.rank < RANK.required ? 0 : 0.4 * repeats);
      return { event, weight, turn: count(`${event.runs.join()} ${weight}`) };
    })
    .sort((a, b) => a.weight - b.weight || a.turn - b.turn)
    .map(({ event }) => event);
}

// Chooses the steps of a lesson among the events of its runs.

import { groupBy } from '../../../../util/index.ts';
import { RANK, type Candidate } from './candidates.ts';
import type { RunModel } from '../../model/run-model.ts';
import { findCursorAfter, findCursorAt, type Cursor } from '../../model/cursor.ts';

/** A sentence, and the indexes of the runs of which it is true. */
export interface Line {
  readonly runs: readonly number[];
  readonly text: string;
  /** The nodes that it is about. */
  readonly nodes?: readonly number[];
  readonly isViolation?: boolean;
  readonly isReason?: boolean;
}

export interface Step {
  readonly timeUs: number;
  /** The position in each run: after its own event, if the step has one for it. */
  readonly cursors: readonly Cursor[];
  /** A key event has at most one line for each run. */
  readonly lines: readonly Line[];
}

interface RunEvent extends Candidate {
  readonly runs: number[];
  /** Its row in each of those runs. */
  readonly rows: Readonly<Record<number, number>>;
  /** Orders the events of one row. */
  readonly order: number;
}

/** The conclusion is the tenth step. */
const MAX_KEY_EVENTS = 9;
/** An event of each rank is added only to a lesson with fewer steps than this. */
const MAX_STEPS_BY_RANK = [MAX_KEY_EVENTS, MAX_KEY_EVENTS, MAX_KEY_EVENTS, 8, 4];

/** Events of compared runs can share a step if they are this close, as a share of the lesson's time. */
const MAX_GAP_SHARE = 0.01;
/** Only this many of the most important events are considered. */
const MAX_EVENTS = 200;

export function chooseSteps(
  models: readonly RunModel[],
  byRun: readonly (readonly Candidate[])[],
): Step[] {
  const events = sortByImportance(mergeEqual(byRun)).slice(0, MAX_EVENTS);
  const maxGapUs = MAX_GAP_SHARE * Math.max(0, ...events.map(({ timeUs }) => timeUs));
  const chosen: RunEvent[] = [];
  let groups: RunEvent[][] = [];
  for (const event of events) {
    if (event.rank === RANK.filler && groups.length >= MAX_STEPS_BY_RANK[RANK.filler]!) continue;
    const extended = pairUp([...chosen, event], maxGapUs);
    if (extended.length > Math.max(groups.length, MAX_STEPS_BY_RANK[event.rank]!)) continue;
    chosen.push(event);
    groups = extended;
  }
  const cursors = models.map((model, run) => placeCursors(model, run, groups));
  return groups.map((group, index) => ({
    timeUs: group.at(-1)!.timeUs,
    cursors: cursors.map((own) => own[index]!),
    lines: mergeLines(group),
  }));
}

/** At the step of another run, a run follows the time, but stays between its own steps. */
function placeCursors(model: RunModel, run: number, groups: readonly RunEvent[][]): Cursor[] {
  const own = groups.map((group) => group.find(({ runs }) => runs.includes(run)));
  let row = 0;
  return groups.map((group, index) => {
    const { timeUs } = own[index] ?? group.at(-1)!;
    const next = own.slice(index).find((event) => event !== undefined);
    const reached =
      own[index] === undefined
        ? findCursorAt(model, timeUs - Number(timeUs > 0 && next?.timeUs === timeUs))
        : findCursorAfter(model, { timeUs, row: own[index].rows[run] });
    row = Math.max(row, reached.row);
    return { timeUs, row };
  });
}

/** Joins equal sentences of different runs. */
export function mergeLines(lines: readonly Line[]): Line[] {
  return [
    ...groupBy(
      lines.toSorted((a, b) => a.runs[0]! - b.runs[0]!),
      ({ text }) => text,
    ).values(),
  ].map((same) => ({ ...same[0]!, runs: same.flatMap(({ runs }) => runs) }));
}

/** Puts events in order, and groups the neighbours that are counterparts in different runs. */
function pairUp(events: readonly RunEvent[], maxGapUs: number): RunEvent[][] {
  const groups: RunEvent[][] = [];
  for (const event of events.toSorted(
    (a, b) =>
      a.timeUs - b.timeUs ||
      Number(a.isViolation === true) - Number(b.isViolation === true) ||
      a.row - b.row ||
      a.order - b.order,
  )) {
    const isCounterpart = ({ runs, timeUs, kind, rank }: RunEvent): boolean =>
      !runs.some((run) => event.runs.includes(run)) &&
      event.timeUs - timeUs <= (kind === event.kind || rank === event.rank ? maxGapUs : 0);
    if (groups.at(-1)?.every(isCounterpart) === true) groups.at(-1)!.push(event);
    else groups.push([event]);
  }
  return groups;
}

function mergeEqual(byRun: readonly (readonly Candidate[])[]): RunEvent[] {
  const merged = new Map<string, RunEvent>();
  for (const [run, candidates] of byRun.entries())
    for (const candidate of candidates) {
      const key = `${candidate.timeUs} ${candidate.text}`;
      const known = merged.get(key) ?? { ...candidate, order: merged.size, runs: [], rows: {} };
      merged.set(key, {
        ...known,
        rank: Math.min(known.rank, candidate.rank),
        runs: [...new Set([...known.runs, run])],
        rows: { [run]: candidate.row, ...known.rows },
      });
    }
  return [...merged.values()];
}

/** Each repetition of a kind of event matters less, and the runs take turns within a rank. */
function sortByImportance(events: readonly RunEvent[]): RunEvent[] {
  const counts = new Map<string, number>();
  const count = (key: string): number => counts.set(key, (counts.get(key) ?? -1) + 1).get(key)!;
  return events
    .toSorted((a, b) => a.rank - b.rank || a.timeUs - b.timeUs)
    .map((event) => {
      const repeats = count(`${event.runs.join()} ${event.kind}`);
      const weight = event.rank + (event.rank < RANK.required ? 0 : 0.4 * repeats);
      return { event, weight, turn: count(`${event.runs.join()} ${weight}`) };
    })
    .sort((a, b) => a.weight - b.weight || a.turn - b.turn)
    .map(({ event }) => event);
}

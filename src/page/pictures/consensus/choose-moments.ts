import { getFaultDefinition } from '../../../sim/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { listProvenFaults } from '../../model/stated-cause.ts';
import type { LogHistory } from './log-history.ts';
import type { Moment, MomentKind } from './moment.ts';
import { getEntryTerm } from './replicas.ts';

/** How much each kind of moment says about a run, before the bonuses below. */
const WEIGHTS: Readonly<Record<MomentKind, number>> = {
  loss: 90,
  discard: 70,
  'old-commit': 65,
  'split-vote': 65,
  repair: 62,
  elected: 60,
  'leader-crash': 50,
  partition: 48,
  'not-elected': 45,
  role: 45,
  'key-event': 40,
  crash: 36,
  commit: 30,
  fault: 22,
  'step-down': 20,
  append: 20,
  campaign: 15,
  start: 10,
  end: 10,
};
const REQUIRED = 1_000;
const RELATED_BONUS = 45;
/** The bonus for the moment next to the most important one. It falls with the distance. */
const NEARBY_BONUS = 40;
/** The moments next to a chosen one show almost the same logs. */
const NEIGHBOR_FACTOR = 0.85;
/** A scripted run has many proven causes, so they no longer single out a moment. */
const MAX_RELATED_FAULTS = 3;

interface Candidate {
  readonly moment: Moment;
  weight: number;
}

/** Returns the moments that explain a run best, in time order and at most one for each event. */
export function chooseMoments(model: RunModel, history: LogHistory, count: number): Moment[] {
  const candidates = listCandidates(model, history);
  const chosen: Moment[] = [];
  while (chosen.length < count && candidates.length > 0) {
    const best = candidates.reduce((a, b) => (b.weight > a.weight ? b : a));
    const position = candidates.indexOf(best);
    for (const neighbor of [candidates[position - 1], candidates[position + 1]])
      if (neighbor !== undefined) neighbor.weight *= NEIGHBOR_FACTOR;
    candidates.splice(position, 1);
    chosen.push(best.moment);
    for (const other of candidates) other.weight *= getRepeatFactor(other.moment, best.moment);
  }
  return chosen.sort((a, b) => a.row - b.row);
}

/** Returns the last row of the event with the violation, or -1. */
export function findViolationEnd({ data, lastRowOfEvent }: RunModel): number {
  const { properties, told: primary, violationRow } = data.head;
  return properties[primary]?.verdict === 'violated' ? (lastRowOfEvent[violationRow] ?? -1) : -1;
}

/** A chosen moment lowers the weight of similar ones, for variety. */
function getRepeatFactor(a: Moment, b: Moment): number {
  if (a.kind !== b.kind) return 1;
  return a.index !== undefined && a.index === b.index ? 0.5 : 0.8;
}

function listCandidates(model: RunModel, history: LogHistory): Candidate[] {
  const { loss } = history;
  const violationRow = findViolationEnd(model);
  const moments = listMoments(model, history);
  const center =
    moments.findLast(({ row }) => row <= violationRow) ??
    moments.reduce((a, b) => (WEIGHTS[b.kind] >= WEIGHTS[a.kind] ? b : a));
  const centerPosition = moments.indexOf(center);
  const relatedRows = findRelatedRows(model);
  const [entryTerm, rivalTerm] =
    loss === null
      ? (center.rivalTerms ?? [])
      : [loss.commit.entry, loss.rival ?? ''].map(getEntryTerm);
  return moments.map((moment, position) => {
    const { kind, row, term = -1 } = moment;
    if (row === violationRow) return { moment, weight: 4 * REQUIRED };
    const isRequired =
      row === loss?.commit.row ||
      row === loss?.row ||
      (kind === 'end' && violationRow < 0) ||
      (kind === 'start' && history.startsDiverged);
    // One leader fails to replicate an entry, and another one replaces it.
    const isRelated =
      relatedRows.has(row) ||
      (kind === 'leader-crash' && term === entryTerm) ||
      (kind === 'elected' && (term === rivalTerm || term === loss?.commit.term));
    const weight =
      WEIGHTS[kind] +
      (isRequired ? REQUIRED : 0) +
      (isRelated && kind !== 'key-event' ? RELATED_BONUS : 0) +
      NEARBY_BONUS / (1 + Math.abs(position - centerPosition) / 8);
    // Later moments do not explain a violation.
    return { moment, weight: violationRow >= 0 && row > violationRow ? weight / 4 : weight };
  });
}

/** Returns the best moment of each event, in time order. */
function listMoments(model: RunModel, history: LogHistory): Moment[] {
  const { loss } = history;
  const byRow = new Map<number, Moment>();
  for (const moment of [
    ...history.moments,
    ...(loss === null ? [] : [history.describeCommit(loss.commit)]),
    ...listFaultMoments(model),
  ]) {
    const other = byRow.get(moment.row);
    if (other === undefined || WEIGHTS[moment.kind] > WEIGHTS[other.kind])
      byRow.set(moment.row, moment);
  }
  for (const { row: first, text } of model.data.head.moments ?? []) {
    const row = model.lastRowOfEvent[first] ?? -1;
    if (!byRow.has(row)) byRow.set(row, { kind: 'key-event', row, caption: text });
  }
  // Before the start, some servers have no state to show.
  const startRow = history.moments[0]!.row;
  return [...byRow.values()].filter(({ row }) => row >= startRow).sort((a, b) => a.row - b.row);
}

/** Returns the events that the scenario requires, and the proven causes of its violation. */
function findRelatedRows({ data: { head }, lastRowOfEvent }: RunModel): Set<number | undefined> {
  const proven = listProvenFaults(head);
  const rows = [
    ...(proven.length > MAX_RELATED_FAULTS ? [] : proven).map(({ startRow }) => startRow),
    ...(head.moments ?? []).map(({ row }) => row),
  ];
  return new Set(rows.map((row) => lastRowOfEvent[row]));
}

/** Crashes and fired timers are left out, because their effects are moments already. */
function listFaultMoments({ data, lastRowOfEvent }: RunModel): Moment[] {
  return data.head.faults
    .filter(({ startRow, effect }) => startRow >= 0 && effect > 0)
    .filter(({ kind }) => kind !== 'fire-timer' && getFaultDefinition(kind).takesDown !== true)
    .map(({ startRow, action, sides }) => ({
      kind: sides.length > 0 ? 'partition' : 'fault',
      row: lastRowOfEvent[startRow]!,
      caption: action,
    }));
}

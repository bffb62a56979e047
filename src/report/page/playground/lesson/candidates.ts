// The events of one run at which a lesson could stop.

import { Kind } from '../../../../sim/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';
import { isReaderFault } from '../actions.ts';
import type { PictureEvent } from '../pictures/live-picture.ts';
import {
  describeFaultEnd,
  describeFaultStart,
  describeMoment,
  describeOperation,
} from './describe-event.ts';
import { listQuotedMoments } from './topics.ts';
import { isConsistency, listViolations, type Violation } from './violations.ts';

/** Lower ranks become steps first. */
export const RANK = { decisive: 0, essential: 1, required: 2, helpful: 3, filler: 4 } as const;

export interface Candidate {
  readonly timeUs: number;
  /** Orders the events of one instant. */
  readonly row: number;
  readonly text: string;
  readonly rank: number;
  readonly isViolation?: boolean;
}

/** With more faults or operations than this, none of them is the story by itself. */
export const MAX_TELLING_FAULTS = 4;
const MAX_TELLING_OPERATIONS = 8;
const MAX_FILLERS = 40;

/** @param isAvoided Whether a compared run does not have this violation. */
export function listCandidates(
  model: RunModel,
  events: readonly PictureEvent[],
  quotes: readonly string[],
  isAvoided: (violation: Violation) => boolean,
): Candidate[] {
  const violations = listViolations(model);
  const shown = new Set([
    violations[0],
    violations.find(({ property }) => quotes.some((quote) => property.sentence.includes(quote))) ??
      violations.find(isAvoided),
  ]);
  const { moments = [] } = model.data.head;
  const quoted = listQuotedMoments(model, quotes);
  const required = moments.map((moment) => ({
    timeUs: moment.timeUs,
    row: moment.row,
    text: describeMoment(moment),
    rank: quoted.includes(moment) ? RANK.decisive : RANK.required,
  }));
  // A required event already describes its instant, in the words that the index quotes.
  const isRequired = (row: number): boolean =>
    required.some((moment) => moment.row === model.findEventStart(row));
  const offered = events
    .filter(({ row }) => row === undefined || !isRequired(row))
    .map(({ timeUs, text, row = model.count, isEssential }) => ({
      timeUs,
      text,
      row,
      rank: isEssential === true ? RANK.essential : RANK.helpful,
    }));
  const isEssential = ({ row }: Candidate): boolean =>
    events.some(
      (event) =>
        event.isEssential === true &&
        event.row !== undefined &&
        model.findEventStart(event.row) === row,
    );
  const plain = [
    ...listFaults(model),
    ...listOperations(model, violations[0]),
    ...listMarks(model),
  ].map((candidate) => ({
    ...candidate,
    text: offered.find(({ row }) => row === candidate.row)?.text ?? candidate.text,
  }));
  return [
    ...violations
      .filter((violation) => shown.has(violation))
      .map(({ timeUs, property }) => ({
        timeUs,
        row: model.count + 1,
        text: translate(property.sentence),
        rank: RANK.decisive,
        isViolation: true,
      })),
    ...required.map((moment) =>
      isEssential(moment) ? { ...moment, rank: Math.min(moment.rank, RANK.essential) } : moment,
    ),
    ...offered,
    ...plain.filter(({ row, rank }) => rank < RANK.filler || !isRequired(row)),
  ];
}

function listFaults(model: RunModel): Candidate[] {
  // A timer that the scenario fires is shown by what it sets off.
  const faults = model.data.head.faults.filter(
    ({ startUs, kind, effect }) => startUs !== null && kind !== 'fire-timer' && effect > 0,
  );
  const { healUs } = model.data.head;
  const areMany = faults.length > MAX_TELLING_FAULTS;
  const events = faults.flatMap((fault): Candidate[] => {
    const isVisible = describeFaultEnd(model, fault) !== null;
    const rank = areMany ? (isVisible ? RANK.required : RANK.filler) : RANK.essential;
    const { startUs, endUs, startRow, endRow } = fault;
    const start = {
      timeUs: startUs!,
      row: startRow,
      text: describeFaultStart(model, fault),
      rank: isReaderFault(fault) ? RANK.essential : rank,
    };
    const text = describeFaultEnd(model, fault);
    if (text === null || endUs === null || endUs === healUs) return [start];
    return [start, { timeUs: endUs, row: endRow, text, rank: rank + 1 }];
  });
  if (!areMany || healUs === null || model.data.head.moments?.length !== 0) return events;
  return [
    ...events,
    {
      timeUs: healUs,
      row: model.count,
      text: t('All faults end, and the system recovers if it can'),
      rank: RANK.required,
    },
  ];
}

function listOperations(model: RunModel, violation: Violation | undefined): Candidate[] {
  const { operations, healUs, isUnderLoad } = model.data.head;
  const witnesses =
    violation !== undefined && isConsistency(violation.name) ? violation.property.operations : [];
  // After the fault phase, the simulator sends reads of its own.
  const sent = operations.filter(({ invokeUs }) => invokeUs! < (healUs ?? Infinity));
  const rank = sent.length > MAX_TELLING_OPERATIONS ? RANK.filler : RANK.helpful;
  return [
    ...witnesses.map((index) => operations[index]!),
    ...(isUnderLoad ? [] : sent.slice(0, MAX_FILLERS)),
  ]
    .filter(({ completeRow, node }) => completeRow >= 0 && node >= 0)
    .map((operation) => ({
      timeUs: model.timeUs(operation.completeRow),
      row: operation.completeRow,
      text: describeOperation(model, operation),
      rank: witnesses.includes(operation.index) ? rank - 1 : rank,
    }));
}

function listMarks(model: RunModel): Candidate[] {
  const {
    rows: { kind },
    head: { healUs },
  } = model.data;
  return [...kind.keys()]
    .filter((row) => kind[row] === Kind.MARK && model.timeUs(row) < (healUs ?? Infinity))
    .slice(0, MAX_FILLERS)
    .map((row) => ({
      timeUs: model.timeUs(row),
      row,
      text: translate(model.describe(row)),
      rank: RANK.filler,
    }));
}

// The events of one run at which a lesson could stop.

import { parseDurationUs } from '../../../../scenario/index.ts';
import { Kind } from '../../../../sim/index.ts';
import { groupBy } from '../../../../util/index.ts';
import { formatDuration } from '../../../text/format.ts';
import type { RunModel } from '../../model/run-model.ts';
import { getResult } from '../../pictures/history/operations.ts';
import { t, translate } from '../../texts/translate.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import { isReaderFault } from '../reader-faults.ts';
import type { PictureEvent } from '../../pictures/live-picture.ts';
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
const MAX_EXAMPLE_FAULTS = 3;
const MAX_FILLERS = 40;

/** @param isAvoided Whether a compared run does not have this violation. */
export function listCandidates(
  model: RunModel,
  events: readonly PictureEvent[],
  quotes: readonly string[],
  isAvoided: (violation: Violation) => boolean,
): Candidate[] {
  const violations = listViolations(model);
  const telling =
    violations.find(({ property }) => quotes.some((quote) => property.sentence.includes(quote))) ??
    violations.find(isAvoided);
  const shown = violations
    .filter((violation, index) => index === 0 || violation === telling)
    .map(({ timeUs, property }) => ({
      timeUs,
      row: model.count + 1,
      text: translate(property.sentence),
      rank: RANK.decisive,
      isViolation: true,
    }));
  const required = listRequired(model, events, quotes);
  // A violation or a required event already describes its instant, in the words of the index.
  const isNew = ({ timeUs, row }: Candidate): boolean =>
    shown.every((violation) => violation.timeUs !== timeUs) &&
    required.every((moment) => moment.row !== model.findEventStart(row));
  const offered = events.map(({ timeUs, text, row = model.count, isEssential }) => ({
    // A summary of the fault phase is shown with the faults that it describes.
    timeUs: timeUs - Number(timeUs === model.data.head.healUs && row === model.count),
    text,
    row,
    rank: isEssential === true ? RANK.essential : RANK.helpful,
  }));
  const reword = (candidate: Candidate): Candidate => ({
    ...candidate,
    text: events.find(({ row }) => row === candidate.row)?.text ?? candidate.text,
  });
  const plain = [...listOperations(model, violations[0]), ...listMarks(model)].map(reword);
  const story = [...shown, ...required, ...[...offered, ...plain].filter(isNew)];
  const lastUs = Math.max(
    0,
    ...story.filter(({ rank }) => rank < RANK.filler).map(({ timeUs }) => timeUs),
  );
  return [...story, ...listFaults(model, lastUs).map(reword)];
}

/** Lists the results of the requests that the reader has sent. */
export function listReaderResults({
  document: { script = [] },
  run: { model },
}: OpenScenario): PictureEvent[] {
  return script.flatMap(({ id = '', at, client, do: name }) => {
    if (!/^request-\d+$/.test(id) || at === undefined) return [];
    const operation = model.data.head.operations.find(
      ({ node, f, invokeUs }) =>
        model.names[node] === client && f === name && invokeUs! >= parseDurationUs(at),
    );
    if (operation === undefined || operation.completeRow < 0) return [];
    const row = operation.completeRow;
    return {
      kind: `result:${getResult(operation)}`,
      timeUs: model.timeUs(row),
      row,
      text: describeOperation(model, operation),
      isEssential: true,
    };
  });
}

function listRequired(
  model: RunModel,
  events: readonly PictureEvent[],
  quotes: readonly string[],
): Candidate[] {
  const quoted = listQuotedMoments(model, quotes);
  const essentialRows = events.flatMap(({ isEssential, row }) =>
    isEssential === true && row !== undefined ? model.findEventStart(row) : [],
  );
  return (model.data.head.moments ?? []).map((moment) => {
    const rank = essentialRows.includes(moment.row) ? RANK.essential : RANK.required;
    return {
      ...moment,
      text: describeMoment(moment),
      rank: quoted.includes(moment) ? RANK.decisive : rank,
    };
  });
}

/** @param lastUs The end of the story. A fault that ends later explains nothing. */
function listFaults(model: RunModel, lastUs: number): Candidate[] {
  const { healUs, faults: all, moments = [] } = model.data.head;
  // A timer that the scenario fires is shown by what it sets off.
  const faults = all.filter(
    (fault) =>
      fault.startUs !== null &&
      (isReaderFault(fault) || (fault.kind !== 'fire-timer' && fault.effect > 0)),
  );
  const areMany = faults.length > MAX_TELLING_FAULTS;
  const examples = faults
    .filter((fault) => describeFaultEnd(model, fault) !== null)
    .slice(0, MAX_EXAMPLE_FAULTS);
  const events = faults.flatMap((fault): Candidate[] => {
    const { startUs, endUs, startRow, endRow } = fault;
    const amongMany = examples.includes(fault) ? RANK.required : RANK.filler;
    const rank = areMany && !isReaderFault(fault) ? amongMany : RANK.essential;
    const start = { timeUs: startUs!, row: startRow, text: describeFaultStart(model, fault), rank };
    const text = describeFaultEnd(model, fault);
    if (text === null || endUs === null || endUs === healUs || endUs > lastUs) return [start];
    return [
      start,
      { timeUs: endUs, row: endRow, text, rank: areMany ? RANK.filler : RANK.required },
    ];
  });
  if (!areMany || healUs === null || moments.length > 0) return events;
  // The recovery would lead away from an earlier violation.
  if (listViolations(model, healUs).length > 0) return events;
  const text = t('All faults end, and the system recovers if it can');
  return [
    ...events,
    { timeUs: healUs, row: model.count, text, rank: RANK.required },
    ...listRecovery(model, healUs),
  ];
}

/** Returns the moment at which every client has been served again, if there is one. */
function listRecovery(model: RunModel, healUs: number): Candidate[] {
  const served = [...groupBy(model.data.head.operations, ({ node }) => node).values()].map(
    (operations) =>
      operations.find(({ status, completeUs }) => status === 'ok' && completeUs! >= healUs)
        ?.completeUs ?? Infinity,
  );
  const timeUs = Math.max(...served);
  if (!Number.isFinite(timeUs)) return [];
  const text = t('{duration} after the faults, every client has had a result again', {
    duration: formatDuration(timeUs - healUs),
  });
  return [{ timeUs, row: model.count, text, rank: RANK.required }];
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

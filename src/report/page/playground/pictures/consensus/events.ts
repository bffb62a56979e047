import { formatRequest } from '../../../../../history/index.ts';
import { explainRefusal } from '../../../model/vote-label.ts';
import { chooseMoments } from '../../../opening/logs/choose-moments.ts';
import type { Moment, MomentKind } from '../../../opening/logs/moment.ts';
import { findStaleRead } from '../../../opening/logs/stale-read.ts';
import { t, translate } from '../../../texts/translate.ts';
import type { PictureEvent } from '../live-picture.ts';
import { formatResult } from './client-row.ts';
import type { Cluster } from './cluster.ts';

const MAX_MOMENTS = 8;
/** In a run with more operations or refusals, a single one says little. */
const MAX_SCRIPTED = 6;
/** The lesson has its own steps for these. */
const SKIPPED: readonly MomentKind[] = [
  'start',
  'key-event',
  'fault',
  'partition',
  'crash',
  'leader-crash',
];

/** Returns the elections, commits, refusals and results that tell the story of a run. */
export function listEvents(cluster: Cluster): PictureEvent[] {
  const { model } = cluster;
  const requiredUs = new Set(model.data.head.moments?.map(({ timeUs }) => timeUs));
  return [...listLogEvents(cluster), ...listRefusalEvents(cluster), ...listResults(cluster)]
    .filter(({ timeUs }) => !requiredUs.has(timeUs))
    .sort((a, b) => a.timeUs - b.timeUs);
}

function listLogEvents({ model, history }: Cluster): PictureEvent[] {
  const read = findStaleRead(model, history);
  const moments = chooseMoments(model, history, MAX_MOMENTS).filter(
    ({ kind }) => !SKIPPED.includes(kind),
  );
  const decisive = read === null ? [] : [history.describeCommit(read.missed), read.moment];
  const isEssential = (moment: Moment): boolean =>
    decisive.includes(moment) ||
    moment.row === history.loss?.commit.row ||
    moment.row === history.loss?.row;
  return [
    ...moments.filter(({ row }) => decisive.every((other) => other.row !== row)),
    ...decisive,
  ].map((moment) => ({
    timeUs: model.timeUs(moment.row),
    text: translate(moment.caption),
    ...(moment.kind !== 'end' && { row: model.findEventStart(moment.row) }),
    isEssential: isEssential(moment),
  }));
}

function listRefusalEvents({ model, refusals }: Cluster): PictureEvent[] {
  if (refusals.length > MAX_SCRIPTED) return [];
  return refusals.slice(0, 1).flatMap(({ row, voter, candidate }) => {
    const reason = explainRefusal(model, row);
    if (reason === null) return [];
    const text = t('{candidate} does not get the vote of {voter}: {reason}', {
      candidate: model.names[candidate]!,
      voter: model.names[voter]!,
      reason,
    });
    return [{ row, timeUs: model.timeUs(row), text }];
  });
}

function listResults({ model }: Cluster): PictureEvent[] {
  const { operations, culprit } = model.data.head;
  if (operations.length > MAX_SCRIPTED) return [];
  return operations
    .filter(({ completeRow, index }) => completeRow >= 0 && index !== culprit)
    .map((operation) => ({
      row: operation.completeRow,
      timeUs: model.timeUs(operation.completeRow),
      text: t('The result of "{request}" for {client}: {result}', {
        client: model.names[operation.node]!,
        request: formatRequest(operation),
        result: formatResult(operation),
      }),
    }));
}

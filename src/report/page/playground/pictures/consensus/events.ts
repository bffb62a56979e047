import { explainRefusal } from '../../../model/vote-label.ts';
import { chooseMoments, findViolationEnd } from '../../../opening/logs/choose-moments.ts';
import type { Moment, MomentKind } from '../../../opening/logs/moment.ts';
import { findStaleRead } from '../../../opening/logs/stale-read.ts';
import { t, translate } from '../../../texts/translate.ts';
import type { PictureEvent } from '../live-picture.ts';
import type { Cluster } from './cluster.ts';

const MAX_MOMENTS = 8;
/** In a run with more refusals, a single one says little. */
const MAX_REFUSALS = 6;
/** The lesson has its own steps for these. */
const SKIPPED: readonly MomentKind[] = [
  'start',
  'key-event',
  'fault',
  'partition',
  'crash',
  'leader-crash',
];

/** Returns the elections, commits and refusals that tell the story of a run. */
export function listEvents(cluster: Cluster): PictureEvent[] {
  const { model } = cluster;
  const requiredUs = new Set(model.data.head.moments?.map(({ timeUs }) => timeUs));
  return [...listLogEvents(cluster), ...listRefusalEvents(cluster)]
    .filter(({ timeUs }) => !requiredUs.has(timeUs))
    .sort((a, b) => a.timeUs - b.timeUs);
}

function listLogEvents({ model, history }: Cluster): PictureEvent[] {
  const read = findStaleRead(model, history);
  const moments = chooseMoments(model, history, MAX_MOMENTS).filter(
    ({ kind }) => !SKIPPED.includes(kind),
  );
  // A run without key events or a violation shows its point in the final logs.
  const isAboutOutcome =
    (model.data.head.moments ?? []).length === 0 && findViolationEnd(model) < 0;
  const decisive = read === null ? [] : [history.describeCommit(read.missed), read.moment];
  const isEssential = (moment: Moment): boolean =>
    (moment.kind === 'end' && isAboutOutcome) ||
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
  if (refusals.length > MAX_REFUSALS) return [];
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

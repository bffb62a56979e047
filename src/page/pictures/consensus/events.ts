import { Kind } from '../../../sim/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { explainRefusal } from '../../model/vote-label.ts';
import { chooseMoments, findViolationEnd } from './choose-moments.ts';
import { isScripted } from './log-history.ts';
import type { Moment, MomentKind } from './moment.ts';
import { t } from '../../texts/translate.ts';
import type { PictureEvent } from '../live-picture.ts';
import type { Cluster } from './cluster.ts';

const MAX_MOMENTS = 8;
const MAX_PANELS = 6;
/** In a run with more refusals, a single one says little. */
const MAX_REFUSALS = 6;
/** These get their steps elsewhere. */
const SKIPPED: readonly MomentKind[] = [
  'start',
  'split-vote',
  'key-event',
  'fault',
  'partition',
  'crash',
  'leader-crash',
];

/** Returns the elections, commits and refusals that tell the story of a run. */
export function listEvents(cluster: Cluster): PictureEvent[] {
  return [...listLogEvents(cluster), ...listSplitVote(cluster), ...listRefusalEvents(cluster)].sort(
    (a, b) => a.timeUs - b.timeUs,
  );
}

function listLogEvents({ model, history }: Cluster): PictureEvent[] {
  const moments = chooseMoments(model, history, MAX_MOMENTS).filter(
    ({ kind }) => !SKIPPED.includes(kind) && (kind !== 'end' || findViolationEnd(model) < 0),
  );
  // A passing run with a workload, or without key events, shows its point in the final logs.
  const isAboutOutcome =
    ((model.data.head.moments ?? []).length === 0 || !isScripted(model)) &&
    findViolationEnd(model) < 0;
  const isEssential = (moment: Moment): boolean =>
    (moment.kind === 'end' && isAboutOutcome) ||
    moment.row === history.loss?.commit.row ||
    moment.row === history.loss?.row;
  return moments.map((moment) => ({ ...toEvent(model, moment), isEssential: isEssential(moment) }));
}

export function listPanelEvents({ model, history }: Cluster): PictureEvent[] {
  return chooseMoments(model, history, MAX_PANELS).map((moment) => toEvent(model, moment));
}

function toEvent(model: RunModel, { kind, row, caption }: Moment): PictureEvent {
  return { kind, timeUs: model.timeUs(row), text: caption, row: model.findEventStart(row) };
}

/** Returns the first split vote, at the time when the candidates have received their votes. */
function listSplitVote({ model, history }: Cluster): PictureEvent[] {
  const split = history.moments.find(({ kind }) => kind === 'split-vote');
  if (split === undefined) return [];
  const replyRow = model.data.rows.kind.findLastIndex(
    (kind, row) =>
      kind === Kind.DELIVER &&
      model.messageType(row) === 'RequestVoteReply' &&
      (model.payload(row) as { readonly term: number }).term === split.term,
  );
  const row = Math.max(split.row, replyRow);
  return [
    {
      kind: 'split-vote',
      row,
      timeUs: model.timeUs(row),
      text: split.caption,
      isEssential: isScripted(model),
    },
  ];
}

function listRefusalEvents(cluster: Cluster): PictureEvent[] {
  const { model } = cluster;
  if (!isScripted(model) || cluster.refusals.length > MAX_REFUSALS) return [];
  return cluster.refusals.slice(0, 1).flatMap(({ row, voter, candidate }) => {
    const reason = explainRefusal(model, row);
    if (reason === null) return [];
    const text = t('{candidate} does not get the vote of {voter}: {reason}', {
      candidate: model.names[candidate]!,
      voter: model.names[voter]!,
      reason,
    });
    return [{ kind: 'vote-refused', row, timeUs: model.timeUs(row), text }];
  });
}

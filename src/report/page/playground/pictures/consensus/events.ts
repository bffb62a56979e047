import { Kind } from '../../../../../sim/index.ts';
import { findOutages } from '../../../model/outages.ts';
import type { RunModel } from '../../../model/run-model.ts';
import { explainRefusal } from '../../../model/vote-label.ts';
import { chooseMoments, findViolationEnd } from '../../../opening/logs/choose-moments.ts';
import { isScripted, type LogHistory } from '../../../opening/logs/log-history.ts';
import type { Moment, MomentKind } from '../../../opening/logs/moment.ts';
import { findStaleRead, type StaleRead } from '../../../opening/logs/stale-read.ts';
import { t, translate } from '../../../texts/translate.ts';
import type { PictureEvent } from '../live-picture.ts';
import type { Cluster } from './cluster.ts';

const MAX_MOMENTS = 8;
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
  const read = findStaleRead(model, history);
  const moments = chooseMoments(model, history, MAX_MOMENTS).filter(
    ({ kind }) => !SKIPPED.includes(kind) && (kind !== 'end' || findViolationEnd(model) < 0),
  );
  // A passing run with a workload, or without key events, shows its point in the final logs.
  const isAboutOutcome =
    ((model.data.head.moments ?? []).length === 0 || !isScripted(model)) &&
    findViolationEnd(model) < 0;
  const decisive = read === null ? [] : listStepsOfRead(model, history, read);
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
    row: model.findEventStart(moment.row),
    isEssential: isEssential(moment),
  }));
}

/** Returns the missed write, the restart and the election that made the server stale, and the read. */
function listStepsOfRead(
  model: RunModel,
  history: LogHistory,
  { server, missed, moment }: StaleRead,
): Moment[] {
  const steps = [history.describeCommit(missed), moment];
  const outage = findOutages(model).findLast(
    ({ node, kind, toRow }) =>
      node === server.node && kind === 'down' && missed.row < toRow && toRow < moment.row,
  );
  if (outage !== undefined) {
    const caption = t('{name} restarts, and has to apply its log again', {
      name: model.names[server.node]!,
    });
    steps.push({ kind: 'key-event', row: outage.toRow, caption });
  }
  if (server.term === missed.term) return steps;
  const newTerm = Math.max(server.term, missed.term);
  return [
    ...steps,
    ...history.moments.filter(({ kind, term }) => kind === 'elected' && term === newTerm),
  ];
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
      row,
      timeUs: model.timeUs(row),
      text: translate(split.caption),
      isEssential: isScripted(model),
    },
  ];
}

function listRefusalEvents({ model, refusals }: Cluster): PictureEvent[] {
  if (!isScripted(model) || refusals.length > MAX_REFUSALS) return [];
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

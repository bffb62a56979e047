import { Kind } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import type { Fields } from '../../report/html/state-delta.ts';
import { t } from '../texts/translate.ts';
import { extractLog, parseTerm } from './logs.ts';
import type { RunModel } from './run-model.ts';
import { StateHistory } from './states.ts';

interface VoteRequest {
  readonly type: string;
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

const histories = new WeakMap<RunModel, StateHistory>();

/** Names the reply to a vote request that is sent in a row. "Its log" is the candidate's. */
export function labelVote(model: RunModel, row: number): string {
  if ((model.payload(row) as { readonly voteGranted: unknown }).voteGranted === true)
    return t('vote granted');
  const reason = explainRefusal(model, findVoteRequest(model, row));
  return reason === null ? t('vote refused') : t('vote refused: {reason}', { reason });
}

/** Returns the row that delivered the request, or -1. A reply may first wait for the disk. */
export function findVoteRequest(model: RunModel, replyRow: number): number {
  const { kind, node, peer } = model.data.rows;
  const type = model.messageType(replyRow).replace(/Reply$/, '');
  return kind
    .subarray(0, replyRow)
    .findLastIndex(
      (rowKind, row) =>
        rowKind === Kind.DELIVER &&
        node[row] === node[replyRow] &&
        peer[row] === peer[replyRow] &&
        model.messageType(row) === type,
    );
}

/** A reply has no reason, so this compares the request with the voter's state. */
export function explainRefusal(model: RunModel, requestRow: number): string | null {
  if (requestRow < 0) return null;
  const { node, peer, payload } = model.row(requestRow);
  const request = payload as VoteRequest;
  const { fields } = getOrCreate(histories, model, () => new StateHistory(model)).at(
    node,
    requestRow,
  );
  const { term, votedFor, leader } = fields;
  const isPreVote = request.type === 'RequestPreVote';
  if (request.term < Number(term) + (isPreVote ? 1 : 0)) return t('its term is outdated');
  if (!isPreVote && typeof votedFor === 'string' && votedFor !== model.names[peer])
    return t('already voted for {name}', { name: votedFor });
  return (
    compareLogs(request, node, fields) ??
    (isPreVote && typeof leader === 'string' ? t('the leader is alive') : null)
  );
}

function compareLogs(
  { lastLogTerm, lastLogIndex }: VoteRequest,
  voter: number,
  fields: Fields,
): string | null {
  const last = extractLog(voter, fields)?.entries.at(-1);
  if (last !== undefined && lastLogTerm < Number(parseTerm(last)))
    return t('its log ends in an older term');
  return lastLogIndex < Number(fields['lastIndex']) ? t('its log is shorter') : null;
}

import { t, translate } from '../texts/translate.ts';
import type { RunModel } from './run-model.ts';
import { labelVote } from './vote-label.ts';

/** The fields that say which way a message decides. */
const DECISIONS = ['vote', 'outcome', 'verdict', 'standing', 'status'];
const MAX_REPLY_LENGTH = 10;

/** Names a message by its type, its step and its decision, such as `Vote yes` or `Action 2`. */
export function labelMessage(model: RunModel, row: number): string {
  const fields = Object(model.payload(row)) as Readonly<Record<string, unknown>>;
  const { type, step, ok, granted, success, reply } = fields;
  if (type === 'RedisReply') return `Reply ${labelRedisReply(reply)}`;
  if ('voteGranted' in fields) return labelVote(model, row);
  const decision = DECISIONS.map((name) => fields[name]).find(
    (one) => typeof one === 'string' && one !== 'ok',
  );
  const refusal = [ok, granted, success].includes(false) ? t('refused') : undefined;
  const verdict = typeof decision === 'string' ? translate(decision) : refusal;
  return [type, typeof step === 'number' ? step + 1 : undefined, verdict]
    .filter((word) => word !== undefined)
    .map(String)
    .join(' ');
}

function labelRedisReply(reply: unknown): string {
  if (reply === null) return 'nil';
  if (Array.isArray(reply)) return 'array';
  const first: unknown = typeof reply === 'object' ? Object.values(reply)[0] : reply;
  return String(first).split(' ')[0]!.slice(0, MAX_REPLY_LENGTH);
}

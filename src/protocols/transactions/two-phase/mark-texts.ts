import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  voting: ['requests votes', 'requests votes on transaction {gid}'],
  prepared: ['prepares a transaction', 'prepares transaction {gid}'],
  resolved: ['resolves its branch', '{outcome}s its branch of transaction {gid}'],
  blocked: ['blocks a request on an in-doubt row'],
  decided: ['decides a transaction', 'decides to {outcome} transaction {gid}'],
  alert: ['raises an alert', 'raises an alert for transaction {gid}: {reason}'],
};

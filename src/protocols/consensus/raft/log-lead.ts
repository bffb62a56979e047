import { fact, type Fact } from '../../../checker/index.ts';
import type { RaftLog } from './log.ts';
import type { RequestVote } from './messages.ts';

/** For explanations: says how a voter's log is ahead of the one in a request, or returns null. */
export function describeLead(
  log: RaftLog,
  { lastLogIndex, lastLogTerm }: RequestVote,
): Fact | null {
  if (log.lastTerm > lastLogTerm)
    return fact`its own log ends in a later term (${log.lastTerm} against ${lastLogTerm})`;
  if (log.lastTerm === lastLogTerm && log.lastIndex > lastLogIndex)
    return fact`its own log is longer (${log.lastIndex} entries against ${lastLogIndex})`;
  return null;
}

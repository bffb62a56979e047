import { describe, expect, it } from 'vitest';

import {
  Poll,
  type ParticipantState,
  type Verdict,
} from '../../../../src/protocols/transactions/three-phase/termination.ts';

/** Returns the decision of a server in `localState` that has these replies from three others. */
function verdict(
  localState: ParticipantState,
  replies: readonly ParticipantState[],
  recovered = false,
): Verdict {
  const poll = new Poll([1, 2, 3]);
  for (const [node, state] of replies.entries()) poll.states.set(node + 1, state);
  return poll.verdict(localState, recovered);
}

describe('the termination protocol of three-phase commit', () => {
  it.each<[ParticipantState, ParticipantState[], Verdict]>([
    ['uncertain', [], 'abort'],
    ['uncertain', ['uncertain', 'nothing'], 'abort'],
    ['uncertain', ['preCommitted'], 'preCommit'],
    ['preCommitted', ['uncertain', 'uncertain'], 'preCommit'],
    ['preCommitted', ['aborted'], 'abort'],
    ['uncertain', ['committed', 'uncertain'], 'commit'],
  ])('in state %s with replies %j, decides %s', (localState, replies, expected) => {
    expect(verdict(localState, replies)).toBe(expected);
  });

  it('a restarted server decides only with a known outcome or with replies from all servers', () => {
    expect(verdict('preCommitted', ['uncertain', 'uncertain'], true)).toBe('wait');
    expect(verdict('uncertain', ['aborted'], true)).toBe('abort');
    expect(verdict('uncertain', ['uncertain', 'uncertain', 'uncertain'], true)).toBe('abort');
    expect(verdict('uncertain', ['uncertain', 'preCommitted', 'uncertain'], true)).toBe(
      'preCommit',
    );
  });
});

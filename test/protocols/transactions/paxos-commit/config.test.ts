import { describe, expect, it } from 'vitest';

import { paxosCommit } from '../../../../src/protocols/transactions/paxos-commit/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';

describe('the Paxos Commit configuration', () => {
  it.each([
    [{ faults: 3 }, 9, matchMessage('faults:', 0, 2)],
    [{ faults: -1 }, 9, matchMessage('faults:')],
    [{ faults: 1 }, 3, matchMessage('topology:', 3, 4)],
    [{ takeoverTimeout: '0s' }, 6, matchMessage('takeoverTimeout:')],
    [{ presume: 'commit' }, 6, matchMessage('presume:', 'paxos-commit')],
    [{ lockTimeout: '5s' }, 6, matchMessage('lockTimeout:')],
  ])('rejects %j with %i servers', (input, servers, message) => {
    expect(getConfigError(() => paxosCommit.parseConfig(input, servers))).toEqual(message);
  });
});

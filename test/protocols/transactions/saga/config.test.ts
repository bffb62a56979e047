import { describe, expect, it } from 'vitest';

import { saga } from '../../../../src/protocols/transactions/saga/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';

describe('the saga configuration', () => {
  it.each([
    [{ retry: '0s' }, 3, matchMessage('retry:')],
    [{ retry: '1s', retryMax: '10ms' }, 3, matchMessage('retryMax:')],
    [{ tryTimeout: '1s' }, 3, matchMessage('tryTimeout:')],
    [{ globalLocks: true }, 3, matchMessage('globalLocks:')],
    [{ fee: 1 }, 3, matchMessage('fee:')],
    [{ undo: 'image', lockRetry: '0s' }, 3, matchMessage('lockRetry:')],
    [{}, 1, matchMessage('topology:')],
  ])('rejects %j with %i servers', (input, servers, message) => {
    expect(getConfigError(() => saga.parseConfig(input, servers))).toEqual(message);
  });
});

import { describe, expect, it } from 'vitest';

import { percolator } from '../../../../src/protocols/transactions/percolator/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';

describe('the Percolator configuration', () => {
  it.each([
    [{ ttl: '200ms' }, 3, matchMessage('ttl:', 'attemptTimeout')],
    [{ sweepEvery: '0s' }, 3, matchMessage('sweepEvery:')],
    [{ window: 0 }, 3, matchMessage('window:', 1)],
    [{ presume: 'abort' }, 3, matchMessage('presume:')],
    [{}, 1, matchMessage('topology:')],
  ])('rejects %j with %i servers', (input, servers, message) => {
    expect(getConfigError(() => percolator.parseConfig(input, servers))).toEqual(message);
  });
});

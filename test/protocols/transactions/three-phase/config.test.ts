import { describe, expect, it } from 'vitest';

import { threePhase } from '../../../../src/protocols/transactions/three-phase/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';

describe('the three-phase commit configuration', () => {
  it.each([
    [{ pollTimeout: '0s' }, 4, matchMessage('pollTimeout:')],
    [{ terminationTimeout: '300ms' }, 4, matchMessage('terminationTimeout:')],
    [{ presume: 'abort' }, 4, matchMessage('presume:', 'three-phase')],
    [{}, 1, matchMessage('topology:')],
  ])('rejects %j with %i servers', (input, servers, message) => {
    expect(getConfigError(() => threePhase.parseConfig(input, servers))).toEqual(message);
  });
});

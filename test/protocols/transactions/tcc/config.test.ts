import { describe, expect, it } from 'vitest';

import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import { matchMessage } from '../../../message.ts';

describe('the TCC configuration', () => {
  it('rejects a fence retention that is shorter than the longest message delay', () => {
    expect(() => tcc.parseConfig({ fenceRetention: '60s', messageLifetime: '60s' }, 3)).toThrow(
      matchMessage('fenceRetention', 'messageLifetime', 'tryTimeout'),
    );
    expect(tcc.parseConfig({ fenceRetention: '61s' }, 3).fenceRetentionUs).toBe(61_000_000);
  });

  it('rejects a statement error rate of 100%', () => {
    expect(() => tcc.parseConfig({ statementErrorPercent: 100 }, 3)).toThrow(matchMessage(0, 99));
    expect(tcc.parseConfig({}, 3).statementErrorPercent).toBe(0);
  });

  it('rejects invalid timeouts and a topology without services', () => {
    expect(() => tcc.parseConfig({ tryTimeout: '0s' }, 3)).toThrow(matchMessage('tryTimeout'));
    expect(() => tcc.parseConfig({ retry: '1s', retryMax: '10ms' }, 3)).toThrow(
      expect.objectContaining({ key: 'retryMax', message: matchMessage() }),
    );
    expect(() => tcc.parseConfig({}, 1)).toThrow(/has no services/);
  });
});

import { describe, expect, it } from 'vitest';

import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import { matchMessage } from '../../../message.ts';

describe('the configuration of TCC', () => {
  it('refuses a fence that forgets before the last message has arrived', () => {
    expect(() => tcc.parseConfig({ fenceRetention: '60s', messageLifetime: '60s' }, 3)).toThrow(
      matchMessage('fenceRetention', 'messageLifetime', 'tryTimeout'),
    );
    expect(tcc.parseConfig({ fenceRetention: '61s' }, 3).fenceRetentionUs).toBe(61_000_000);
  });

  it('refuses a database that fails every statement', () => {
    expect(() => tcc.parseConfig({ statementErrorPercent: 100 }, 3)).toThrow(matchMessage(0, 99));
    expect(tcc.parseConfig({}, 3).statementErrorPercent).toBe(0);
  });

  it('refuses schedules that end before they begin, and a topology without services', () => {
    expect(() => tcc.parseConfig({ tryTimeout: '0s' }, 3)).toThrow(matchMessage('tryTimeout'));
    expect(() => tcc.parseConfig({ retry: '1s', retryMax: '10ms' }, 3)).toThrow(
      expect.objectContaining({ key: 'retryMax', message: matchMessage() }),
    );
    expect(() => tcc.parseConfig({}, 1)).toThrow(/without services/);
  });
});

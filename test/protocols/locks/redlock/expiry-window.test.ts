import { describe, expect, it } from 'vitest';

import { ExpiryWindow } from '../../../../src/protocols/locks/redlock/expiry-window.ts';
import { redlock } from '../../../../src/protocols/locks/redlock/index.ts';
import { matchMessage } from '../../../message.ts';

/** Creates the check for a server that started at time 0, with a manual clock. */
function createWindow(config: Record<string, unknown> = {}, servers = 4) {
  const found: string[] = [];
  let nowUs = 0;
  const window = new ExpiryWindow(
    redlock.parseConfig({ activeExpiry: '100ms', ...config }, servers),
    () => nowUs,
    (id) => `r${id}`,
    ({ sentence }) => found.push(sentence),
  );
  window.awake(1);
  const at = (us: number): void => {
    nowUs = us;
  };
  return { window, found, at };
}

describe('an expired key', () => {
  it('may remain until the next active expiry cycle, but no longer', () => {
    const { window, found, at } = createWindow();
    at(5_000_000);
    window.expired(1, 'x', 101);
    expect(found).toEqual([]);
    window.expired(1, 'x', 103);
    expect(found).toEqual([matchMessage('r1', 'x', 103)]);
    expect(window.lateUs).toBe(103_000);
  });

  it('may remain while its server is paused or down', () => {
    const { window, found, at } = createWindow();
    at(5_000_000);
    window.awake(1);
    at(5_060_000);
    window.expired(1, 'x', 3_000);
    expect(found).toEqual([]);
  });

  it('may remain on a replica, which does not expire keys', () => {
    const { window, found, at } = createWindow({ replication: 'async' }, 3);
    at(5_000_000);
    window.expired(1, 'x', 3_000);
    expect(found).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';

import { ResourceManager } from '../../../../src/protocols/transactions/two-phase/resource-manager.ts';
import { XA } from '../../../../src/protocols/transactions/two-phase/xa.ts';

const manager = (): ResourceManager => new ResourceManager(100, 10, () => undefined);

/** Creates a resource manager with an ended branch `g` that debits `amount` from x. */
function createEnded(amount: number): ResourceManager {
  const rm = manager();
  rm.start('g', 'r1');
  rm.execute('g', [{ account: 'x', delta: -amount }]);
  rm.end('g');
  return rm;
}

describe('the XA functions of a resource manager', () => {
  it('start, execute, end, prepare and commit move the money and remove the branch', () => {
    const rm = createEnded(30);
    expect(rm.amount('x')).toBe(100);
    expect(rm.prepare('g', true)).toBe(XA.OK);
    expect(rm.recover()).toEqual(['g']);
    expect(rm.commit('g', false)).toBe(XA.OK);
    expect(rm.amount('x')).toBe(70);
    expect(rm.recover()).toEqual([]);
    expect(rm.commit('g', false)).toBe(XA.NOTA);
    expect(rm.amount('x')).toBe(70);
  });

  it('return XAER_PROTO and change nothing when called in the wrong order', () => {
    const rm = manager();
    rm.start('g', 'r1');
    expect(rm.prepare('g', true)).toBe(XA.PROTO);
    expect(rm.commit('g', false)).toBe(XA.PROTO);
    expect(rm.commit('g', true)).toBe(XA.PROTO);
    expect(rm.forget('g')).toBe(XA.PROTO);
    rm.execute('g', [{ account: 'x', delta: 1 }]);
    rm.end('g');
    expect(rm.end('g')).toBe(XA.PROTO);
    expect(rm.execute('g', [{ account: 'x', delta: 5 }])).toBe(XA.PROTO);
    expect(rm.commit('g', false)).toBe(XA.PROTO);
    rm.prepare('g', true);
    expect(rm.commit('g', true)).toBe(XA.PROTO);
    expect(rm.commit('g', false)).toBe(XA.OK);
    expect(rm.amount('x')).toBe(101);
  });

  it('return XAER_NOTA for an unknown branch', () => {
    const rm = manager();
    const codes = [
      rm.execute('g', []),
      rm.end('g'),
      rm.prepare('g', true),
      rm.commit('g', false),
      rm.commit('g', true),
      rm.rollback('g'),
      rm.forget('g'),
      rm.decideHeuristically('g', 'commit'),
    ];
    expect(codes).toEqual(codes.map(() => XA.NOTA));
  });

  it('reject a duplicate or invalid xid', () => {
    const rm = createEnded(1);
    expect(rm.start('g', 'r1')).toBe(XA.DUPID);
    rm.commit('g', true);
    expect(rm.start('g', 'r2')).toBe(XA.DUPID);
    expect(rm.start('', 'r3')).toBe(XA.INVAL);
    expect(rm.start('g'.repeat(65), 'r3')).toBe(XA.INVAL);
  });

  it('mark a branch rollback-only after an overdraft, and prepare then rolls it back', () => {
    const rm = manager();
    rm.start('g', 'r1');
    expect(rm.execute('g', [{ account: 'x', delta: -101 }])).toBe(XA.RBINTEGRITY);
    expect(rm.end('g')).toBe(XA.RBROLLBACK);
    expect(rm.prepare('g', true)).toBe(XA.RBROLLBACK);
    expect(rm.branches.size).toBe(0);
    expect(rm.amount('x')).toBe(100);
  });

  it('let a branch without changes vote read-only and release its locks', () => {
    const rm = manager();
    rm.start('g', 'r1');
    rm.locks.acquire('x', 'g', () => undefined);
    rm.execute('g', []);
    rm.end('g');
    expect(rm.prepare('g', true)).toBe(XA.RDONLY);
    expect(rm.locks.holder('x')).toBeNull();
    expect(rm.commit('g', false)).toBe(XA.NOTA);
  });

  it('report a heuristic outcome on commit and rollback until it is forgotten', () => {
    for (const [outcome, code, amount] of [
      ['commit', XA.HEURCOM, 70],
      ['abort', XA.HEURRB, 100],
    ] as const) {
      const rm = createEnded(30);
      rm.prepare('g', true);
      expect(rm.decideHeuristically('g', outcome)).toBe(XA.OK);
      expect(rm.amount('x')).toBe(amount);
      expect([rm.commit('g', false), rm.rollback('g')]).toEqual([code, code]);
      expect(rm.recover()).toEqual(['g']);
      expect(rm.forget('g')).toBe(XA.OK);
      expect(rm.recover()).toEqual([]);
      expect(rm.amount('x')).toBe(amount);
    }
  });
});

describe('row locks', () => {
  it('are granted in FIFO order, and a waiter can leave the queue', () => {
    const { locks } = manager();
    const got: string[] = [];
    for (const owner of ['a', 'b', 'c', 'd']) locks.acquire('x', owner, () => got.push(owner));
    locks.release('c');
    locks.release('a');
    expect(got).toEqual(['a', 'b']);
    locks.release('b');
    expect(got).toEqual(['a', 'b', 'd']);
  });
});

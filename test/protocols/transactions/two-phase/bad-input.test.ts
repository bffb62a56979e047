import { describe, expect, it } from 'vitest';

import { ResourceManager } from '../../../../src/protocols/transactions/two-phase/resource-manager.ts';
import { XA } from '../../../../src/protocols/transactions/two-phase/xa.ts';
import { oneOrder, runWithMonitor } from './harness.ts';

/** Creates a resource manager with a prepared branch `g` that debits 30 from x. */
function createPrepared(): ResourceManager {
  const rm = new ResourceManager(100, 10, () => undefined);
  rm.start('g', 'r1');
  rm.execute('g', [{ account: 'x', delta: -30 }]);
  rm.end('g');
  rm.prepare('g', true);
  return rm;
}

describe('a resource manager with invalid XA calls', () => {
  it('returns XAER_NOTA for a commit after a rollback and applies nothing', () => {
    const rm = createPrepared();
    expect(rm.rollback('g')).toBe(XA.OK);
    expect([rm.commit('g', false), rm.commit('g', true)]).toEqual([XA.NOTA, XA.NOTA]);
    expect(rm.amount('x')).toBe(100);
  });

  it('returns XAER_NOTA for a rollback after a commit and undoes nothing', () => {
    const rm = createPrepared();
    expect(rm.commit('g', false)).toBe(XA.OK);
    expect(rm.rollback('g')).toBe(XA.NOTA);
    expect(rm.amount('x')).toBe(70);
  });

  it('returns XAER_PROTO for a rollback of an active branch, and accepts it after end', () => {
    const rm = new ResourceManager(100, 10, () => undefined);
    rm.start('g', 'r1');
    expect(rm.rollback('g')).toBe(XA.PROTO);
    expect([rm.end('g'), rm.rollback('g')]).toEqual([XA.OK, XA.OK]);
  });

  it('returns XA_RBROLLBACK for work on a rollback-only branch', () => {
    const rm = new ResourceManager(100, 10, () => undefined);
    rm.start('g', 'r1');
    expect(rm.execute('g', [{ account: 'x', delta: -101 }])).toBe(XA.RBINTEGRITY);
    expect(rm.execute('g', [{ account: 'x', delta: 1 }])).toBe(XA.RBROLLBACK);
  });
});

describe('a transaction with duplicated messages', () => {
  it('commits once when every message is delivered twice', () => {
    const fault =
      'faults: [{ id: twice, at: 1ms, kind: messages, types: [Begin, Work, WorkReply, Prepare, Vote, Decision, Ack], duplicate: 100% }]';
    const { result } = runWithMonitor(oneOrder('', fault));
    expect(result.properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(result.figures.find(({ name }) => name === 'committed')!.value).toBe(1);
  });
});

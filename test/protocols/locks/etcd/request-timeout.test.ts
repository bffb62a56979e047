import { describe, expect, it } from 'vitest';

import { etcd } from '../../../../src/protocols/locks/etcd/index.ts';
import { listUnexpected, loadScenario, runDocument, type Document } from './runs.ts';

const wide = loadScenario('etcd-wide-area');

function grantsWithin(requestTimeout: string, seed: string): number {
  const config = { ...(wide['config'] as Document), requestTimeout };
  const { figures } = runDocument({ ...wide, config, require: undefined, liveness: 'none' }, seed);
  return figures.find(({ name }) => name === 'grants')!.value;
}

describe('with a message latency of 125 to 130 ms', () => {
  it.each(['1', '2', '3', '4', '5', '6', '7', '8'])(
    'a client with a 3 s timeout gets its lock: seed %s',
    (seed) => {
      expect(listUnexpected(runDocument(wide, seed))).toEqual([]);
    },
  );

  it.each(['1', '2', '3'])('a client with an 800 ms timeout gets its lock: seed %s', (seed) => {
    expect(grantsWithin('800ms', seed)).toBeGreaterThan(0);
  });

  it('a client with a 500 ms timeout never gets its lock, whichever server leads', () => {
    expect(['1', '2', '3', '4', '5'].map((seed) => grantsWithin('500ms', seed))).toEqual(
      Array(5).fill(0),
    );
  });
});

describe('a campaign', () => {
  const { stallUs, answersWithinUs } = etcd.campaign!;

  it('skips liveness on links where a write takes longer than the request timeout', () => {
    const within = (requestTimeout: string): number =>
      answersWithinUs!(etcd.parseConfig({ requestTimeout }, 4) as never, 4);
    expect(within('600ms')).toBe(200_000);
    expect(within('3s')).toBe(1_000_000);
  });

  it('allows a lost request to stall for the request timeout', () => {
    const stalls = (input: Document): number => stallUs!(etcd.parseConfig(input, 4) as never);
    expect(stalls({})).toBe(10_500_000);
    expect(stalls({ requestTimeout: '20s' })).toBe(20_000_000);
  });
});

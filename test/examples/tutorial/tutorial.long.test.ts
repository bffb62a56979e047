import { check } from 'splitbrain';
import { describe, expect, it } from 'vitest';

import {
  UniqueStampClient,
  WriteBackReader,
  Client,
  DurableReplica,
  MajorityReader,
  Replica,
  run,
  type Setup,
} from '../../../examples/replicated-register.ts';

const SEEDS = 300;

/** Client c0 is repeatedly disconnected and reconnected. */
const flapping: Setup['faults'] = [
  {
    id: 'flapping',
    at: '50ms',
    for: '2s',
    kind: 'flapping',
    target: 'c0',
    cut: '75ms',
    healed: '75ms',
  },
];

/** Each replica loses power in turn. */
const outages: Setup['faults'] = [
  { at: '100ms', for: '100ms', kind: 'power-loss', target: 'r1' },
  { at: '300ms', for: '100ms', kind: 'power-loss', target: 'r2' },
  { at: '500ms', for: '100ms', kind: 'power-loss', target: 'r3' },
];

/** Returns the checker's explanation for the first failing seed, or null if all seeds pass. */
function firstViolation(setup: Setup): string | null {
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const verdict = check(run(setup, seed).history, { model: 'register', initial: null });
    if (verdict.verdict === 'violated') return `seed ${seed}\n\n${verdict.explanation}\n`;
  }
  return null;
}

describe('the replicated register tutorial', () => {
  it('1: a read from one replica can be stale', async () => {
    const explanation = firstViolation({ replica: Replica, client: Client });
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('1-read-one.txt');
  });

  it('2: majority reads can go back in time during a write', async () => {
    const explanation = firstViolation({ replica: Replica, client: MajorityReader });
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('2-read-majority.txt');
  });

  it('3: reads with write-back are linearizable without faults', () => {
    expect(firstViolation({ replica: Replica, client: WriteBackReader })).toBeNull();
  });

  it('4: a disconnected writer reuses a timestamp', async () => {
    const explanation = firstViolation({
      replica: Replica,
      client: WriteBackReader,
      faults: flapping,
    });
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('4-cut-off.txt');
  });

  it('5: unique timestamps survive partitions', () => {
    const setup = { replica: Replica, client: UniqueStampClient, faults: flapping };
    expect(firstViolation(setup)).toBeNull();
    for (const { effect } of run(setup, 1).faults) expect(effect).toBeGreaterThan(0);
  });

  it('6: a power loss erases an acknowledged write', async () => {
    const explanation = firstViolation({
      replica: Replica,
      client: UniqueStampClient,
      faults: outages,
    });
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('6-power-loss.txt');
  });

  it('7: syncing before the reply survives power losses', () => {
    const setup = { replica: DurableReplica, client: UniqueStampClient, faults: outages };
    expect(firstViolation(setup)).toBeNull();
    for (const { effect } of run(setup, 1).faults) expect(effect).toBeGreaterThan(0);
  });
});

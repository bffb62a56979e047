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
import { listSeeds } from '../../support/seeds.ts';

/** The seeds that show the bugs of the tutorial's steps. */
const STALE_READ = 1;
const READ_GOES_BACK = 26;
const STAMP_REUSED = 93;
const WRITE_ERASED = 244;
const SEEDS = listSeeds(20);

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
function firstViolation(setup: Setup, seeds: readonly number[]): string | null {
  for (const seed of seeds) {
    const verdict = check(run(setup, seed).history, { model: 'register', initial: null });
    if (verdict.verdict === 'violated') return `seed ${seed}\n\n${verdict.explanation}\n`;
  }
  return null;
}

describe('the replicated register tutorial', () => {
  it('1: a read from one replica can be stale', async () => {
    const explanation = firstViolation({ replica: Replica, client: Client }, [STALE_READ]);
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('1-read-one.txt');
  });

  it('2: majority reads can go back in time during a write', async () => {
    const explanation = firstViolation({ replica: Replica, client: MajorityReader }, [
      READ_GOES_BACK,
    ]);
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('2-read-majority.txt');
  });

  it('3: reads with write-back are linearizable without faults', () => {
    const setup = { replica: Replica, client: WriteBackReader };
    expect(firstViolation(setup, [STALE_READ, READ_GOES_BACK, ...SEEDS])).toBeNull();
  });

  it('4: a disconnected writer reuses a timestamp', async () => {
    const explanation = firstViolation(
      {
        replica: Replica,
        client: WriteBackReader,
        faults: flapping,
      },
      [STAMP_REUSED],
    );
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('4-cut-off.txt');
  });

  it('5: unique timestamps survive partitions', () => {
    const setup = { replica: Replica, client: UniqueStampClient, faults: flapping };
    expect(firstViolation(setup, [STAMP_REUSED, ...SEEDS])).toBeNull();
    for (const { effect } of run(setup, 1).faults) expect(effect).toBeGreaterThan(0);
  });

  it('6: a power loss erases an acknowledged write', async () => {
    const explanation = firstViolation(
      {
        replica: Replica,
        client: UniqueStampClient,
        faults: outages,
      },
      [WRITE_ERASED],
    );
    expect(explanation).not.toBeNull();
    await expect(explanation).toMatchFileSnapshot('6-power-loss.txt');
  });

  it('7: syncing before the reply survives power losses', () => {
    const setup = { replica: DurableReplica, client: UniqueStampClient, faults: outages };
    expect(firstViolation(setup, [WRITE_ERASED, ...SEEDS])).toBeNull();
    for (const { effect } of run(setup, 1).faults) expect(effect).toBeGreaterThan(0);
  });
});

import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Postgres } from '../postgres.ts';
import { getSimulatedResults, packed, POSTGRES } from './xa-golden.ts';
import { BALANCE, type XaCall } from './xa-sequences.ts';
import { IS_RECORDING } from '../mode.ts';

const PORT = 19_432;

describe('two real PostgreSQL clusters', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-postgres-'));
  const [here, there] = ['here', 'there'].map(
    (name, index) => new Postgres(join(folder, name), PORT + index),
  ) as [Postgres, Postgres];

  beforeAll(async () => {
    chmodSync(folder, 0o755);
    for (const server of [here, there]) await server.create();
  });

  afterAll(async () => {
    for (const server of [here, there]) await server.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it('match the simulated resource manager on prepared transactions', async () => {
    const real: string[][] = [];
    for (const calls of POSTGRES.sequences()) {
      await here.reset();
      const results: string[] = [];
      for (const call of calls) results.push(await here.call(call));
      real.push(results);
    }
    if (IS_RECORDING) writeFileSync(POSTGRES.golden, packed(real));
    expect(getSimulatedResults(POSTGRES)).toEqual(real);
  });

  it('commit a transfer that was prepared on both, after one of them crashes', async () => {
    const transfer = (row: string, delta: number): readonly XaCall[] => [
      { verb: 'start', name: 't' },
      { verb: 'work', name: 't', row, delta },
      { verb: 'prepare', name: 't' },
    ];
    for (const server of [here, there]) await server.reset();
    for (const call of transfer('x', -30)) expect(await here.call(call)).toBe('OK');
    for (const call of transfer('y', 30)) expect(await there.call(call)).toBe('OK');
    await here.call({ verb: 'restart' });
    for (const server of [here, there]) {
      expect(await server.call({ verb: 'recover' })).toBe('t');
      expect(await server.call({ verb: 'commit', name: 't' })).toBe('OK');
      // A committed transaction looks like one that never existed, so the coordinator must store
      // the decision.
      expect(await server.call({ verb: 'commit', name: 't' })).toBe('NOTA');
    }
    expect(await here.call({ verb: 'read', row: 'x' })).toBe(String(BALANCE - 30));
    expect(await there.call({ verb: 'read', row: 'y' })).toBe(String(BALANCE + 30));
  });
});

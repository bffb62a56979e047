import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { MariaDb } from '../mariadb.ts';
import { getSimulatedResults, MARIADB, packed } from './xa-golden.ts';
import { IS_RECORDING } from '../mode.ts';

const PORT = 19_306;

describe('a real MariaDB server', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-mariadb-'));
  const server = new MariaDb(folder, PORT);

  beforeAll(async () => {
    await server.create();
  });

  afterAll(async () => {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it('matches the simulated resource manager on XA statements', async () => {
    const real: string[][] = [];
    for (const calls of MARIADB.sequences()) {
      await server.reset();
      const results: string[] = [];
      for (const call of calls) results.push(await server.call(call));
      real.push(results);
    }
    if (IS_RECORDING) writeFileSync(MARIADB.golden, packed(real));
    expect(getSimulatedResults(MARIADB)).toEqual(real);
  });
});

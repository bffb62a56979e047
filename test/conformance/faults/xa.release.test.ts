import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';

import { findFreePorts } from '../free-ports.ts';
import { MariaDb } from '../mariadb.ts';
import { Postgres } from '../postgres.ts';
import { expectAmongSeeds, recordOutcome } from './situations.ts';
import { DIALECTS, XaClient } from './xa-client.ts';
import { createControls } from './xa-real.ts';
import { runOnPreset, simulateService } from './xa-simulated.ts';
import { SITUATIONS, SYSTEMS } from './xa-situations.ts';

describe.each(Object.entries(SYSTEMS))('a real %s server', (system, recording) => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-xa-'));
  const runOnService = simulateService(system);
  let server: Postgres | MariaDb;
  let client: XaClient;

  beforeAll(async () => {
    const [port, linkPort] = (await findFreePorts(2)) as [number, number];
    server = new (system === 'postgres' ? Postgres : MariaDb)(folder, port);
    await server.create();
    const address = { host: '127.0.0.1', port };
    client = new XaClient(DIALECTS[system]!, address, linkPort, createControls(server));
  });

  afterAll(async () => {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it.each(Object.keys(SITUATIONS))('%s', async (name) => {
    const outcome = await client.run(name);
    recordOutcome(recording, name, outcome);
    await expectAmongSeeds([outcome], (seed) => runOnPreset(system, name, seed), 3);
    await expectAmongSeeds([outcome], (seed) => runOnService(name, seed), 3);
  });
});

import { expect, test } from 'vitest';

import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenarioAsync } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { ADMIN_KINDS } from '../../../src/sim/index.ts';
import { listFailed } from './run-adapter.ts';

const { scenario, protocol } = simulation({
  name: 'test',
  adapter: {
    contract: 'log',
    entry: new URL('programs/operated-raft.mjs', import.meta.url),
    timeout: '300ms',
    servers: 4,
    quorum: 'majority',
    admin: ADMIN_KINDS,
  },
});
const subject = { document: scenario, file: 'test', protocols: { test: protocol } };
const documents = Array.from({ length: 100 }, (_, seed) => applySwarm(subject, `${seed}`, false));

test.each(['failover', 'again', 'old-replies', 'vote', 'split'])(
  'a correct Raft passes the pattern %s with operations added',
  async (pattern) => {
    const seed = documents.findIndex(({ faults }) => faults?.[0]?.id === `${pattern}-1`);
    const weights = Object.fromEntries(ADMIN_KINDS.map((kind) => [kind, 1]));
    const document = { ...documents[seed]!, nemesis: { weights } };
    await waitForServices();
    const result = (await runScenarioAsync(
      compileDocument({ ...subject, document }),
      { seed: `${seed}` },
      () => true,
    ))!;
    expect(listFailed(result)).toEqual([]);
    expect([...result.world.operator!.counts.values()].some((one) => one.requested > 0)).toBe(true);
  },
);

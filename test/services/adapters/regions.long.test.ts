import { expect, it } from 'vitest';

import { runOperations, writeAdapter } from './operations.ts';

it("places an adapter's nodes in regions", async () => {
  const entry = writeAdapter(`export function server({ name, send, lead }) {
    if (name === 'n3') lead(1);
    return { read: () => null, write() {} };
  }`);
  const links = [{ between: ['us', 'eu'], latency: '30ms' }];
  const read = (at, server) => ({ at, client: 'c1', do: 'read', choices: { server } });
  const { faults, history } = await runOperations(
    { contract: 'store', entry, servers: 3 },
    {
      network: { latency: '1ms', regions: { us: ['n1', 'c1'], eu: ['n2', 'n3'] }, links },
      script: [read('100ms', 'n1'), read('200ms', 'n2')],
      faults: [{ at: '500ms', kind: 'pause', target: 'region of leader', for: '10ms' }],
    },
  );
  expect(faults[0].targets.filter((name) => name.startsWith('n'))).toEqual(['n2', 'n3']);
  const waitsUs = history
    .operations()
    .slice(0, 2)
    .map((op) => op.completeTimeUs - op.invokeTimeUs);
  expect(waitsUs.map((us) => Math.round(us / 1_000))).toEqual([2, 60]);
});

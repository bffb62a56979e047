import { expect, test, vi } from 'vitest';

import { SimulatedTcp } from '../../../src/sim/tcp/simulated-tcp.ts';
import { buildWorld, idle } from '../support/build-world.ts';

test('late copies of the segments of a closed connection do not open it again', async () => {
  const { simulation } = buildWorld({ nodes: { client: idle, server: idle } });
  const tcp = new SimulatedTcp(simulation);
  simulation.run();
  const owner = { connected() {}, received() {}, ended() {}, failed() {}, writable() {} };
  const server = tcp.machineOf(1);
  const receive = vi.spyOn(server, 'receive');
  let accepted = 0;
  server.listen({ address: tcp.addressOf(1), port: 80 }, 1, (end) => {
    accepted += 1;
    end.owner = owner;
    end.close();
  });
  const client = tcp.machineOf(0).connect(tcp.addressOf(1), 80, owner);
  await simulation.runAsync();
  const handshake = receive.mock.calls.slice(0, 2);
  client.close();
  await simulation.runAsync();
  for (const [from, segment] of handshake) server.receive(from, segment);
  await simulation.runAsync();
  expect(accepted).toBe(1);
});

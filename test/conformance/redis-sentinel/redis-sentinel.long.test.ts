import { expect, test } from 'vitest';

import { RandomStream } from '../../../src/sim/engine/random.ts';
import { REAL_SERVER_WITH_EXPIRY } from '../mode.ts';
import { generateCommands } from '../redis/redis-wire-commands.ts';
import { runReal, runSimulated, type Sequences } from './topologies.ts';

/** These would change the state of the connection, or make it wait. */
const SKIPPED =
  /^(?:MULTI|EXEC|DISCARD|(?:UN)?WATCH|SELECT|HELLO|RESET|QUIT|B[LRZ].*|.*SUBSCRIBE)$/i;
const SEQUENCES = Number(process.env['SENTINEL_SEQUENCES'] ?? 5);

const sequences: Sequences = Array.from({ length: SEQUENCES }, (_, seed) =>
  generateCommands(new RandomStream(String(seed), 'commands'), 100).filter(
    ([name = '']) => !SKIPPED.test(name),
  ),
);

test('a client sees replication, a planned failover and a killed primary', async () => {
  expect(await runSimulated([])).toMatchSnapshot();
});

// A stalled machine makes the real Sentinels fail over by themselves, hence the retries.
test(
  'it sees the same on real Redis',
  { ...REAL_SERVER_WITH_EXPIRY, timeout: 150_000 },
  async () => {
    const [simulated, real] = [await runSimulated(sequences), await runReal(sequences, 60_000)];
    expect(real.at(-1)).toBe('done');
    expect(simulated).toEqual(real);
  },
);

import { RandomStream } from '../../../src/sim/engine/random.ts';
import { generateCommands } from '../redis/redis-wire-commands.ts';
import { type Sequences } from './topologies.ts';

export const RECORDING = 'redis-7.0.15-sentinel';

/** These would change the state of the connection, or make it wait. */
const SKIPPED =
  /^(?:MULTI|EXEC|DISCARD|(?:UN)?WATCH|SELECT|HELLO|RESET|QUIT|B[LRZ].*|.*SUBSCRIBE)$/i;
/** The recording has the default number. */
const SEQUENCE_COUNT = Number(process.env['SENTINEL_SEQUENCES'] ?? 5);

export const SEQUENCES: Sequences = Array.from({ length: SEQUENCE_COUNT }, (_, seed) =>
  generateCommands(new RandomStream(String(seed), 'commands'), 100).filter(
    ([name = '']) => !SKIPPED.test(name),
  ),
);

import type { Surroundings, Wait } from './protocol.ts';

/** Something that is waited out `times` times, one after the other. */
export function wait(name: string, us: number, times = 1): Wait {
  return { name, us, times };
}

/** How often all clients together ask for a key after the heal. */
export function readsOf({ clients, keys }: Surroundings): number {
  return Math.max(1, clients.length) * Math.max(1, keys);
}

/**
 * How often somebody's lease may have to run out, one after the other: once for what the faults left, and on links that
 * lose messages, or are so slow that an answer comes after `answerUs`, once more for each time that a key is asked for.
 */
export function leasesLost(around: Surroundings, ways: number, answerUs: number): number {
  const late = ways * around.messageUs + 2 * around.syncUs > answerUs;
  return around.mayLose || late ? 1 + readsOf(around) : 1;
}

/** On links that lose messages by themselves what is repeated after a while may be lost again, so many times in a row. */
const LOST_IN_A_ROW = 5;

/** How often something that is repeated until it is answered may have to be waited for. */
export function repetitions({ mayLose }: Surroundings): number {
  return mayLose ? 1 + LOST_IN_A_ROW : 1;
}

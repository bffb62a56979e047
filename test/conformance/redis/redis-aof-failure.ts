import { FILE_FAILING } from '../../../src/redis/errors.ts';
import { RedisStore } from '../../../src/redis/store.ts';
import { mixedSequence } from './redis-edge-sequences.ts';
import { SHORT_MS, normalizeReply } from './redis-replies.ts';
import { START_MS, type Block } from './redis-sequences.ts';

export const AOF_FAILURE_SEQUENCES = 1_000;

/** Splits a sequence into the commands to send before and after the append-only file fails. */
export function beforeAndAfter(index: number): readonly [before: Block, after: Block] {
  const [before = [], ...after] = mixedSequence(index);
  return [before, after.flat()];
}

/**
 * Returns the simulated server's replies after its file has failed. All short TTLs have expired by
 * then.
 */
export function getRepliesAfterAofFailure(index: number): readonly string[] {
  let isWritable = true;
  const store = new RedisStore(undefined, undefined, {
    writeError: () => (isWritable ? null : FILE_FAILING),
    makeRoom: () => true,
    used: () => undefined,
  });
  const [before, after] = beforeAndAfter(index);
  for (const words of before) store.execute(words, START_MS);
  isWritable = false;
  return after.map((words) => withoutReason(words, store.execute(words, START_MS + 2 * SHORT_MS)));
}

/** Formats a reply without the operating system's error text. */
export function withoutReason(command: readonly string[], reply: unknown): string {
  return normalizeReply(command, reply).replace(/(MISCONF [^:]*): [^"]*/, '$1');
}

export const EXPIRY_RECORDING = 'redis-7.0.15-expiry';

/** The first command creates the key `k`. The others may keep or clear its expiry. */
export const EXPIRY_DIALOGUES = [
  'RPUSH k a; RPOPLPUSH k k',
  'RPUSH k a; LMOVE k k LEFT RIGHT',
  'RPUSH k a; BLMOVE k k LEFT LEFT 1',
  'RPUSH k a; BRPOPLPUSH k k 1',
  'RPUSH k a; LSET k 0 b',
  'SADD k a; SMOVE k k a',
  'SADD k a; SUNIONSTORE k k',
  'SADD k a; SINTERSTORE k k k',
  'SADD k a; SDIFFSTORE k k j',
  'ZADD k 1 a; ZINCRBY k 1 a',
  'SET k 1; RENAME k k',
  'SET k 1; RENAMENX k k',
  'SET k 1; GETSET k 2',
  'SET k 1; MSET k 2',
  'SET k 1; INCRBYFLOAT k 2',
  'SET k 1; APPEND k 2',
  'XADD k 1 f v; XTRIM k MAXLEN 0',
  'XADD k 1 f v; XDEL k 1',
  "SET k 1; SELECT 1; EVAL redis.call('FLUSHALL') 0; SELECT 0",
];

/** Returns the commands of a dialogue, with those that set and read the expiry. */
export function listExpiryCommands(dialogue: string): string[][] {
  const [first, ...rest] = dialogue.split('; ');
  const lines = ['FLUSHALL', first!, 'PEXPIREAT k 9000000000000', ...rest, 'PEXPIRETIME k'];
  return lines.map((line) => line.split(' '));
}

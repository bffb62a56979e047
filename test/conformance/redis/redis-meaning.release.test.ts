import { expect, it } from 'vitest';

import { RealRedis } from './real-redis.ts';
import { updateRecording } from '../recordings.ts';
import { classify, formatRow, RECORDING } from './redis-meaning.ts';

type Entry = [name: string, arity: number, flags: string[], ...rest: unknown[]];

/** The arguments of the commands that find their keys by a count or a keyword. */
const ARGUMENTS: readonly (readonly [RegExp, string])[] = [
  [/^(?:EVAL|FCALL|B[LZ]MPOP|Z\w+(?<!RANGE)STORE)/, 'x 2 a b c'],
  [/^(?:[LZ]MPOP|[SZ]INTERCARD|ZDIFF|ZINTER|ZUNION)$/, '2 a b c'],
  [/^SORT$/, 'a STORE b'],
  [/^GEORADIUS$/, 'a 0 0 1 m STORE b'],
  [/^GEORADIUSBYMEMBER$/, 'a x 1 m STOREDIST b'],
  [/^XREAD$/, 'COUNT 1 STREAMS a b 0 0'],
  [/^XREADGROUP$/, 'GROUP g c STREAMS a b > >'],
];
/** Redis does not count scripts and messages as writes, but others can observe their effects. */
const MAY_WRITE = /^(?:EVAL|EVALSHA|FCALL|EXEC|S?PUBLISH)$/;
/** These change the server's code or serve its own debugging, or name channels in place of keys. */
const NOT_DATA = /^(?:FUNCTION|PFDEBUG|PFSELFTEST|MONITOR|SYNC|S(?:UN)?SUBSCRIBE)$/;

it('classifies each command as COMMAND does', async () => {
  const redis = new RealRedis(19_090);
  await redis.start();
  try {
    const entries = ((await redis.send(['COMMAND'])) as Entry[]).flatMap((entry) => {
      const subcommands = entry[9] as Entry[];
      return subcommands.length > 0 ? subcommands : [entry];
    });
    expect(entries.length).toBeGreaterThan(300);
    const rows: string[][] = [];
    for (const [fullName, arity, flags] of entries) {
      const [name = '', ...words] = fullName.toUpperCase().split('|');
      if (NOT_DATA.test(name)) continue;
      // A command with a variable number of arguments gets two more than it needs.
      const length = (arity < 0 ? 2 - arity : arity) - 1 - words.length;
      const special = ARGUMENTS.find(([names]) => names.test(name))?.[1].split(' ');
      const args = [...words, ...(special ?? Array.from({ length }, (_, at) => `k${at}`))];
      const reply = await redis.send(['COMMAND', 'GETKEYSANDFLAGS', name, ...args]);
      const keys = Array.isArray(reply) ? (reply as [string, string[]][]) : [];
      const writes = flags.includes('write') || MAY_WRITE.test(name);
      // Redis 7.0 marks the streams of XREADGROUP as read-only, although their groups change.
      const isWritten = (modes: string[]): boolean =>
        name === 'XREADGROUP' || !modes.includes('RO');
      rows.push(
        formatRow([name, ...args].join(' '), {
          writes,
          reads: flags.includes('readonly') && keys.length > 0,
          keys: keys.map(([key, modes]) => [key, writes && isWritten(modes)]),
        }),
      );
    }
    // The server lists its commands in the order of a hash table.
    rows.sort(([a], [b]) => (a! < b! ? -1 : 1));
    updateRecording(RECORDING, rows);
    expect(rows.map(([command]) => classify(command!))).toEqual(rows);
  } finally {
    await redis.stop();
  }
});

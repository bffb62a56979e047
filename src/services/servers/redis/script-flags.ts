import { error, type ErrorReply } from '../../../redis/index.ts';

const FLAGS = ['no-writes', 'allow-oom', 'allow-stale', 'no-cluster', 'allow-cross-slot-keys'];

/** Parses a first line such as `#!lua flags=no-writes`. Returns null for a script without one. */
export function parseScriptFlags(source: string): readonly string[] | ErrorReply | null {
  if (!source.startsWith('#!')) return null;
  const end = source.indexOf('\n');
  if (end < 0) return error('ERR Invalid script shebang');
  const [engine, ...options] = source.slice(0, end).trim().split(/\s+/);
  if (engine !== '#!lua') return error(`ERR Unexpected engine in script shebang: ${engine!}`);
  const unknownOption = options.find((option) => !option.startsWith('flags='));
  if (unknownOption !== undefined) return error(`ERR Unknown lua shebang option: ${unknownOption}`);
  const flags = options.flatMap((option) =>
    option === 'flags=' ? [] : option.slice('flags='.length).split(','),
  );
  const unknown = flags.find((flag) => !FLAGS.includes(flag));
  return unknown === undefined ? flags : error(`ERR Unexpected flag in script shebang: ${unknown}`);
}

import { findRedisMeaning } from '../../../src/services/wire/calls/redis-meaning.ts';
import { isWriteAccess } from '../../../src/sim/calls/call-meaning.ts';

/** Each row has a command with its arguments, and its classification by a real server. */
export const RECORDING = 'redis-7.0.15-meanings';

export interface Classification {
  readonly writes: boolean;
  readonly reads: boolean;
  readonly keys: readonly (readonly [key: string | null, isWritten: boolean])[];
}

export function formatRow(command: string, { writes, reads, keys }: Classification): string[] {
  return [command, JSON.stringify({ writes, reads, keys })];
}

/** Returns a command's row as `findRedisMeaning` classifies it. */
export function classify(command: string): string[] {
  const [name = '', ...args] = command.split(' ');
  const { effect, data = [] } = findRedisMeaning(name, args);
  const accesses = data.filter(({ key }) => key !== null);
  return formatRow(command, {
    writes: effect === 'write',
    reads: effect === 'read' && accesses[0]?.mode === 'read',
    keys: accesses.map((access) => [access.key, isWriteAccess(access)]),
  });
}

import { canonicalJson } from '../../history/canonical-json.ts';
import { OK, type History } from '../../history/history.ts';
import { parseKeyedMap } from '../../history/keyed-value.ts';
import { CheckError } from '../check-error.ts';
import { READS } from './independent-keys.ts';

/**
 * Detects a history whose values are all maps such as `{key, value}`, and returns the index of its
 * first operation. Returns undefined for plain values, including queue or set elements that look
 * like such maps but are read without a key.
 * @throws CheckError if the maps have several keys but a read has none, which is ambiguous.
 */
export function detectKeyedMaps(history: History): number | undefined {
  const { columns, values } = history;
  const keys = new Set<string>();
  let keylessRead: number | undefined;
  for (let index = 0; index < history.length; index++) {
    const input = values.decode(columns.input[index]!);
    const keyed = parseKeyedMap(input);
    if (keyed !== undefined) {
      keys.add(canonicalJson(keyed.key ?? null));
      continue;
    }
    const isRead = READS.includes(columns.functions[columns.f[index]!]!);
    if (!isRead || (input !== null && input !== undefined)) return undefined;
    if (columns.status[index] !== OK) continue;
    const output = values.decode(columns.output[index]!);
    if (output !== null && output !== undefined && parseKeyedMap(output) === undefined)
      return undefined;
    keylessRead ??= index;
  }
  if (keys.size === 0) return undefined;
  if (keylessRead === undefined) return 0;
  // With a single key, both interpretations give the same verdict.
  if (keys.size === 1) return undefined;
  const line = columns.invokeLine[keylessRead]!;
  throw new CheckError(
    { file: columns.file, line: line > 0 ? line : undefined },
    `the values are maps with ${keys.size} different keys, but #${keylessRead} (${history.operation(keylessRead).f}) has no key`,
    'a key in every operation',
    'Add the key to the read\'s invocation, as the value {"key": "x"} or as a "key" field. Pass --no-independent if each ' +
      'map is a single value (in the library: independent: false).',
  );
}

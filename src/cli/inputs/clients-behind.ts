import { basename, dirname, join } from 'node:path';

import { readTextFile } from '../../util/text/decode-text.ts';

/** The names of the clients behind a run's `history.jsonl`; undefined for any other file. */
export function clientsBehind(historyFile: string): readonly string[] | undefined {
  if (basename(historyFile) !== 'history.jsonl') return undefined;
  try {
    const record = JSON.parse(readTextFile(join(dirname(historyFile), 'run.json'))) as {
      readonly clients?: unknown;
    };
    const { clients } = record;
    return Array.isArray(clients) && clients.every((name) => typeof name === 'string')
      ? clients
      : undefined;
  } catch {
    return undefined;
  }
}

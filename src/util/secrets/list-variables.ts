// Turns settings into variables, so that one set of rules finds the secrets of all of them.

import type { EnvEntry } from './mask-secrets.ts';

const ASSIGNMENT = /^(?:--?)?([A-Za-z_][\w.-]*)=(.*)$/s;
const FLAG = /^--?([A-Za-z][\w-]*)$/;
const WORD = /(?:"[^"]*"|'[^']*'|\S)+/g;

/** Returns `API_KEY` for `apiKey` and `api-key`. */
export function toVariableName(key: string): string {
  return key.replaceAll(/(?<=[a-z])(?=[A-Z])|\W+/g, '_').toUpperCase();
}

/** Lists the texts and numbers of a mapping such as `env`. Other values are left out. */
export function listValues(mapping: unknown): EnvEntry[] {
  if (typeof mapping !== 'object' || mapping === null) return [];
  return Object.entries(mapping).flatMap(([name, value]: [string, unknown]): EnvEntry[] =>
    typeof value === 'string' || typeof value === 'number' ? [[name, String(value)]] : [],
  );
}

/** Names each word of a command line after its flag: `--token abc`, `--token=abc` or `TOKEN=abc`. */
export function listArguments(command: unknown): EnvEntry[] {
  const words =
    typeof command === 'string'
      ? (command.match(WORD) ?? []).map((word) => word.replaceAll(/["']/g, ''))
      : listValues(command).map(([, word]) => word);
  return words.flatMap((word, index): EnvEntry[] => {
    if (FLAG.test(word) || word.startsWith('$')) return [];
    const [, own, value = word] = ASSIGNMENT.exec(word) ?? [];
    const flag = FLAG.exec(words[index - 1] ?? '')?.[1];
    const named: EnvEntry = [toVariableName(flag ?? 'argument'), word];
    if (own === undefined) return [named];
    // The padding of base64 looks like an assignment.
    return /^=?$/.test(value) ? [named] : [[toVariableName(own), value]];
  });
}

import { basename } from 'node:path';

import type { Variables } from './interpolate.ts';
import type { ComposeFile } from './parse-file.ts';

const VARIABLE = 'COMPOSE_PROJECT_NAME';

/** Sets `COMPOSE_PROJECT_NAME` to its own value, the last `name` in the files, or the directory's. */
export function withProjectName(
  outer: Variables,
  files: readonly ComposeFile[],
  folder: string,
): Variables {
  return (name) => {
    const value = outer(name);
    if (name !== VARIABLE || (value !== undefined && value.text !== '')) return value;
    const written = files.flatMap((file) => file.readName(outer) ?? []).at(-1);
    const { text = '', unset } = written?.scalar() ?? {};
    return { text: normalizeName(text) || normalizeName(basename(folder)), unset };
  };
}

function normalizeName(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^a-z\d_-]/g, '')
    .replace(/^[_-]+/, '');
}

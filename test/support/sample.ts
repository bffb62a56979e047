import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';

import { IS_FULL_RUN } from './full-run.ts';

/** Empty outside a git checkout, where the sample is therefore always the same. */
const COMMIT =
  spawnSync('git', ['rev-parse', 'HEAD'], { cwd: import.meta.dirname, encoding: 'utf8' }).stdout ??
  '';

/** Returns the names in an order that depends only on them and on the seed. */
export function shuffle(names: readonly string[], seed: string): string[] {
  const rank = (name: string): number =>
    createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  return names.toSorted((a, b) => rank(a) - rank(b));
}

/** Returns all names in a full run, and otherwise `count` of them, which the commit chooses. */
export function sample(names: readonly string[], count: number): readonly string[] {
  return IS_FULL_RUN ? names : shuffle(names, COMMIT).slice(0, count);
}

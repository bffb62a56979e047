import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';

import { IS_FULL_RUN, scaled } from './full-run.ts';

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

/**
 * Returns all cases in a full run, and otherwise `count` of them (by default a third), which the
 * commit chooses. Do not sample tests with snapshots: those of the other cases would be obsolete.
 */
export function sample<Case>(
  cases: readonly Case[],
  count = scaled(cases.length),
): readonly Case[] {
  if (IS_FULL_RUN) return cases;
  const chosen = new Set(shuffle(Object.keys(cases), COMMIT).slice(0, count));
  return cases.filter((_, index) => chosen.has(String(index)));
}

// Links a failing run to its shrunk scenario, by the hash of its trace. The steps of a failure are
// those of the shrunk run, so the commands that take their event numbers follow the link.

import { readdirSync } from 'node:fs';

import { findOrigin, hashJson, outputPath } from '../../report/index.ts';
import { runScenario } from '../../scenario/index.ts';
import type { ShrunkRun } from '../../search/index.ts';
import { OWN_FILE, readTextFile, writeOutput } from '../../util/index.ts';
import { printStderr } from '../io/output.ts';
import { openRun, type OpenedRun } from './open-run.ts';

const LINKS_FOLDER = 'shrunk-links';

interface ShrunkLink {
  readonly file: string;
  /** Detects a file that was edited, or replaced by another failure of the same name. */
  readonly fileDigest: string;
  /** The hash of the shrunk run. */
  readonly hash: string;
  /** The name and the seed of the original run. */
  readonly scenario: string;
  readonly seed: string;
  /** The values of `--set`, which may change the verdict without changing the hash. */
  readonly overrides: readonly string[];
}

/** A shrunk scenario. `opened.hash` is the hash that it had when it was written. */
export interface LinkedRun {
  readonly file: string;
  readonly opened: OpenedRun;
  /** Whether shrinking only made the faults explicit. */
  readonly isSameRun: boolean;
}

export function rememberShrunkRun(shrunk: ShrunkRun, file: string): void {
  const { subject, originalHash, hash, runName: seed = shrunk.seed } = shrunk;
  if (originalHash === undefined || shrunk.experiment !== undefined) return;
  try {
    const fileDigest = hashJson(readTextFile(file));
    const { overrides } = findOrigin(subject.file);
    const scenario = subject.document.name;
    const link: ShrunkLink = { file, fileDigest, hash, scenario, seed, overrides };
    const path = outputPath(LINKS_FOLDER, `${originalHash}.json`);
    writeOutput(path, OWN_FILE, JSON.stringify(link), { mask: false });
  } catch {
    // With `-o`, the working directory may be read-only. The scenario itself has been written.
  }
}

/** Lists the links whose original hash has this prefix, and whose file is unchanged. */
function listLinks(prefix = ''): ShrunkLink[] {
  const readLink = (name: string): ShrunkLink[] => {
    try {
      const link = JSON.parse(readTextFile(outputPath(LINKS_FOLDER, name))) as ShrunkLink;
      return hashJson(readTextFile(link.file)) === link.fileDigest ? [link] : [];
    } catch {
      return [];
    }
  };
  try {
    const names = readdirSync(outputPath(LINKS_FOLDER));
    return names.filter((name) => name.startsWith(prefix)).flatMap(readLink);
  } catch {
    return [];
  }
}

/** Lists the shrunk files that may come from this run. Only its hash can confirm one. */
export function listShrunkCandidates(scenario: string, seed: string): string[] {
  return listLinks()
    .filter((link) => link.scenario === scenario && link.seed === seed)
    .map(({ file }) => file);
}

/**
 * Returns null if the run has no shrunk file.
 * @param hash A prefix of the run's hash. If it is null and a link may match, the run is made.
 */
export function findLinkedRun(
  opened: OpenedRun,
  hash: string | null = opened.hash,
): LinkedRun | null {
  const { scenario, seed, schedule } = opened;
  if (hash === null && listShrunkCandidates(scenario.name, seed).length === 0) return null;
  const prefix = hash ?? runScenario(scenario, { seed, schedule }).hash;
  const overrides = findOrigin(scenario.file).overrides.join('\n');
  const link = listLinks(prefix).find(
    (one) =>
      one.scenario === scenario.name && (hash !== null || one.overrides.join('\n') === overrides),
  );
  if (link === undefined) return null;
  try {
    const shrunk = { ...openRun(link.file, undefined), hash: link.hash };
    return { file: link.file, opened: shrunk, isSameRun: link.hash.startsWith(prefix) };
  } catch {
    return null;
  }
}

/** Like {@link findLinkedRun}, but returns null if shrinking did not change the run. */
export function findShrunkRun(opened: OpenedRun, hash: string | null): LinkedRun | null {
  const linked = findLinkedRun(opened, hash);
  return linked?.isSameRun === false ? linked : null;
}

/** Returns the shrunk form of a run if there is one, and says so. See {@link findLinkedRun}. */
export function preferShrunkRun(
  opened: OpenedRun,
  options: { readonly original?: boolean },
  hash: string | null = opened.hash,
): OpenedRun {
  const shrunk = options.original === true ? null : findShrunkRun(opened, hash);
  if (shrunk === null) return opened;
  printStderr(
    `note: showing the shrunk run, ${shrunk.file}. --original shows the run as it was found.`,
  );
  return shrunk.opened;
}

// Links a failing run of a protocol to its shrunk scenario, by the hash of its trace.

import { existsSync } from 'node:fs';

import { runScenario, type RunResult } from '../../scenario/index.ts';
import { getRunSubject, type ShrunkRun } from '../../search/index.ts';
import { OWN_FILE, readTextFile, writeOutput } from '../../util/index.ts';
import { printStderr } from '../io/output.ts';
import { openRun, type OpenedRun } from './open-run.ts';
import { outputPath } from '../../report/index.ts';

const LINKS_FOLDER = 'shrunk-links';

interface ShrunkLink {
  readonly file: string;
  readonly hash: string;
}

export function rememberShrunkRun({ subject, originalHash, hash }: ShrunkRun, file: string): void {
  if (originalHash === undefined || originalHash === hash || getRunSubject(subject).isSlow === true)
    return;
  try {
    const link = outputPath(LINKS_FOLDER, `${originalHash}.json`);
    writeOutput(link, OWN_FILE, JSON.stringify({ file, hash }), { mask: false });
  } catch {
    // With `-o`, the working directory may be read-only. The scenario itself has been written.
  }
}

/** Returns null if the run has not been shrunk, or if that file no longer gives the shrunk run. */
export function findShrunkRun(
  originalHash: string,
): { readonly file: string; readonly opened: OpenedRun; readonly result: RunResult } | null {
  try {
    const { file, hash } = JSON.parse(
      readTextFile(outputPath(LINKS_FOLDER, `${originalHash}.json`)),
    ) as ShrunkLink;
    const opened = openRun(file, undefined);
    const result = runScenario(opened.scenario, { seed: opened.seed });
    return result.hash === hash ? { file, opened, result } : null;
  } catch {
    return null;
  }
}

/** Returns the shrunk form of a run if there is one, and says so. */
export function preferShrunkRun(
  opened: OpenedRun,
  options: { readonly original?: boolean },
): OpenedRun {
  const { scenario, seed, schedule } = opened;
  if (
    options.original === true ||
    scenario.subject.isSlow === true ||
    !existsSync(outputPath(LINKS_FOLDER))
  )
    return opened;
  const shrunk = findShrunkRun(opened.hash ?? runScenario(scenario, { seed, schedule }).hash);
  if (shrunk === null) return opened;
  printStderr(
    `note: showing the shrunk run, ${shrunk.file}. --original shows the run as it was found.`,
  );
  return shrunk.opened;
}

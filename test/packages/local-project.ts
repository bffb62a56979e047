import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

import { cliIn, requireBuild } from '../e2e/cli.ts';
import { writeFiles, type Files } from '../services/project/inspect/project-folder.ts';

interface Result {
  readonly code: number | null;
  readonly output: string;
}

export interface LocalProject {
  readonly folder: string;
  /** Runs a command in this process, which loads the project's files and its name only once. */
  cli(...args: readonly string[]): Promise<Result>;
}

/** Creates a project that finds the packages of this folder without an installation. */
export function createLocalProject(files: Files): LocalProject {
  requireBuild();
  const parent = join(import.meta.dirname, '.cache');
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, 'project-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  writeFiles(folder, files);
  return {
    folder,
    async cli(...args) {
      const { code, stdout, stderr } = await cliIn(folder, args, { env: { CI: '' } });
      return { code, output: stdout + stderr };
    },
  };
}

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { compareText, isInside, listAncestors } from '../../../../util/index.ts';
import type { CompileJob, CompileRequest } from './compile-job.ts';
import { findFeature } from './features.ts';
import { DISK, isDeclarationFile, isTypeScript } from './source-files.ts';
import { TsConfigs } from './tsconfig.ts';

const TEST_FILE = /[.-](?:spec|test)\.[cm]?tsx?$/;

/**
 * Returns the sources to compile for the jobs of one project. Starting a compiler takes much longer
 * than compiling a file, so they include every file that the service may need later, and the
 * declarations of global types. `earlier` lists the files of the previous compilation.
 */
export function readSources(
  { jobs, includesNeighbors }: CompileRequest,
  earlier: readonly string[],
): Map<string, string> {
  const { project, explicitConfigPath } = jobs[0]!;
  const configs = new TsConfigs(DISK, explicitConfigPath);
  const needed = new Map(jobs.map(({ path, source }) => [path, source]));
  const wasNeeded = new Set(earlier);
  const candidates = new Set([
    ...listSourceFiles(project.folder, project.outDir).filter((file) => !TEST_FILE.test(file)),
    ...(includesNeighbors ? jobs.flatMap(listNeighbors) : []),
    ...earlier,
  ]);
  const sources = new Map<string, string>();
  for (const file of [...candidates].sort(compareText)) {
    if (DISK.kind(file) !== 'file' || (configs.find(file)?.path ?? null) !== project.configPath)
      continue;
    const text = DISK.read(file);
    const isNeeded = isDeclarationFile(file)
      ? !/^(?:import|export)\b/m.test(text) || text.includes('declare global')
      : wasNeeded.has(file) || findFeature(text, !project.options.useDefineForClassFields) !== null;
    if (isNeeded) sources.set(file, text);
  }
  return new Map([...sources, ...needed]);
}

/**
 * Lists the files like this one that the project's directory does not yield: the other tests, the
 * rest of a hidden directory, or the rest of a package outside it.
 */
function listNeighbors({ project, path }: CompileJob): string[] {
  const scope = isInside(project.folder, path)
    ? undefined
    : listAncestors(dirname(path)).find(
        (folder) => DISK.kind(join(folder, 'package.json')) !== null,
      );
  const isTest = TEST_FILE.test(path);
  const folders = [scope ?? dirname(path), ...(isTest ? [project.folder] : [])];
  return folders
    .flatMap((folder) => listSourceFiles(folder, project.outDir))
    .filter((file) => !isDeclarationFile(file) && TEST_FILE.test(file) === isTest);
}

function listSourceFiles(folder: string, outDir: string | null): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.name.startsWith('.') || entry.name === 'node_modules' || path === outDir) return [];
      if (entry.isDirectory()) return listSourceFiles(path, outDir);
      return entry.isFile() && isTypeScript(path) ? [path] : [];
    });
  } catch {
    return []; // An unreadable directory, such as a database's volume, has no sources.
  }
}

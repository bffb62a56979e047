import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';

import { compareText, getOrCreate } from '../../../../util/index.ts';
import type { CompileJob, Output, Project } from './compile-job.ts';
import { isInstalled, isTypeScript, listPackageFolders } from './source-files.ts';

/** Increase this when a change to the compiler process changes its output. */
const CACHE_VERSION = 4;

/** The compiled files of a project, as the compiler process returns and stores them. */
export interface Compilation {
  /** Fingerprints of the other files, and of the directories (with a trailing separator). */
  readonly inputs: Readonly<Record<string, string>>;
  readonly files: Readonly<Record<string, { readonly hash: string; readonly output: Output }>>;
}

export function hashText(text: string | Uint8Array): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

/** The name depends on the compiler and its options, so changing either starts a new cache. */
export function getCachePath(project: Project): string {
  const name = hashText(JSON.stringify([CACHE_VERSION, project]));
  const packages = project.compiler.folder.slice(0, -project.compiler.name.length);
  return join(packages, '.cache', 'splitbrain', `${name}.json`);
}

/** Returns null if the cache is missing or damaged. */
export function readCache(project: Project): Compilation | null {
  try {
    const text = readFileSync(getCachePath(project), 'utf8');
    const { inputs, files } = JSON.parse(text) as Partial<Compilation>;
    return inputs === undefined || files === undefined ? null : { inputs, files };
  } catch {
    return null;
  }
}

/** Groups the jobs by the cache path of their project. */
export function groupJobs(jobs: readonly CompileJob[]): Map<string, CompileJob[]> {
  const groups = new Map<string, CompileJob[]>();
  for (const job of jobs) getOrCreate(groups, getCachePath(job.project), () => []).push(job);
  return groups;
}

/** Returns true if the compilation has the output of every job. */
export function covers(compilation: Compilation, jobs: readonly CompileJob[]): boolean {
  return jobs.every(({ path, source }) => findOutput(compilation, path, source) !== null);
}

export function isUpToDate({ inputs }: Compilation): boolean {
  return Object.entries(inputs).every(([path, before]) => takeFingerprint(path) === before);
}

export function findOutput(compilation: Compilation, path: string, source: string): Output | null {
  const file = compilation.files[path];
  return file?.hash === hashText(source) ? file.output : null;
}

/** Also covers their directories, because a new file or package can change what an import means. */
export function fingerprintInputs(files: readonly string[]): Record<string, string> {
  const folders = [...new Set(files.filter((file) => !isInstalled(file)).map(dirname))];
  const listings = [...folders, ...folders.flatMap(listPackageFolders)].map((path) => path + sep);
  return Object.fromEntries(
    [...new Set([...files, ...listings])].map((path) => [path, takeFingerprint(path)]),
  );
}

function takeFingerprint(path: string): string {
  try {
    if (path.endsWith(sep)) {
      const names = readdirSync(path).filter((name) =>
        isInstalled(path) ? !name.startsWith('.') : isTypeScript(name),
      );
      return hashText(names.sort(compareText).join('/'));
    }
    if (!isInstalled(path)) return hashText(readFileSync(path));
    // Packages have thousands of declaration files, which only a package manager replaces.
    const { size, mtimeMs, ino } = statSync(path);
    return `${size} ${mtimeMs} ${ino}`;
  } catch {
    return 'missing';
  }
}

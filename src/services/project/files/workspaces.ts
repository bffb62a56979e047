import { globSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';

import {
  compareText,
  isMapping,
  listAncestors,
  ScenarioError,
  suggest,
  YamlSource,
} from '../../../util/index.ts';
import { ProjectError, showPath } from './project-error.ts';
import { readManifest, tryReadManifest, type Files } from './manifest.ts';
import { locateValue, PROJECT_FILES } from './project-files.ts';

const PNPM_FILE = 'pnpm-workspace.yaml';
const WILDCARD = /[*?[{(]/;

/** Returns the nearest root of an npm, Yarn, Bun or pnpm workspace, or null. */
export function findWorkspaceRoot(from: string, files: Files = PROJECT_FILES): string | null {
  const isRoot = (folder: string): boolean => {
    if (files.kind(join(folder, PNPM_FILE)) === 'file') return true;
    const patterns = getPatterns(tryReadManifest(folder, files)?.workspaces);
    return Array.isArray(patterns) && patterns.length > 0;
  };
  return listAncestors(from).find(isRoot) ?? null;
}

/**
 * Returns the directories of the workspaces that `root` declares, in the order of its patterns.
 * @throws ProjectError if the declaration is malformed.
 */
export function listWorkspaces(root: string, files: Files = PROJECT_FILES): string[] {
  const patterns = readPatterns(root, files).map((text) => ({
    isNegated: text.startsWith('!'),
    glob: posix.join('.', text.replace(/^!/, '').replaceAll('\\', '/'), 'package.json'),
  }));
  const folders = patterns.flatMap(({ isNegated, glob }, index) => {
    if (isNegated) return [];
    // A plain path includes its folder again after an earlier pattern has excluded it.
    const exclusions = patterns
      .slice(WILDCARD.test(glob) ? 0 : index)
      .flatMap((other) => (other.isNegated ? [other.glob] : []));
    const exclude = ['**/node_modules/**', ...exclusions];
    return globSync(glob, { cwd: root, exclude, followSymlinks: true })
      .map((file) => resolve(root, dirname(file)))
      .sort(compareText);
  });
  return [...new Set(folders)];
}

/** Returns the directory of the workspace with this package name or path. */
export function findWorkspace(selector: string, cwd: string): string {
  const root = findWorkspaceRoot(cwd) ?? cwd;
  const workspaces = listWorkspaces(root).map((folder) => ({
    folder,
    name: readManifest(folder, PROJECT_FILES)?.name ?? '',
  }));
  const found =
    workspaces.find(({ folder, name }) => name === selector || folder === resolve(cwd, selector)) ??
    // pnpm allows the scope to be left out.
    workspaces.find(({ name }) => name.endsWith(`/${selector}`));
  if (found !== undefined) return found.folder;
  const names = workspaces.map(({ name }) => name);
  throw new ProjectError(
    `no workspace is named "${selector}"`,
    names.length === 0
      ? 'List it under "workspaces" in package.json.'
      : `Name one workspace: ${suggest(selector, names)}`,
  );
}

function readPatterns(root: string, files: Files): readonly string[] {
  const pnpmFile = join(root, PNPM_FILE);
  const fromPnpm = files.kind(pnpmFile) === 'file' ? getPatterns(readYaml(pnpmFile, files)) : null;
  const patterns = fromPnpm ?? getPatterns(readManifest(root, files)?.workspaces) ?? [];
  if (Array.isArray(patterns) && patterns.every((pattern) => typeof pattern === 'string'))
    return patterns;
  const [file, key] =
    fromPnpm == null ? [join(root, 'package.json'), 'workspaces'] : [pnpmFile, 'packages'];
  throw new ProjectError(
    `${key}: expected a list of folders`,
    'Write patterns in quotes, such as ["apps/*", "!apps/legacy"].',
    locateValue(file, [key]),
  );
}

/** Yarn and pnpm have the list under `packages`. */
function getPatterns(declaration: unknown): unknown {
  return isMapping(declaration) ? declaration['packages'] : declaration;
}

function readYaml(file: string, files: Files): unknown {
  try {
    return new YamlSource(files.read(file), file).value;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const { message, line } = error.problems[0]!;
    throw new ProjectError(message, 'Correct the syntax.', `${showPath(file)}:${line}`);
  }
}

import { join, relative } from 'node:path';
import { z } from 'zod';

import { visible, type Path } from '../../../util/index.ts';
import {
  listWorkspaces,
  locateValue,
  PROJECT_FILES,
  ProjectError,
  readManifest,
} from '../files/index.ts';
import { tryRead } from './try-read.ts';

const NESTED_PACKAGE = /^((?:[^/]+\/){0,2}[^/]+)\/package\.json$/;
/** Folders whose packages are not a part of the running system. */
const SIDE_PROJECT =
  /(?:^|\/)(?:docs?|documentation|website|demos?|samples?|playground|bench(?:marks?)?|tools|scripts|templates?|te?mp)(?:\/|$)/;
const VERSIONS = z.record(z.string(), z.unknown()).default({});
const MANIFEST = z.object({
  name: z.string().catch(''),
  main: z.string().catch(''),
  type: z.string().default('commonjs'),
  scripts: z.record(z.string(), z.string()).default({}),
  dependencies: VERSIONS,
  devDependencies: VERSIONS,
  peerDependencies: VERSIONS,
});
export type CheckedManifest = z.infer<typeof MANIFEST>;

/** The root package of a project, or one of its workspaces. */
export interface Package {
  /** Relative to the project, with `/`. The root is `.`. */
  readonly folder: string;
  readonly manifest: CheckedManifest;
  /** Whether its dependencies are installed from the root. */
  readonly isWorkspace: boolean;
}

/**
 * Like {@link readManifest}, but checks the fields that an inspection uses, and fills in defaults.
 * @throws ProjectError
 */
export function readCheckedManifest(folder: string): CheckedManifest | null {
  const manifest = readManifest(folder, PROJECT_FILES);
  if (manifest === null) return null;
  const parsed = MANIFEST.safeParse(manifest);
  if (parsed.success) return parsed.data;
  const { path, message } = parsed.error.issues[0]!;
  throw new ProjectError(
    visible(`${['package', ...path].join('.')}: ${message}`),
    'Fix it, then try again.',
    locateValue(join(folder, 'package.json'), path as Path),
  );
}

/**
 * Lists the root package and its workspaces. Without workspaces, packages in folders such as
 * `backend` and `services/orders` count. If the root is a service, only other services do.
 * @param notes Receives the problems of the other packages, which are left out.
 * @throws ProjectError if the root's manifest or its list of workspaces is invalid.
 */
export function listPackages(
  folder: string,
  files: readonly string[],
  isService: (pack: Package) => boolean,
  notes: string[],
): Package[] {
  const read = (path: string, isWorkspace = false): Package[] => {
    const readOwn = (): CheckedManifest | null => readCheckedManifest(join(folder, path));
    const manifest = path === '.' ? readOwn() : tryRead(notes, `${path}/package.json`, readOwn);
    return manifest === null ? [] : [{ folder: path, manifest, isWorkspace }];
  };
  const root = read('.');
  const workspaces = listWorkspaces(folder)
    .map((path) => relative(folder, path).replaceAll('\\', '/'))
    .filter((path) => path !== '');
  if (workspaces.length > 0) return [...root, ...workspaces.flatMap((path) => read(path, true))];
  const nested = files
    .flatMap((file) => NESTED_PACKAGE.exec(file)?.[1] ?? [])
    .filter((path) => !SIDE_PROJECT.test(path))
    .flatMap((path) => read(path));
  // A package.json that only sets `type` does not make its folder a package.
  const isOwnService = (pack: Package): boolean =>
    Object.keys(pack.manifest.scripts).length > 0 && isService(pack);
  return [...root, ...(root.some(isService) ? nested.filter(isOwnService) : nested)];
}

// Chooses the Compose files and the variables for their interpolation, as `docker compose` does.
import { basename, delimiter, dirname, join, resolve } from 'node:path';

import { rejectAt, type Place } from './compose-value.ts';
import { withEnvFiles, type Variable } from './env-file.ts';
import type { Variables } from './interpolate.ts';
import { getKind, showPath } from '../files/index.ts';
import { readHostVariables } from '../../../sim/index.ts';

export interface FileOptions {
  /** A Compose file, or a directory in which `docker compose` would be run. */
  readonly file?: string | undefined;
  /** The exact files, in place of `file`. Later files override earlier ones. */
  readonly files?: readonly string[] | undefined;
  /** Variables for interpolation. They take precedence over the host's and those of `envFiles`. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Defaults to `COMPOSE_ENV_FILES`, and then to `.env`. */
  readonly envFiles?: readonly string[] | undefined;
}

export interface SelectedFiles {
  /** Absolute paths. Empty if the directory has no Compose file. */
  readonly files: readonly string[];
  readonly variables: Variables;
  /** The names that `variables` has looked up in the shell so far, and whether each is set. */
  readonly fromHost: ReadonlyMap<string, boolean>;
}

const FILE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDE_NAMES = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);

/** Returns the Compose file with a standard name in a directory. */
export function findComposeFile(folder: string): string | null {
  return findFirst(folder, FILE_NAMES)[0] ?? null;
}

function findFirst(folder: string, names: readonly string[]): string[] {
  const file = names.map((name) => join(folder, name)).find((one) => getKind(one) === 'file');
  return file === undefined ? [] : [file];
}

/** @throws ScenarioError if a variable names a missing file. */
export function selectFiles({ file = '.', files, env = {}, envFiles }: FileOptions): SelectedFiles {
  const main = resolve(files?.[0] ?? file);
  const isFolder = getKind(main) === 'folder';
  const folder = isFolder ? main : dirname(main);
  const fromHost = new Map<string, boolean>();
  const shell = createVariables(env, folder, fromHost);
  const named = envFiles ?? listPaths(shell, 'COMPOSE_ENV_FILES', ',', folder);
  const isDisabled = /^(1|t|true)$/i.test(shell('COMPOSE_DISABLE_ENV_FILE')?.text ?? '');
  const addEnvFiles = (outer: Variables, parent: string): Variables =>
    withEnvFiles(outer, named ?? (isDisabled ? [] : [join(parent, '.env')]));
  const variables = addEnvFiles(shell, folder);
  if (files !== undefined || !(isFolder || FILE_NAMES.includes(basename(main))))
    return { files: files?.map((one) => resolve(one)) ?? [main], variables, fromHost };
  const separator = variables('COMPOSE_PATH_SEPARATOR')?.text || delimiter;
  const listed = listPaths(variables, 'COMPOSE_FILE', separator, folder);
  if (listed !== undefined) {
    // The first file's directory is the project's, and may have another `.env`.
    const project = dirname(listed[0]!);
    const all = project === folder ? variables : addEnvFiles(variables, project);
    return { files: listed, variables: all, fromHost };
  }
  const base = isFolder ? findComposeFile(folder) : main;
  const found = base === null ? [] : [base, ...findFirst(folder, OVERRIDE_NAMES)];
  return { files: found, variables, fromHost };
}

/** Returns the files that a variable lists, or undefined if it lists none. */
function listPaths(
  variables: Variables,
  name: string,
  separator: string,
  folder: string,
): string[] | undefined {
  const variable = variables(name);
  if (variable === undefined) return undefined;
  const place: Place = (variable as Partial<Variable>).place ?? {
    file: folder,
    line: 0,
    column: 1,
    path: '',
  };
  const { unset } = variable;
  if (unset !== undefined) rejectAt(unset.place, unset.message, unset.fix);
  const written = variable.text.split(separator);
  const paths = written.filter((path) => path !== '').map((path) => resolve(folder, path));
  const missing = paths.find((path) => getKind(path) !== 'file');
  if (missing !== undefined)
    rejectAt(
      place,
      `${name} lists a file that does not exist: ${showPath(missing)}`,
      `correct the path, and separate the files with "${separator}"`,
    );
  return paths.length === 0 ? undefined : paths;
}

/** Adds the names that it looks up in the shell to `fromHost`. */
function createVariables(
  env: Readonly<Record<string, string>>,
  folder: string,
  fromHost: Map<string, boolean>,
): Variables {
  // `docker compose` is run in the project's directory, wherever splitbrain is.
  const known = new Map<string, string | undefined>([['PWD', folder], ...Object.entries(env)]);
  return (name) => {
    if (!known.has(name)) {
      const [value] = Object.values(readHostVariables([name]));
      known.set(name, value);
      fromHost.set(name, value !== undefined);
    }
    const text = known.get(name);
    return text === undefined ? undefined : { text };
  };
}

// Lists the settings of services that may hold secrets, as variables.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

import {
  addPublicNames,
  addShellSecrets,
  addVariables,
  getValueAt,
  isMapping,
  isSecretName,
  listArguments,
  listValues,
  toPosixPath,
  toVariableName,
  type EnvEntry,
} from '../../util/index.ts';
import type { MountRequest } from '../../sim/index.ts';
import { getKind } from '../project/files/index.ts';

/**
 * Masks the secrets of the shell, and of options as the user wrote them. Call it before the options
 * are validated, because errors quote them.
 */
export function addWrittenSecrets(options: unknown): void {
  const services = getValueAt(options, ['services']);
  const programs = [
    ...(isMapping(services) ? Object.values(services) : []),
    getValueAt(options, ['adapter']),
    getValueAt(options, ['compose']),
  ];
  addPublicNames([process.cwd()]);
  addShellSecrets();
  addVariables(programs.flatMap(listProgramVariables));
}

/** @param program The options of a service or an adapter, or a process that a command starts. */
export function listProgramVariables(program: unknown): EnvEntry[] {
  const commands = [['command'], ['argv'], ['ready', 'command']];
  return [
    ...listValues(getValueAt(program, ['env'])),
    ...commands.flatMap((path) => listArguments(getValueAt(program, path))),
  ];
}

/** Lists the files with inline contents, and those in the directory of Docker's secrets. */
export function listMountVariables(mounts: readonly MountRequest[]): EnvEntry[] {
  return mounts.flatMap((mount): EnvEntry[] => {
    const path = toPosixPath(mount.path);
    const isSecret = path.includes('/run/secrets/');
    const isFile = isSecret && mount.kind === 'bind' && getKind(mount.source) === 'file';
    if (mount.kind !== 'content' && !isFile) return [];
    const text = isFile ? readFileSync(mount.source, 'utf8') : mount.source;
    const name = toVariableName(posix.basename(path));
    const needsLabel = isSecret && !isSecretName(name);
    return [[needsLabel ? `${name}_SECRET` : name, text.trim()]];
  });
}

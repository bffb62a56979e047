// Programs that start another with the variables of environment files.

import { resolve } from 'node:path';

import type { CommandPlan } from '../../runtime/index.ts';
import { getKind, ProjectError } from '../files/index.ts';
import { readAssignments, readEnvFile, type Assignment } from './env-files.ts';
import { expandReferences } from './expand-references.ts';
import { checkOptions, parseOptions, splitAssignments, type Invocation } from './invocation.ts';

/** Resolves dotenv-cli, or `dotenvx run`. */
export function resolveDotenv(
  args: readonly string[],
  invocation: Invocation,
  isDotenvx = false,
): CommandPlan {
  // The value of `-c` is optional.
  const parsed = parseOptions(
    args.flatMap((arg, index) =>
      arg === '-c' && args[index + 1]?.startsWith('-') ? ['-c='] : [arg],
    ),
    '-e -f --env-file -v --env -c',
  );
  checkOptions(
    'dotenv',
    parsed,
    '-e -f --env-file -v --env -c -o --override --overload -q --quiet --no-expand',
  );
  const named = parsed.get('-e', '-f', '--env-file');
  const [stage] = parsed.get('-c');
  const ends =
    stage === undefined
      ? ['']
      : stage === ''
        ? ['.local', '']
        : [`.${stage}.local`, '.local', `.${stage}`, ''];
  const files = (named.length === 0 ? ['.env'] : named).flatMap((file) =>
    ends.map((end) => file + end),
  );
  const isOverriding = parsed.get('-o', '--override', '--overload').length > 0;
  const loaded = loadFiles(files, invocation, isOverriding);
  const values = new Map(Object.entries(invocation.env));
  for (const { name, value } of loaded) values.set(name, value);
  if (parsed.get('--no-expand').length === 0)
    expandReferences(
      loaded.filter(({ isSingleQuoted }) => !isDotenvx || isSingleQuoted !== true),
      values,
    );
  for (const { name, value, isSingleQuoted } of isDotenvx ? loaded : [])
    if (value.startsWith('encrypted:') || (isSingleQuoted !== true && value.includes('$(')))
      invocation.ignored.add(`the decryption or command in ${name}`);
  const [variables] = splitAssignments(parsed.get('-v', '--env'));
  const env = { ...Object.fromEntries(values), ...variables };
  return invocation.run(parsed.operands, { ...invocation, env });
}

export function resolveEnvCmd(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, '-f --file');
  checkOptions('env-cmd', parsed, '-f --file --no-override');
  const file = parsed.get('-f', '--file')[0] ?? '.env';
  if (/\.(?:json|[cm]?[jt]sx?)$/i.test(file))
    throw new ProjectError(
      `env-cmd with the module ${file} is not supported`,
      "Set its variables in the service's `env`, and start the service without env-cmd.",
    );
  const read = readEnvFile(resolve(invocation.cwd, file), 'env-cmd');
  const env = {
    ...invocation.env,
    ...read,
    ...(parsed.get('--no-override').length > 0 ? invocation.env : {}),
  };
  return invocation.run(parsed.operands, { ...invocation, env });
}

/** Lists the assignments that take effect. Unless a file overrides, it keeps what is already set. */
function loadFiles(
  files: readonly string[],
  { cwd, env }: Invocation,
  isOverriding: boolean,
): Assignment[] {
  const loaded = new Map<string, Assignment>();
  for (const file of files.map((name) => resolve(cwd, name))) {
    const all = getKind(file) === null ? [] : readAssignments(file, 'dotenv');
    for (const [name, assignment] of new Map(all.map((one) => [one.name, one])))
      if (isOverriding || !(loaded.has(name) || Object.hasOwn(env, name)))
        loaded.set(name, assignment);
  }
  return [...loaded.values()];
}

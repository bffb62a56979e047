// Shells, programs that start another with a changed environment, and small POSIX utilities.

import { relative, resolve } from 'node:path';

import type { CommandPlan } from '../../services/runtime/command/command-plan.ts';
import { CommandError } from './command-error.ts';
import {
  checkOptions,
  parseOptions,
  type Invocation,
  type Program,
  type Variables,
} from './invocation.ts';
import { FAILURE, SUCCESS } from './plans.ts';
import { getKind, readEnvFile } from './project-files.ts';
import { SIMPLIFY } from './shell-syntax.ts';
import { readScript, resolveScript } from './shell.ts';
import { parseSeconds, WAIT_TOOLS } from './wait-tools.ts';

function resolveShell(args: readonly string[], invocation: Invocation): CommandPlan {
  const first = args.findIndex(
    (arg, index) => !/^[-+]/.test(arg) && !/^[-+]\w*o$/.test(args[index - 1] ?? ''),
  );
  if (first < 0)
    throw new CommandError('the shell has nothing to run', 'Add a script, or -c and a command.');
  const flags = args.slice(0, first).filter((flag) => !flag.startsWith('--'));
  const [script, ...rest] = args.slice(first) as [string, ...string[]];
  if (flags.some((flag) => /^-\w*c/.test(flag)))
    return resolveScript({ text: script }, invocation, rest.length === 0 ? ['sh'] : rest, flags);
  if (Object.hasOwn(WAIT_TOOLS, script.split('/').at(-1)!) && /:\d+$/m.test(rest.join('\n')))
    return invocation.run([script, ...rest], invocation);
  return resolveScript(
    readScript(resolve(invocation.cwd, script)),
    invocation,
    [script, ...rest],
    flags,
  );
}

/** Splits leading `NAME=value` arguments from the command that follows them. */
function splitAssignments(args: readonly string[]): [Variables, string[]] {
  const first = args.findIndex((arg) => !/^\w+=/.test(arg));
  const assignments = first < 0 ? args : args.slice(0, first);
  const entries = assignments.map((arg) => /^(\w+)=(.*)/s.exec(arg)!.slice(1) as [string, string]);
  return [Object.fromEntries(entries), args.slice(assignments.length)];
}

function resolveEnv(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, '');
  checkOptions('env', parsed, '-S');
  const [variables, words] = splitAssignments(parsed.operands);
  return invocation.run(words, { ...invocation, env: { ...invocation.env, ...variables } });
}

/** Reads the files that exist, of which the first wins, and expands `${NAME}` in their values. */
function readDotenvFiles(files: readonly string[], { cwd, env }: Invocation): Variables {
  const found = files.map((file) => resolve(cwd, file)).filter((file) => getKind(file) !== null);
  const values = new Map(found.toReversed().flatMap((file) => Object.entries(readEnvFile(file))));
  for (const [name, value] of values) {
    const expand = (_: string, braced?: string, fallback?: string, bare?: string): string => {
      const variable = braced ?? bare;
      return variable === undefined
        ? '$'
        : (env[variable] ?? values.get(variable) ?? fallback ?? '');
    };
    values.set(name, value.replaceAll(/\\\$|\$\{(\w+)(?::?-([^}]*))?\}|\$([A-Za-z_]\w*)/g, expand));
  }
  return Object.fromEntries(values);
}

function resolveDotenv(args: readonly string[], invocation: Invocation): CommandPlan {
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
    '-e -f --env-file -v --env -c -o --override --overload -q --quiet',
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
  const read = readDotenvFiles(files, invocation);
  const overrides = parsed.get('-o', '--override', '--overload').length > 0 ? read : {};
  const [variables] = splitAssignments(parsed.get('-v', '--env'));
  const env = { ...read, ...invocation.env, ...overrides, ...variables };
  return invocation.run(parsed.operands, { ...invocation, env });
}

function resolveEnvCmd(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, '-f --file');
  checkOptions('env-cmd', parsed, '-f --file --no-override');
  const read = readEnvFile(resolve(invocation.cwd, parsed.get('-f', '--file')[0] ?? '.env'));
  const env = {
    ...invocation.env,
    ...read,
    ...(parsed.get('--no-override').length > 0 ? invocation.env : {}),
  };
  return invocation.run(parsed.operands, { ...invocation, env });
}

/** Evaluates `test`. It is decided before the run, so it can only look at the project's files. */
function evaluateTest(args: readonly string[], cwd: string): boolean {
  const [first = '', second = '', third] = args;
  if (first === '!' && args.length > 1) return !evaluateTest(args.slice(1), cwd);
  if (args.length <= 1) return first !== '';
  if (args.length === 3 && /^(?:==?|!=|-eq|-ne)$/.test(second))
    return (first === third) !== (second === '!=' || second === '-ne');
  if (args.length === 3 && (second === '-gt' || second === '-lt'))
    return Math.sign(Number(first) - Number(third)) === (second === '-gt' ? 1 : -1);
  if (args.length === 2 && /^-[zn]$/.test(first)) return (second === '') === (first === '-z');
  const path = resolve(cwd, second);
  if (
    args.length === 2 &&
    /^-[efd]$/.test(first) &&
    !relative(process.cwd(), path).startsWith('..')
  )
    return first === '-e'
      ? getKind(path) !== null
      : getKind(path) === (first === '-f' ? 'file' : 'folder');
  throw new CommandError(`the test [ ${args.join(' ')} ] is not supported`, SIMPLIFY);
}

const resolveTest: Program = (args, { cwd }) => (evaluateTest(args, cwd) ? SUCCESS : FAILURE);
const resolveBrackets: Program = (args, invocation) => resolveTest(args.slice(0, -1), invocation);
/** An init process forwards signals to its command, which the simulation does anyway. */
const resolveInit: Program = (args, invocation) =>
  invocation.run(parseOptions(args, '-r --rewrite -p -e').operands, invocation);
/** A simulated machine has one user. */
const resolveAsUser: Program = (args, invocation) => invocation.run(args.slice(1), invocation);

export const UTILITIES: Readonly<Record<string, Program>> = {
  sh: resolveShell,
  ash: resolveShell,
  bash: resolveShell,
  dash: resolveShell,
  env: resolveEnv,
  'cross-env': resolveEnv,
  'cross-env-shell': (args, invocation) => {
    const [, words] = splitAssignments(args);
    return resolveEnv(
      [...args.slice(0, args.length - words.length), 'sh', '-c', words.join(' ')],
      invocation,
    );
  },
  dotenv: resolveDotenv,
  'dotenv-cli': resolveDotenv,
  dotenvx: (args, invocation) => resolveDotenv(args.slice(1), invocation),
  'env-cmd': resolveEnvCmd,
  'dumb-init': resolveInit,
  tini: resolveInit,
  gosu: resolveAsUser,
  'su-exec': resolveAsUser,
  true: () => SUCCESS,
  ':': () => SUCCESS,
  false: () => FAILURE,
  test: resolveTest,
  '[': resolveBrackets,
  '[[': resolveBrackets,
  echo: (args) => ({
    kind: 'echo',
    text: args.slice(/^-[ne]+$/.test(args[0] ?? '') ? 1 : 0).join(' '),
  }),
  sleep: (args) => ({ kind: 'sleep', forUs: Math.round(parseSeconds(args.join(' ')) * 1e6) }),
  mkdir: (args, { cwd }) => {
    const parsed = parseOptions(args, '', 'anywhere');
    checkOptions('mkdir', parsed, '-p --parents');
    const paths = parsed.operands.map((path) => resolve(cwd, path));
    return { kind: 'mkdir', paths, isRecursive: parsed.options.length > 0 };
  },
};

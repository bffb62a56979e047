// Shells, programs that start another with a changed environment, and small POSIX utilities.

import { relative, resolve } from 'node:path';

import type { CommandPlan } from '../../runtime/index.ts';
import { getKind, ProjectError } from '../files/index.ts';
import { resolveDotenv, resolveEnvCmd } from './env-loaders.ts';
import {
  checkOptions,
  parseOptions,
  splitAssignments,
  type Invocation,
  type Program,
} from './invocation.ts';
import { FAILURE, SUCCESS } from './plans.ts';
import { SIMPLIFY } from './shell-syntax.ts';
import { readScript, resolveScript } from './shell.ts';
import { parseSeconds, WAIT_TOOLS } from './wait-tools.ts';

function resolveShell(args: readonly string[], invocation: Invocation): CommandPlan {
  const first = args.findIndex(
    (arg, index) => !/^[-+]/.test(arg) && !/^[-+]\w*o$/.test(args[index - 1] ?? ''),
  );
  if (first < 0)
    throw new ProjectError('the shell has nothing to run', 'Add a script, or -c and a command.');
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

function resolveEnv(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, '');
  checkOptions('env', parsed, '-S');
  const [variables, words] = splitAssignments(parsed.operands);
  return invocation.run(words, { ...invocation, env: { ...invocation.env, ...variables } });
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
  throw new ProjectError(`the test [ ${args.join(' ')} ] is not supported`, SIMPLIFY);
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
  dotenvx: (args, invocation) => resolveDotenv(args.slice(1), invocation, true),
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

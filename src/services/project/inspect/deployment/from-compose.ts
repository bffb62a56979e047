import { dirname, isAbsolute, join, relative } from 'node:path';

import type { ComposeProblem } from '../../compose/findings.ts';
import {
  readCompose,
  type ComposeProject,
  type ComposeService,
} from '../../compose/read-compose.ts';
import { quoteWord } from '../../command/invocation.ts';
import { Call } from '../code.ts';
import { tryRead } from '../try-read.ts';
import { toProjectPath } from './build-sources.ts';
import type { Deployment, Variables } from './deployment.ts';
import { PLACEHOLDER, readEnvironment, reportEnvironment } from './environment.ts';
import { isFrontEnd, listServerFiles, mayBeService } from './package-kinds.ts';
import { findOwner } from './package-state.ts';
import { reportBuild } from './prerequisites.ts';
import {
  chooseStart,
  deferStart,
  listFileCommands,
  listSourceCommands,
  listReplacements,
  listStartCommands,
  tryStart,
  type Start,
} from './start-commands.ts';
import { readTextFile } from '../../../../util/index.ts';

type ComposeProgram = ComposeService & { readonly kind: 'program' };

export const API_NAME = /(^|[-_])(api|app|server|backend|web|gateway)([-_]|$)/;
const TEST_NAME = /(^|[-_])(tests?|tester|test-?runner|e2e|cypress|playwright|lint)$/;
/** The value that replaces each option of a Compose service if it cannot be simulated. */
const NEUTRAL: Readonly<Record<string, unknown>> = {
  ready: { timeout: '2m' },
  restart: 'no',
  replicas: 2,
  volumes: {},
  envFile: [],
};

/**
 * Adds the services of a Compose file, with overrides for the parts that cannot be simulated.
 * @returns The `dependsOn` option of each of its programs.
 */
export function addCompose(
  deployment: Deployment,
  file: string,
  isChosen: boolean,
): Map<string, object> {
  const { findings } = deployment;
  const load = (): ComposeProject => loadProject(deployment, file);
  const project = isChosen
    ? load()
    : tryRead(findings.skipped, file === '.' ? 'COMPOSE_FILE' : file, load);
  if (project === null) {
    deployment.compose = null;
    return new Map();
  }
  const toRelative = (path: string): string =>
    relative(deployment.folder, path).replaceAll('\\', '/');
  deployment.composeEnvFiles.push(...project.envFiles.map(toRelative));
  deployment.composeText = project.files.map((path) => readTextFile(path)).join('\n');
  const dependencies = new Map<string, object>();
  // The most likely name is the first to claim the start script of its package.
  const services = Object.entries(project.services).sort(
    ([one], [other]) => Number(API_NAME.test(other)) - Number(API_NAME.test(one)),
  );
  for (const [name, service] of services) {
    const problems = project.unsupported.filter((problem) => problem.service === name);
    if (service.kind === 'server') addServer(deployment, name, service, problems);
    else if (isTestRunner(name, project))
      override(
        deployment,
        name,
        null,
        { origin: service.origin, message: 'its name suggests that it runs tests' },
        'is left out',
      );
    else if (addProgram(deployment, name, service, problems))
      dependencies.set(name, service.service.dependsOn ?? {});
  }
  const isKept = (name: string): boolean => deployment.services.get(name)?.value !== null;
  const kept = Object.entries(project.services).filter(([name]) => isKept(name));
  for (const [name] of kept) deployment.composeHosts.set(name.toLowerCase(), name);
  for (const [host, target] of Object.entries(project.hosts))
    if (isKept(target.split(':')[0]!)) deployment.composeHosts.set(host, target.split(':')[0]!);
  findings.found.unshift([
    project.files.map(toRelative).join(', '),
    kept.map(([name, service]) => describe(name, service)).join(', ') ||
      'no service that can be simulated',
  ]);
  const notes = project.serviceNotes.filter(
    ({ service, option }) => isKept(service) && option !== 'command',
  );
  for (const { text } of notes)
    (text.includes(' is skipped') ? findings.skipped : findings.guessed).push(text);
  return dependencies;
}

/** Reads the file, with a placeholder for each variable that nothing sets. */
function loadProject(deployment: Deployment, file: string): ComposeProject {
  const { folder, findings } = deployment;
  deployment.compose = file;
  const found = readEnvironment(deployment, dirname(file)).file;
  const envFile = found === null || found === join(dirname(file), '.env') ? undefined : found;
  const input = {
    file: join(folder, file),
    envFiles: envFile === undefined ? undefined : [join(folder, envFile)],
  };
  const env: Record<string, string> = {};
  const listUnset = ({ unsupported }: ComposeProject): string[] =>
    unsupported.flatMap(({ variable }) =>
      variable === undefined || variable in env ? [] : variable,
    );
  let project = readCompose(input);
  // One unset variable can hide the next.
  while (listUnset(project).length > 0) {
    for (const name of listUnset(project))
      env[name] ??= name.includes('PORT') ? String(3_000 + Object.keys(env).length) : PLACEHOLDER;
    project = readCompose({ ...input, env });
  }
  const unset = Object.keys(env);
  if (unset.length > 0)
    findings.guessed.push(
      `A placeholder for ${unset.join(', ')}, which ${file} uses and nothing sets.`,
    );
  const isPlain = envFile === undefined && unset.length === 0;
  if (!isPlain) deployment.compose = { file, envFile, env: unset.length === 0 ? undefined : env };
  return project;
}

function isTestRunner(name: string, { services }: ComposeProject): boolean {
  const hasOther = Object.entries(services).some(
    ([other, { kind }]) => kind === 'program' && !TEST_NAME.test(other),
  );
  return TEST_NAME.test(name) && hasOther;
}

function describe(name: string, service: ComposeService): string {
  if (service.kind === 'server')
    return name.includes(service.server) ? name : `${name} (${service.server})`;
  const { job, replicas } = service.service;
  return job === true
    ? `${name} (job)`
    : replicas === undefined
      ? name
      : `${name} (${replicas} replicas)`;
}

function addServer(
  deployment: Deployment,
  name: string,
  service: ComposeService & { readonly kind: 'server' },
  [problem]: readonly ComposeProblem[],
): void {
  const { server, options } = service;
  const isDuplicate = problem !== undefined && [...deployment.servers.values()].includes(server);
  if (!isDuplicate) deployment.servers.set(name, server);
  deployment.composeServers.set(name, options);
  if (problem === undefined) return;
  // The password is left out, because it may come from `.env`. The server then accepts any.
  const value = isDuplicate ? null : new Call(server, { ...options, password: undefined });
  override(
    deployment,
    name,
    value,
    problem,
    isDuplicate ? 'is left out' : `is replaced with a plain ${server}()`,
  );
}

function override(
  deployment: Deployment,
  name: string,
  value: unknown,
  { origin, message }: Pick<ComposeProblem, 'origin' | 'message'>,
  result: string,
): void {
  deployment.services.set(name, { value, comment: `${origin}: ${message}` });
  deployment.findings.skipped.push(`${origin}: ${message}, so ${name} ${result}.`);
}

/** Returns false if the program had to be left out. */
function addProgram(
  deployment: Deployment,
  name: string,
  program: ComposeProgram,
  problems: readonly ComposeProblem[],
): boolean {
  const { folder, findings } = deployment;
  const { service } = program;
  const cwd = relative(folder, String(service.cwd ?? folder)).replaceAll('\\', '/') || '.';
  const changes: Record<string, unknown> = {};
  const removed: Record<string, null> = {};
  const broken = problems.find(({ option }) => option === 'command');
  const other = broken && findStart(deployment, program, cwd, broken);
  for (const problem of problems) {
    const { option } = problem;
    if (option?.startsWith('env.') === true) removed[option.slice('env.'.length)] = null;
    else if (option !== null)
      changes[option] = option === 'command' ? other?.command : NEUTRAL[option];
    if (option !== null && (option.startsWith('env.') || changes[option] !== undefined)) continue;
    override(deployment, name, null, problem, 'is left out');
    return false;
  }
  const composeEnv: Variables = Object.fromEntries(
    Object.entries({ ...service.env, ...removed }).filter(
      (entry): entry is [string, string] => entry[1] !== null,
    ),
  );
  const tried = tryStart(folder, { ...service, ...changes, env: composeEnv });
  const start = 'problem' in tried && other?.isDeferred === true ? other : tried;
  if ('problem' in start) {
    override(
      deployment,
      name,
      null,
      { origin: program.origin, message: start.problem },
      'is left out',
    );
    return false;
  }
  for (const { origin, message, option } of problems)
    if (option === 'command')
      findings.guessed.push(
        `${name} starts with \`${String(changes['command'])}\` (${origin}: ${message}).`,
      );
    else
      findings.skipped.push(`${origin}: ${message}, so \`${option!}\` of ${name} is overridden.`);
  if (other !== undefined) reportBuild(deployment, name, cwd, other);
  const environment = readEnvironment(deployment, cwd);
  // The image would contain the developer's .env, which the project's example stands in for.
  const envFile = environment.file?.endsWith('.env') === false ? environment.file : undefined;
  const overrides = Object.entries(environment.overrides).filter(
    ([variable]) => !composeEnv[variable] && !(variable in removed),
  );
  reportEnvironment(deployment, environment);
  const comment = problems.map(({ origin, message }) => `${origin}: ${message}`)[0];
  deployment.configure(
    name,
    { ...changes, envFile, env: { ...Object.fromEntries(overrides), ...removed } },
    comment,
  );
  deployment.programs.push({
    name,
    folder: cwd,
    processes: start.processes,
    env: { ...environment.variables, ...start.env },
    composeEnv,
    composeVolumes: listVolumes(deployment, program),
    envFile: environment.file,
    isJob: service.job === true,
    hasPort: program.ports.length > 0 || service.ready?.http !== undefined,
  });
  return true;
}

function listVolumes(deployment: Deployment, { service }: ComposeProgram): Record<string, string> {
  const convert = (path: string): string =>
    isAbsolute(path) && !toProjectPath(deployment, path).startsWith('..')
      ? `./${toProjectPath(deployment, path)}`.replace('./.', '.')
      : path;
  return Object.fromEntries(
    Object.entries(service.volumes ?? {}).flatMap(([path, source]) =>
      typeof source === 'string' ? [[convert(path), convert(source)]] : [],
    ),
  );
}

/** Finds another way to start a Node.js program whose own command cannot be simulated. */
function findStart(
  deployment: Deployment,
  { isNode, service }: ComposeProgram,
  cwd: string,
  { message, missingPath }: ComposeProblem,
): Start | undefined {
  const { folder, packages, programs } = deployment;
  const pack = findOwner(deployment, cwd);
  const isUi = pack !== undefined && isFrontEnd(folder, pack);
  const hasBackEnd = packages.some((one) => mayBeService(folder, one) && !isFrontEnd(folder, one));
  if (!isNode || (isUi && hasBackEnd)) return undefined;
  const choose = (commands: readonly string[]): Start[] => {
    const start = chooseStart(deployment, cwd, commands);
    return start === null || typeof start === 'string' ? [] : [start];
  };
  const words = [service.command ?? []]
    .flat()
    .map((word) => word.replace(`${join(folder, cwd)}/`, ''));
  const command = words.map(quoteWord).join(' ');
  const fromSource = listSourceCommands(deployment, cwd, command, missingPath);
  if (fromSource.length > 0) return choose(fromSource)[0];
  const own = deferStart(deployment, cwd, command, {
    problem: message,
    missingPath,
  });
  if (service.job === true || pack?.folder !== cwd) return own;
  const files = listFileCommands(folder, pack, listServerFiles(folder, pack));
  const others = [listStartCommands(pack), listReplacements(pack), files]
    .flatMap(choose)
    .filter((start) =>
      programs.every(({ processes }) => processes.at(-1) !== start.processes.at(-1)),
    );
  const [first] = others;
  return first?.isDeferred === true ? (own ?? first) : (first ?? own);
}

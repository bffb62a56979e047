import { posix } from 'node:path';

import type { Package } from '../packages.ts';
import { hasDevelopmentSection } from './databases.ts';
import type { Deployment, Variables } from './deployment.ts';
import { readEnvironment, reportEnvironment, type Environment } from './environment.ts';
import {
  isFrontEnd,
  isService,
  listServerFiles,
  mayBeService,
  ROLE_SCRIPT,
} from './package-kinds.ts';
import { reportBuild } from './prerequisites.ts';
import {
  chooseStart,
  listFileCommands,
  listReplacements,
  listStartCommands,
  toScriptCommand,
  type Start,
} from './start-commands.ts';

/** Packages that load `.env` themselves. */
const ENV_LOADERS = ['dotenv', 'dotenv-flow', 'dotenv-safe', '@dotenvx/dotenvx', '@nestjs/config'];

/** Adds the programs that the scripts of the packages start. */
export function addPrograms(deployment: Deployment): void {
  const { folder, packages, programs, findings } = deployment;
  const root = packages.find((pack) => pack.folder === '.');
  const services = packages.filter((pack) => mayBeService(folder, pack));
  const hasBackEnd = services.some((pack) => !isFrontEnd(folder, pack));
  const listFallbacks = (pack: Package): string[] => [
    ...listReplacements(pack),
    ...listFileCommands(folder, pack, listServerFiles(folder, pack)),
  ];
  for (const pack of packages.filter((other) => other !== root)) {
    const commands = listStartCommands(pack);
    if (hasBackEnd && isFrontEnd(folder, pack)) {
      if (commands.length > 0)
        findings.skipped.push(`${pack.folder} is a front end. The clients take its place.`);
      // A library's `dev` script is not a service.
    } else if (commands.includes('npm start') || isService(folder, pack)) {
      const fallbacks = listFallbacks(pack);
      addProgram(deployment, pack, posix.basename(pack.folder), commands, fallbacks);
      addRoles(deployment, pack);
    }
  }
  if (root !== undefined) addRoles(deployment, root);
  const hasNested = programs.some((program) => program.folder !== '.');
  if (root !== undefined && (!hasNested || isService(folder, root))) {
    const name = deployment.services.has('api') ? 'app' : 'api';
    const hasOwnServer = programs.some((program) => program.hasPort && program.folder === '.');
    const fallbacks = hasOwnServer ? [] : listFallbacks(root);
    addProgram(deployment, root, name, listStartCommands(root), fallbacks);
  }
  if (programs.length > 0) return;
  for (const pack of services.filter((one) => listStartCommands(one).length === 0))
    findings.skipped.push(
      `${posix.join(pack.folder, 'package.json')} has no \`start\` script. Add one.`,
    );
}

function addRoles(deployment: Deployment, pack: Package): void {
  const scripts = Object.keys(pack.manifest.scripts).sort(
    (one, other) => Number(one.includes('dev')) - Number(other.includes('dev')),
  );
  const getRole = (script: string): string | undefined =>
    ROLE_SCRIPT.exec(script)?.slice(1).join('');
  for (const role of new Set(scripts.flatMap((script) => getRole(script) ?? [])))
    addProgram(
      deployment,
      pack,
      role,
      scripts.filter((script) => getRole(script) === role).map(toScriptCommand),
    );
}

function addProgram(
  deployment: Deployment,
  pack: Package,
  wish: string,
  commands: readonly string[],
  fallbacks: readonly string[] = [],
): void {
  const { findings, programs } = deployment;
  const environment = readEnvironment(deployment, pack.folder);
  const variables = { ...environment.variables, ...environment.overrides };
  const scripted = chooseScript(deployment, pack, commands, variables);
  const isUsable = (one: Start | string | null): one is Start =>
    typeof one === 'object' && one !== null;
  const start = isUsable(scripted)
    ? scripted
    : ([chooseStart(deployment, pack.folder, fallbacks)].find(isUsable) ?? scripted);
  const manifest = posix.join(pack.folder, 'package.json');
  if (typeof start === 'string')
    findings.skipped.push(`\`${commands[0]!}\` of ${manifest}: ${start}`);
  if (start === null || typeof start === 'string') return;
  if (programs.some(({ processes }) => processes.at(-1) === start.processes.at(-1))) return;
  const name = deployment.chooseName(wish);
  if (commands.includes(start.command))
    findings.found.push([manifest, `${name} starts with \`${start.command}\``]);
  else
    findings.guessed.push(
      `${name} starts with \`${start.command}\`${typeof scripted === 'string' ? ` (${scripted})` : ''}.`,
    );
  reportBuild(deployment, name, pack.folder, start);
  reportEnvironment(deployment, environment);
  deployment.configure(name, createOptions(deployment, pack, start, environment));
  programs.push({
    name,
    folder: pack.folder,
    processes: start.processes,
    env: {
      ...chooseMode(deployment, pack, environment),
      ...variables,
      ...omitReferences(start.env),
    },
    composeEnv: null,
    envFile: environment.file,
    isJob: false,
    hasPort: !/worker|consumer|scheduler|queue|cron|processor/.test(name),
  });
}

/** A development script wins if it starts the same file, and sets a variable that the code lacks. */
function chooseScript(
  deployment: Deployment,
  { folder }: Package,
  commands: readonly string[],
  variables: Variables,
): Start | string | null {
  const first = chooseStart(deployment, folder, commands);
  if (first === null || typeof first === 'string') return first;
  const other = chooseStart(
    deployment,
    folder,
    commands.filter((command) => command.includes('dev')),
  );
  if (other === null || typeof other === 'string') return first;
  const isLacking = (name: string): boolean =>
    !/^(?:NODE_|DEBUG|npm_)/.test(name) &&
    !(name in { ...variables, ...first.env }) &&
    deployment.sources.has(new RegExp(`\\benv\\.${RegExp.escape(name)}\\b`), folder);
  const isSameFile = other.processes.at(-1) === first.processes.at(-1);
  return isSameFile && Object.keys(other.env).some(isLacking) ? other : first;
}

function omitReferences(env: Variables): Variables {
  return Object.fromEntries(Object.entries(env).filter(([, value]) => !value.includes('${')));
}

/** The default, `production`, would select the database and the secrets of the real deployment. */
function chooseMode(deployment: Deployment, pack: Package, { variables }: Environment): Variables {
  const hasModes =
    hasDevelopmentSection(deployment, pack.folder) ||
    deployment.sources.has(/\bNODE_ENV\b/, pack.folder);
  return hasModes && !('NODE_ENV' in variables) ? { NODE_ENV: 'development' } : {};
}

/** Returns the options of a program that a package starts. */
export function createOptions(
  deployment: Deployment,
  pack: Package,
  start: Start,
  environment: Environment,
): Record<string, unknown> {
  const { file, variables, overrides } = environment;
  const isLeftToLoader =
    file === posix.join(pack.folder, '.env') &&
    deployment.findDependency(ENV_LOADERS) !== undefined &&
    environment.needsLoader;
  const loadsFile =
    isLeftToLoader || Object.keys(variables).every((name) => Object.hasOwn(start.env, name));
  // dotenv would keep the default that a simulation sets.
  const setsNodeEnv = isLeftToLoader && Object.hasOwn(variables, 'NODE_ENV');
  return {
    command: start.command,
    cwd: pack.folder === '.' ? undefined : pack.folder,
    envFile: file === null || loadsFile ? undefined : file,
    env: {
      ...(setsNodeEnv && { NODE_ENV: null }),
      ...chooseMode(deployment, pack, environment),
      ...overrides,
    },
  };
}

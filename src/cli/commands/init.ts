import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import { quoteShellArgument } from '../../report/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { describeFileError } from '../io/file-error.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { readProject, type Project, type Runner } from '../init/project.ts';
import { learnClient } from '../init/learn-client.ts';
import { chooseServiceName, generateServiceFiles } from '../init/service-files.ts';
import { generateExampleFiles } from '../init/example-files.ts';
import {
  Deployment,
  findRecordingFiles,
  findSources,
  readOpenApi,
  readRecordedRequests,
  type Api,
  inspectProject,
  type ChosenFiles,
  type Findings,
  type ProjectSources,
} from '../../project/index.ts';
import { formatFindings } from '../init/findings.ts';
import { EXAMPLE_FOLDER, PROJECT_SIMULATIONS } from '../inputs/default-scenarios.ts';
import { getStdoutStyle, print, printLines } from '../io/output.ts';
import { PROJECT_SCENARIOS } from '../runs/service-files.ts';
import { formatTable, visible } from '../../util/index.ts';
import { generateSimulation } from '../init/generate/simulation-file.ts';

export interface InitOptions extends ChosenFiles {
  readonly example?: boolean;
  /** Files with recorded requests. */
  readonly requests?: readonly string[];
}

const INSTALLED = join('node_modules', 'splitbrain');
const MAX_OFFERED_RECORDINGS = 5;
const MANIFEST = { private: true, type: 'module', scripts: { test: 'vitest run' } };

const RUN_TEST: Readonly<Record<Runner, string>> = {
  vitest: 'npx vitest run',
  jest: 'npx jest',
  bun: 'bun test',
  'node-test': 'node --test',
};

/**
 * Implements `splitbrain init ./server.js`, which creates a scenario and a client for the service.
 * It overwrites nothing.
 */
export async function initService(entry: string, options: InitOptions): Promise<void> {
  readText(entry);
  const { modules } = readProject(findUp('package.json', dirname(entry)) ?? dirname(entry));
  const packageFolder = join(findUp(INSTALLED) ?? '.', INSTALLED);
  const project = { entry, folder: PROJECT_SCENARIOS, packageFolder, modules };
  const name = chooseServiceName(entry);
  const deployment = new Deployment(resolve(), [], [], { found: [], guessed: [], skipped: [] });
  deployment.configure(name, { entry });
  const discovery = await learnClient(
    { name, deployment, envFile: null },
    {
      file: join(PROJECT_SCENARIOS, `${name}.yaml`),
      target: { name, env: {} },
      description: options.openapi === undefined ? null : readOpenApi(options.openapi),
      recordings: (options.requests ?? []).map(readRecordedRequests),
    },
  );
  const files = generateServiceFiles(project, discovery);
  for (const [name, text] of files) write(join(PROJECT_SCENARIOS, name), text);
  const [file, client] = [...files.keys()].map((name) => join(PROJECT_SCENARIOS, name));
  printNextSteps([
    [`edit ${client!}`, 'choose the requests to send and the responses to record'],
    ['npx splitbrain fuzz', 'run 100 seeds, each with different faults'],
    [`npx splitbrain report ${file!} --open`, 'view one run in a browser'],
  ]);
}

/** Returns the nearest folder at or above `from` that contains `path`, or null. */
function findUp(path: string, from = '.'): string | null {
  for (let folder = resolve(from); ; folder = dirname(folder)) {
    if (existsSync(join(folder, path))) return folder;
    if (folder === dirname(folder)) return null;
  }
}

/**
 * Implements `splitbrain init`, which writes a simulation of the project's services, or else an
 * example. It overwrites nothing.
 */
export async function init(folder: string, options: InitOptions): Promise<void> {
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new CommandError(
      `${folder} is neither a folder nor a source file. Pass a Compose file with --compose, and an API description with --openapi.`,
    );
  const recordings = (options.requests ?? []).map(readRecordedRequests);
  const sources = options.example === true ? null : findSources(folder, options);
  if (sources !== null) await initProject(sources, recordings);
  else if (recordings.length === 0) initExample(folder);
  else
    throw new CommandError(
      `${resolve(folder)} has no service to send the requests to. Pass the project's folder, or the entry file of a service.`,
    );
}

async function initProject(sources: ProjectSources, recordings: readonly Api[]): Promise<void> {
  const { folder, envExample } = sources;
  // Commands that load .env cannot even be inspected without it.
  if (envExample !== null)
    write(join(folder, '.env'), readText(join(folder, envExample)), ` (a copy of ${envExample})`);
  const findings: Findings = { found: [], guessed: [], skipped: [] };
  if (sources.api !== null) findings.found.push([sources.api.file!, `describes the API`]);
  const inspected = inspectProject(sources, findings);
  printLines(formatFindings(findings, getStdoutStyle({}).width));
  if (inspected === null)
    throw new CommandError(
      'none of the services of this project can be started, so no simulation was written. Fix what is listed above, or pass an entry file: splitbrain init ./server.js. For an example, use --example.',
    );
  const { modules, packages: dependencies } = readProject(folder);
  const existing = PROJECT_SIMULATIONS.find((name) => existsSync(join(folder, name)));
  const file = existing ?? `splitbrain.sim.${modules && dependencies !== null ? 'js' : 'mjs'}`;
  const { name, deployment, target } = inspected;
  const project = { name, deployment, envFile: target.envFile };
  if (existing === undefined) {
    const clientSources = { file, target, description: sources.api, recordings };
    const { plan, exploration } = await learnClient(project, clientSources);
    write(join(folder, file), generateSimulation(project, plan, exploration.target));
  } else
    print(
      `kept    ${relative('.', join(folder, file))} (already exists: delete it to write a new one)`,
    );
  const needsInstall =
    dependencies?.includes('splitbrain') !== true && findUp(INSTALLED, folder) === null;
  const installs = [
    ...(needsInstall ? ['npm install --save-dev splitbrain'] : []),
    ...inspected.deployment.installs,
  ];
  if (recordings.length === 0) offerRecordings(sources, file);
  printNextSteps([
    ...listFolderChange(folder),
    ...installs.map((command) => [command, 'the simulation needs it'] as const),
    ['npx splitbrain run', 'run one seed, and see whether the requests succeed'],
    ['npx splitbrain fuzz', 'run 100 seeds, each with different faults'],
    [`edit ${file}`, 'check the guesses, and add invariants for your business rules'],
  ]);
}

function offerRecordings({ folder, files }: ProjectSources, simulation: string): void {
  const found = findRecordingFiles(folder, files).slice(0, MAX_OFFERED_RECORDINGS);
  if (found.length === 0) return;
  print(
    `\nThe project has recorded requests. To build the client from them, delete ${simulation} and run:`,
  );
  for (const file of found)
    print(`  npx splitbrain init --requests ${visible(quoteShellArgument(file))}`);
}

function listFolderChange(folder: string): [command: string, meaning: string][] {
  const path = relative(process.cwd(), folder);
  return path === '' ? [] : [[`cd ${quoteShellArgument(path)}`, '']];
}

/** Writes an example simulation and a test for the project's test runner. */
function initExample(folder: string): void {
  const project = readProject(folder);
  if (project.packages === null)
    write(join(folder, 'package.json'), `${JSON.stringify(MANIFEST, null, 2)}\n`);
  const files = generateExampleFiles(project);
  for (const [name, text] of files) write(join(folder, EXAMPLE_FOLDER, name), text);
  const [, test] = [...files.keys()].map((name) => `${EXAMPLE_FOLDER}/${name}`);
  const commands: [command: string, meaning: string][] = [
    [`${getTestCommand(project)} ${test!}`, "find the example's bug and print how to reproduce it"],
    ['npx splitbrain report last-failed --open', 'view the failing run in a browser'],
    ['npx splitbrain fuzz', 'search for failures without a test runner'],
  ];
  const missing = listMissingPackages(project);
  if (missing.length > 0)
    commands.unshift([
      `npm install --save-dev ${missing.join(' ')}`,
      'install the missing packages',
    ]);
  printNextSteps([...listFolderChange(folder), ...commands]);
}

function printNextSteps(commands: readonly (readonly [command: string, meaning: string])[]): void {
  print('\nNext:');
  printLines(formatTable(commands, { indent: 2, gap: 3 }));
}

function getTestCommand({ runner, typescript, packages }: Project): string {
  const needsTsx = runner === 'node-test' && typescript && packages?.includes('tsx') === true;
  return needsTsx ? 'node --import tsx --test' : RUN_TEST[runner];
}

function listMissingPackages({ runner, packages }: Project): string[] {
  const needed = runner === 'vitest' || runner === 'jest' ? ['splitbrain', runner] : ['splitbrain'];
  return needed.filter((name) => packages?.includes(name) !== true);
}

function write(path: string, text: string, note = ''): void {
  const relativePath = relative(process.cwd(), path);
  if (existsSync(path)) {
    print(`kept    ${relativePath} (already exists)`);
    return;
  }
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    throw new CommandError(
      `cannot write ${relativePath}: ${describeFileError(path, error)}. Choose another folder, or free some space.`,
    );
  }
  print(`wrote   ${relativePath}${note}`);
}

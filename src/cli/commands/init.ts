import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';

import { PACKAGE_RUNNER, packageVersion } from '../../report/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { readProject, type Project, type Runner } from '../init/project.ts';
import { learnClient } from '../init/learn-client.ts';
import { chooseServiceName, generateServiceFiles, getClientFile } from '../init/service-files.ts';
import { generateExampleFiles } from '../init/example-files.ts';
import {
  Deployment,
  findRecordingFiles,
  readOpenApi,
  readRecordedRequests,
  type ChosenFiles,
  type ProjectSources,
} from '../../services/project/index.ts';
import { writeSimulation, type WrittenSimulation } from '../init/project-simulation.ts';
import { createFile } from '../init/write-files.ts';
import { EXAMPLE_FOLDER } from '../inputs/default-scenarios.ts';
import { print, printLines } from '../io/output.ts';
import { PROJECT_SCENARIOS } from '../runs/service-files.ts';
import {
  checkOutputFolder,
  compareText,
  formatTable,
  NEW_FILE,
  packagePath,
  quoteShellArgument,
  visible,
} from '../../util/index.ts';
import type { ContractName } from '../../services/index.ts';

export interface InitOptions extends ChosenFiles {
  readonly example?: boolean;
  readonly adapter?: ContractName | 'maelstrom';
  /** Files with recorded requests. */
  readonly requests?: readonly string[];
}

const INSTALLED = join('node_modules', 'splitbrain');
/** The library that the template of the contract `log` calls. */
const EXAMPLE_RAFT = ['examples/own-raft/raft.mjs', 'examples/own-raft/store.mjs'];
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
export async function initService(entry: string, options: InitOptions): Promise<number> {
  readText(entry);
  checkOutputFolder(PROJECT_SCENARIOS, NEW_FILE);
  const { modules } = readProject(findUp('package.json', dirname(entry)) ?? dirname(entry));
  const packageFolder = join(findUp(INSTALLED) ?? '.', INSTALLED);
  const project = { entry, folder: PROJECT_SCENARIOS, packageFolder, modules };
  const name = chooseServiceName(entry);
  const deployment = new Deployment(resolve(), [], [], { found: [], guessed: [], skipped: [] });
  deployment.configure(name, { entry });
  const { discovery, successRules } = await learnClient(
    { name, deployment, target: { name, env: {}, envFile: null }, edited: null },
    {
      file: {
        name: join(PROJECT_SCENARIOS, `${name}.yaml`),
        clientFile: join(PROJECT_SCENARIOS, getClientFile(project)),
      },
      description: options.openapi === undefined ? null : readOpenApi(options.openapi),
      recordings: (options.requests ?? []).map(readRecordedRequests),
    },
  );
  const files = generateServiceFiles(project, discovery, successRules.get(name));
  for (const [name, text] of files) createFile(join(PROJECT_SCENARIOS, name), text);
  const [file, client] = [...files.keys()].map((name) => join(PROJECT_SCENARIOS, name));
  printNextSteps([
    [`edit ${client!}`, 'choose the requests to send and the responses to record'],
    [`${PACKAGE_RUNNER} splitbrain fuzz`, 'run 100 seeds, each with different faults'],
    [`${PACKAGE_RUNNER} splitbrain report ${file!} --open`, 'view one run in a browser'],
  ]);
  // For a service without a framework, writing the client by hand is the normal next step.
  const { blocker } = discovery;
  return blocker === null || blocker.kind === 'routes' ? EXIT.ok : EXIT.inconclusive;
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
 * example. It overwrites nothing that the user wrote.
 */
export async function init(folder: string, options: InitOptions): Promise<number> {
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new CommandError(
      `${folder} is neither a folder nor a source file. Pass a Compose file with --compose, and an API description with --openapi.`,
    );
  if (options.adapter !== undefined) return initAdapter(folder, options.adapter);
  const written = options.example === true ? null : await writeSimulation(folder, options);
  if (written !== null) finishProject(folder, written);
  else if (options.requests === undefined) initExample(folder);
  else
    throw new CommandError(
      `${resolve(folder)} has no service to send the requests to. Pass the project's folder, or the entry file of a service.`,
    );
  return written?.isUsable === false ? EXIT.inconclusive : EXIT.ok;
}

/** Copies the template of a contract, which passes its suite as it is. */
function initAdapter(folder: string, contract: ContractName | 'maelstrom'): number {
  const template = `templates/adapters/${contract}`;
  const own = readdirSync(packagePath(template))
    .sort(compareText)
    .map((name) => `${template}/${name}`);
  const target = `${EXAMPLE_FOLDER}/${contract}`;
  for (const file of [...own, ...(contract === 'log' ? EXAMPLE_RAFT : [])])
    createFile(join(folder, target, basename(file)), readText(packagePath(file)));
  const isNode = contract === 'maelstrom';
  printNextSteps([
    ...listFolderChange(folder),
    ...listInstallSteps(needsInstall(folder) ? ['splitbrain'] : []),
    [`${PACKAGE_RUNNER} splitbrain fuzz ${target}/simulation.mjs`, 'test the example'],
    isNode
      ? [`edit ${target}/node.mjs`, 'or name your own node in simulation.mjs']
      : [`edit ${target}/adapter.mjs`, 'call your own code'],
    [`edit ${target}/simulation.mjs`, 'state its timeout and assumptions'],
  ]);
  return EXIT.ok;
}

function needsInstall(folder: string): boolean {
  return (
    readProject(folder).packages?.includes('splitbrain') !== true &&
    findUp(INSTALLED, folder) === null
  );
}

function finishProject(folder: string, written: WrittenSimulation): void {
  const { sources, hasRecordings } = written;
  if (!hasRecordings && sources !== null) offerRecordings(sources);
  printNextSteps([
    ...listFolderChange(folder),
    ...listInstallSteps(needsInstall(folder) ? ['splitbrain'] : []),
    ...written.installs.map((command) => [command, 'the simulation needs it'] as const),
    ...listProjectSteps(written),
  ]);
}

function listProjectSteps({ file, isUsable, adapterFile }: WrittenSimulation): [string, string][] {
  const fuzz = `${PACKAGE_RUNNER} splitbrain fuzz`;
  if (adapterFile !== undefined)
    return [
      [`edit ${adapterFile}`, 'complete the lines marked TODO: how to read and write a key'],
      [`edit ${file}`, 'set the timeout, and delete the line that throws'],
      [fuzz, 'run 100 seeds, each with different faults'],
    ];
  return isUsable
    ? [
        [`${PACKAGE_RUNNER} splitbrain run`, 'run one seed, and see whether the requests succeed'],
        [fuzz, 'run 100 seeds, each with different faults'],
        [`edit ${file}`, 'check the guesses, and add invariants for your business rules'],
      ]
    : [
        [`edit ${file}`, 'see "Blocked" above'],
        [`${PACKAGE_RUNNER} splitbrain init`, 'continue from your edit'],
      ];
}

function offerRecordings({ folder, files }: ProjectSources): void {
  const found = findRecordingFiles(folder, files).slice(0, MAX_OFFERED_RECORDINGS);
  if (found.length === 0) return;
  print('\nThe project has recorded requests. To build the client from them, run:');
  for (const file of found)
    print(`  ${PACKAGE_RUNNER} splitbrain init --requests ${visible(quoteShellArgument(file))}`);
}

function listFolderChange(folder: string): [command: string, meaning: string][] {
  const path = relative(process.cwd(), folder);
  return path === '' ? [] : [[`cd ${quoteShellArgument(path)}`, '']];
}

/** Writes an example simulation and a test for the project's test runner. */
function initExample(folder: string): void {
  const project = readProject(folder);
  if (project.packages === null)
    createFile(join(folder, 'package.json'), `${JSON.stringify(MANIFEST, null, 2)}\n`);
  const files = generateExampleFiles(project);
  for (const [name, text] of files) createFile(join(folder, EXAMPLE_FOLDER, name), text);
  const [, test] = [...files.keys()].map((name) => `${EXAMPLE_FOLDER}/${name}`);
  const commands: [command: string, meaning: string][] = [
    [`${getTestCommand(project)} ${test!}`, "find the example's bug and print how to reproduce it"],
    [`${PACKAGE_RUNNER} splitbrain report last-failed --open`, 'view the failing run in a browser'],
    [`${PACKAGE_RUNNER} splitbrain fuzz`, 'search for failures without a test runner'],
  ];
  printNextSteps([
    ...listFolderChange(folder),
    ...listInstallSteps(listMissingPackages(project)),
    ...commands,
  ]);
}

/** splitbrain is in no registry, so the copy that is running is packed. */
function listInstallSteps(missing: readonly string[]): (readonly [string, string])[] {
  if (missing.length === 0) return [];
  const packages = missing.map((name) =>
    name === 'splitbrain' ? `./splitbrain-${packageVersion()}.tgz` : name,
  );
  // A checkout may still have to build its declarations. An installed package cannot build.
  const flags = existsSync(packagePath('src')) ? '--silent' : '--silent --ignore-scripts';
  const pack = `npm pack ${flags} ${quoteShellArgument(resolve(packagePath('.')))}`;
  return [
    ...(missing.includes('splitbrain') ? [[pack, 'pack this copy of splitbrain'] as const] : []),
    [`npm install --save-dev ${packages.join(' ')}`, 'install the missing packages'],
  ];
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

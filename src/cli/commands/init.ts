import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import { quoteShellArgument } from '../../report/replay-command.ts';
import { CommandError } from '../io/exit-codes.ts';
import { describeFileError } from '../io/file-error.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { readProject, type Project, type Runner } from '../init/project.ts';
import { generateServiceFiles } from '../init/service-files.ts';
import { generateExampleFiles } from '../init/example-files.ts';
import { print, printLines } from '../io/output.ts';
import { PROJECT_SCENARIOS } from '../runs/service-files.ts';
import { formatTable } from '../../util/text/table.ts';

const FOLDER = 'simulation';
const INSTALLED = join('node_modules', 'splitbrain');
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
export function initService(entry: string): void {
  const { modules } = readProject(findUp('package.json', dirname(entry)) ?? dirname(entry));
  const files = generateServiceFiles({
    entry,
    source: readText(entry),
    folder: PROJECT_SCENARIOS,
    packageFolder: join(findUp(INSTALLED) ?? '.', INSTALLED),
    modules,
  });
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
 * Implements `splitbrain init`, which creates an example simulation and a test for the project's
 * test runner. It overwrites nothing.
 */
export function init(folder: string): void {
  const project = readProject(folder);
  if (project.packages === null)
    write(join(folder, 'package.json'), `${JSON.stringify(MANIFEST, null, 2)}\n`);
  const files = generateExampleFiles(project);
  for (const [name, text] of files) write(join(folder, FOLDER, name), text);
  const [simulation, test] = [...files.keys()].map((name) => `${FOLDER}/${name}`);
  const commands: [command: string, meaning: string][] = [
    [`${getTestCommand(project)} ${test!}`, "find the example's bug and print how to reproduce it"],
    ['npx splitbrain report last-failed --open', 'view the failing run in a browser'],
    [`npx splitbrain fuzz ${simulation!} --seeds 200`, 'search for failures without a test runner'],
  ];
  const missing = listMissingPackages(project);
  if (missing.length > 0)
    commands.unshift([
      `npm install --save-dev ${missing.join(' ')}`,
      'install the missing packages',
    ]);
  const relativeFolder = relative(process.cwd(), folder);
  if (relativeFolder !== '') commands.unshift([`cd ${quoteShellArgument(relativeFolder)}`, '']);
  printNextSteps(commands);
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

function write(path: string, text: string): void {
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
  print(`wrote   ${relativePath}`);
}

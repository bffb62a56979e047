import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import { shellWord } from '../../report/reproduce-words.ts';
import { CommandError } from '../io/exit-codes.ts';
import { fileProblem } from '../io/file-error.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { readProject, type Project, type Runner } from '../init/project.ts';
import { serviceFiles } from '../init/service-files.ts';
import { writtenFiles } from '../init/written-files.ts';
import { print, printLines } from '../io/output.ts';
import { OWN_SCENARIOS } from '../runs/service-files.ts';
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

/** `splitbrain init ./server.js`: a first scenario that runs this service under faults, and its client. Overwrites nothing. */
export function initService(entry: string): void {
  const { modules } = readProject(nearest('package.json', dirname(entry)) ?? dirname(entry));
  const files = serviceFiles({
    entry,
    source: readText(entry),
    folder: OWN_SCENARIOS,
    packageFolder: join(nearest(INSTALLED) ?? '.', INSTALLED),
    modules,
  });
  for (const [name, text] of files) write(join(OWN_SCENARIOS, name), text);
  const [file, client] = [...files.keys()].map((name) => join(OWN_SCENARIOS, name));
  tellNext([
    [`edit ${client!}`, 'what clients ask, and what they record of the answers'],
    ['npx splitbrain fuzz', 'runs it 100 times, each with other faults'],
    [`npx splitbrain report ${file!} --open`, 'shows one run'],
  ]);
}

/** The first folder that has `path`, from here up; null: none has. */
function nearest(path: string, from = '.'): string | null {
  for (let folder = resolve(from); ; folder = dirname(folder)) {
    if (existsSync(join(folder, path))) return folder;
    if (folder === dirname(folder)) return null;
  }
}

/** `splitbrain init`: a first simulation and its test, for the runner that the project has. Overwrites nothing. */
export function init(folder: string): void {
  const project = readProject(folder);
  if (project.packages === null)
    write(join(folder, 'package.json'), `${JSON.stringify(MANIFEST, null, 2)}\n`);
  const files = writtenFiles(project);
  for (const [name, text] of files) write(join(folder, FOLDER, name), text);
  const [simulation, test] = [...files.keys()].map((name) => `${FOLDER}/${name}`);
  const commands: [command: string, meaning: string][] = [
    [`${runTest(project)} ${test!}`, 'finds a bug, and says how to repeat it'],
    ['npx splitbrain report last-failed --open', 'shows the run that failed'],
    [`npx splitbrain fuzz ${simulation!} --seeds 200`, 'searches without a test runner'],
  ];
  const missing = missingPackages(project);
  if (missing.length > 0)
    commands.unshift([`npm install --save-dev ${missing.join(' ')}`, 'what is missing']);
  const elsewhere = relative(process.cwd(), folder);
  if (elsewhere !== '') commands.unshift([`cd ${shellWord(elsewhere)}`, '']);
  tellNext(commands);
}

function tellNext(commands: readonly (readonly [command: string, meaning: string])[]): void {
  print('\nNext:');
  printLines(formatTable(commands, { indent: 2, gap: 3 }));
}

function runTest({ runner, typescript, packages }: Project): string {
  const needsTsx = runner === 'node-test' && typescript && packages?.includes('tsx') === true;
  return needsTsx ? 'node --import tsx --test' : RUN_TEST[runner];
}

function missingPackages({ runner, packages }: Project): string[] {
  const needed = runner === 'vitest' || runner === 'jest' ? ['splitbrain', runner] : ['splitbrain'];
  return needed.filter((name) => packages?.includes(name) !== true);
}

function write(path: string, text: string): void {
  const shown = relative(process.cwd(), path);
  if (existsSync(path)) {
    print(`kept    ${shown}: it was there already`);
    return;
  }
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    throw new CommandError(
      `cannot write ${shown}: ${fileProblem(path, error)}. Name another folder, or free some space.`,
    );
  }
  print(`wrote   ${shown}`);
}

import { join } from 'node:path';

import type { Command } from 'commander';

import { CAMPAIGN_STATE, MUTANTS_STATE } from '../../search/index.ts';
import {
  addInputs,
  checkOutputFolder,
  checkOutputs,
  setNoFiles,
  type OutputKind,
} from '../../util/index.ts';
import {
  CORPUS_FILE,
  COUNTEREXAMPLE,
  EVENT_LOG,
  EXPORTED_PAGE,
  HTML_REPORT,
  JUNIT_REPORT,
  LCOV_REPORT,
  SHRUNK_SCENARIO,
} from '../io/output-kinds.ts';
import { getCommandPath } from './flag-combinations.ts';
import { resolveCodeFile } from './module-argument.ts';

/** The options of any command that concern files. */
interface FileOptions {
  readonly protocol: readonly string[];
  readonly seeds?: string | number;
  readonly files?: boolean;
  readonly junit?: string;
  readonly lcov?: string;
  readonly jsonl?: string;
  readonly state?: string | false;
  readonly out?: string;
  readonly export?: string;
  readonly known?: string;
  readonly accept?: boolean;
  readonly dir?: string;
  readonly update?: boolean;
}

type NamedOutput = readonly [path: string | false | undefined, kind: OutputKind];

/** `export` checks its own output, because its formats would slow the start of every command. */
const OUTPUTS: Readonly<Record<string, (options: FileOptions) => readonly NamedOutput[]>> = {
  fuzz: ({ junit, lcov, jsonl, state }) => [
    [junit, JUNIT_REPORT],
    [lcov, LCOV_REPORT],
    [jsonl, EVENT_LOG],
    [state, CAMPAIGN_STATE],
  ],
  merge: ({ junit, lcov }) => [
    [junit, JUNIT_REPORT],
    [lcov, LCOV_REPORT],
  ],
  shrink: ({ out }) => [[out, SHRUNK_SCENARIO]],
  explore: ({ out }) => [[out, COUNTEREXAMPLE]],
  report: ({ out }) => [[out, HTML_REPORT]],
  ui: (options) => [[options.export && join(options.export, 'index.html'), EXPORTED_PAGE]],
  mutants: ({ state }) => [[state, MUTANTS_STATE]],
};

/**
 * Tells the writer what a command reads, and checks what it will write, before any work starts.
 * @throws OutputError
 */
export function checkDeclaredFiles(command: Command): void {
  const options = command.optsWithGlobals<FileOptions>();
  const { protocol, seeds, files, known, accept, dir, update } = options;
  const path = getCommandPath(command);
  setNoFiles(files === false);
  // `init` updates the simulation that it is given.
  if (path === 'init') return;
  addInputs([...command.args, ...protocol].map((arg) => resolveCodeFile(arg) ?? arg));
  if (typeof seeds === 'string' && seeds.startsWith('@')) addInputs([seeds.slice(1)]);
  checkOutputs(
    (OUTPUTS[path]?.(options) ?? []).flatMap(([file, kind]) =>
      typeof file === 'string' ? [{ path: file, kind }] : [],
    ),
  );
  if (accept === true) checkOutputFolder(known!, { ...CORPUS_FILE, flag: '--known' });
  if (path === 'corpus add' || update === true) checkOutputFolder(dir!, CORPUS_FILE);
}

// Finds the protocols that a command line runs, and applies the decision of `protocol-option.ts`.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

import {
  isFromSimulation,
  PROTOCOLS,
  readCompletedDocument,
  type ScenarioSource,
  toRunSubject,
} from '../../scenario/index.ts';
import {
  getUserModule,
  parseShardResult,
  readSubject,
  type ScenarioDocument,
} from '../../search/index.ts';
import { printStderr } from '../io/output.ts';
import { readRunFolder, resolveRunFolder } from '../runs/run-folder.ts';
import { replaceSuites } from './adapter-suites.ts';
import { listOverrideSets, parseChange, type OverrideOptions } from './changed-scenarios.ts';
import { listCorpusFiles } from './corpus-files.ts';
import { readSource, readText, selectScenarios } from './find-scenarios.ts';
import { resolveCodeFile } from './module-argument.ts';
import {
  chooseProtocol,
  setChosenProtocol,
  type ProtocolFile,
  type ProtocolUse,
} from './protocol-option.ts';
import { detectResultKind } from './result-file.ts';
import { resolveProtocolNames } from './user-code.ts';

interface CommandLine {
  /** Such as `fuzz` or `corpus verify`. */
  readonly command: string;
  readonly args: readonly string[];
  readonly options: OverrideOptions & { readonly bug?: readonly string[] };
}

/**
 * Makes sure that the command runs every file of `--protocol`. They must be loaded.
 * @throws CommandError
 */
export function applyProtocolOption(paths: readonly string[], line: CommandLine): void {
  // These commands describe whatever is loaded.
  if (line.command === 'list' || line.command === 'scenario schema') return;
  if (line.command !== 'mutants' && !/^corpus (?:verify|prune)$/.test(line.command))
    replaceSuites(
      paths,
      line.args.filter((argument) => listRecordedProtocols(argument) === null),
    );
  const use = findUse(line);
  const protocols = [...new Set(use.protocols)];
  const chosen = chooseProtocol([...new Set(paths)].map(describeFile), { ...use, protocols });
  if (chosen === null) return;
  printStderr(`note: running ${chosen} from ${paths[0]!} in place of ${protocols[0]!}`);
  setChosenProtocol(chosen);
}

function describeFile(file: string): ProtocolFile {
  const { protocols } = getUserModule(resolveCodeFile(file) ?? file)!;
  return { file, defined: protocols, candidates: protocols.filter((name) => !isSimulation(name)) };
}

function isSimulation(name: string): boolean {
  return Object.hasOwn(PROTOCOLS, name) && isFromSimulation(toRunSubject(PROTOCOLS[name]!));
}

function findUse({ command, args, options }: CommandLine): ProtocolUse {
  if (command === 'mutants') return findMutatedProtocols(args, options.bug);
  if (command === 'corpus verify' || command === 'corpus prune')
    return {
      protocols: listCorpusFiles(args[0]!).map(({ scenarioFile }) => readProtocol(scenarioFile)),
      obstacle:
        'no entry of the corpus uses it. Remove the option, or pass the entries to `splitbrain run`',
    };
  if (args.length === 0)
    return { protocols: [], obstacle: 'no scenario is selected. Name one, such as raft' };
  const uses = args.map(findArgumentUse);
  const protocols = uses.flatMap((use) => use.protocols);
  const named = listOverrideSets(options).flatMap((overrides) => {
    const change = overrides.map(parseChange).findLast(({ path }) => path.join('.') === 'protocol');
    return change === undefined ? [] : String(change.value);
  });
  if (named.length > 0)
    return {
      // `diff` applies `--set` to its second run only.
      protocols: command === 'diff' ? [...protocols, ...named] : named,
      obstacle: `the command line sets \`protocol\` to ${named[0]!}. Name a protocol of the file there, or remove one of the options`,
    };
  if (command === 'scenario validate')
    return {
      protocols,
      obstacle: "no scenario names it. Change the scenario's `protocol`, or remove the option",
    };
  return { protocols, obstacle: uses.find(({ obstacle }) => obstacle !== undefined)?.obstacle };
}

function findArgumentUse(argument: string): ProtocolUse {
  const recorded = listRecordedProtocols(argument);
  if (recorded !== null)
    return {
      protocols: recorded,
      obstacle: `${argument} is a recording of ${recorded.join(', ')}. Name a scenario instead, or remove the option`,
    };
  const protocols = selectScenarios([argument]).map(({ file }) => readProtocol(file));
  if (!protocols.some(isSimulation)) return { protocols };
  return {
    protocols,
    obstacle: `${argument} has its own nodes or services. Name a scenario of a protocol, or remove the option`,
  };
}

/** Returns null unless the argument is a recorded run or campaign. */
function listRecordedProtocols(argument: string): string[] | null {
  if (detectResultKind(argument) === 'campaign')
    return parseShardResult(readText(argument), argument).subjects.map(({ document }) =>
      String(document['protocol']),
    );
  const folder = resolveRunFolder(argument);
  if (!existsSync(join(folder, 'run.json'))) return null;
  return [readProtocol(folder, readRunFolder(folder).record.scenarioText)];
}

function readProtocol(file: string, source: ScenarioSource = readSource(file)): string {
  const { protocol } = readCompletedDocument(source, file, PROTOCOLS) as Partial<ScenarioDocument>;
  // The compiler reports a missing or unknown protocol with its line.
  return protocol !== undefined && Object.hasOwn(PROTOCOLS, protocol)
    ? protocol
    : readSubject(source, file).document.protocol;
}

function findMutatedProtocols(args: readonly string[], bugs?: readonly string[]): ProtocolUse {
  const names =
    args.length === 0 ? Object.keys(PROTOCOLS) : args.flatMap((one) => resolveProtocolNames(one));
  return {
    protocols: names.filter(
      (name) => PROTOCOLS[name]?.bugs.some(({ id }) => bugs?.includes(id) ?? true) === true,
    ),
    obstacle: 'no planted bug of it is selected. Pass the file as the argument of `mutants`',
  };
}

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';

import {
  DEFAULT_PLAN,
  generateDocument,
  readSubject,
  toSnapshot,
  withDocument,
  withExplicitFaults,
  type ScenarioDocument,
  type ShrunkRun,
} from '../../search/index.ts';
import {
  createShrinkNotes,
  formatCommand,
  createCommands,
  createSection,
  formatScreen,
  listShrinkSections,
  type Section,
  selectGeneration,
  selectScenario,
  serializeShrinkResult,
  type RunSelector,
} from '../../report/index.ts';
import {
  fingerprintSecrets,
  getBaseSeed,
  isExperiment,
  PROTOCOLS,
  toRunSubject,
  type RunOrigin,
} from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { Background } from '../background/background.ts';
import { explainInBackground, shrinkInBackground } from '../background/shrink-in-background.ts';
import { recordShell } from '../runs/recorded-shell.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { withChanges } from '../inputs/changed-scenarios.ts';
import { selectScenarios, readSource } from '../inputs/find-scenarios.ts';
import { openRun } from '../runs/open-run.ts';
import { print, printLines, getStdoutStyle, printStderr } from '../io/output.ts';
import { addInputs, checkOutput, omit, OWN_FILE, slugify } from '../../util/index.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { readRunFolder, resolveRunFolder } from '../runs/run-folder.ts';
import { writeScenarioFile } from '../runs/scenario-files.ts';
import { findRunOrigin } from '../runs/run-source.ts';
import type { OpenedFailure } from '../runs/save-entry.ts';
import { selectRun } from '../runs/select-run.ts';
import { rememberShrunkRun } from '../runs/shrunk-runs.ts';
import { catchSignals } from '../io/signals.ts';
import { prepareOutputPath } from '../io/output-path.ts';
import { SHRUNK_SCENARIO } from '../io/output-kinds.ts';

export interface ShrinkCommandOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly swarm?: boolean;
  readonly signature?: string;
  readonly out?: string;
  readonly time?: number;
  readonly runs?: number;
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/**
 * Implements `splitbrain shrink`, which writes the smallest scenario that still fails. The exit
 * code is 1, because the scenario fails. After a signal it writes the smallest one so far and
 * returns 130 or 143.
 */
export async function shrinkCommand(arg: string, options: ShrinkCommandOptions): Promise<number> {
  const { selector, origin, ...opened } = await onNextMacrotask(() => openFailure(arg, options));
  if (options.out !== undefined) checkOutput(options.out, SHRUNK_SCENARIO);
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const background = new Background(signals.signal);
  const isBrief = options.verbose !== true && options.json !== true;
  const budget = { timeMs: options.time, runs: options.runs, isBrief };
  const { shrunk, abortedBy: abortedBy } = await shrinkInBackground(
    background,
    { ...opened, signature: options.signature ?? null, budget },
    (line) => {
      progress.show(line);
    },
  );
  const story = shrunk && (await explainInBackground(background, shrunk));
  await background.close();
  progress.clear();
  signals.release();
  const interrupted = signals.signal.aborted;
  if (shrunk === null) {
    printStderr(
      interrupted
        ? 'interrupted before a smaller run was found: nothing was written'
        : 'no run finished within the time limit: raise --time',
    );
    return interrupted ? signals.exitCode() : EXIT.inconclusive;
  }
  const file = writeShrunk(shrunk, origin, options.out);
  if (options.json === true)
    print(JSON.stringify(serializeShrinkResult(shrunk, file, story), null, 2));
  else {
    const [style, isVerbose] = [getStdoutStyle(options), options.verbose === true];
    const sections = [
      ...listShrinkSections(shrunk, story, style, isVerbose),
      ...listNextSteps(shrunk, file, selector, options),
    ];
    printLines(formatScreen(sections, style, isVerbose));
  }
  if (abortedBy === 'interrupted')
    printStderr('interrupted: this is the smallest run found so far');
  return interrupted ? signals.exitCode() : EXIT.violated;
}

/**
 * A fresh clone lacks the default file, so the first command then writes it again. It cannot if the
 * result depends on a time limit.
 */
function listNextSteps(
  { document }: ShrunkRun,
  file: string,
  original: RunSelector,
  { out, signature, runs, time }: ShrinkCommandOptions,
): Section[] {
  const written = selectScenario(document.name, file, document.protocol);
  const replay = formatCommand('replay', written);
  const shrink = formatCommand('shrink', original, { signature, runs });
  const canRepeat = out === undefined && time === undefined;
  return [
    createCommands([`  Written to  ${file}`]),
    createSection('commands', canRepeat ? [`  Reproduce   ${shrink}`] : []),
    createSection('commands', [`  ${canRepeat ? 'Inspect  ' : 'Reproduce'}   ${replay}`]),
    createSection('details', [`  Save        ${formatCommand('corpus add', written)}`]),
  ];
}

/** Writes the shrunk scenario under a new name and returns the file's path. */
export function writeShrunk(shrunk: ShrunkRun, origin: RunOrigin, out?: string): string {
  const name = createShrunkName(shrunk);
  const file = out ?? prepareOutputPath('shrunk', `${name}.yaml`);
  writeScenarioFile(
    file,
    createShrunkDocument(shrunk, name, origin),
    createShrinkNotes(shrunk),
    out === undefined ? OWN_FILE : SHRUNK_SCENARIO,
  );
  rememberShrunkRun(shrunk, file);
  return file;
}

function createShrunkDocument(
  { document, failure, experiment, original }: ShrunkRun,
  name: string,
  origin: RunOrigin,
): ScenarioDocument {
  const subject = toRunSubject(PROTOCOLS[document.protocol]!);
  const secrets = { ...fingerprintSecrets(subject), ...(subject.variables && recordShell()) };
  return {
    ...omit(document, 'claim', 'source', 'baseline', 'tags'),
    name,
    origin: {
      ...origin,
      original: origin.original ?? original,
      ...(Object.keys(secrets).length > 0 && { secrets }),
    },
    title: `${experiment === undefined ? 'Shrunk from' : 'Experiment for'} a violation of ${failure.property}`,
  };
}

function createShrunkName({ subject, failure, seed, runName = seed }: ShrunkRun): string {
  return slugify(`${subject.document.name}-${failure.property}-seed-${runName}`, 80);
}

/** Opens a run folder, `last-failed`, or a scenario with a seed. */
export function openFailure(
  arg: string,
  options: Pick<ShrinkCommandOptions, 'seed' | 'set' | 'swarm'>,
): OpenedFailure & { readonly selector: RunSelector } {
  const folder = resolveRunFolder(arg);
  if (isRunFolder(folder)) {
    if (options.seed !== undefined)
      throw new CommandError('--seed applies only to scenarios: a run folder already has a seed');
    const { record } = readRunFolder(folder);
    const opened = openRun(arg, undefined, options);
    const { scenario, seed, schedule, hash } = opened;
    const selector = selectRun(opened);
    const subject = readSubject(record.scenarioText, record.scenarioFile ?? folder);
    const origin = findRunOrigin({ ...subject, file: scenario.file! });
    if (!isExperiment(scenario, seed)) {
      // Unless the schedule was edited, the scenario and the seed give the original run.
      if (hash === null)
        origin.original ??= toSnapshot({
          ...withExplicitFaults(subject.document, schedule!),
          seed: getBaseSeed(scenario, seed),
        });
      return { subject, seed, schedule, selector, origin };
    }
    if (hash === null)
      throw new CommandError(
        'an experiment chooses its own faults, so an edited schedule cannot be kept: restore schedule.json',
      );
    return { subject, seed, schedule: null, selector, origin };
  }
  const entries = selectScenarios([arg]);
  if (entries.length > 1)
    throw new CommandError(`"${arg}" matches ${entries.length} scenarios; name one of them`);
  // A name or a folder may select the file that is also the output.
  addInputs([entries[0]!.file]);
  const { file } = withChanges(entries, options.set, options.swarm)[0]!;
  const subject = readSubject(readSource(file), file);
  const seed = options.seed ?? subject.document.seed ?? '1';
  const plan = { ...DEFAULT_PLAN, swarm: options.swarm ?? false };
  const generated = withDocument(subject, generateDocument(subject, seed, plan));
  const { name, protocol } = subject.document;
  const selector = { ...selectScenario(name, file, protocol), ...selectGeneration(plan), seed };
  const origin = findRunOrigin(subject, selectGeneration(plan));
  return { subject: generated, seed, schedule: null, selector, origin };
}

function isRunFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory() && existsSync(join(path, 'run.json'));
}

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { readSubject } from '../../search/documents/document.ts';
import { DEFAULT_PLAN, planDocument, type RunPlan } from '../../search/campaign/one-run.ts';
import { compileScenario } from '../../scenario/compile/compile.ts';
import { PROTOCOLS } from '../../scenario/registry.ts';
import { parseSchedule } from '../../scenario/spec/schedule-file.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Checkpoint } from '../../sim/engine/trace.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import { withChanges } from '../inputs/changed-scenarios.ts';
import { scenarioFileNow } from '../inputs/code-behind.ts';
import { CommandError } from '../io/exit-codes.ts';
import { loadScenario, readText, selectScenarios } from '../inputs/find-scenarios.ts';
import { packageVersion } from '../../report/package-version.ts';
import { readRunFolder, resolveRunFolder } from './run-folder.ts';
import { tell } from '../io/output.ts';
import { writeResolved } from './scenario-files.ts';

/** What a `<run>` argument means: a scenario, a seed, and what a recorded run said of them. */
export interface OpenedRun {
  readonly scenario: Scenario;
  readonly seed: string;
  /** The recorded schedule; null: the scenario's own. */
  readonly schedule: readonly Fault[] | null;
  /** The recorded hash; null for a scenario that was never recorded, and when the schedule was edited since. */
  readonly hash: string | null;
  /** The hash at every 1,024 events as recorded; empty for a scenario. */
  readonly checkpoints: readonly Checkpoint[];
  /** The run folder it came from; null for a scenario. */
  readonly folder: string | null;
  /** The run folder that alone has this run: its schedule was edited, or a test left it; null: the scenario and seed say it. */
  readonly keptOnlyIn: string | null;
  /** The scenario's own text, as recorded or as it stands in its file. */
  readonly scenarioText: string;
  /** The version of splitbrain that recorded it, when that was another one. */
  readonly otherVersion: string | null;
  /** The version of Node.js that recorded it. */
  readonly nodeVersion?: string;
}

/** What a scenario has that was never recorded. */
const UNRECORDED = {
  schedule: null,
  hash: null,
  checkpoints: [],
  folder: null,
  keptOnlyIn: null,
  otherVersion: null,
} as const;

/** The scenario that a seed of a swarm stands for, left as a file: that is what its reproduction line names. */
function openDrawn(
  file: string,
  seed: string | undefined,
  plan: Pick<RunPlan, 'swarm' | 'strategy'>,
): OpenedRun {
  const subject = readSubject(readText(file), file);
  const drawnSeed = seed ?? subject.document.seed ?? '1';
  const document = planDocument(subject, drawnSeed, { ...DEFAULT_PLAN, ...plan });
  const resolved = writeResolved({ ...document, seed: drawnSeed });
  tell(`note: what this seed draws is written out in ${resolved}`);
  const scenario = loadScenario(resolved);
  return { ...UNRECORDED, scenario, seed: drawnSeed, scenarioText: readText(resolved) };
}

/** What the options of a command change in a scenario. */
interface Changed extends Partial<Pick<RunPlan, 'swarm' | 'strategy'>> {
  /** As written after `--set`. */
  readonly set?: readonly string[];
}

/** Opens `last`, `last-failed`, a run folder, or a scenario by name or file, with what `--set` changes in it. */
export function openRun(
  arg: string,
  seed: string | undefined,
  { swarm, strategy, set }: Changed = {},
): OpenedRun {
  const folder = resolveRunFolder(arg);
  if (set !== undefined && existsSync(join(folder, 'run.json')))
    throw new CommandError(
      '--set is for scenarios: a run folder has what was run; name its scenario',
    );
  const isDrawn = swarm === true || (strategy ?? 'random') !== 'random';
  if (isDrawn && existsSync(join(folder, 'run.json')))
    throw new CommandError(
      '--swarm and --strategy have no effect on a recorded run: remove them, or name the scenario',
    );
  if (existsSync(folder) && statSync(folder).isDirectory()) {
    if (existsSync(join(folder, 'run.json'))) return openFolder(folder, seed);
    if (folder !== arg || existsSync(join(folder, 'schedule.json')))
      throw new CommandError(
        `${folder} has no run.json: it is not, or no longer, what \`splitbrain run\` left there; run the scenario again`,
      );
  } else if (folder !== arg)
    throw new CommandError(`the ${arg} run was in ${folder}, which is gone: run a scenario first`);
  const entries = selectScenarios([arg]);
  if (entries.length > 1)
    throw new CommandError(`"${arg}" means ${entries.length} scenarios; name one of them`);
  const { file } = withChanges(entries, set)[0]!;
  const plan = { ...DEFAULT_PLAN, swarm: swarm ?? false, strategy: strategy ?? 'random' };
  if (isDrawn) return openDrawn(file, seed, plan);
  const scenario = loadScenario(file);
  return {
    ...UNRECORDED,
    scenario,
    seed: seed ?? scenario.defaultSeed,
    scenarioText: readText(file),
  };
}

function openFolder(folder: string, seed: string | undefined): OpenedRun {
  if (seed !== undefined)
    throw new CommandError('--seed is for scenarios: a run folder has its own seed');
  const { record, scheduleText, scheduleFile, scheduleEdited } = readRunFolder(folder);
  if (record.splitbrain !== packageVersion())
    tell(
      `note: recorded by splitbrain ${record.splitbrain}, this is ${packageVersion()}: another hash may only mean that`,
    );
  if (scheduleEdited)
    tell(`note: ${scheduleFile} was edited since the run: the recorded hash does not apply to it`);
  const file = record.scenarioFile ?? folder;
  if (existsSync(file) && statSync(file).isFile() && readText(file) !== record.scenarioText)
    tell(`note: ${file} was changed since the run; this is the scenario as it was recorded`);
  const read = compileScenario(record.scenarioText, file, PROTOCOLS);
  const scenario = { ...read, file: scenarioFileNow(file, read.protocol.name) };
  return {
    ...UNRECORDED,
    scenario,
    seed: record.seed,
    schedule: parseSchedule(scheduleText, scheduleFile, scenario),
    hash: scheduleEdited ? null : record.hash,
    checkpoints: record.checkpoints,
    folder,
    keptOnlyIn: scheduleEdited || record.scenarioFile === null ? folder : null,
    scenarioText: record.scenarioText,
    nodeVersion: record.node,
    otherVersion: record.splitbrain === packageVersion() ? null : record.splitbrain,
  };
}

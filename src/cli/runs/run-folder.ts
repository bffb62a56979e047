// Overview: Saves runs to folders and opens them again. A saved run is reproduced by running its
// seed again and verifying the trace hash.

import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';

import {
  outputPath,
  getRunFolder,
  hashJson,
  POINTERS,
  RUNS_FOLDER,
  writeRunFiles,
  type SavedRun,
  type RunRecord,
} from '../../report/index.ts';
import type { RunSubject } from '../../scenario/index.ts';
import { adviseOnWriteError, OutputError, readTextFile } from '../../util/index.ts';
import { FormatError, upgradeRunRecord, upgradeSchedule } from '../../upgrade/index.ts';
import { MODULE_ARGUMENT } from '../inputs/module-argument.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { findImpliedWeakenings } from '../inputs/implied-weakenings.ts';
import { hasClients, readText } from '../inputs/find-scenarios.ts';
import { listScenarioModules } from '../inputs/user-code.ts';
import { detectResultKind } from '../inputs/result-file.ts';
import { prepareOutputPath } from '../io/output-path.ts';

/**
 * Writes the files of a run and returns their folder.
 * @throws CommandError if they cannot be written.
 */
export function writeRunFolder(data: SavedRun, subject: RunSubject, scenarioText: string): string {
  prepareOutputPath();
  try {
    return writeRunFiles(data, scenarioText, listScenarioModules({ subject }));
  } catch (error) {
    const cause = error instanceof OutputError ? error.cause : error;
    throw new CommandError(
      `cannot write the run's files to ${getRunFolder(data)}: ${(cause as Error).message}. ` +
        `${adviseOnWriteError(cause, 'working directory')}, or pass --no-files.`,
      EXIT.internal,
    );
  }
}

/** Resolves `last`, `last-failed`, a folder or a `run.json` file to the run folder. */
export function resolveRunFolder(arg: string): string {
  if (!POINTERS.some((name) => name === arg))
    return detectResultKind(arg) === 'run record' ? dirname(arg) : arg;
  try {
    // A read-only project may have runs from the time when it was writable.
    const pointer = outputPath('runs', arg);
    return readTextFile(existsSync(pointer) ? pointer : join(RUNS_FOLDER, arg)).trim();
  } catch {
    if (arg === 'last-failed' && existsSync(outputPath('runs', 'last')))
      throw new CommandError(
        `no run in ${RUNS_FOLDER} has violated a property: use \`last\` for the latest run`,
      );
    throw new CommandError(`there is no ${arg} run in ${RUNS_FOLDER}: run a scenario first`);
  }
}

/**
 * Resolves a path in a run folder's record. It is relative to the project that contains the folder.
 * If the file is not there, as when the folder came from another machine, it is relative to the
 * working directory.
 */
export function resolveRecordedPath(folder: string, file: string): string {
  const absolute = resolve(folder);
  const index = absolute.lastIndexOf(`${sep}${RUNS_FOLDER}${sep}`);
  if (index < 0 || isAbsolute(file)) return file;
  const inProject = join(absolute.slice(0, index), file);
  const [, code = inProject] = MODULE_ARGUMENT.exec(inProject) ?? [];
  return existsSync(code) ? relative(process.cwd(), inProject) : file;
}

export interface RunFolder {
  readonly record: Omit<RunRecord, 'run'>;
  /** The text of schedule.json, for {@link parseSchedule}. */
  readonly scheduleText: string;
  readonly scheduleFile: string;
  readonly scheduleEdited: boolean;
}

/** @throws CommandError if a file in the folder is missing or invalid. */
export function readRunFolder(folder: string): RunFolder {
  const scheduleFile = join(folder, 'schedule.json');
  const record = readRunRecord(folder);
  const stored = readText(scheduleFile);
  return {
    record,
    scheduleText: upgradeSchedule(stored),
    scheduleFile,
    scheduleEdited: hashJson(parseJson(scheduleFile, stored)) !== record.scheduleDigest,
  };
}

/** @throws CommandError if the folder's `run.json` is missing or invalid. */
export function readRunRecord(folder: string): RunFolder['record'] {
  const file = join(folder, 'run.json');
  let record: RunRecord;
  try {
    record = upgradeRunRecord(
      parseJson(file, readText(file)),
      hasClients,
      findImpliedWeakenings,
    ) as RunRecord;
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new CommandError(`${file}: ${error.message}`);
  }
  for (const field of ['scenarioText', 'seed', 'hash', 'splitbrain'] as const)
    if (typeof record[field] !== 'string')
      throw new CommandError(
        `${file}: "${field}" is missing or is not a string. ${EXPECTED_RUN_FILE}`,
      );
  const { scenarioFile } = record;
  return {
    ...record,
    scenarioFile:
      typeof scenarioFile === 'string' ? resolveRecordedPath(folder, scenarioFile) : null,
  };
}

const EXPECTED_RUN_FILE = 'Expected a file written by `splitbrain run`; run the scenario again.';

function parseJson(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new CommandError(`${file}: ${(error as Error).message}. ${EXPECTED_RUN_FILE}`);
  }
}

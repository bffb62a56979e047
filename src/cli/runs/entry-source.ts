// Reads the source of a corpus entry as it is now.

import { dirname, resolve } from 'node:path';
import { parse } from 'yaml';

import { getProtocolFile, type RunSource } from '../../scenario/index.ts';
import {
  listSettingDifferences,
  ModuleError,
  type Expectation,
  type Snapshot,
} from '../../search/index.ts';
import { upgradeScenario } from '../../upgrade/index.ts';
import { OutputError, readTextFile, ScenarioError } from '../../util/index.ts';
import {
  definesServices,
  PROGRAM_KEYS,
  RUN_TO_END,
  writeChanged,
} from '../inputs/changed-scenarios.ts';
import type { CorpusFile } from '../inputs/corpus-files.ts';
import { loadScenario } from '../inputs/find-scenarios.ts';
import { loadUserCode } from '../inputs/load-user-code.ts';
import { CommandError } from '../io/exit-codes.ts';
import { locateSource, readSettings } from './run-source.ts';
import { getServicesFiles } from '../inputs/module-loader.ts';

export interface EntrySource {
  readonly source?: RunSource;
  readonly settings?: Snapshot | undefined;
  /** The limits of what the verification takes from the source. */
  readonly notes: readonly string[];
}

export async function openEntrySource(
  { scenarioFile }: CorpusFile,
  recorded: Expectation,
  protocol: string,
): Promise<EntrySource> {
  if (recorded.source === undefined)
    return {
      notes: [
        'This entry has no source or original run, and matches by signature. Add the failure again to record them',
      ],
    };
  const source = locateSource(recorded.source, scenarioFile);
  const { file } = source;
  try {
    if (file !== undefined) await loadUserCode([file], []);
    const settings = readSettings(source);
    const changed = await loadChangedServices(source, protocol);
    if (changed === null) return { source, settings, notes: [] };
    return {
      source,
      settings: { ...settings, protocol: changed.protocol },
      notes: [`The runs have the current ${changed.keys.join(', ')} of ${file!}`],
    };
  } catch (error) {
    if (!(
      error instanceof CommandError ||
      error instanceof OutputError ||
      error instanceof ScenarioError ||
      error instanceof ModuleError
    ))
      throw error;
    const reason = error.message.split('\n')[0]!;
    return {
      source,
      notes: [
        `Its source is missing or invalid, so only the settings in ${scenarioFile} apply: ${reason}`,
      ],
    };
  }
}

/**
 * An entry runs the services of its source, unless `--set` changed them and so made a copy. If that
 * copy is out of date, this loads a new one.
 */
async function loadChangedServices(
  { file, set = [] }: RunSource,
  protocol: string,
): Promise<{ readonly protocol: string; readonly keys: readonly string[] } | null> {
  const copy = getProtocolFile(protocol);
  if (file === undefined || copy === null || copy === resolve(file)) return null;
  if (![file, copy].every(definesServices)) return null;
  // The further override gives the new copy another name than the stored one.
  const current = writeChanged(file, [...set, RUN_TO_END]);
  if (!definesServices(current)) return null;
  const keys = listSettingDifferences(
    [current, copy].map((path) =>
      getServicesFiles().relocateServices(
        upgradeScenario(parse(readTextFile(path)) as Snapshot),
        dirname(path),
        '.',
      ),
    ),
  ).flatMap(({ path }) => (PROGRAM_KEYS.includes(path[0]!) ? path.join('.') : []));
  if (keys.length === 0) return null;
  await loadUserCode([current], []);
  return { protocol: loadScenario(current).subject.name, keys };
}

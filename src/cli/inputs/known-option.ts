import { readSubject, selectKnown, type KnownFailure } from '../../search/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { RUN_TO_END, withChanges } from './changed-scenarios.ts';
import { readSource, type ScenarioEntry } from './find-scenarios.ts';
import { loadChangedScenarios } from './load-changed.ts';

interface KnownOptions {
  readonly accept?: boolean;
  readonly set?: readonly string[];
  readonly swarm?: boolean;
}

/**
 * Applies `--set`, and lets each scenario with a known failure run past it. As an override, that
 * reaches every command and file that reproduces a run.
 */
export async function prepareScenarios(
  entries: readonly ScenarioEntry[],
  known: readonly KnownFailure[],
  { set = [], swarm, accept = false }: KnownOptions,
): Promise<readonly ScenarioEntry[]> {
  const changed = withChanges(entries, set, swarm);
  if (known.length === 0 && !accept) return changed;
  const files = entries.map(({ file }) => file);
  await loadChangedScenarios(files, { set: [...set, RUN_TO_END] });
  return changed.flatMap((entry, index) => {
    const { document } = readSubject(readSource(entry.file), entry.file);
    if (document.runToEnd === true || !(accept || selectKnown(known, document).length > 0))
      return entry;
    if (set.includes('runToEnd=false'))
      throw new CommandError(
        `${files[index]!}: with runToEnd set to false, a known failure would hide new ones. Remove that setting or --known`,
      );
    return withChanges([entries[index]!], [...set, RUN_TO_END], swarm);
  });
}

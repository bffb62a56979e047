import {
  getStrategy,
  hasSmallRuns,
  readSubject,
  selectCampaignDefaults,
  selectKnown,
  type KnownFailure,
  type StrategyName,
  type Subject,
} from '../../search/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { warnIfShellDiffers } from '../runs/recorded-shell.ts';
import { RUN_TO_END, withChanges } from './changed-scenarios.ts';
import { readSource, type ScenarioEntry } from './find-scenarios.ts';
import { loadChangedScenarios } from './load-changed.ts';

interface CampaignOptions {
  readonly accept?: boolean;
  readonly set?: readonly string[];
  readonly swarm?: boolean;
  readonly strategy?: StrategyName;
}

/**
 * Applies `--set`, adds the default faults, and lets each scenario with a known failure run past it.
 * As overrides, these reach every command and file that reproduces a run.
 */
export async function prepareScenarios(
  entries: readonly ScenarioEntry[],
  known: readonly KnownFailure[],
  options: CampaignOptions,
): Promise<readonly ScenarioEntry[]> {
  const { set = [], swarm } = options;
  const prepared: ScenarioEntry[] = [];
  for (const [index, changed] of withChanges(entries, set, swarm).entries()) {
    const entry = entries[index]!;
    const subject = readSubject(readSource(changed.file), changed.file);
    warnIfShellDiffers(entry.file);
    const added = listDefaultOverrides(subject, options);
    if (needsWholeRuns(subject, known, options)) {
      if (set.includes('runToEnd=false'))
        throw new CommandError(
          `${entry.file}: with runToEnd set to false, a known failure would hide new ones. Remove that setting or --known`,
        );
      added.push(RUN_TO_END);
    }
    if (added.length > 0) await loadChangedScenarios([entry.file], { set: [...set, ...added] });
    prepared.push(added.length > 0 ? withChanges([entry], [...set, ...added], swarm)[0]! : changed);
  }
  return prepared;
}

/** The systematic search of a protocol chooses its faults itself. */
function listDefaultOverrides(subject: Subject, { strategy = 'auto' }: CampaignOptions): string[] {
  if (getStrategy(strategy).smallRuns === 'enumerates' && hasSmallRuns(subject)) return [];
  return Object.entries(selectCampaignDefaults(subject)).map(([key, value]) => `${key}=${value}`);
}

function needsWholeRuns(
  { document }: Subject,
  known: readonly KnownFailure[],
  { accept = false }: CampaignOptions,
): boolean {
  return document.runToEnd !== true && (accept || selectKnown(known, document).length > 0);
}

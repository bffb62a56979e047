// The goal of a scenario with a `suiteLevel`: a history that tells its level from the next stronger one.

import { refutesSequentialQuickly } from '../../checker/index.ts';
import { getModel } from '../../protocols/index.ts';
import {
  checkLevels,
  listCheckedLevels,
  SUITE_LEVELS,
  type RunResult,
} from '../../scenario/index.ts';

interface LevelGoal {
  readonly name: string;
  readonly isReached: boolean;
  readonly isApplicable: boolean;
  /** A user's store may be stronger than the suite requires. */
  readonly isOptional: boolean;
}

/** Returns null if the scenario has no such goal. */
export function measureLevelGoal({ scenario, history, properties }: RunResult): LevelGoal | null {
  const { subject, suiteLevel, servers, clients } = scenario;
  if (suiteLevel === undefined) return null;
  const { level, stronger } = SUITE_LEVELS[suiteLevel];
  const model = getModel(subject);
  const checked = listCheckedLevels(scenario);
  const hasVerdict = (name: typeof level | typeof stronger, verdict: string): boolean => {
    if (model === null) return false;
    const result = checked.includes(name)
      ? properties.find((property) => property.name === name)
      : checkLevels(history, { model, levels: [name], quietAfter: null }).get(name);
    return result?.verdict === verdict && result.notJudged === undefined;
  };
  // With deletes, the exact check would take longer than the run.
  const isWeaker = (): boolean =>
    (stronger === 'sequential' && !checked.includes(stronger) && model === 'kv'
      ? refutesSequentialQuickly(history)
      : undefined) ?? hasVerdict(stronger, 'violated');
  // With one key, last-writer-wins orders all operations.
  const minKeys = suiteLevel === 'causal' ? 2 : 1;
  return {
    name: `${suiteLevel} history that is not ${stronger}`,
    isReached: hasVerdict(level, 'holds') && isWeaker(),
    isApplicable:
      servers.length > 1 && clients.length > 1 && scenario.recoveryContext.keys >= minKeys,
    isOptional:
      !subject.isBuiltIn || checked.includes('linearizable') || checked.includes(stronger),
  };
}

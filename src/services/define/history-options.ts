import {
  CONSISTENCIES,
  findConsistency,
  type Consistency,
  type ConsistencyName,
  type Model,
  type ModelName,
} from '../../checker/index.ts';
import {
  CHECK_ALIASES,
  describeValue,
  suggest,
  toStoredKeys,
  type KeySet,
} from '../../util/index.ts';
import type { Problems } from '../../scenario/spec/problems.ts';

/** How `simulation()`, `simulate()` and `simTest()` check the recorded operations. */
export interface HistoryOptions {
  /**
   * The model that checks the recorded operations, or `null` to leave them unchecked. By default
   * it is inferred from the operations.
   */
  readonly model?: ModelName | Model | null;
  /** The consistency levels that the history must satisfy. @defaultValue `['linearizable']` */
  readonly consistency?: readonly ConsistencyName[];
  /** Alias of `consistency`. */
  readonly promises?: readonly Consistency[];
}

export const HISTORY_OPTION_KEYS: KeySet<HistoryOptions> = {
  model: true,
  consistency: true,
  promises: true,
};

/**
 * Renames `consistency` to `promises`, and resolves aliases of its levels, such as `causal`.
 * @throws ScenarioError if the options have both, or a level is unknown.
 */
export function toStoredDefinition<Options extends object>(
  options: Options,
  problems: Problems,
): Options {
  const stored = toStoredKeys(options, CHECK_ALIASES, (message, fix, key) => {
    problems.add([], message, fix, key);
  });
  const { promises: written } = stored as { promises?: unknown };
  const promises = [written ?? []].flat().map((name: unknown) => {
    const text = typeof name === 'string' ? name : describeValue(name);
    const level = findConsistency(text);
    if (level === undefined)
      problems.add(['consistency'], `unknown level "${text}"`, suggest(text, CONSISTENCIES));
    return level;
  });
  problems.throwIfAny();
  return written === undefined || written === null ? stored : { ...stored, promises };
}

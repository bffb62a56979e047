import type { Risk } from '../../protocols/index.ts';
import { listCheckedLevels } from './consistency-levels.ts';
import { LINEARIZABLE } from './property-names.ts';
import { listUnassumedRisks } from './risks.ts';
import type { Scenario } from './scenario.ts';

/** Settings that allow stale reads may happen to keep a weaker level than these. */
const STRONG_LEVELS: readonly string[] = [LINEARIZABLE, 'sequential', 'weak-causal'];

/**
 * Returns the risks that the scenario neither rules out nor accepts. The first property of each is
 * one that the run checks.
 */
export function listOpenRisks(scenario: Scenario): Risk[] {
  const { declared, mayFail } = scenario;
  const isExpected = (name: string): boolean =>
    !mayFail.includes(name) && declared[name] !== 'violated';
  return listUnassumedRisks(scenario).flatMap((risk) => {
    const [first] = risk.properties;
    if (!STRONG_LEVELS.includes(first!)) return isExpected(first!) ? [risk] : [];
    const levels = listCheckedLevels(scenario).filter(
      (level) =>
        STRONG_LEVELS.includes(level) && risk.properties.includes(level) && isExpected(level),
    );
    return levels.length === 0 ? [] : [{ ...risk, properties: levels }];
  });
}

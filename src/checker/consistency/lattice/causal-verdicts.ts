import type { CausalRule } from '../../transactions/causal/causal-pass.ts';
import type { ObservedHistory } from '../../transactions/causal/observations.ts';
import { findMinimalProof } from '../../transactions/causal/proof.ts';
import { searchSources } from '../../transactions/causal/source-search.ts';
import type { Consistency } from './consistency.ts';
import type { ModelVerdict } from './model-verdict.ts';
import type { VerdictFactory } from './verdict-factory.ts';

/** The levels that the causal past of transactions or set operations decides. */
export const CAUSAL_RULES: Partial<Record<Consistency, CausalRule>> = {
  sequential: 'sequential',
  'causal-convergence': 'convergent',
  'weak-causal': 'weak',
};

export interface CausalQuery {
  readonly level: Consistency;
  readonly rule: CausalRule;
  readonly factory: VerdictFactory;
  /** Limits the search among the possible writers of repeated values. */
  readonly pairingWork: number;
}

const PROCEDURES: Readonly<Record<CausalRule, string>> = {
  weak: 'the causal past of each read',
  convergent: 'the causal past of each read, with one commit order',
  sequential: 'cycle search',
};

/** Whether `rule` is exact for the history. */
export function canDecide(observed: ObservedHistory | string, rule: CausalRule): boolean {
  if (rule !== 'sequential') return true;
  if (typeof observed === 'string') return false;
  return observed.observations.every(({ reads }) => reads.every(({ type }) => type === 'set'));
}

/** Checks one level. `observed` may be the reason why the writers of the reads are unknown. */
export function checkObserved(
  observed: ObservedHistory | string,
  { level, rule, factory, pairingWork }: CausalQuery,
): ModelVerdict {
  if (typeof observed === 'string') return factory.notChecked(level, observed);
  const procedure = PROCEDURES[rule];
  if (observed.misread !== undefined) {
    const { operations, anomaly, reasons } = observed.misread;
    const core = { operations: operations.toSorted((a, b) => a - b), minimal: true };
    return factory.violated(level, procedure, core, anomaly, reasons);
  }
  const result = searchSources(observed.observations, rule, { work: pairingWork });
  if (result.kind === 'consistent') return factory.holds(level, procedure);
  if (result.kind === 'undecided')
    return factory.inconclusive(
      level,
      procedure,
      `several writes could explain some results, and the search among them did not finish within ${pairingWork} steps. ` +
        'Raise --budget, or write each value only once.',
    );
  const proof = findMinimalProof(observed, rule, result);
  return factory.violated(level, procedure, proof, proof.anomaly, proof.reasons);
}

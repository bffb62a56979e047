import { proveCause, type CauseProof, type RerunLimits } from '../../search/index.ts';
import type { RunResult } from '../../scenario/index.ts';
import type { FaultData, RunData } from './report-data.ts';

/** More faults are only counted. The inspector lists them all. */
const MAX_NAMED_FAULTS = 4;

/**
 * Reruns the scenario to find the faults that its violation needs, and adds the result. Call this last,
 * because reruns reset the database servers of the original run.
 */
export function addCause(data: RunData, result: RunResult, limits?: Partial<RerunLimits>): RunData {
  const violation = result.properties[data.head.told];
  if (violation?.verdict !== 'violated') return data;
  if (result.experiment !== undefined) {
    const faults = result.faults.filter(({ effect }) => effect > 0).map(({ id }) => id);
    const sentence = `The experiment ${result.experiment.description}.`;
    return { ...data, head: { ...data.head, cause: { faults, sentence } } };
  }
  const proof = proveCause(result, violation, limits);
  const cause = { faults: proof?.faults ?? [], sentence: describeProof(proof, data.head.faults) };
  return { ...data, head: { ...data.head, cause } };
}

function describeProof(proof: CauseProof | null, schedule: readonly FaultData[]): string {
  if (proof === null) return 'No fault was injected before the violation.';
  const { faults, isReduced, occursWithoutFaults, candidates, checked } = proof;
  if (occursWithoutFaults)
    return 'The violation needs no fault: a rerun without any has the same kind of violation.';
  if (checked === 0)
    return 'Which faults the violation needs was not checked: this run is too long to rerun once for each.';
  const rest =
    checked === candidates
      ? ''
      : ` ${candidates - checked} of ${candidates} faults were not checked, because the rerun limit was reached.`;
  if (faults.length === 0)
    return `No single fault was shown to be needed: with any one removed, the check failed or was not exercised.${rest}`;
  const which = faults.length === 1 ? 'it' : 'any one of them';
  const evidence = isReduced
    ? `The same violation occurs without the unrelated faults, and disappears when ${which} is left out too. The other faults lead to a different violation.`
    : `It disappears in a rerun without ${which}.`;
  const names = faults.map((id) => schedule.find((fault) => fault.id === id)?.label ?? id);
  const list =
    names.length > MAX_NAMED_FAULTS
      ? `${names.length} faults together`
      : `${names.length === 1 ? 'fault' : 'faults'} ${names.join(', ')}`;
  return `The violation needs ${list}. ${evidence}${rest}`;
}

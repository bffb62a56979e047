import { CausalPass, type CausalRule, type CausalViolation } from './causal-pass.ts';
import { isAmbiguous, type Observation, type Read } from './observations.ts';

export type SearchResult =
  | { readonly kind: 'consistent' }
  /** Every choice of writers for the ambiguous reads leads to a violation. */
  | { readonly kind: 'refuted' }
  | { readonly kind: 'undecided' }
  | CausalViolation;

/** The work that is left, in operations and reads visited. Several searches can share it. */
export interface SearchBudget {
  work: number;
}

interface Choice {
  readonly reader: number;
  readonly original: Observation;
  readonly read: Read;
  readonly untried: number[];
}

/**
 * Decides a causal rule. One pass is enough if each read identifies its writer. Otherwise the
 * problem is NP-complete, and this backtracks over the reads that the pass cannot explain.
 */
export function searchSources(
  observations: readonly Observation[],
  rule: CausalRule,
  budget: SearchBudget,
): SearchResult {
  const current = [...observations];
  const choices: Choice[] = [];
  const passWork = measurePass(observations);
  do {
    budget.work -= passWork;
    const result = new CausalPass(current, rule).run();
    if (result.kind === 'open') {
      const { reader, read } = result;
      choices.push({
        reader,
        read,
        original: current[reader]!,
        untried: rankSources(reader, read),
      });
    } else if (result.kind === 'consistent' || choices.length === 0) return result;
    while (choices.at(-1)?.untried.length === 0) {
      const { reader, original } = choices.pop()!;
      current[reader] = original;
    }
    if (choices.length === 0) return { kind: 'refuted' };
    const { reader, original, read, untried } = choices.at(-1)!;
    const chosen = { ...read, writers: [untried.pop()!] };
    current[reader] = {
      ...original,
      reads: original.reads.map((old) => (old === read ? chosen : old)),
    };
  } while (budget.work > 0);
  return { kind: 'undecided' };
}

function measurePass(observations: readonly Observation[]): number {
  let work = observations.length;
  for (const { reads } of observations)
    for (const read of reads) work += isAmbiguous(read) ? 1 : 1 + read.writers.length;
  return work;
}

/** Puts the likeliest source last: the latest writer that was invoked before the reader. */
function rankSources(reader: number, { writers }: Read): number[] {
  const later = writers.filter((writer) => writer > reader);
  return [...later.reverse(), ...writers.filter((writer) => writer < reader)];
}

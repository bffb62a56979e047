import type { CausalPast } from './explain-protocols/causal-past.ts';
import type { FailureStory } from '../scenario/index.ts';

/** A story explains a failure of services, and a causal past one of a protocol. */
export type Explanation = FailureStory | CausalPast;

/** Returns an explanation under its name in JSON output. */
export function splitExplanation(explanation: Explanation | null): {
  readonly story?: FailureStory;
  readonly past?: CausalPast;
} {
  if (explanation === null) return {};
  return 'headline' in explanation ? { story: explanation } : { past: explanation };
}

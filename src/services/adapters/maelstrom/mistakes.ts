import { IncarnationEnv, type ContextKey } from '../../../sim/index.ts';
import { fact } from '../../../util/index.ts';
import type { AdapterNode } from '../adapter-node.ts';

/** The types of the replies to set-up requests in this run, from any node. */
export const ANSWERED: ContextKey<Set<unknown>> = Symbol('types of set-up replies');

/** A breach of Maelstrom's protocol. */
export interface Mistake {
  /** Identifies the failure, as the name of an error does. */
  readonly kind: 'InvalidMessage' | 'UnknownSource' | 'UnknownDestination' | 'InvalidReply';
  /** Completes a sentence whose subject is the node. */
  readonly problem: string;
  readonly fix: string;
}

/**
 * Fails the run, and leaves the node running. If no node has got through `init`, every seed would
 * fail in the same way, so the command ends instead.
 */
export function reportMistake(
  observer: AdapterNode,
  culprit: string,
  { kind, problem, fix }: Mistake,
): void {
  if (observer.hasEnded) return;
  const { simulation } = IncarnationEnv.hostOf(observer.env);
  if (simulation.context.get(ANSWERED)?.has('init_ok') !== true)
    observer.reject(`it ${problem}`, fix);
  const host = simulation.hosts.find(({ name }) => name === culprit)!;
  // The stack would be the bridge's, and failures with equal stacks count as one.
  simulation.recordFailure(host, Object.assign(new Error(problem), { name: kind, stack: kind }), {
    summary: fact`${culprit} ${problem}`,
    advice: fact`${fix}.`,
  });
}

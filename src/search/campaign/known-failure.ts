import type { Scenario } from '../../scenario/scenario.ts';
import { withoutLine } from './signature.ts';

/**
 * A failure that a campaign ignores, because a corpus entry has `"expected": "violated"` for it.
 */
export interface KnownFailure {
  /**
   * The protocol that the failure applies to. A scenario with services has a protocol of its own.
   */
  readonly protocol: string;
  /** The planted bug that causes it, or null if there is none. */
  readonly bug: string | null;
  readonly signature: string;
}

export function isKnown(
  known: readonly KnownFailure[],
  { protocol, bug }: Pick<Scenario, 'protocol' | 'bug'>,
  signature: string,
): boolean {
  // Earlier releases stored no line.
  const signatures = [signature, withoutLine(signature)];
  return known.some(
    (one) =>
      signatures.includes(one.signature) && one.protocol === protocol.name && one.bug === bug,
  );
}

import type { Scenario } from '../../scenario/scenario.ts';

/** A failure that a campaign is told to expect: one of a corpus that says `"expected": "violated"`. */
export interface KnownFailure {
  /** It is known of this protocol alone; that of a service is its scenario's. */
  readonly protocol: string;
  /** The planted bug that shows it; null: none is planted. */
  readonly bug: string | null;
  readonly signature: string;
}

/** Whether a failure of a run is one of those that are known. */
export function isKnown(
  known: readonly KnownFailure[],
  { protocol, bug }: Pick<Scenario, 'protocol' | 'bug'>,
  signature: string,
): boolean {
  return known.some(
    (one) => one.signature === signature && one.protocol === protocol.name && one.bug === bug,
  );
}

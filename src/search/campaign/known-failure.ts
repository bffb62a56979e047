import { findOriginalProtocol } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { isCoveredBy, toSavedViolation, type SavedViolation } from './identity.ts';
import { coversSignature, type Failure } from './signature.ts';

/**
 * A failure that a campaign ignores, because a corpus entry has `"expected": "violated"` for it.
 */
export interface KnownFailure {
  /**
   * The protocol that the failure applies to. A scenario with services has a protocol of its own.
   */
  readonly protocol: string;
  /** The planted bugs that cause it, joined with `+`, or null if there is none. */
  readonly bug: string | null;
  readonly signature: string;
  /** Without these, it covers its signature in every scenario of the protocol. */
  readonly violations?: readonly SavedViolation[];
  /** The name of its corpus entry. */
  readonly entry?: string;
}

/** Returns the known failures of one scenario. Those of planted bugs need one of these bugs. */
export function selectKnown(
  known: readonly KnownFailure[],
  { name, protocol, bug = [] }: Pick<ScenarioDocument, 'name' | 'protocol' | 'bug'>,
): KnownFailure[] {
  const planted = [bug].flat();
  return known.filter((one) => {
    if (findOriginalProtocol(one.protocol) !== findOriginalProtocol(protocol)) return false;
    if (one.violations === undefined) return (one.bug ?? '') === planted.join('+');
    return (
      one.violations.some(({ scenario }) => scenario === name) &&
      (one.bug?.split('+').some((id) => planted.includes(id)) ?? true)
    );
  });
}

/**
 * Whether the saved violations cover this one. One that was saved as secondary counts only as such:
 * by itself, it needs another bug. Its kind does not matter, because a corrupt state can show in any.
 */
export function isAccepted(violation: SavedViolation, saved: readonly SavedViolation[]): boolean {
  return isCoveredBy(
    violation,
    saved.flatMap((one) => {
      if (one.isSecondary !== true) return one;
      return violation.isSecondary === true ? { ...one, kind: violation.kind } : [];
    }),
  );
}

/** @param known The known failures of this scenario. */
export function isKnown(
  known: readonly KnownFailure[],
  scenario: string,
  failure: Failure,
): boolean {
  return (
    known.some(
      ({ violations, signature }) =>
        violations === undefined && coversSignature(signature, failure.signature),
    ) ||
    isAccepted(
      toSavedViolation(scenario, failure),
      known.flatMap(({ violations = [] }) => violations),
    )
  );
}

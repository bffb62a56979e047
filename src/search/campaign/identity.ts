import { z } from 'zod';

import type { FailurePlace } from '../../scenario/index.ts';
import { displayName } from '../../util/index.ts';
import type { Failure } from './signature.ts';

/** Failures with the same identity count as one bug: in a campaign, in `--known` and in a corpus. */
export interface FailureIdentity {
  /** The name of the scenario that the user wrote, not of a shrunk or saved copy. */
  readonly scenario: string;
  readonly property: string;
  readonly kind: string;
  readonly place: FailurePlace;
}

/** A violation as a corpus entry stores it. */
export interface SavedViolation extends FailureIdentity, Pick<Failure, 'isSecondary'> {}

export const savedViolation: z.ZodType<SavedViolation> = z.strictObject({
  scenario: z.string(),
  property: z.string(),
  kind: z.string(),
  place: z.strictObject({
    route: z.string().exactOptional(),
    data: z.array(z.string()).exactOptional(),
    service: z.string().exactOptional(),
    peer: z.string().exactOptional(),
    function: z.string().exactOptional(),
  }),
  isSecondary: z.literal(true).exactOptional(),
});

export function toSavedViolation(
  scenario: string,
  { property, kind, place, isSecondary }: Failure,
): SavedViolation {
  return { scenario, property, kind, place, ...(isSecondary && { isSecondary }) };
}

export function toIdentityKey(identity: FailureIdentity): string {
  return listParts(identity).join(' ');
}

/** Whether they are the same failure, or have some of their differing data in common. */
export function overlaps(one: FailureIdentity, other: FailureIdentity): boolean {
  const parts = listParts(other);
  return listParts(one).some((part) => parts.includes(part));
}

/** Whether the failure shows nothing that these do not show between them. */
export function isCoveredBy(failure: FailureIdentity, saved: readonly FailureIdentity[]): boolean {
  const parts = new Set(saved.flatMap(listParts));
  return listParts(failure).every((part) => parts.has(part));
}

export function hasPlace({ place }: Pick<FailureIdentity, 'place'>): boolean {
  return Object.values(place).flat().some(Boolean);
}

/** Each piece of differing data may have a bug of its own. */
function listParts({ scenario, property, kind, place }: FailureIdentity): string[] {
  const { route, service, peer, data = [] } = place;
  const site = [scenario, property, kind, route, service, peer, place.function];
  return (data.length === 0 ? [null] : data).map((one) => JSON.stringify([...site, one]));
}

/** For example `no-exceptions: TypeError (api, in loadCart, peer cache)`. */
export function formatIdentity({
  property,
  kind,
  place,
}: Omit<FailureIdentity, 'scenario'>): string {
  const name = kind === property ? displayName(property) : `${displayName(property)}: ${kind}`;
  const where = formatPlace(place);
  return where === '' ? name : `${name} (${where})`;
}

export function formatPlace({ route, service, peer, data = [], ...place }: FailurePlace): string {
  return [route, service, place.function && `in ${place.function}`, peer && `peer ${peer}`, ...data]
    .filter((part) => part !== undefined)
    .join(', ');
}

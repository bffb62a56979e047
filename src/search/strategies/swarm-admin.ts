// Adds the operations that an adapter offers to the random faults of a swarm run.

import {
  NEMESIS_GENERATORS,
  selectFaults,
  type AdminKind,
  type NemesisKind,
  type RandomStream,
} from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import type { RunSubject } from '../../scenario/index.ts';

type Weights = Partial<Record<NemesisKind, number>>;

/** The other runs keep the whole cluster, and spend all their faults on it. */
const ADMIN_PPM = 700_000;
const KIND_PPM = 700_000;
/** The weight of the operations, in relation to that of the other faults. */
const SHARES = [1 / 4, 1 / 2];
/** An addition without a removed server does nothing, and a full restart stops all progress. */
const WEIGHTS: Weights = { 'add-member': 4, 'graceful-shutdown-all': 1 };
const USUAL_WEIGHT = 3;

/** A scenario that names another profile, or its own weights, gets no operations. */
export function listOffers(
  { nemesis }: ScenarioDocument,
  protocol: RunSubject | undefined,
): readonly AdminKind[] | undefined {
  const { profile = 'default', weights } =
    typeof nemesis === 'string' ? { profile: nemesis } : (nemesis ?? {});
  if (protocol === undefined || profile !== 'default' || weights !== undefined) return undefined;
  return protocol.admin?.offers;
}

export function listOfferedFaults(offers: readonly AdminKind[] = []): NemesisKind[] {
  return selectFaults(['needs-offer']).filter((kind) =>
    offers.some((offer) => offer === NEMESIS_GENERATORS.get(kind)!.faultKind),
  );
}

/** @param others The weights of the run's other short faults. */
export function drawAdminWeights(
  offers: readonly AdminKind[] | undefined,
  others: Weights,
  stream: RandomStream,
): Weights {
  if (offers === undefined || !stream.chance(ADMIN_PPM)) return {};
  const drawn = offers.filter((offer) => offer !== 'add-member' && stream.chance(KIND_PPM));
  if (drawn.includes('remove-member')) drawn.push('add-member');
  const kinds = listOfferedFaults(drawn.length > 0 ? drawn : offers);
  const weights = kinds.map((kind) => WEIGHTS[kind] ?? USUAL_WEIGHT);
  const scale = (stream.pick(SHARES) * sum(Object.values(others))) / sum(weights);
  return Object.fromEntries(
    kinds.map((kind, index) => [kind, Math.max(1, Math.round(scale * weights[index]!))]),
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

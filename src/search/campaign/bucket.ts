import { getRunEnvironment, describeInjection, type FailurePlace } from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import { isSameIdentity, toIdentityKey, type FailureIdentity } from './identity.ts';
import type { RunReport } from './seed-runner.ts';
import { compareSeeds } from './seeds.ts';
import { coversSignature, type Failure } from './signature.ts';

/** The failures that share an identity. */
export interface Bucket {
  readonly scenario: string;
  /** The signature in the shortest run. */
  readonly signature: string;
  readonly property: string;
  /** Null if only the signature is known. The place is then empty. */
  readonly kind: string | null;
  readonly place: FailurePlace;
  /** See {@link Failure.isSecondary}. It describes the shortest run. */
  readonly isSecondary?: true;
  /** The property that the shortest run violated first, if that was a known failure. */
  readonly afterKnown?: string;
  /** The name to show in place of `property`, if it stands for another check. */
  readonly checked?: string;
  /** Set for a failed assertion: its lines, such as ` at line 5`, or empty. @internal */
  readonly assertionSite?: string;
  count: number;
  /** The seed of the failing run with the fewest events. A tie goes to the smallest seed. */
  seed: string;
  events: number;
  hash: string;
  /** The host details that `hash` depends on, if the run has user code. Shards may differ. */
  environment?: Readonly<Record<string, string>>;
  sentence: string;
  /** For a liveness failure, one sentence on the state of each server in this run. */
  states?: readonly string[];
  /** One sentence on each assumption of the protocol that this run broke. */
  assumptions?: readonly string[];
  /** The setting that allows it, and the line that would accept it. */
  allowedBy?: readonly string[];
  /** The entries of `acceptedDifferences` that accept the failure of an experiment. */
  acceptance?: readonly string[];
  /** The faults that this run injected, if it is a planned run, or what it did, if it is an experiment. */
  injected?: string;
}

export type StoredFailure = Pick<Bucket, 'scenario' | 'signature' | 'property' | 'kind' | 'place'>;

export function getIdentity({
  scenario,
  property,
  signature,
  kind,
  place,
}: StoredFailure): FailureIdentity {
  return { scenario, property, kind: kind ?? signature, place };
}

export function toBucketKey(failure: StoredFailure): string {
  return toIdentityKey(getIdentity(failure));
}

/** Compares by signature if either of them has no identity. */
export function isSameFailure(stored: StoredFailure, other: StoredFailure): boolean {
  return stored.kind === null || other.kind === null
    ? stored.scenario === other.scenario && coversSignature(stored.signature, other.signature)
    : isSameIdentity(getIdentity(stored), getIdentity(other));
}

export function createBucket(
  scenario: string,
  { seed, hash, result }: RunReport,
  {
    signature,
    property,
    kind,
    place,
    isSecondary,
    checked,
    assertionSite,
    sentence,
    states,
    assumptions,
    allowedBy,
    acceptance,
  }: Failure,
): Bucket {
  const injected = result.experiment?.description ?? describeInjection(result);
  const environment = getRunEnvironment(result);
  const run = { seed, events: result.events, hash, sentence };
  return {
    scenario,
    signature,
    property,
    kind,
    place,
    ...(isSecondary && { isSecondary }),
    count: 1,
    ...run,
    ...(environment !== undefined && { environment }),
    ...(states !== undefined && { states }),
    ...(assertionSite !== undefined && { assertionSite }),
    ...(checked !== undefined && { checked }),
    ...(assumptions !== undefined && { assumptions }),
    ...(allowedBy !== undefined && { allowedBy }),
    ...(acceptance !== undefined && { acceptance }),
    ...(injected !== null && { injected }),
  };
}

/** Lists the buckets, most frequent first. */
export function listBuckets({ buckets }: { readonly buckets: Record<string, Bucket> }): Bucket[] {
  return Object.values(buckets).sort(
    (a, b) =>
      b.count - a.count ||
      compareText(a.signature, b.signature) ||
      compareText(a.scenario, b.scenario) ||
      compareText(toBucketKey(a), toBucketKey(b)),
  );
}

export function addBucket(buckets: Record<string, Bucket>, added: Bucket): void {
  const key = toBucketKey(added);
  const bucket = buckets[key];
  if (bucket === undefined) {
    buckets[key] = { ...added };
    return;
  }
  bucket.count += added.count;
  // One line must accept all the runs of the bucket.
  if (added.acceptance !== undefined)
    bucket.acceptance = [...new Set([...(bucket.acceptance ?? []), ...added.acceptance])].sort(
      compareText,
    );
  if (
    added.events > bucket.events ||
    (added.events === bucket.events && compareSeeds(added.seed, bucket.seed) >= 0)
  )
    return;
  buckets[key] = {
    ...added,
    count: bucket.count,
    ...(bucket.acceptance && { acceptance: bucket.acceptance }),
  };
}

/** Failures that share a signature are numbered from the second. */
export function keyBySignature(buckets: Record<string, Bucket>): Record<string, Bucket> {
  const groups = Map.groupBy(listBuckets({ buckets }), (one) => `${one.scenario} ${one.signature}`);
  return Object.fromEntries(
    [...groups].flatMap(([key, group]) =>
      group.map((bucket, index) => [index === 0 ? key : `${key} (${index + 1})`, bucket]),
    ),
  );
}

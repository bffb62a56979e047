/** The ways in which a client can measure its lease. The first is the default. */
export const LEASE_COUNTS = ['from-sending', 'as-clientv3'] as const;

export type LeaseCounted = (typeof LEASE_COUNTS)[number];

/**
 * The polling interval of `deadlineLoop` in µs (etcd 3.4, clientv3/lease.go:
 * `time.After(time.Second)`).
 */
export const LOOK_US = 1_000_000;

/** Computes when a client considers its lease expired. Times are µs on the client's clock. */
export interface LeaseCount {
  /**
   * `sentUs` is when the client sent its last lease request, and `receivedUs` when it got the
   * response.
   */
  untilUs(sentUs: number, answeredUs: number): number;
}

/**
 * Measures from the request. This is safe because the leader cannot have started the lease before
 * the request was sent (Gray & Cheriton 1989, §2).
 */
class FromSending implements LeaseCount {
  readonly #ttlUs: number;

  constructor(ttlUs: number) {
    this.#ttlUs = ttlUs;
  }

  untilUs(sentUs: number): number {
    return sentUs + this.#ttlUs;
  }
}

/**
 * Models clientv3/lease.go: `recvKeepAlive` measures from the response, and `deadlineLoop`, which
 * starts with the client's first lease, checks the deadline once per second. Not modeled: until the
 * first keepalive response, clientv3 uses 5 s (or its dial timeout plus 1 s) instead of the TTL.
 */
class AsClientv3 implements LeaseCount {
  readonly #ttlUs: number;
  #beganUs: number | null = null;

  constructor(ttlUs: number) {
    this.#ttlUs = ttlUs;
  }

  untilUs(_sentUs: number, answeredUs: number): number {
    this.#beganUs ??= answeredUs;
    const deadlineUs = answeredUs + this.#ttlUs;
    // A check at exactly the deadline does not detect the expiry yet.
    const looks = Math.floor((deadlineUs - this.#beganUs) / LOOK_US) + 1;
    return this.#beganUs + looks * LOOK_US;
  }
}

const CLASSES = { 'from-sending': FromSending, 'as-clientv3': AsClientv3 } as const;

export function leaseCount(counted: LeaseCounted, ttlUs: number): LeaseCount {
  return new CLASSES[counted](ttlUs);
}

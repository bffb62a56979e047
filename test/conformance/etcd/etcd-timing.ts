/**
 * Measurements of lease timing, in milliseconds. golden/etcd-3.4.23-timing.json holds those of a
 * real server.
 */
export interface EtcdTiming {
  /** The minimum TTL, which is granted when 1 s is requested. */
  readonly leastTtlMs: number;
  /** The time from the grant's response until the key is deleted, without keep-alives. */
  readonly goneAfterGrantMs: number;
  /** The time until the key is deleted, from the response to a keep-alive sent at half the TTL. */
  readonly goneAfterKeepAliveMs: number;
  readonly keepAliveOfUnknown: 'ok' | 'LeaseNotFound';
  /** The result of revoking a lease with two keys: the keys that remain and the revisions used. */
  readonly revoked: { readonly keysLeft: number; readonly revisions: number };
  /**
   * The time until the key is deleted, from the first response of a server restarted at half the
   * TTL.
   */
  readonly goneAfterRestartMs: number;
}

/** The interface through which the real and the simulated server are measured. */
export interface TimedEtcd {
  /** Grants a lease and returns its actual TTL. */
  readonly grant: (lease: number, ttlMs: number) => Promise<number>;
  readonly put: (key: string, lease: number) => Promise<void>;
  readonly exists: (key: string) => Promise<boolean>;
  readonly keepAlive: (lease: number) => Promise<'ok' | 'LeaseNotFound'>;
  readonly revoke: (lease: number) => Promise<void>;
  readonly revision: () => Promise<number>;
  /** Kills and restarts the server, and waits for its first response. */
  readonly restart: () => Promise<void>;
  readonly nowMs: () => number;
  readonly wait: (ms: number) => Promise<void>;
}

export const TTL_MS = 3_000;
/** The interval at which etcd's lessor checks for expired leases. */
export const CHECK_MS = 500;
/** etcd's default election timeout, which a new leader adds to every lease. */
export const ELECTION_MS = 1_000;
const POLL_MS = 20;

export async function measureEtcdTiming(server: TimedEtcd): Promise<EtcdTiming> {
  const untilGone = async (key: string): Promise<number> => {
    const fromMs = server.nowMs();
    while (await server.exists(key)) await server.wait(POLL_MS);
    return server.nowMs() - fromMs;
  };
  const leased = async (lease: number, key: string): Promise<void> => {
    await server.put(key, lease);
  };
  const leastTtlMs = await server.grant(1, 1_000);

  await server.grant(2, TTL_MS);
  await leased(2, 'a');
  const goneAfterGrantMs = await untilGone('a');

  await server.grant(3, TTL_MS);
  await leased(3, 'a');
  await server.wait(TTL_MS / 2);
  await server.keepAlive(3);
  const goneAfterKeepAliveMs = await untilGone('a');
  const keepAliveOfUnknown = await server.keepAlive(99);

  await server.grant(4, 600_000);
  await leased(4, 'a');
  await leased(4, 'b');
  const before = await server.revision();
  await server.revoke(4);
  const revisions = (await server.revision()) - before;
  const keysLeft = Number(await server.exists('a')) + Number(await server.exists('b'));

  await server.grant(5, TTL_MS);
  await leased(5, 'a');
  await server.wait(TTL_MS / 2);
  await server.restart();
  const goneAfterRestartMs = await untilGone('a');
  return {
    leastTtlMs,
    goneAfterGrantMs,
    goneAfterKeepAliveMs,
    keepAliveOfUnknown,
    revoked: { keysLeft, revisions },
    goneAfterRestartMs,
  };
}

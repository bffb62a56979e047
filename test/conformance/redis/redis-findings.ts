/**
 * Observed behavior of Redis. golden/redis-7.0.15-findings.json holds the results of a real server.
 */
export interface RedisFindings {
  /** The PTTL of a key with a TTL after a plain SET, and after SET XX. */
  readonly pttlAfterSet: readonly unknown[];
  /** The result of GET after a SIGKILL shortly after SET, by append-only mode. */
  readonly afterKill: Readonly<Record<'off' | 'everysec' | 'always', unknown>>;
  /** Whether the TTL decreased by at least the downtime during a restart. */
  readonly elapsedWhileDown: boolean;
  /** The results of GET before and just after the TTL expires. */
  readonly aroundDeadline: readonly unknown[];
  /** The results of EVALSHA before loading the script, after loading it, and after a restart. */
  readonly evalsha: readonly unknown[];
}

/** The interface through which the real and the simulated server are probed. */
export interface FindingsServer {
  readonly send: (command: readonly string[]) => Promise<unknown>;
  /** Kills the server and restarts it after `downMs`. */
  readonly restart: (downMs: number) => Promise<void>;
  readonly wait: (ms: number) => Promise<void>;
}

const TTL_MS = 60_000;
const SHORT_MS = 500;
const DOWN_MS = 700;

/** Runs all probes. `serverFor` starts a server with the given append-only mode. */
export async function findings(
  serverFor: (aof: 'off' | 'everysec' | 'always') => Promise<FindingsServer>,
): Promise<RedisFindings> {
  const afterKill: Record<string, unknown> = {};
  for (const aof of ['off', 'everysec', 'always'] as const) {
    const server = await serverFor(aof);
    await server.send(['SET', 'k', 'v', 'NX', 'PX', String(TTL_MS)]);
    await server.wait(100);
    await server.restart(0);
    afterKill[aof] = await server.send(['GET', 'k']);
  }
  const server = await serverFor('always');
  const pttlAfterSet: unknown[] = [];
  await server.send(['SET', 'k', 'v', 'PX', String(TTL_MS)]);
  await server.send(['SET', 'k', 'w']);
  pttlAfterSet.push(await server.send(['PTTL', 'k']));
  await server.send(['PEXPIRE', 'k', String(TTL_MS)]);
  await server.send(['SET', 'k', 'x', 'XX']);
  pttlAfterSet.push(await server.send(['PTTL', 'k']));

  await server.send(['SET', 'long', 'v', 'PX', String(TTL_MS)]);
  const noScript = await server.send(['EVALSHA', 'release', '1', 'k', 'v']);
  await server.send(['SCRIPT', 'LOAD', 'release']);
  const loaded = await server.send(['EVALSHA', 'release', '1', 'k', 'v']);
  await server.restart(DOWN_MS);
  const leftMs = (await server.send(['PTTL', 'long'])) as number;
  const forgotten = await server.send(['EVALSHA', 'release', '1', 'k', 'v']);

  await server.send(['SET', 'short', 'v', 'PX', String(SHORT_MS)]);
  await server.wait(SHORT_MS / 2);
  const before = await server.send(['GET', 'short']);
  await server.wait(SHORT_MS / 2 + 20);
  const after = await server.send(['GET', 'short']);
  return {
    pttlAfterSet,
    afterKill: afterKill as RedisFindings['afterKill'],
    elapsedWhileDown: leftMs > 0 && leftMs <= TTL_MS - DOWN_MS,
    aroundDeadline: [before, after],
    evalsha: [noScript, loaded, forgotten],
  };
}

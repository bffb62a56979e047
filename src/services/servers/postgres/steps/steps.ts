// Overview: Runs an installed PostgreSQL deterministically, by letting only one backend make
// progress at a time.

import { constants, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ServerSteps, Step, StepResponse } from '../../steps/serve-steps.ts';
import { message, splitMessages, getSql, getMessageType } from '../messages.ts';
import type { RunningServer } from './embedded-server.ts';
import { RealSession } from './real-session.ts';
import { withSimulatedTime } from './simulated-functions.ts';

interface Client {
  readonly session: RealSession;
  /** True while its backend is suspended with SIGSTOP, waiting for a lock or for its turn. */
  isStopped: boolean;
  holder: number;
  isInTransaction: boolean;
  /** Start time of the current transaction. */
  beganUs: number;
  listens: boolean;
}

/** The server logs this after a lock wait's deadlock check has found no deadlock. */
const WAITS = /process (\d+) still waiting for/;
/** Matches the host's process IDs in deadlock messages. */
const PROCESS = /(?<=[Pp]rocess )\d+/g;

/**
 * Drives a real PostgreSQL server one request at a time. A request runs until it completes or waits
 * for a lock. Waiting backends are suspended and later resumed one at a time, so that they cannot
 * race for a released lock.
 */
export class PostgresStepper implements ServerSteps {
  readonly #server: RunningServer;
  readonly #seed: number;
  readonly #clients = new Map<number, Client>();
  readonly #waiting = new Map<number, () => void>();
  #monitor: RealSession | null = null;

  constructor(server: RunningServer, seed: number) {
    this.#server = server;
    this.#seed = seed;
    server.lines.on('line', (line) => {
      const pid = Number(WAITS.exec(line)?.[1]);
      this.#waiting.get(pid)?.();
    });
  }

  async start(): Promise<void> {
    this.#monitor = await RealSession.open(this.#server.folder);
  }

  /** Resumes all suspended backends, so that the server can shut down. */
  end(): void {
    for (const client of this.#clients.values()) this.#resume(client);
  }

  async open(connection: number, nowUs: number): Promise<void> {
    const session = await RealSession.open(this.#server.folder);
    const client: Client = {
      session,
      isStopped: false,
      holder: 0,
      isInTransaction: false,
      beganUs: nowUs,
      listens: false,
    };
    this.#clients.set(connection, client);
    this.#writeTime(client, nowUs);
    await session.query(`select setseed(${((this.#seed + connection) % 1_000_003) / 1_000_003})`);
  }

  async run(connection: number, bytes: Uint8Array, nowUs: number): Promise<Step> {
    const client = this.#clients.get(connection)!;
    const messages = splitMessages(Buffer.from(bytes)).map(inSimulatedTime);
    client.listens ||= messages.some((one) => /listen/i.test(getSql(one)));
    if (!client.isInTransaction) client.beganUs = nowUs;
    this.#writeTime(client, nowUs);
    client.session.send(Buffer.concat(messages), messages);
    const responses = await this.#settle(connection, client);
    return this.#finishStep(responses);
  }

  async close(connection: number): Promise<Step> {
    const client = this.#clients.get(connection);
    if (client === undefined) return this.#finishStep([]);
    this.#clients.delete(connection);
    await this.#disconnect(client);
    return this.#finishStep([]);
  }

  async closeAll(): Promise<void> {
    const clients = [...this.#clients.values()];
    this.#clients.clear();
    for (const client of clients) await this.#disconnect(client);
  }

  /** Cancels a waiting query, which the server then fails with an error. */
  async cancel(connection: number): Promise<Step> {
    const client = this.#clients.get(connection);
    if (client?.isStopped !== true) return this.#finishStep([]);
    await this.#monitor!.query(`select pg_cancel_backend(${client.session.pid})`);
    this.#resume(client);
    await new Promise<void>((resolve) => {
      client.session.whenResponded(resolve);
    });
    return this.#finishStep([this.#takeResponse(connection, client)]);
  }

  /**
   * Resumes the backends whose locks were granted, one at a time, until none can proceed. Then
   * collects notifications.
   */
  async #finishStep(first: readonly StepResponse[]): Promise<Step> {
    const responses = [...first];
    for (let hasProgressed = true; hasProgressed;) {
      hasProgressed = false;
      for (const [connection, client] of this.#clients) {
        if (!client.isStopped || (await this.#isBlocked(client))) continue;
        this.#resume(client);
        responses.push(...(await this.#settle(connection, client)));
        hasProgressed = true;
      }
    }
    for (const [connection, client] of this.#clients)
      if (client.listens && !client.isStopped && !client.isInTransaction) {
        const notifications = await client.session.notices();
        if (notifications.length > 0)
          responses.push({ connection, bytes: Buffer.concat(notifications.map(scrubProcessIds)) });
      }
    const waits = [...this.#clients]
      .filter(([, { isStopped }]) => isStopped)
      .map(([connection, { holder }]) => [connection, holder] as const);
    return { responses, waits };
  }

  /** Waits until the request has a response or is blocked on a lock. */
  async #settle(connection: number, client: Client): Promise<StepResponse[]> {
    const { session } = client;
    await new Promise<void>((resolve) => {
      session.whenResponded(resolve);
      this.#waiting.set(session.pid, resolve);
    });
    this.#waiting.delete(session.pid);
    if (session.hasResponse) return [this.#takeResponse(connection, client)];
    process.kill(session.pid, 'SIGSTOP');
    client.isStopped = true;
    await this.#isBlocked(client);
    return [];
  }

  async #isBlocked(client: Client): Promise<boolean> {
    const holder = await this.#monitor!.value(
      `select pid from unnest(pg_blocking_pids(${client.session.pid})) pid order by pid limit 1`,
    );
    if (holder === null) return false;
    for (const [connection, { session }] of this.#clients)
      if (session.pid === Number(holder)) client.holder = connection;
    return true;
  }

  #takeResponse(connection: number, client: Client): StepResponse {
    const responses = client.session.takeResponse();
    const last = responses.at(-1);
    if (last !== undefined && getMessageType(last) === 'Z')
      client.isInTransaction = last[5] !== 'I'.charCodeAt(0);
    return { connection, bytes: Buffer.concat(responses.map(scrubProcessIds)) };
  }

  async #disconnect(client: Client): Promise<void> {
    const { session } = client;
    await this.#monitor!.query(`select pg_terminate_backend(${session.pid})`);
    this.#resume(client);
    session.close();
    const existsQuery = `select 1 from pg_stat_get_activity(${session.pid})`;
    while ((await this.#monitor!.value(existsQuery)) !== null);
  }

  #resume(client: Client): void {
    if (client.isStopped) process.kill(client.session.pid, 'SIGCONT');
    client.isStopped = false;
  }

  #writeTime({ session, beganUs }: Client, nowUs: number): void {
    const lines = [beganUs, nowUs].map((us) => {
      const ms = Math.floor(us / 1_000);
      const rest = String(us - ms * 1_000).padStart(3, '0');
      return new Date(ms).toISOString().replace('Z', `${rest}+00`);
    });
    // The length never changes. Truncating the file would make ext4 flush it to the disk.
    const flag = constants.O_WRONLY | constants.O_CREAT;
    writeFileSync(join(this.#server.clocks, String(session.pid)), lines.join('\n'), {
      flag: flag as never,
    });
  }
}

function inSimulatedTime(one: Buffer): Buffer {
  const sql = getSql(one);
  const changed = withSimulatedTime(sql);
  if (changed === sql) return one;
  if (getMessageType(one) === 'Q') return message('Q', changed);
  const end = one.indexOf(0, 5) + 1;
  return message(
    'P',
    one.subarray(5, end),
    changed,
    one.subarray(end + Buffer.byteLength(sql) + 1),
  );
}

function scrubProcessIds(one: Buffer): Buffer {
  if (getMessageType(one) === 'A') {
    const notice = Buffer.from(one);
    notice.writeInt32BE(0, 5);
    return notice;
  }
  if (getMessageType(one) !== 'E' && getMessageType(one) !== 'N') return one;
  const text = one.toString('latin1', 5);
  return message(getMessageType(one), Buffer.from(text.replaceAll(PROCESS, '0'), 'latin1'));
}

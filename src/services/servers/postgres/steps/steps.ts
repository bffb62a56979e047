// Overview: Runs an installed PostgreSQL deterministically, by letting only one backend make
// progress at a time.

import { constants, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { CHECK_INVARIANTS, invariant } from '../../../../sim/index.ts';
import { PREPARED_HOLDER, type Login } from '../../steps/engine.ts';
import { Pauses } from '../../steps/pauses.ts';
import type { CancelError, ServerSteps, Step, StepResponse } from '../../steps/serve-steps.ts';
import { getSessionSeed, SESSION_SEED_LIMIT } from '../../steps/session-seed.ts';
import {
  getMessageType,
  getSql,
  message,
  readField,
  readValues,
  splitMessages,
} from '../../../wire/index.ts';
import { quoteLiteral } from '../sessions/rewrite-sql.ts';
import { readEvent } from '../sessions/session-functions.ts';
import { withCancelError } from './cancel-errors.ts';
import type { RunningServer } from './embedded-server.ts';
import { checkPrepared, recordPreparedTimes, USES_PREPARED } from './prepared-transactions.ts';
import { RealSession } from './real-session.ts';
import { keepWhole, splitRequest, type SplitRequest } from './split-request.ts';

/** A request in progress. */
interface Request {
  readonly unsent: (readonly Buffer[])[];
  readonly restore: SplitRequest['restore'];
  /** The responses to the parts that have been sent. */
  responses: readonly Buffer[];
  /** The place of the current pause: between two parts, or inside `splitbrain_pause`. */
  pause: 'parts' | 'call' | null;
  hasWaited: boolean;
  isCancelled: boolean;
}

interface Client {
  readonly session: RealSession;
  /** True while its backend is suspended with SIGSTOP, waiting for a lock or for its turn. */
  isStopped: boolean;
  readonly connection: number;
  readonly openedUs: number;
  holders: readonly number[];
  /** True while it is in `pg_sleep`, which polls `endedSleeps`. */
  isSleeping: boolean;
  endedSleeps: number;
  /** Start time of the current request. */
  requestUs: number;
  isInTransaction: boolean;
  /** Start time of the current transaction. */
  beganUs: number;
  listens: boolean;
  readonly pauses: Pauses;
  request: Request | null;
}

/** A request without a response is checked for a lock wait at this interval. */
const POLL_MS = 3;
/** While all other connections are idle, a lock wait is rare, and polls only slow the server down. */
const IDLE_POLL_MS = 15;
/** Matches the host's process IDs in deadlock messages. */
const PROCESS = /(?<=[Pp]rocess )\d+/g;

/**
 * Drives a real PostgreSQL server one request at a time. A request runs until it completes, pauses
 * or waits for a lock. Waiting backends are suspended and later resumed one at a time, so that they
 * cannot race for a released lock.
 */
export class PostgresStepper implements ServerSteps {
  readonly #server: RunningServer;
  readonly #seed: number;
  readonly #clients = new Map<number, Client>();
  /** Simulated process IDs by the host's. A notification can outlive its sender. */
  readonly #connections = new Map<number, number>();
  /** Connection numbers start again after a crash, but their pauses should not repeat. */
  #crashes = 0;
  #nowUs = 0;
  #usesPrepared = false;
  #monitor: RealSession | null = null;

  constructor(server: RunningServer, seed: number) {
    this.#server = server;
    this.#seed = seed;
  }

  async start(): Promise<void> {
    this.#monitor = await RealSession.open(this.#server.folder);
  }

  /** Resumes all suspended backends, so that the server can shut down. */
  end(): void {
    for (const client of this.#clients.values()) this.#resume(client);
  }

  /** A user that is not a role stands for the superuser. */
  async open(connection: number, nowUs: number, login?: Login): Promise<Uint8Array> {
    const user = await this.#monitor!.value(
      `select rolname from pg_roles where rolname = ${quoteLiteral(login?.user ?? 'postgres')}`,
    );
    const session = await RealSession.open(
      this.#server.folder,
      login && { ...login, user: user ?? 'postgres' },
    );
    const last = session.greeting.at(-1)!;
    if (getMessageType(last) === 'E') {
      session.close();
      return last;
    }
    const client: Client = {
      session,
      connection,
      openedUs: nowUs,
      isStopped: false,
      holders: [],
      isSleeping: false,
      endedSleeps: 0,
      requestUs: nowUs,
      isInTransaction: false,
      beganUs: nowUs,
      listens: false,
      pauses: new Pauses(this.#seed + this.#crashes, connection),
      request: null,
    };
    this.#clients.set(connection, client);
    this.#connections.set(session.pid, connection);
    this.#nowUs = nowUs;
    this.#writeTime(client);
    const seed = getSessionSeed(this.#seed, connection, nowUs);
    await session.query(`select setseed(${seed / SESSION_SEED_LIMIT})`);
    return Buffer.concat(session.greeting.filter((one) => getMessageType(one) === 'S'));
  }

  async readSettings(connection: number, names: readonly string[]): Promise<readonly string[]> {
    // SHOW takes no snapshot, so a transaction can still set its isolation level afterwards.
    const sql = names.map((name) => `show ${name}`).join(';');
    const response = await this.#clients.get(connection)?.session.request(message('Q', sql));
    return readValues(Buffer.concat(response ?? []));
  }

  async run(connection: number, bytes: Uint8Array, nowUs: number): Promise<Step> {
    const client = this.#clients.get(connection)!;
    this.#nowUs = nowUs;
    if (bytes.length === 0) return this.#finishStep(await this.#wake(client));
    const messages = splitMessages(Buffer.from(bytes));
    client.listens ||= messages.some((one) => /listen/i.test(getSql(one)));
    this.#usesPrepared ||= messages.some((one) => USES_PREPARED.test(getSql(one)));
    if (!client.isInTransaction) client.beganUs = nowUs;
    client.requestUs = nowUs;
    this.#writeTime(client);
    const { pauses, isInTransaction } = client;
    const isAlone = this.#clients.size === 1;
    const pausesFirst = pauses.startRequest(nowUs) && !isAlone && pauses.shouldPause();
    const { parts, restore } = isAlone
      ? keepWhole(messages)
      : await splitRequest(messages, {
          isInTransaction,
          shouldPause: () => pauses.shouldPause(),
          isValidScript: (sql) => this.#isValidScript(sql),
        });
    client.request = {
      unsent: [...parts],
      restore,
      responses: [],
      pause: null,
      hasWaited: false,
      isCancelled: false,
    };
    if (pausesFirst) return this.#finishStep([pause(client, 'parts')]);
    client.session.send(client.request.unsent.shift()!);
    return this.#finishStep(await this.#settle(client));
  }

  async close(connection: number, nowUs: number): Promise<Step> {
    const client = this.#clients.get(connection);
    this.#nowUs = nowUs;
    if (client === undefined) return this.#finishStep([]);
    this.#clients.delete(connection);
    await this.#disconnect(client);
    return this.#finishStep([]);
  }

  async closeAll(): Promise<void> {
    this.#crashes += 1;
    const clients = [...this.#clients.values()];
    this.#clients.clear();
    for (const client of clients) await this.#disconnect(client);
  }

  cancel(connection: number, error: CancelError): Promise<Step> {
    return withCancelError(this.#server.clocks, connection, error, () => this.#cancel(connection));
  }

  /** Cancels a waiting query, which the server then fails with an error. A pause ends early. */
  async #cancel(connection: number): Promise<Step> {
    const client = this.#clients.get(connection);
    if (client === undefined || !isWaiting(client)) return this.#finishStep([]);
    client.request!.isCancelled = true;
    if (isPaused(client)) {
      const responses = await this.#wake(client);
      if (!isWaiting(client)) return this.#finishStep(responses);
    }
    await this.#monitor!.query(`select host_pg_cancel_backend(${client.session.pid})`);
    this.#resume(client);
    client.isSleeping = false;
    await new Promise<void>((resolve) => {
      client.session.whenResponded(resolve);
    });
    return this.#finishStep(await this.#settle(client));
  }

  /** Ends a sleep or a pause. */
  async #wake(client: Client): Promise<StepResponse[]> {
    const { request, session } = client;
    if (request === null || client.isStopped) return [];
    const isBetweenParts = request.pause === 'parts';
    request.pause = null;
    client.isSleeping = false;
    if (!isBetweenParts) client.endedSleeps += 1;
    this.#writeTime(client);
    if (isBetweenParts) session.send(request.unsent.shift()!);
    return this.#settle(client);
  }

  /**
   * Resumes the backends whose locks were granted, one at a time, until none can proceed. Then
   * collects notifications.
   */
  async #finishStep(first: readonly StepResponse[]): Promise<Step> {
    const responses = [...first];
    for (let hasProgressed = true; hasProgressed;) {
      hasProgressed = false;
      for (const client of this.#clients.values()) {
        if (!client.isStopped || (await this.#isBlocked(client))) continue;
        this.#writeTime(client);
        this.#resume(client);
        responses.push(...(await this.#settle(client)));
        hasProgressed = true;
      }
    }
    for (const [connection, client] of this.#clients)
      if (
        client.listens &&
        !isWaiting(client) &&
        client.session.isReady &&
        !client.isInTransaction
      ) {
        const notifications = await client.session.notices();
        if (notifications.length > 0)
          responses.push({
            connection,
            bytes: Buffer.concat(notifications.map((one) => this.#hideHostIds(one))),
          });
      }
    if (this.#usesPrepared)
      await recordPreparedTimes(this.#monitor!, this.#server.clocks, formatTime(this.#nowUs));
    if (CHECK_INVARIANTS) for (const client of this.#clients.values()) checkInvariants(client);
    const waits = [...this.#clients.values()]
      .filter(isWaiting)
      .flatMap(({ connection, isStopped, holders }) =>
        (isStopped ? holders : [connection]).map((holder) => [connection, holder] as const),
      );
    return { responses, waits };
  }

  /** Waits until the request has a response, pauses, sleeps or is blocked on a lock. */
  async #settle(client: Client): Promise<StepResponse[]> {
    const { session, connection } = client;
    const request = client.request!;
    const hasRival =
      this.#usesPrepared ||
      [...this.#clients.values()].some(
        (other) => other !== client && (other.isInTransaction || other.request !== null),
      );
    for (;;) {
      let timer: NodeJS.Timeout | undefined;
      await new Promise<void>((resolve) => {
        timer = setTimeout(resolve, hasRival ? POLL_MS : IDLE_POLL_MS);
        session.whenResponded(resolve);
      });
      clearTimeout(timer);
      const event = session.sleepEvent;
      session.sleepEvent = null;
      if (session.hasResponse) {
        request.responses = request.responses.concat(session.takeResponse());
        if (request.unsent.length === 0) return [await this.#finishRequest(client, request)];
        if (await this.#pausesAfterPart(client, request)) return [pause(client, 'parts')];
        session.send(request.unsent.shift()!);
      } else if (event !== null) {
        if (readEvent(event)![0] === 'pause')
          return this.#mayPause(request) ? [pause(client, 'call')] : this.#wake(client);
        client.isSleeping = true;
        return [{ connection, bytes: event }];
      } else if (await this.#isBlocked(client)) break;
    }
    process.kill(session.pid, 'SIGSTOP');
    client.isStopped = request.hasWaited = true;
    return [];
  }

  /** Requests in a queue for a lock do not pause, or the pauses would limit a busy row's throughput. */
  #mayPause({ isCancelled, hasWaited }: Request): boolean {
    if (isCancelled) return false;
    return !hasWaited || ![...this.#clients.values()].some(({ isStopped }) => isStopped);
  }

  async #pausesAfterPart({ session }: Client, request: Request): Promise<boolean> {
    // After an error or the start of a COPY, the server ignores the remaining parts.
    const isOver = request.responses.some((one) => /[EG]/.test(getMessageType(one)));
    if (isOver || !this.#mayPause(request)) return false;
    if (request.unsent.flat().some((one) => getMessageType(one) === 'E')) return true;
    // Only the commit remains, which matters if the transaction has written.
    const query = `select 1 from pg_stat_get_activity(${session.pid}) where backend_xid is not null`;
    return (await this.#monitor!.value(query)) !== null;
  }

  /** Parse checks the syntax of a whole script, before it refuses to prepare several statements. */
  async #isValidScript(sql: Buffer): Promise<boolean> {
    const parse = message('P', '', sql, Buffer.alloc(2));
    const responses = await this.#monitor!.request(Buffer.concat([parse, message('S')]));
    return responses.some((one) => readField(one, 'R') === 'exec_parse_message');
  }

  async #isBlocked(client: Client): Promise<boolean> {
    const rows = await this.#monitor!.query(
      `select unnest(host_pg_blocking_pids(${client.session.pid}))`,
    );
    client.holders = readValues(Buffer.concat(rows))
      .map((pid) => (pid === '0' ? PREPARED_HOLDER : (this.#connections.get(Number(pid)) ?? 0)))
      .sort((a, b) => a - b);
    return client.holders.length > 0;
  }

  async #finishRequest(client: Client, request: Request): Promise<StepResponse> {
    const { connection } = client;
    const events = this.#usesPrepared ? await checkPrepared(this.#monitor!, request.responses) : [];
    const responses = events.concat(request.restore(request.responses));
    client.request = null;
    client.pauses.endRequest(this.#nowUs);
    const last = responses.at(-1);
    if (last !== undefined && getMessageType(last) === 'Z')
      client.isInTransaction = last[5] !== 'I'.charCodeAt(0);
    return { connection, bytes: Buffer.concat(responses.map((one) => this.#hideHostIds(one))) };
  }

  async #disconnect(client: Client): Promise<void> {
    const { session } = client;
    await this.#monitor!.query(`select host_pg_terminate_backend(${session.pid})`);
    this.#resume(client);
    session.close();
    const existsQuery = `select 1 from pg_stat_get_activity(${session.pid})`;
    while ((await this.#monitor!.value(existsQuery)) !== null);
  }

  #resume(client: Client): void {
    if (client.isStopped) process.kill(client.session.pid, 'SIGCONT');
    client.isStopped = false;
  }

  #writeTime({ session, connection, beganUs, requestUs, endedSleeps, openedUs }: Client): void {
    const lines = [beganUs, requestUs, this.#nowUs, openedUs].map(formatTime);
    lines.splice(3, 0, ...[connection, endedSleeps].map((count) => String(count).padStart(9, '0')));
    // The length never changes. Truncating the file would make ext4 flush it to the disk.
    const flag = constants.O_WRONLY | constants.O_CREAT;
    writeFileSync(join(this.#server.clocks, String(session.pid)), lines.join('\n'), {
      flag: flag as never,
    });
  }

  #hideHostIds(one: Buffer): Buffer {
    const type = getMessageType(one);
    if (type === 'A') {
      const notice = Buffer.from(one);
      notice.writeInt32BE(this.#connections.get(one.readInt32BE(5)) ?? 0, 5);
      return notice;
    }
    if (type !== 'E' && type !== 'N') return one;
    const text = one
      .toString('latin1', 5)
      .replaceAll(PROCESS, (pid) => String(this.#connections.get(Number(pid)) ?? 0));
    return message(type, Buffer.from(text, 'latin1'));
  }
}

function formatTime(us: number): string {
  const ms = Math.floor(us / 1_000);
  const rest = String(us - ms * 1_000).padStart(3, '0');
  return new Date(ms).toISOString().replace('Z', `${rest}+00`);
}

const isPaused = ({ request }: Client): boolean => request !== null && request.pause !== null;
const isWaiting = (client: Client): boolean =>
  client.isStopped || client.isSleeping || isPaused(client);

/** Between two steps, no backend may be running. */
function checkInvariants(client: Client): void {
  const { request, isStopped, holders } = client;
  invariant((request !== null) === isWaiting(client), 'PostgreSQL: a request is open iff it waits');
  invariant(!isStopped || holders.length > 0, 'PostgreSQL: a suspended backend waits for a lock');
}

function pause({ connection, request, pauses }: Client, place: Request['pause']): StepResponse {
  request!.pause = place;
  return { connection, bytes: new Uint8Array(), pauseUs: pauses.drawUs() };
}

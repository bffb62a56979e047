import { setTimeout as pause } from 'node:timers/promises';

import type { ServerSteps, Step, StepAnswer } from '../../steps/serve-steps.ts';
import { loginPacket, readLogin } from '../login.ts';
import { errorPacket, PacketReader } from '../packets.ts';
import { isError } from './answer-reader.ts';
import { Client } from './client.ts';
import { LockWaits } from './lock-waits.ts';
import { RealSession } from './real-session.ts';

/** Interval at which lock waits are polled. */
const LOOK_MS = 1;
/** A wait may be only momentary, so it must be observed in this many consecutive polls. */
const LOOKS = 2;
const SOMEBODY = 0;

/** A statement that was cancelled because other transactions hold its row locks. */
interface Parked {
  readonly client: Client;
  /**
   * Maps each blocking connection to its count of ended transactions. Null if the statement is
   * outside a transaction, and so cannot be part of a deadlock.
   */
  readonly holders: ReadonlyMap<number, number> | null;
  /** Total number of ended transactions when the statement was parked. */
  readonly ended: number;
}

/**
 * Drives a real MariaDB server one request at a time. A statement that waits for a row lock is
 * cancelled, and retried when the lock may be free. If several waited inside the server, they would
 * race nondeterministically when a transaction ends.
 */
export class Steps implements ServerSteps {
  readonly #socket: string;
  readonly #seed: number;
  /** The clients that have logged in. */
  readonly #clients = new Map<number, Client>();
  /** In the order in which they started waiting. */
  readonly #parked = new Map<number, Parked>();
  #left = 0;
  #monitor: RealSession | null = null;
  #waits: LockWaits | null = null;

  constructor(socket: string, seed: number) {
    this.#socket = socket;
    this.#seed = seed;
  }

  async start(): Promise<void> {
    this.#monitor = await RealSession.open(this.#socket);
    this.#waits = new LockWaits(this.#monitor);
    // An open snapshot prevents InnoDB from purging old row versions at nondeterministic times.
    await this.#monitor.query('start transaction with consistent snapshot');
  }

  end(): void {
    for (const { session } of this.#clients.values()) session.close();
    this.#monitor?.close();
  }

  async open(): Promise<void> {
    // The real connection is opened when the client sends its login packet.
  }

  async run(connection: number, bytes: Uint8Array, nowUs: number): Promise<Step> {
    const last = new PacketReader().take(bytes).at(-1)!;
    const client = this.#clients.get(connection);
    if (client === undefined) return this.#logIn(connection, last);
    client.take(bytes, last);
    if (client.needsTime)
      await client.session.query(`set timestamp = ${(nowUs / 1_000_000).toFixed(6)}`);
    client.send();
    return this.#after();
  }

  async close(connection: number): Promise<Step> {
    const client = this.#clients.get(connection);
    this.#clients.delete(connection);
    this.#parked.delete(connection);
    if (client !== undefined) await this.#leave(client);
    return this.#after();
  }

  async closeAll(): Promise<void> {
    const clients = [...this.#clients.values()];
    this.#clients.clear();
    this.#parked.clear();
    for (const client of clients) await this.#leave(client);
  }

  /** Fails a waiting statement with a lock wait timeout. */
  async cancel(connection: number): Promise<Step> {
    const client = this.#clients.get(connection);
    if (client === undefined) return this.#after();
    if (!this.#parked.delete(connection)) await this.#breakOff(client);
    const sentence = 'Lock wait timeout exceeded; try restarting transaction';
    return this.#after([{ connection, bytes: errorPacket(1, 1_205, 'HY000', sentence) }]);
  }

  async #logIn(connection: number, login: Buffer): Promise<Step> {
    const session = await RealSession.greeted(this.#socket);
    const answer = await session.ask(loginPacket(readLogin(login)), 0);
    if (!answer.some(isError)) {
      this.#clients.set(connection, new Client(session));
      const seed = (this.#seed + connection) % 0x3fff_ffff;
      await session.query(
        `set pseudo_thread_id = ${connection}, rand_seed1 = ${seed}, rand_seed2 = ${connection}`,
      );
    }
    return this.#after([{ connection, bytes: Buffer.concat(answer) }]);
  }

  /** Retries the parked statements that may proceed, one at a time. */
  async #after(first: readonly StepAnswer[] = []): Promise<Step> {
    const answers = [...first, ...(await this.#settle())];
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      next.send();
      answers.push(...(await this.#settle()));
    }
    const waiting = [...this.#clients].filter(([, { isAsking }]) => isAsking);
    return {
      answers,
      waits: [...waiting, ...this.#parked].map(([connection]) => [connection, SOMEBODY]),
    };
  }

  /** Returns the first parked statement whose locks may have been released. */
  #next(): Client | undefined {
    const ended = this.#ended();
    for (const [connection, parked] of this.#parked) {
      const { client, holders } = parked;
      const isFree =
        holders === null
          ? parked.ended !== ended
          : [...holders].some(([holder, count]) => this.#clients.get(holder)?.ended !== count);
      if (!isFree) continue;
      this.#parked.delete(connection);
      return client;
    }
    return undefined;
  }

  /** Waits until every pending request has a response or is blocked on a lock. */
  async #settle(): Promise<StepAnswer[]> {
    const asking = [...this.#clients].filter(([, { isAsking }]) => isAsking);
    const underWay = () =>
      asking.flatMap(([, { session }]) => (session.isAnswered ? [] : [session]));
    let looks = 0;
    for (let left = underWay(); left.length > 0 && looks < LOOKS; left = underWay()) {
      await Promise.race([...left.map(({ answered }) => answered), pause(LOOK_MS)]);
      const doWait =
        underWay().length === left.length &&
        (await this.#waits!.areWaiting(left.map(({ thread }) => thread)));
      looks = doWait && underWay().length === left.length ? looks + 1 : 0;
    }
    const answers: StepAnswer[] = [];
    for (const [connection, client] of asking)
      if (client.session.isAnswered) answers.push({ connection, bytes: client.takeAnswer() });
      else if (client.isRepeatable) answers.push(...(await this.#park(connection, client)));
    return answers;
  }

  /**
   * Cancels and parks a statement that waits for a row. Returns a deadlock error if the wait is
   * cyclic.
   */
  async #park(connection: number, client: Client): Promise<StepAnswer[]> {
    const { session } = client;
    if (!(await this.#waits!.forRows()).has(session.thread)) return [];
    const holders = client.isInTransaction ? await this.#holdersFor(session) : null;
    await this.#breakOff(client);
    this.#parked.set(connection, { client, holders, ended: this.#ended() });
    if (!this.#waitsForItself(connection)) return [];
    this.#parked.delete(connection);
    await session.query('rollback');
    client.isInTransaction = false;
    client.ended += 1;
    const sentence = 'Deadlock found when trying to get lock; try restarting transaction';
    return [{ connection, bytes: errorPacket(1, 1_213, '40001', sentence) }];
  }

  async #holdersFor({ thread }: RealSession): Promise<ReadonlyMap<number, number>> {
    const threads = await this.#waits!.holders(thread);
    return new Map(
      [...this.#clients]
        .filter(([, { session }]) => threads.includes(session.thread))
        .map(([connection, { ended }]) => [connection, ended]),
    );
  }

  #waitsForItself(connection: number): boolean {
    const reached = new Set<number>();
    const visit = (from: number): void => {
      for (const holder of this.#parked.get(from)?.holders?.keys() ?? []) {
        if (reached.has(holder)) continue;
        reached.add(holder);
        visit(holder);
      }
    };
    visit(connection);
    return reached.has(connection);
  }

  #ended(): number {
    return [...this.#clients.values()].reduce((sum, { ended }) => sum + ended, this.#left);
  }

  async #breakOff(client: Client): Promise<void> {
    await this.#monitor!.query(`kill query ${client.session.thread}`);
    await client.session.answered;
    client.session.takeAnswer();
    client.isAsking = false;
  }

  /** Closes a client's connection. Its open transaction has been rolled back when this resolves. */
  async #leave({ session, ended }: Client): Promise<void> {
    this.#left += ended + 1;
    session.close();
    await this.#waits!.end(session.thread);
  }
}

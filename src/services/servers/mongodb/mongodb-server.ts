// Overview: A MongoDB server. It decodes BSON messages, runs queries, updates and aggregations on
// an in-memory store, and persists changes in a journal.

import type { DiskError, NodeEnv, NodeProgram } from '../../../sim/engine/env.ts';
import { EPOCH_MS } from '../../../sim/engine/clock.ts';
import type { SimulatedTcp } from '../../../sim/tcp/simulated-tcp.ts';
import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import { ANY_ADDRESS } from '../../../sim/tcp/tcp-machine.ts';
import { Connection } from '../connection.ts';
import { CommandRunner } from './command-runner.ts';
import { CommandWaits, getCommandName } from './command.ts';
import { COMMANDS, isWriteCommand } from './commands.ts';
import { findNotSimulated, MongoFailure } from './errors.ts';
import { compileFilter } from './filters.ts';
import { buildHelloResponse, getAwaitUs } from './hello.ts';
import { Logins } from './logins.ts';
import { Journal } from './journal.ts';
import { encodeResponse, MessageReader } from './messages.ts';
import type { Request } from './messages.ts';
import { Oplog } from './oplog.ts';
import type { OplogEntry } from './oplog.ts';
import type { Store } from './store.ts';
import { WriteBlocked, Transactions } from './transactions.ts';
import { toBsonDate, toDocument, isDocument, isNumber, toKey } from './values.ts';
import type { Document } from './values.ts';

/** The options of `mongodb()`. */
export interface MongodbOptions {
  /** Name of the replica set, as used in `?replicaSet=`. Defaults to `rs0`. */
  readonly replicaSet?: string;
  /** The password of every user. It is checked for clients that log in, but none has to. */
  readonly password?: string;
  /** Port to listen on. Defaults to 27017. */
  readonly port?: number;
}

export type MongodbSettings = Required<Omit<MongodbOptions, 'password'>> & {
  readonly password: string | null;
};

const BACKLOG = 128;
/** Timer name prefix, followed by a number. */
const WATCH_TIMER = 'watch ';
const EXPIRY_TIMER = 'ttl-monitor';
/** MongoDB's `ttlMonitorSleepSecs`. */
const EXPIRY_EVERY_US = 60_000_000;
/** Timer name prefix, followed by the session ID and the transaction number. */
const TRANSACTION_TIMER = 'transaction ';
/** MongoDB's `transactionLifetimeLimitSeconds`. */
const MAX_TRANSACTION_US = 60_000_000;

const TRANSACTION_END_COMMANDS = new Set(['commitTransaction', 'abortTransaction']);
/** The commands that the server supports. */
export const MONGODB_COMMANDS: readonly string[] = [
  'hello',
  'saslStart',
  'saslContinue',
  ...COMMANDS.keys(),
  ...TRANSACTION_END_COMMANDS,
].sort((a, b) => (a < b ? -1 : 1));

interface Waiting {
  readonly connection: Connection;
  readonly request: Request;
  readonly sinceUs?: number;
}

/** One incarnation of a MongoDB server, which is the primary of a one-member replica set. */
export class MongodbServer implements NodeProgram {
  readonly #tcp: SimulatedTcp;
  readonly #env: NodeEnv;
  readonly #settings: MongodbSettings;
  readonly #journal: Journal;
  readonly #oplog = new Oplog();
  readonly #store = this.#oplog.getLatestStore();
  readonly #transactions = new Transactions(this.#store);
  readonly #runner: CommandRunner;
  readonly #logins: Logins;
  /** Writes that are blocked by an open transaction. */
  #waiting: Waiting[] = [];
  /** Pending awaitable `hello` requests, by timer name. */
  readonly #watching = new Map<string, Waiting>();
  #connections = 0;
  #responseCount = 0;
  #watched = 0;

  constructor(tcp: SimulatedTcp, env: NodeEnv, settings: MongodbSettings) {
    this.#tcp = tcp;
    this.#env = env;
    this.#settings = settings;
    this.#logins = new Logins(settings.password);
    this.#journal = new Journal(env);
    this.#runner = new CommandRunner(env, this.#oplog);
  }

  onStart(): void {
    for (const entry of this.#journal.load()) this.#oplog.append(entry);
    this.#oplog.commit(this.#oplog.last.index);
    this.#oplog.getLatestStore();
    const endpoint = { address: ANY_ADDRESS, port: this.#settings.port };
    this.#tcp.machineOf(this.#env.id).listen(endpoint, BACKLOG, (end) => {
      this.#accept(end);
    });
    this.#env.setTimer(EXPIRY_TIMER, EXPIRY_EVERY_US);
  }

  onTimer(name: string): void {
    if (this.#journal.onTimer(name)) return;
    const watching = this.#watching.get(name);
    if (watching !== undefined) {
      this.#watching.delete(name);
      this.#sendAwaitedHello(watching);
      return;
    }
    if (name.startsWith('wait ')) this.#retryBlocked();
    else if (name === EXPIRY_TIMER) {
      this.#expire();
      this.#env.setTimer(EXPIRY_TIMER, EXPIRY_EVERY_US);
    } else {
      const [session, number] = name.slice(TRANSACTION_TIMER.length).split(' ');
      if (this.#transactions.isOpen(session!, number!)) this.#transactions.abort(session!, number!);
      this.#retryBlocked();
    }
  }

  onSynced(token: number, failure: DiskError | null): void {
    this.#journal.onSynced(token, failure);
  }

  /** Flushes the journal before exiting on SIGTERM. */
  onStop(): void {
    this.#journal.whenSafe(() => this.#env.exit('asked to end'));
  }

  #nowMs(): number {
    return EPOCH_MS + Math.floor(this.#env.wallUs() / 1_000);
  }

  #accept(end: TcpEnd): void {
    this.#connections += 1;
    const reader = new MessageReader();
    const connection = new Connection(end, {
      received: (bytes) => {
        reader.push(bytes);
        try {
          for (let one = reader.next(); one !== null; one = reader.next())
            this.#serve({ connection, request: one });
        } catch (error) {
          // The request could not be decoded, so the connection is closed without a response.
          if (!(error instanceof MongoFailure)) throw error;
          reportUnsupported(connection, toErrorResponse(error));
          connection.end();
        }
      },
      closed: () => {
        this.#waiting = this.#waiting.filter((one) => one.connection !== connection);
        for (const [timer, one] of this.#watching)
          if (one.connection === connection) {
            this.#watching.delete(timer);
            this.#env.cancelTimer(timer);
          }
      },
    });
  }

  #serve(one: Waiting): void {
    const { connection, request } = one;
    const afterUs = getAwaitUs(request.body, this.#env.incarnation);
    if (afterUs !== null) {
      this.#watch(one, afterUs);
      return;
    }
    const sinceUs = one.sinceUs ?? this.#env.monotonicUs();
    const response = this.#execute(request, (this.#env.monotonicUs() - sinceUs) / 1_000);
    if (response === null) {
      this.#waiting.push({ ...one, sinceUs });
      return;
    }
    reportUnsupported(connection, response);
    const { body } = request;
    this.#log(
      getCommandName(body) === 'commitTransaction'
        ? { lsid: body.get('lsid') as Document, txnNumber: body.get('txnNumber')! }
        : null,
    );
    if (!request.isUnacknowledged) {
      this.#responseCount += 1;
      const bytes = encodeResponse(request, this.#responseCount, response);
      const send = (): void => {
        connection.write(bytes);
      };
      if (isAwaitingDisk(request.body)) this.#journal.whenSafe(send);
      else send();
    }
    if (TRANSACTION_END_COMMANDS.has(getCommandName(request.body)) || response.get('ok') === 0)
      this.#retryBlocked();
  }

  #watch(one: Waiting, afterUs: number): void {
    this.#watched += 1;
    const timer = `${WATCH_TIMER}${this.#watched}`;
    this.#watching.set(timer, one);
    this.#env.setTimer(timer, afterUs);
  }

  /**
   * Responds to an awaitable `hello` whose wait is over. The response serves as the driver's
   * heartbeat.
   */
  #sendAwaitedHello({ connection, request }: Waiting): void {
    this.#responseCount += 1;
    const response = this.#run(request, this.#store);
    connection.write(encodeResponse(request, this.#responseCount, response, request.allowsExhaust));
    if (!request.allowsExhaust) return;
    const next = { connection, request: { ...request, id: this.#responseCount } };
    this.#watch(next, Number(request.body.get('maxAwaitTimeMS')) * 1_000);
  }

  /** Retries the blocked writes after a transaction has ended. */
  #retryBlocked(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const one of waiting) this.#serve(one);
  }

  /** Returns the response, or null if the request must wait for a transaction. */
  #execute(request: Request, waitedMs: number): Document | null {
    const { body } = request;
    const session = getSessionId(body);
    const number = toKey(body.get('txnNumber'));
    const isInTransaction = body.get('autocommit') === false;
    try {
      if (isInTransaction) return this.#inTransaction(request, session, number);
      const isRetryable = body.has('txnNumber');
      const known = this.#store.getLastWrite(session);
      if (isRetryable && known?.number === number) return known.answer;
      if (!isWriteCommand(body)) return this.#run(request, this.#store, waitedMs);
      return this.#transactions.writeOutsideTransaction((store) => {
        const response = this.#run(request, store);
        if (isRetryable) store.run({ op: 'answered', session, number, answer: response });
        return response;
      });
    } catch (error) {
      if (error instanceof WriteBlocked) return null;
      if (error instanceof CommandWaits) {
        this.#env.setTimer(`wait ${(this.#watched += 1)}`, Math.ceil(error.remainingMs * 1_000));
        return null;
      }
      if (!(error instanceof MongoFailure)) throw error;
      // Any error aborts the transaction.
      if (isInTransaction && this.#transactions.isOpen(session, number))
        this.#transactions.abort(session, number);
      return toErrorResponse(error);
    }
  }

  #inTransaction(request: Request, session: string, number: string): Document {
    const { body } = request;
    const name = getCommandName(body);
    const done = toDocument({ ok: 1 });
    if (name === 'commitTransaction') {
      if (this.#store.getLastWrite(session)?.number === number) return done;
      this.#transactions.commit(session, number);
      this.#store.run({ op: 'answered', session, number, answer: done });
      return done;
    }
    if (name === 'abortTransaction') {
      this.#transactions.abort(session, number);
      return done;
    }
    if (body.get('startTransaction') === true) {
      this.#transactions.begin(session, number);
      this.#env.setTimer(`${TRANSACTION_TIMER}${session} ${number}`, MAX_TRANSACTION_US);
    }
    const response = this.#run(request, this.#transactions.getSnapshot(session, number));
    if (response.has('writeErrors')) this.#transactions.abort(session, number);
    return response;
  }

  #run(request: Request, store: Store, waitedMs = 0): Document {
    const { body, isQuery } = request;
    const name = getCommandName(body);
    if (name === 'hello' || name.toLowerCase() === 'ismaster')
      return buildHelloResponse({
        ...this.#settings,
        host: this.#env.name,
        incarnation: this.#env.incarnation,
        connection: this.#connections,
        nowMs: this.#nowMs(),
        isLegacy: isQuery || name !== 'hello',
      });
    if (name === 'saslStart') return this.#logins.start(body);
    if (name === 'saslContinue') return this.#logins.continue(body);
    const response = this.#runner.run(request, store, waitedMs);
    return isWriteCommand(body) ? withConcern(body, response) : response;
  }

  /** Deletes the documents that TTL indexes have expired. */
  #expire(): void {
    this.#transactions.writeOutsideTransaction((store) => {
      for (const namespace of store.namespaces)
        for (const index of store.indexes(namespace)) {
          const seconds = index.get('expireAfterSeconds');
          const [path] = [...(index.get('key') as Document).keys()];
          if (!isNumber(seconds)) continue;
          const before = toBsonDate(this.#nowMs() - Number(seconds) * 1_000);
          const isExpired = compileFilter(toDocument({ [path!]: toDocument({ $lt: before }) }));
          for (const document of store.documents(namespace).filter(isExpired))
            store.remove(namespace, document);
        }
    });
    this.#log(null);
  }

  #log(transaction: OplogEntry['transaction']): void {
    const effects = this.#store.takeEffects();
    if (effects.length === 0) return;
    const { last } = this.#oplog;
    const wallMs = this.#nowMs();
    const second = BigInt(Math.floor(wallMs / 1_000)) << 32n;
    const time = (second > last.time ? second : last.time) + BigInt(effects.length);
    const entry = { index: last.index + 1, term: 1, time, wallMs, effects, transaction };
    this.#oplog.appendApplied(entry);
    this.#oplog.commit(entry.index);
    this.#journal.write(entry);
    if (this.#waiting.length > 0) this.#env.setTimer('wait 0', 0);
  }
}

/** Reports errors in the response that stem from a feature that is not simulated. */
function reportUnsupported(connection: Connection, response: Document): void {
  const writeErrors = (response.get('writeErrors') ?? []) as readonly Document[];
  for (const error of [response, ...writeErrors]) {
    const feature = findNotSimulated(error.get('code'), error.get('errmsg') as string);
    if (feature !== null) connection.reject(`${feature} (MongoDB)`);
  }
  if (response.has('writeConcernError'))
    connection.reject(
      'a MongoDB write concern with w > 1',
      "The replica set has one member: use w: 'majority'.",
    );
}

/** Returns a session ID that contains no spaces, so that it can be part of a timer name. */
function getSessionId(body: Document): string {
  const session = body.get('lsid');
  return isDocument(session) ? toKey(session.get('id')) : '';
}

/**
 * Returns true if the response must wait for the journal. This is the default for writes, and also
 * applies to `majority` and `linearizable` reads.
 */
function isAwaitingDisk(body: Document): boolean {
  const name = getCommandName(body);
  if (!isWriteCommand(body) && !TRANSACTION_END_COMMANDS.has(name)) {
    const concern = body.get('readConcern');
    const level = isDocument(concern) ? concern.get('level') : 'local';
    return level === 'majority' || level === 'linearizable';
  }
  if (body.get('autocommit') === false && !TRANSACTION_END_COMMANDS.has(name)) return false;
  const concern = body.get('writeConcern');
  if (!isDocument(concern)) return true;
  const journaled = concern.get('j');
  return journaled === undefined
    ? (concern.get('w') ?? 'majority') === 'majority'
    : journaled === true;
}

/** Adds a write concern error if `w` requires more than the single member. */
function withConcern(body: Document, response: Document): Document {
  const concern = body.get('writeConcern');
  const members = isDocument(concern) ? concern.get('w') : undefined;
  if (!isNumber(members) || Number(members) <= 1) return response;
  const writeConcernError = toDocument({
    code: 100,
    codeName: 'UnsatisfiableWriteConcern',
    errmsg: 'Not enough data-bearing nodes',
  });
  return new Map([...response, ['writeConcernError', writeConcernError]]);
}

function toErrorResponse({ code, codeName, message, labels, duplicate }: MongoFailure): Document {
  return toDocument({
    ok: 0,
    errmsg: message,
    code,
    codeName,
    ...duplicate,
    ...(labels.length === 0 ? {} : { errorLabels: labels }),
  });
}

import type { NodeEnv } from '../../../sim/index.ts';
import type { CommandRunner } from './command-runner.ts';
import {
  CommandWaits,
  getCommandName,
  TEST_QUERY_FIELD,
  type Attempt,
  type Retry,
} from './command.ts';
import { isReadCommand, isWriteCommand } from './commands.ts';
import {
  allowsSecondary,
  invalidOptions,
  parseReadConcern,
  parseWriteConcern,
  type ReadConcern,
  type WriteConcern,
} from './concerns.ts';
import { fail, MongoFailure, notSimulated } from './errors.ts';
import { ExclusiveLockBlocked, WriteBlocked } from './locks.ts';
import type { Request } from './messages.ts';
import { toTimestamp, type OplogEntry } from './oplog.ts';
import type { Member } from './replication/member.ts';
import { describeOpTime, toElectionId } from './replication/set-commands.ts';
import { extend, isTransactionEnd, toErrorResponse } from './responses.ts';
import type { Effect, Store } from './store.ts';
import type { Transactions } from './transactions.ts';
import { CommandRefused } from './validation.ts';
import { isDocument, isNumber, toDocument, toKey, type Document } from './values.ts';
import { drawYieldUs, planYields, YIELD, type Steps } from './yields.ts';

export interface OperationContext {
  readonly env: NodeEnv;
  readonly member: Member;
  readonly runner: CommandRunner;
  readonly transactions: Transactions;
  /** The word for the primary in errors. A client that has not sent `helloOk` gets the old one. */
  readonly primaryWord: string;
  readonly onAcknowledged: (entry: OplogEntry) => void;
}

const OK = toDocument({ ok: 1 });
/** MongoDB's `minSnapshotHistoryWindowInSeconds`, as a difference of cluster times. */
const SNAPSHOT_WINDOW = 300n << 32n;
export const RETRYABLE_COMMANDS: ReadonlySet<string> = new Set([
  'insert',
  'update',
  'delete',
  'findAndModify',
]);
const YIELD_STREAM = 'mongodb-yield';

const never = (): boolean => false;

/** Runs one command under its session, read concern and write concern. */
export class Operation {
  /** Set if the command read data that is older than the last applied entry. */
  readTime: bigint | null = null;
  readonly #context: OperationContext;
  readonly #member: Member;
  readonly #request: Request;
  readonly #body: Document;
  readonly #session: string;
  readonly #number: string;
  readonly #startUs: number;
  #deadlineUs: number;
  /** The results of a retryable write's statements that are not in the oplog yet. */
  #results = new Map<number, Document>();
  /** Set once the command depends on this member staying the primary. */
  #interruptions: number | null = null;
  #entry: OplogEntry | null = null;

  constructor(context: OperationContext, request: Request) {
    const { body } = request;
    this.#context = context;
    this.#member = context.member;
    this.#request = request;
    this.#body = body;
    const session = body.get('lsid');
    this.#session = isDocument(session) ? toKey(session.get('id')) : '';
    this.#number = toKey(body.get('txnNumber'));
    this.#startUs = context.env.monotonicUs();
    const limitMs = body.get('maxTimeMS');
    this.#deadlineUs =
      isNumber(limitMs) && limitMs > 0
        ? this.#startUs + Math.ceil(Number(limitMs) * 1_000)
        : Infinity;
  }

  *run(): Steps {
    const body = this.#body;
    const name = getCommandName(body);
    const concern = parseReadConcern(body);
    const isInTransaction = body.get('autocommit') === false;
    if (body.has('txnNumber') && !isInTransaction && !RETRYABLE_COMMANDS.has(name))
      throw new MongoFailure(
        50_768,
        'NotARetryableWriteCommand',
        `txnNumber may only be provided for multi-document transactions and retryable write commands. autocommit:false was not provided, and ${name} is not a retryable write command.`,
      );
    if (isTransactionEnd(body) && !isInTransaction)
      throw invalidOptions(`${name} must be run within a transaction`);
    if (!isInTransaction && !isWriteCommand(body)) return yield* this.#read(concern);
    const writeConcern = parseWriteConcern(body);
    this.#requirePrimary(`not ${this.#context.primaryWord}`);
    yield* this.#waitForTime(concern, 'applied');
    const { locks } = this.#context.transactions;
    if (body.has('txnNumber')) yield* this.#waitUntil(() => !locks.isSessionBusy(this.#session));
    if (isInTransaction && !isTransactionEnd(body)) return yield* this.#runInTransaction(concern);
    let response: Document;
    try {
      if (isInTransaction) response = this.#endTransaction();
      else if (!body.has('txnNumber')) response = yield* this.#write(null);
      else response = yield* locks.holdSession(this.#session, this.#write(this.#beginRetry()));
    } catch (error) {
      if (!(error instanceof MongoFailure) || error instanceof CommandRefused) throw error;
      if (this.#member.isWritable) this.#log();
      // A stale primary must not tell the client that a transaction can be repeated.
      if (error.codeName === 'NoSuchTransaction') this.#member.write([]);
      response = toErrorResponse(error);
    }
    const writeConcernError = yield* this.#waitForWriteConcern(writeConcern, response);
    if (writeConcernError !== null) return extend(response, { writeConcernError });
    if (this.#entry !== null && writeConcern.w !== 0) this.#context.onAcknowledged(this.#entry);
    return response;
  }

  *#read(concern: ReadConcern): Steps {
    const { oplog } = this.#member;
    if (!isReadCommand(this.#body)) {
      return yield* this.#runUntilDone(() => {
        // A cursor keeps the store that it was opened on, and stores advance only on demand.
        if (this.#body.has('getMore')) oplog.getCommittedStore();
        return oplog.getLatestStore();
      });
    }
    this.#requireReadable();
    if (concern.level === 'linearizable') return yield* this.#readLinearizable();
    if (concern.level !== 'majority' && concern.level !== 'snapshot') {
      yield* this.#waitForTime(concern, 'applied');
      return yield* this.#runUntilDone(() => oplog.getLatestStore());
    }
    yield* this.#waitUntil(() => this.#member.hasMajorityPoint);
    yield* this.#waitForTime(concern, 'visible');
    const time = concern.atTime ?? oplog.visible.time;
    this.readTime = time;
    if (concern.level === 'majority')
      return yield* this.#runUntilDone(() => oplog.getCommittedStore());
    if (time < oplog.visible.time - SNAPSHOT_WINDOW)
      throw new MongoFailure(
        239,
        'SnapshotTooOld',
        `Read timestamp ${formatTime(time)} is older than the oldest available timestamp.`,
      );
    const response = yield* this.#runUntilDone(() => oplog.getStoreAt(oplog.findIndexAt(time)));
    const [cursor, fields] = [response.get('cursor'), { atClusterTime: toTimestamp(time) }];
    return extend(response, isDocument(cursor) ? { cursor: extend(cursor, fields) } : fields);
  }

  /** A no-op that commits after the read proves that no other primary had taken over. */
  *#readLinearizable(): Steps {
    const member = this.#member;
    this.#requirePrimary('cannot satisfy linearizable read concern on non-primary node');
    const response = yield* this.#runUntilDone(() => member.oplog.getLatestStore());
    const { index } = member.write([]);
    member.journal.flush();
    yield* this.#waitUntil(() => member.oplog.committed.index >= index);
    return response;
  }

  *#runUntilDone(getStore: () => Store): Steps {
    const { env } = this.#context;
    const shouldYield = this.#body.has(TEST_QUERY_FIELD)
      ? never
      : planYields(env.random(YIELD_STREAM), 'read');
    for (;;) {
      const nowUs = env.monotonicUs();
      const waitedMs = (nowUs - this.#startUs) / 1_000;
      try {
        return yield* this.#execute(getStore, { waitedMs, shouldYield });
      } catch (error) {
        if (!(error instanceof CommandWaits)) throw error;
        yield nowUs + Math.ceil(error.remainingMs * 1_000);
      }
    }
  }

  #beginRetry(): Retry {
    return {
      executed: this.#context.transactions.beginRetryableWrite(this.#session, this.#number),
      record: (index, result) => this.#results.set(index, result),
    };
  }

  /** A command asks for its collection lock before it changes anything, so it can start again. */
  *#write(retry: Retry | null): Steps {
    const { env, member, transactions } = this.#context;
    const { locks } = transactions;
    const shouldYield = planYields(env.random(YIELD_STREAM), 'write');
    const getStore = (): Store => member.oplog.getLatestStore();
    for (;;)
      try {
        const response = yield* this.#execute(getStore, { shouldYield, retry });
        this.#log();
        return this.#withOpTime(response);
      } catch (error) {
        if (error instanceof WriteBlocked) yield* this.#waitForRelease();
        else if (error instanceof ExclusiveLockBlocked)
          yield* locks.queue(
            error,
            this.#waitUntil(() => !locks.isUsed(error.scope)),
          );
        else throw error;
      }
  }

  /** Whenever the command stops, the changes that it has made so far become visible. */
  *#execute(getStore: () => Store, options: Partial<Attempt>): Steps {
    const attempt = { store: getStore(), waitedMs: 0, shouldYield: never, retry: null, ...options };
    const work = this.#context.runner.run(this.#request, attempt);
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) return step.value;
      this.#log();
      yield* step.value === YIELD ? this.#yield() : this.#waitForRelease();
      getStore();
    }
  }

  *#yield(): Steps<void> {
    const { env, member } = this.#context;
    // MongoDB flushes its journal at any time, so a crash can keep the first part of a command.
    if (this.#entry !== null) member.journal.flush();
    const durationUs = drawYieldUs(env.random(YIELD_STREAM));
    const endUs = env.monotonicUs() + durationUs;
    // A yield takes much longer than in MongoDB, so it does not count towards `maxTimeMS`.
    this.#deadlineUs += durationUs;
    while (env.monotonicUs() < endUs) yield endUs;
    this.#checkNotInterrupted();
  }

  *#waitForRelease(): Steps<void> {
    const { locks } = this.#context.transactions;
    const { releaseCount } = locks;
    yield* this.#waitUntil(() => locks.releaseCount !== releaseCount);
  }

  #withOpTime(response: Document): Document {
    if (!response.has('n')) return response;
    const { term, oplog } = this.#member;
    return extend(response, { electionId: toElectionId(term), opTime: describeOpTime(oplog.last) });
  }

  /** Appends the new changes to the oplog, together with what a retry needs to skip them. */
  #log(): void {
    const store = this.#member.oplog.getLatestStore();
    let effects = store.takeEffects();
    if (effects.length === 0) return;
    if (this.#results.size > 0) {
      const [session, number] = [this.#session, this.#number];
      const record: Effect = { op: 'answered', session, number, results: this.#results };
      this.#results = new Map();
      store.apply(record);
      effects = [record, ...effects];
    }
    const body = this.#body;
    const transaction = isTransactionEnd(body)
      ? { lsid: body.get('lsid') as Document, txnNumber: body.get('txnNumber')! }
      : null;
    this.#entry = this.#member.write(effects, transaction);
  }

  /** At any level, a transaction reads the latest data. Its commit waits for the majority. */
  *#runInTransaction({ atTime, level }: ReadConcern): Steps {
    const { transactions } = this.#context;
    const [session, number] = [this.#session, this.#number];
    if (atTime !== null) throw notSimulated('atClusterTime in a transaction');
    if (this.#body.get('startTransaction') === true) transactions.begin(session, number, level);
    const transaction = transactions.get(session, number);
    const name = getCommandName(this.#body);
    try {
      if (transaction.level === 'snapshot' && (name === 'create' || name === 'createIndexes'))
        fail(72, `Command ${name} does not support this transaction's read concern: snapshot`);
      const response = yield* this.#execute(() => transaction.store, {});
      if (response.has('writeErrors')) transactions.abort(session, number);
      return response;
    } catch (error) {
      if (error instanceof MongoFailure && !(error instanceof CommandRefused))
        transactions.abort(session, number);
      throw error;
    }
  }

  #endTransaction(): Document {
    const { transactions } = this.#context;
    if (this.#body.has('abortTransaction')) transactions.abort(this.#session, this.#number);
    else transactions.commit(this.#session, this.#number);
    this.#log();
    return OK;
  }

  /** Even a write that changed nothing waits for the last entry, on which its result depends. */
  *#waitForWriteConcern(concern: WriteConcern, response: Document): Steps<Document | null> {
    const member = this.#member;
    const { w, isJournaled, timeoutMs } = concern;
    const { index } = member.oplog.last;
    const isMet = (): boolean =>
      (!isJournaled || member.journal.durableIndex >= index) &&
      (typeof w === 'string'
        ? member.oplog.committed.index >= index
        : member.countMembersAt(index, isJournaled ? 'durable' : 'applied') >= w);
    const timeoutUs =
      timeoutMs === 0 ? Infinity : this.#context.env.monotonicUs() + timeoutMs * 1_000;
    try {
      if (typeof w === 'string' && w !== 'majority')
        throw new MongoFailure(
          79,
          'UnknownReplWriteConcern',
          `No write concern mode named '${w}' found in replica set configuration`,
        );
      if (typeof w === 'number' && w > member.members.length)
        throw new MongoFailure(100, 'UnsatisfiableWriteConcern', 'Not enough data-bearing nodes');
      if (isJournaled) member.journal.flush();
      const quorum = this.#getCommitQuorum(response);
      yield* this.#waitUntil(() => member.countMembersAt(index, 'applied') >= quorum);
      yield* this.#waitUntil(isMet, timeoutUs);
      return null;
    } catch (error) {
      if (!(error instanceof MongoFailure)) throw error;
      const { code, codeName, message: errmsg } = error;
      const errInfo = toDocument({
        ...(code === 64 ? { wtimeout: true } : {}),
        writeConcern: concern.document,
      });
      return toDocument({ code, codeName, errmsg, errInfo });
    }
  }

  /** By default, an index build on a collection with documents waits for every member. */
  #getCommitQuorum(response: Document): number {
    const collection = this.#body.get('createIndexes');
    if (typeof collection !== 'string' || this.#entry === null || response.get('ok') !== 1)
      return 0;
    const { oplog, majority, members } = this.#member;
    if (oplog.getLatestStore().documents(`${this.#request.database}.${collection}`).length === 0)
      return 0;
    const quorum = this.#body.get('commitQuorum');
    if (isNumber(quorum)) return Math.min(Number(quorum), members.length);
    return quorum === 'majority' ? majority : members.length;
  }

  *#waitForTime({ afterTime, atTime }: ReadConcern, point: 'applied' | 'visible'): Steps<void> {
    const time = afterTime ?? atTime;
    if (time === null) return;
    const { oplog, clusterTime } = this.#member;
    if (time > clusterTime)
      throw invalidOptions(
        `readConcern ${afterTime === null ? 'at' : 'after'}ClusterTime value must not be greater than the current clusterTime. Requested clusterTime: { ts: ${formatTime(time)} }; current clusterTime: { ts: ${formatTime(clusterTime)} }`,
      );
    yield* this.#waitUntil(() => oplog[point].time >= time);
  }

  *#waitUntil(isDone: () => boolean, timeoutUs = Infinity): Steps<void> {
    for (;;) {
      this.#checkNotInterrupted();
      if (isDone()) return;
      const nowUs = this.#context.env.monotonicUs();
      if (nowUs >= this.#deadlineUs)
        throw new MongoFailure(50, 'MaxTimeMSExpired', 'operation exceeded time limit');
      if (nowUs >= timeoutUs)
        throw new MongoFailure(64, 'WriteConcernTimeout', 'waiting for replication timed out');
      yield Math.min(timeoutUs, this.#deadlineUs);
    }
  }

  #checkNotInterrupted(): void {
    if (this.#interruptions !== null && this.#interruptions !== this.#member.interruptions)
      throw new MongoFailure(
        11_602,
        'InterruptedDueToReplStateChange',
        'operation was interrupted',
      );
  }

  #requirePrimary(message: string): void {
    if (!this.#member.isWritable) throw new MongoFailure(10_107, 'NotWritablePrimary', message);
    this.#interruptions = this.#member.interruptions;
  }

  #requireReadable(): void {
    const { state, isWritable } = this.#member;
    const word = this.#context.primaryWord;
    if (!allowsSecondary(this.#body) && !isWritable)
      throw new MongoFailure(
        13_435,
        'NotPrimaryNoSecondaryOk',
        `not ${word} and ${word === 'master' ? 'slaveOk' : 'secondaryOk'}=false`,
      );
    if (state !== 'PRIMARY' && state !== 'SECONDARY')
      throw new MongoFailure(
        13_436,
        'NotPrimaryOrSecondary',
        `not ${word} or secondary; cannot currently read from this replSet member`,
      );
  }
}

const formatTime = (time: bigint): string =>
  `Timestamp(${time >> 32n}, ${BigInt.asUintN(32, time)})`;

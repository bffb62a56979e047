import type { NodeId } from '../../../sim/engine/env.ts';
import { andThen } from '../../kit/and-then.ts';
import { changeOf } from '../../kit/key-value.ts';
import type { Request, Status } from '../messages.ts';
import type { Promised, QuorumMessage } from './messages.ts';
import { QuorumNode, type QuorumRecord } from './quorum-node.ts';
import { isLater, isNewer, isSame, newestOf, type Stored, type Version } from './stored.ts';

/** A value on which copies have agreed, or may yet. */
interface Agreed extends Stored {
  /** By process of a server: the number of its last change that went into the value. */
  readonly included: Readonly<Record<number, number>>;
}

const NOTHING = { kind: 'stored', value: null, isDeleted: true, included: {} } as const;

interface Change {
  /** An operation of a client; `agree`: the copies only come to have the same. */
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
  /** Counts the changes of this process: a ballot that failed may still have brought one in. */
  readonly number: number;
  readonly untilUs: number;
  readonly then: (status: Status, value: unknown) => void;
  proposed: Stored | null;
  tries: number;
}

/**
 * Consensus without a leader: Paxos for each key, in which whoever is asked takes a ballot and changes what the last one left
 * (Rystsov 2018, CASPaxos; Cassandra's lightweight transactions).
 */
export class AgreeingNode extends QuorumNode {
  /** By key: the highest ballot that this copy has promised, or taken a value in. */
  readonly #promised = new Map<string, Version>();
  /** By key: what clients want of it, one after another. */
  readonly #waiting = new Map<string, Change[]>();
  #changes = 0;

  protected override replay(records: readonly QuorumRecord[]): void {
    super.replay(records);
    this.#promised.clear();
    for (const record of records) if (record.kind !== 'collected') this.#bind(record);
  }

  protected override hear(from: NodeId, message: QuorumMessage, replyTo: number): void {
    if (message.type !== 'Prepare') {
      super.hear(from, message, replyTo);
      return;
    }
    const { key } = message;
    const isPromised = this.mayPromise(message);
    const stored = this.records.get(key) ?? null;
    if (isPromised) {
      this.#bind(message);
      this.log.append({ kind: 'promised', key, version: message.version });
    }
    const version = this.#promised.get(key)!;
    this.whenKept(() => {
      this.env.reply<Promised>(from, replyTo, { type: 'Promised', isPromised, version, stored });
    });
  }

  protected override read(from: NodeId, request: Request, replyTo: number): void {
    this.write(from, request, replyTo);
  }

  protected override write(from: NodeId, { f, key, value }: Request, replyTo: number): void {
    this.#enqueue(f, key, value, (status, found) => {
      this.answer(from, replyTo, status, { value: found });
    });
  }

  // The rules.

  /** Phase 1b: only what is higher than every ballot before. */
  protected mayPromise({ key, version }: Pick<Stored, 'key' | 'version'>): boolean {
    const promised = this.#promised.get(key);
    return promised === undefined || isLater(version, promised);
  }

  /** Phase 2b: nothing that is older than a promise. */
  protected mayTake({ key, version }: Stored): boolean {
    const promised = this.#promised.get(key);
    return promised === undefined || !isLater(promised, version);
  }

  /** So many copies have it that nobody can pass it over: a reader needs no second phase. */
  protected isSettled(found: readonly (Stored | null)[], newest: Stored | undefined): boolean {
    if (newest === undefined) return true;
    return (
      found.length >= this.config.writeCopies && found.every((stored) => isSame(stored, newest))
    );
  }

  protected override take(stored: Stored, then: (isTaken: boolean) => void): void {
    if (!this.mayTake(stored)) {
      then(false);
      return;
    }
    this.#bind(stored);
    super.take(stored, then);
  }

  /** After a promise that led to nothing this copy takes none of the old values: a new ballot brings them all together. */
  protected override catchUp(stored: Stored): void {
    this.take(stored, (isTaken) => {
      const isBehind = isNewer(stored, this.records.get(stored.key));
      if (!isTaken && isBehind && !this.#waiting.has(stored.key))
        this.#enqueue('agree', stored.key, null, () => {});
    });
  }

  // A change, from its first ballot to its last.

  #enqueue(f: string, key: string, value: unknown, then: Change['then']): void {
    this.#changes += 1;
    const untilUs = this.env.monotonicUs() + this.config.operationTimeoutUs;
    const number = this.#changes;
    const change: Change = { f, key, value, number, untilUs, then, proposed: null, tries: 0 };
    const waiting = this.#waiting.get(key);
    if (waiting !== undefined) waiting.push(change);
    else {
      this.#waiting.set(key, [change]);
      this.#prepare(change);
    }
  }

  #end(change: Change, status: Status, value: unknown = null): void {
    const waiting = this.#waiting.get(change.key)!;
    waiting.shift();
    const [next] = waiting;
    if (next === undefined) this.#waiting.delete(change.key);
    else this.#prepare(next);
    change.then(status, value);
  }

  #prepare(change: Change): void {
    const { key } = change;
    const beganUs = this.env.monotonicUs();
    const version = this.clock.next(undefined);
    const enough = this.readersAsk();
    change.tries += 1;
    this.ask<Promised>({
      copies: this.copiesOf(key),
      message: { type: 'Prepare', key, version },
      enough,
      counts: ({ isPromised }) => isPromised,
      then: (answers) => {
        for (const answer of answers.values()) this.clock.heard(answer);
        const promises = [...answers.values()].filter(({ isPromised }) => isPromised);
        const found = promises.map(({ stored }) => stored);
        if (promises.length >= enough) this.#propose(change, version, found, beganUs);
        else if (answers.size >= enough) this.#again(change, beganUs);
        else this.#giveUp(change);
      },
    });
  }

  #propose(
    change: Change,
    version: Version,
    found: readonly (Stored | null)[],
    beganUs: number,
  ): void {
    const { f, key, number } = change;
    const newest = newestOf(found) as Agreed | undefined;
    const held = newest?.value ?? null;
    const isIn = (newest?.included[version.writer] ?? 0) >= number;
    const isOnlyLook = isIn || f === 'read' || f === 'agree';
    const effect = isOnlyLook ? { value: held } : changeOf(f, held, change.value);
    const status = effect === null ? 'compare' : 'ok';
    let stored: Agreed;
    if (isOnlyLook || effect === null) {
      // A copy that was not asked may have what this change proposed before: a failure must pass that over for good.
      const mustPassOver = status === 'compare' && change.proposed !== null;
      if (!mustPassOver && f !== 'agree' && this.isSettled(found, newest)) {
        this.#done(change, status, held);
        return;
      }
      stored = { ...(newest ?? { ...NOTHING, key }), version };
    } else {
      const included = { ...newest?.included, [version.writer]: number };
      const isDeleted = f === 'delete';
      stored = { kind: 'stored', key, value: effect.value, version, isDeleted, included };
      this.observer?.began(stored);
      change.proposed = stored;
    }
    this.spread(stored, (isEnough) => {
      if (isEnough) this.#done(change, status, held);
      else this.#again(change, beganUs);
    });
  }

  #done(change: Change, status: Status, value: unknown): void {
    if (status === 'ok' && change.proposed !== null) this.observer?.acknowledged(change.proposed);
    this.#end(change, status, value);
  }

  /** Two that outbid each other wait, each as long as it likes: longer than a ballot takes, sooner or later. */
  #again(change: Change, beganUs: number): void {
    const nowUs = this.env.monotonicUs();
    if (nowUs >= change.untilUs) {
      this.#giveUp(change);
      return;
    }
    const pauseUs = this.env.random('ballots').below((nowUs - beganUs) * change.tries + 1);
    const retry = (): void => {
      this.#prepare(change);
    };
    this.env.spawn(andThen(this.env.sleep(pauseUs), retry));
  }

  #giveUp(change: Change): void {
    this.#end(change, change.proposed === null ? 'refused' : 'unknown');
  }

  #bind({ key, version }: Pick<Stored, 'key' | 'version'>): void {
    const promised = this.#promised.get(key);
    if (promised === undefined || isLater(version, promised)) this.#promised.set(key, version);
  }
}

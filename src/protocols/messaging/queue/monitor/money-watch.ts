import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact, type Fact } from '../../../../checker/verdict/fact.ts';
import { addTo, type Kind, type Sums } from '../../../transactions/common/bank.ts';
import { broken, type Judge } from '../../../kit/judge.ts';
import type { InvariantViolation } from '../../../kit/protocol.ts';
import type { Credit } from '../messages.ts';
import type { Drift } from '../observer.ts';
import type { ProducerRecord } from '../records.ts';
import type { Roles } from '../roles.ts';

/** Where the money of one key is. */
interface Ghost {
  readonly key: string;
  /** In the order in which the keys came up. */
  readonly number: number;
  /** Who has written it last. */
  producer: NodeId | null;
  credit: Credit;
  /** What A has debited and B not credited. */
  underWay: Credit | null;
  /** Committed, and neither carried out everywhere nor given up. */
  isOwed: boolean;
  debits: number;
  /** Receipts that A has booked. */
  receipts: number;
  reversals: number;
  /** Effects, by consumer group. */
  readonly credits: number[];
  alarmed: boolean;
  /** Its client has heard no. */
  refused: boolean;
  /** True time of the durable debit and of B's first credit, in µs. */
  committedUs: number | null;
  creditedUs: number | null;
}

interface Complaint {
  readonly key: string;
  readonly isMessage: boolean;
  readonly violations: readonly InvariantViolation[];
}

/** Judges that every key is debited once at A, has its effect once at each group, and that nothing comes from nowhere. */
export class MoneyWatch {
  /** From A's commit to B's effect, in µs, the longest. */
  #windowMaxUs = 0;
  readonly #judge: Judge;
  readonly #servers: readonly NodeId[];
  readonly #roles: Roles;
  readonly #nowUs: () => number;
  readonly #ghosts = new Map<string, Ghost>();
  readonly #owed = new Set<Ghost>();
  /** How far all accounts of a node together are from what they began with. */
  readonly #drifts = new Map<NodeId, Sums>();
  /** These drifts, and all that is under way. */
  readonly #surplus: Sums = { money: 0, goods: 0 };
  /** What was last said to be unfinished; null: something has changed since. It is asked for again and again while a pause lasts. */
  #complaint: Complaint | null = null;

  constructor(judge: Judge, servers: readonly NodeId[], roles: Roles, nowUs: () => number) {
    this.#judge = judge;
    this.#servers = servers;
    this.#roles = roles;
    this.#nowUs = nowUs;
  }

  #ghost(key: string): Ghost {
    const known = this.#ghosts.get(key);
    if (known !== undefined) return known;
    const ghost: Ghost = {
      key,
      number: this.#ghosts.size,
      producer: null,
      credit: [],
      underWay: null,
      isOwed: false,
      debits: 0,
      receipts: 0,
      reversals: 0,
      credits: Array.from({ length: this.#roles.consumers.length }, () => 0),
      alarmed: false,
      refused: false,
      committedUs: null,
      creditedUs: null,
    };
    this.#ghosts.set(key, ghost);
    return ghost;
  }

  /** To be called when anything about the key has changed. */
  #sort(ghost: Ghost): void {
    const { debits, reversals, credits, alarmed, committedUs } = ghost;
    const isUnderWay = debits === 1 && reversals === 0 && credits[0] === 0;
    const isOwed = committedUs !== null && reversals === 0 && !alarmed && credits.includes(0);
    const underWay = isUnderWay ? ghost.credit : null;
    if (underWay !== ghost.underWay) {
      this.#count(ghost.underWay, -1);
      this.#count(underWay, 1);
      ghost.underWay = underWay;
    }
    if (isOwed && !ghost.isOwed) this.#owed.add(ghost);
    else if (ghost.isOwed && !isOwed) this.#owed.delete(ghost);
    ghost.isOwed = isOwed;
    this.#complaint = null;
  }

  #count(credit: Credit | null, times: 1 | -1): void {
    if (credit !== null)
      for (const { account, delta } of credit) addTo(this.#surplus, account, times * delta);
  }

  producerDid(node: NodeId, record: ProducerRecord): void {
    const ghost = this.#ghost(record.key);
    if (record.kind === 'debit') {
      ghost.producer = node;
      ghost.credit = record.credit;
      ghost.debits += 1;
      if (ghost.debits > 1)
        this.#violated(
          'effectively-once',
          fact`A took the amount of ${record.key} ${ghost.debits} times.`,
        );
      this.#noMeansNo(ghost);
    } else if (record.kind === 'reversed') ghost.reversals += 1;
    else if (record.kind === 'receipt') {
      ghost.producer = node;
      ghost.receipts += 1;
      if (ghost.receipts > 1)
        this.#violated(
          'one-receipt',
          fact`A has booked ${ghost.receipts} receipts for ${record.key}.`,
        );
    }
    this.#sort(ghost);
  }

  /** From A's commit to B's effect, the longest, µs; what has not come to its effect counts until now, unless it was given up. */
  get windowMaxUs(): number {
    let longestUs = this.#windowMaxUs;
    for (const { committedUs, creditedUs, reversals, alarmed } of this.#ghosts.values())
      if (committedUs !== null && creditedUs === null && reversals === 0 && !alarmed)
        longestUs = Math.max(longestUs, this.#nowUs() - committedUs);
    return longestUs;
  }

  debitDurable(key: string): void {
    const ghost = this.#ghost(key);
    ghost.committedUs ??= this.#nowUs();
    this.#sort(ghost);
  }

  /** What is not in the log any more never happened. */
  producerRecovered(node: NodeId, records: readonly ProducerRecord[]): void {
    for (const ghost of this.#ghosts.values()) {
      if (ghost.producer !== node) continue;
      ghost.debits = 0;
      ghost.reversals = 0;
      ghost.receipts = 0;
      this.#sort(ghost);
    }
    for (const record of records) this.producerDid(node, record);
  }

  credited(group: number, key: string): void {
    const ghost = this.#ghost(key);
    ghost.credits[group]! += 1;
    this.#sort(ghost);
    if (group === 0 && ghost.creditedUs === null && ghost.committedUs !== null) {
      ghost.creditedUs = this.#nowUs();
      this.#windowMaxUs = Math.max(this.#windowMaxUs, ghost.creditedUs - ghost.committedUs);
    }
    if (ghost.credits[group]! > 1)
      this.#violated(
        'effectively-once',
        fact`${this.#judge.name(this.#roles.consumers[group]!)} carried ${key} out ${ghost.credits[group]!} times.`,
      );
  }

  consumerRecovered(group: number, keys: readonly string[]): void {
    for (const ghost of this.#ghosts.values()) {
      ghost.credits[group] = 0;
      this.#sort(ghost);
    }
    for (const key of keys) this.credited(group, key);
  }

  refused(key: string): void {
    const ghost = this.#ghost(key);
    ghost.refused = true;
    this.#noMeansNo(ghost);
  }

  #noMeansNo({ key, refused, debits, reversals }: Ghost): void {
    if (refused && debits > reversals)
      this.#violated('no-means-no', fact`the client of ${key} was refused, and A has the debit.`);
  }

  alarmed(key: string): void {
    const ghost = this.#ghost(key);
    ghost.alarmed = true;
    this.#sort(ghost);
  }

  /** Debits of A = credits of B + what is under way + what was taken back. */
  amounts(node: NodeId, drift: Drift): void {
    const { producers, consumers } = this.#roles;
    if (!producers.includes(node) && node !== consumers[0]) return;
    const own: Sums = { money: 0, goods: 0 };
    drift.forEach((amount, account) => {
      addTo(own, account, amount);
    });
    const before = this.#drifts.get(node);
    this.#drifts.set(node, own);
    const surplus = this.#surplus;
    surplus.money += own.money - (before?.money ?? 0);
    surplus.goods += own.goods - (before?.goods ?? 0);
    if (this.#drifts.size <= producers.length) return;
    if (surplus.money !== 0) this.#unbalanced('money', surplus.money);
    if (surplus.goods !== 0) this.#unbalanced('goods', surplus.goods);
  }

  #unbalanced(kind: Kind, surplus: number): void {
    this.#violated(
      'conservation',
      fact`${Math.abs(surplus)} of ${kind} ${surplus > 0 ? 'came from nowhere' : 'are gone'}: debits are not credits, reversals and what is under way.`,
    );
  }

  /** Committed debits whose effect has neither happened nor been given up with an alarm or a reversal. `messages`: their keys. */
  unfinished(
    lost: 'no-loss' | 'every-row-sent',
    messages: ReadonlySet<string>,
  ): readonly InvariantViolation[] {
    if (this.#owed.size === 0) return [];
    if (this.#complaint === null || this.#complaint.isMessage !== messages.has(this.#complaint.key))
      this.#complaint = this.#complain(lost, messages);
    return this.#complaint.violations;
  }

  /** Of the key that came up first. */
  #complain(lost: string, messages: ReadonlySet<string>): Complaint {
    const { key, credit, credits } = [...this.#owed].reduce((a, b) =>
      b.number < a.number ? b : a,
    );
    const isMessage = messages.has(key);
    const text = credit.map(({ account, delta }) => `${delta} of ${account}`).join(', ');
    const consumer = this.#judge.name(this.#roles.consumers[credits.indexOf(0)]!);
    const violation = broken(
      isMessage ? 'consumed-in-the-end' : lost,
      this.#servers,
      fact`A committed ${key}, and its ${text} never happened at ${consumer}; nobody was told.`,
    );
    return { key, isMessage, violations: [violation] };
  }

  #violated(invariant: string, sentence: Fact): void {
    this.#judge.violated(invariant, this.#servers, sentence);
  }
}

import { ERROR, type ErrorCode } from './records.ts';

export interface JoinRequest {
  readonly member: string;
  readonly sessionTimeoutUs: number;
  readonly rebalanceTimeoutUs: number;
  readonly type: string;
  /** The member's assignment protocols in order of preference, each with its metadata. */
  readonly protocols: readonly (readonly [name: string, metadata: string])[];
}

interface JoinResult {
  readonly error: ErrorCode;
  readonly generation: number;
  readonly protocol: string;
  readonly leader: string;
  readonly member: string;
  /** Empty except in the response to the leader. */
  readonly members: readonly (readonly [member: string, metadata: string])[];
}

type OnJoined = (joined: JoinResult) => void;
type OnSynced = (error: ErrorCode, assignment: string) => void;

interface Member {
  joining: JoinRequest;
  assignment: string;
  onJoined: OnJoined | null;
  onSynced: OnSynced | null;
}

/** Sets the group's rebalance timer or a member's session timer. A null delay cancels it. */
export type SetTimer = (name: 'rebalance' | `session ${string}`, delayUs: number | null) => void;

/**
 * Kafka's default `group.initial.rebalance.delay.ms`, for which a new group waits for more members.
 */
const FIRST_REBALANCE_US = 3_000_000;

/** A consumer group's membership and partition assignment, following Kafka's GroupCoordinator. */
export class Group {
  #state: 'empty' | 'joining' | 'syncing' | 'stable' = 'empty';
  #generation = 0;
  /** True during the initial rebalance delay. */
  #isGathering = false;
  #protocol = '';
  #leader = '';
  readonly #members = new Map<string, Member>();
  readonly #setTimer: SetTimer;

  constructor(setTimer: SetTimer) {
    this.#setTimer = setTimer;
  }

  join(joining: JoinRequest, isNew: boolean, onJoined: OnJoined): void {
    const { member: id } = joining;
    const error = this.#validateJoin(joining, isNew);
    if (error !== ERROR.none) {
      onJoined({ error, generation: -1, protocol: '', leader: '', member: id, members: [] });
      return;
    }
    const known = this.#members.get(id);
    const member = known ?? { joining, assignment: '', onJoined: null, onSynced: null };
    member.joining = joining;
    member.onJoined = onJoined;
    this.#members.set(id, member);
    this.#setTimer(`session ${id}`, null);
    if (this.#state === 'empty') {
      this.#state = 'joining';
      this.#isGathering = true;
      this.#setTimer('rebalance', FIRST_REBALANCE_US);
    } else if (this.#state === 'joining') this.#completeJoinIfReady();
    else this.#rebalance();
  }

  sync(
    id: string,
    generation: number,
    assignments: ReadonlyMap<string, string>,
    onSynced: OnSynced,
  ): void {
    const error = this.validateMember(id, generation);
    if (error !== ERROR.none || this.#state === 'joining') {
      onSynced(error === ERROR.none ? ERROR.rebalanceInProgress : error, '');
      return;
    }
    const member = this.#members.get(id)!;
    this.#renewSession(id);
    if (this.#state === 'stable') {
      onSynced(ERROR.none, member.assignment);
      return;
    }
    member.onSynced = onSynced;
    if (id !== this.#leader) return;
    this.#state = 'stable';
    for (const [name, one] of this.#members) one.assignment = assignments.get(name) ?? '';
    this.#respondToSyncs(ERROR.none);
  }

  heartbeat(id: string, generation: number): ErrorCode {
    const error = this.validateMember(id, generation);
    if (error !== ERROR.none) return error;
    this.#renewSession(id);
    return this.#state === 'joining' ? ERROR.rebalanceInProgress : ERROR.none;
  }

  /** Returns an error code if the member is unknown or belongs to another generation. */
  validateMember(id: string, generation: number): ErrorCode {
    if (!this.#members.has(id)) return ERROR.unknownMember;
    return generation === this.#generation ? ERROR.none : ERROR.illegalGeneration;
  }

  /** A consumer outside the group may commit offsets only while the group is empty. */
  mayCommit(id: string, generation: number): ErrorCode {
    if (generation < 0 && this.#members.size === 0) return ERROR.none;
    const error = this.validateMember(id, generation);
    if (error === ERROR.none) this.#renewSession(id);
    return error === ERROR.none && this.#state === 'syncing' ? ERROR.rebalanceInProgress : error;
  }

  leave(id: string): ErrorCode {
    if (!this.#members.delete(id)) return ERROR.unknownMember;
    this.#setTimer(`session ${id}`, null);
    if (this.#state === 'joining') this.#completeJoinIfReady();
    else this.#rebalance();
    return ERROR.none;
  }

  onTimer(name: string): void {
    if (name === 'rebalance') this.#completeJoin();
    else this.leave(name.slice('session '.length));
  }

  #validateJoin({ member, type, protocols }: JoinRequest, isNew: boolean): ErrorCode {
    if (!isNew && !this.#members.has(member)) return ERROR.unknownMember;
    const others = [...this.#members.values()]
      .map(({ joining }) => joining)
      .filter((other) => other.member !== member);
    const fits =
      others.every((other) => other.type === type) &&
      protocols.some(([candidate]) =>
        others.every((other) => other.protocols.some(([name]) => name === candidate)),
      );
    return fits ? ERROR.none : ERROR.inconsistentGroupProtocol;
  }

  #renewSession(id: string): void {
    this.#setTimer(`session ${id}`, this.#members.get(id)!.joining.sessionTimeoutUs);
  }

  /**
   * Starts a rebalance. All members must rejoin within the longest rebalance timeout among them.
   */
  #rebalance(): void {
    this.#state = 'joining';
    this.#respondToSyncs(ERROR.rebalanceInProgress);
    const allowed = [...this.#members.values()].map(({ joining }) => joining.rebalanceTimeoutUs);
    this.#setTimer('rebalance', Math.max(0, ...allowed));
    this.#completeJoinIfReady();
  }

  #completeJoinIfReady(): void {
    if (this.#isGathering) return;
    if ([...this.#members.values()].every(({ onJoined }) => onJoined !== null))
      this.#completeJoin();
  }

  #completeJoin(): void {
    this.#isGathering = false;
    this.#setTimer('rebalance', null);
    for (const [id, { onJoined }] of this.#members)
      if (onJoined === null) {
        this.#members.delete(id);
        this.#setTimer(`session ${id}`, null);
      }
    this.#generation += 1;
    const [first] = this.#members;
    if (first === undefined) {
      this.#state = 'empty';
      return;
    }
    this.#state = 'syncing';
    if (!this.#members.has(this.#leader)) [this.#leader] = first;
    const all = [...this.#members.values()].map(({ joining }) => joining.protocols);
    const isShared = ([name]: readonly [string, string]): boolean =>
      all.every((protocols) => protocols.some(([candidate]) => candidate === name));
    this.#protocol = all[0]!.find(isShared)![0];
    for (const [id, member] of this.#members) {
      const { onJoined } = member;
      member.onJoined = null;
      this.#renewSession(id);
      onJoined!({
        error: ERROR.none,
        generation: this.#generation,
        protocol: this.#protocol,
        leader: this.#leader,
        member: id,
        members: id === this.#leader ? this.#metadata() : [],
      });
    }
  }

  #metadata(): readonly (readonly [string, string])[] {
    return [...this.#members].map(([id, { joining }]) => {
      const [, metadata] = joining.protocols.find(([name]) => name === this.#protocol)!;
      return [id, metadata];
    });
  }

  #respondToSyncs(error: ErrorCode): void {
    for (const member of this.#members.values()) {
      const { onSynced, assignment } = member;
      member.onSynced = null;
      onSynced?.(error, error === ERROR.none ? assignment : '');
    }
  }
}

import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import type { Raft } from './raft.ts';
import { planNextChange } from './membership-steps.ts';

const TRANSFER = 'operator-transfer';
const RECONFIGURE = 'operator-reconfigure';
const STEP = 'operator-step';
const PLAN = 'operator-plan';

/** Requests that replace the operator's random ones until no step remains. */
export interface OperatorPlan {
  countSteps(): number;
  attempt(leader: Raft): void;
}

/**
 * Simulated administrator on the leader. It transfers leadership and changes the membership at
 * random times (`transferEvery`, `reconfigureEvery`), using a separate random stream. It also
 * carries out scheduled changes (`reconfigure`), retrying until they are complete.
 */
export class Operator {
  readonly #env: NodeEnv;
  readonly #raft: Raft;
  readonly #servers: readonly NodeId[];
  #plan: OperatorPlan | null = null;

  constructor(env: NodeEnv, raft: Raft, servers: readonly NodeId[]) {
    this.#env = env;
    this.#raft = raft;
    this.#servers = servers;
  }

  start(): void {
    this.#schedule(TRANSFER, this.#raft.config.transferEveryUs);
    this.#schedule(RECONFIGURE, this.#raft.config.reconfigureEveryUs);
    this.#awaitStep();
  }

  follow(plan: OperatorPlan): void {
    this.#plan = plan;
    this.#env.setTimer(PLAN, 0);
  }

  #continuePlan(plan: OperatorPlan): void {
    if (plan.countSteps() === 0) {
      this.#plan = null;
      return;
    }
    if (this.#raft.role === 'leader') plan.attempt(this.#raft);
    this.#env.setTimer(PLAN, this.#raft.config.heartbeatUs);
  }

  /** Returns true if the timer belongs to the operator. */
  onTimer(name: string): boolean {
    if (name === PLAN) {
      this.#continuePlan(this.#plan!);
      return true;
    }
    if (name === TRANSFER) {
      if (this.#raft.role === 'leader' && this.#plan === null) this.#transfer();
      this.#schedule(TRANSFER, this.#raft.config.transferEveryUs);
      return true;
    }
    if (name === RECONFIGURE) {
      if (this.#raft.role === 'leader' && this.#plan === null) this.#reconfigure();
      this.#schedule(RECONFIGURE, this.#raft.config.reconfigureEveryUs);
      return true;
    }
    if (name === STEP) {
      if (this.#raft.role === 'leader') this.#takeStep();
      this.#awaitStep();
      return true;
    }
    return false;
  }

  /**
   * Any server may be leader when a step is due, so each wakes up at every step and polls after the
   * first one.
   */
  #awaitStep(): void {
    const { reconfigure, electionTimeoutMinUs } = this.#raft.config;
    if (reconfigure.length === 0) return;
    const nowUs = this.#env.monotonicUs();
    const nextUs = reconfigure.find(({ atUs }) => atUs > nowUs)?.atUs ?? Infinity;
    const againUs = reconfigure[0]!.atUs > nowUs ? Infinity : electionTimeoutMinUs;
    this.#env.setTimer(STEP, Math.min(nextUs - nowUs, againUs));
  }

  #takeStep(): void {
    const { config, membership } = this.#raft;
    const nowUs = this.#env.monotonicUs();
    const next = planNextChange(
      config.reconfigure.filter(({ atUs }) => atUs <= nowUs),
      membership,
      (name) => this.#servers.find((id) => this.#env.nameOf(id) === name)!,
      config.membershipChange === 'joint',
    );
    if (next !== null) this.#raft.requestMembership(next.voters, next.learners);
  }

  #schedule(timer: string, everyUs: number): void {
    if (everyUs > 0)
      this.#env.setTimer(timer, this.#env.random('operator').between(everyUs >> 1, everyUs * 2));
  }

  #transfer(): void {
    const others = this.#raft.membership.voters.filter((id) => id !== this.#raft.id);
    if (others.length > 0) this.#raft.requestTransfer(this.#env.random('operator').pick(others));
  }

  /**
   * Makes a random change. With single-server changes, it removes one voter or advances that
   * server's return by one step. With joint consensus, it switches to a random majority of the
   * servers.
   */
  #reconfigure(): void {
    const random = this.#env.random('operator');
    const { voters, learners } = this.#raft.membership;
    if (this.#raft.config.membershipChange === 'joint') {
      const size = random.between((this.#servers.length >> 1) + 1, this.#servers.length);
      const chosen = random.shuffle(this.#servers).slice(0, size);
      const known = new Set([...voters, ...learners]);
      // Non-members must first catch up as learners.
      const ready = chosen.filter((id) => known.has(id));
      const outside = this.#servers.filter((id) => !known.has(id));
      if (ready.length > 0 && outside.length === 0) this.#raft.requestMembership(ready, []);
      else this.#raft.requestMembership(voters, [...learners, ...outside]);
      return;
    }
    const outside = this.#servers.filter((id) => !voters.includes(id) && !learners.includes(id));
    if (learners.length > 0)
      this.#raft.requestMembership([...voters, learners[0]!], learners.slice(1));
    else if (outside.length > 0) this.#raft.requestMembership(voters, [outside[0]!]);
    else if (voters.length > 2) {
      const leaving = random.pick(voters);
      this.#raft.requestMembership(
        voters.filter((id) => id !== leaving),
        [],
      );
    }
  }
}

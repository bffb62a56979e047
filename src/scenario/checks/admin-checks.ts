// After the heal, each operation that an adapter offers must work.

import { fact, type Fact } from '../../checker/index.ts';
import { createViolation, type InvariantViolation } from '../../protocols/index.ts';
import {
  splitGroups,
  type AdminKind,
  type AdminRequest,
  type NodeId,
  type Operator,
  type RequestKind,
} from '../../sim/index.ts';
import { nameAdminProperty } from '../model/property-names.ts';
import { SetupError } from '../run/setup-error.ts';
import type { World } from '../run/world.ts';
import { formatDuration } from '../spec/units.ts';
import type { Steps } from './final-operations.ts';

/** The parts of the liveness phase that the checks use. */
interface Phase {
  readonly boundUs: number;
  restartBound(): void;
  poll(): Steps;
  /** Makes every client read every key. */
  read(): Steps;
  /** Writes every key. */
  write(): Steps;
}

const NO_LEADER =
  'adapter.admin: \'transfer-leadership\' needs to know the leader, but no server reported one. Call lead(term) in the adapter, or write "splitbrain: leader TERM" to the stderr of a Maelstrom node.';

/** The fewest voters that can spare one. */
const SMALL_CLUSTER = 3;

export class AdminChecks {
  readonly #world: World;
  readonly #operator: Operator;
  readonly #phase: Phase;
  #describeFailure: (() => InvariantViolation) | null = null;

  constructor(world: World, operator: Operator, phase: Phase) {
    this.#world = world;
    this.#operator = operator;
    this.#phase = phase;
  }

  get hasRemovals(): boolean {
    return this.#operator.voters.list('removed', 'unknown').length > 0;
  }

  /** Returns the violation for the current step, once the liveness bound has expired. */
  findOverdue(): InvariantViolation | undefined {
    return this.#describeFailure?.();
  }

  /** Waits for the shutdowns of the healed servers. */
  *awaitShutdowns(): Steps {
    const { core, simulation } = this.#world;
    const { stopping } = this.#operator;
    const list = (): NodeId[] =>
      [...stopping].filter((node) => core?.core.includes(simulation.nameOf(node)) !== false);
    if (list().length === 0) return;
    const describe = (): InvariantViolation => {
      const names = list().map((node) => simulation.nameOf(node));
      return this.#createViolation(
        'graceful-shutdown',
        list(),
        fact`${names} did not finish shutting down`,
      );
    };
    yield* this.#require(
      describe,
      this.#pollUntil(() => list().length === 0),
    );
  }

  /** Makes every server a voter. A removal that was not confirmed is undone too. */
  *addAll(): Steps {
    const { voters } = this.#operator;
    while (this.hasRemovals)
      yield* this.#request('add-member', voters.list('removed', 'unknown')[0]!);
  }

  /** Performs each offered operation on a healed cluster in which every server votes. */
  *exercise(): Steps {
    const { counts, checked } = this.#operator;
    if (counts.has('transfer-leadership')) {
      yield* this.#transfer();
      checked.add('transfer-leadership');
    }
    if (counts.has('remove-member')) {
      yield* this.#removeOne();
      if (this.#world.scenario.subject.quorumCore !== undefined)
        yield* this.#requireSmallerQuorum();
      checked.add('remove-member');
      yield* this.addAll();
      checked.add('add-member');
    }
    if (counts.has('graceful-shutdown')) {
      yield* this.#restartAll();
      checked.add('graceful-shutdown');
    }
  }

  *#transfer(): Steps {
    const operator = this.#operator;
    if (!operator.hasLeaders) throw new SetupError(NO_LEADER);
    // An election may make the target the leader before any server is asked.
    for (let request; request?.hasSucceeded !== true;) {
      const others = operator.servers.filter((node) => node !== operator.findLeader());
      request = yield* this.#request('transfer-leadership', this.#pick(others));
    }
  }

  *#removeOne(): Steps {
    const node = this.#pick(this.#operator.voters.list('voter'));
    const name = this.#world.simulation.nameOf(node);
    yield* this.#request('remove-member', node);
    const failure = fact`${name} was removed, and then no write succeeded`;
    yield* this.#require(
      () => this.#createViolation('remove-member', [node], failure),
      this.#phase.write(),
    );
  }

  /** Only a majority that is too small for the original cluster shows that removals count. */
  *#requireSmallerQuorum(): Steps {
    const { network, simulation } = this.#world;
    const operator = this.#operator;
    const listVoters = (): NodeId[] => operator.voters.list('voter');
    if (listVoters().length < SMALL_CLUSTER) return;
    while (listVoters().length > SMALL_CLUSTER) yield* this.#removeOne();
    const spare = this.#pick(listVoters().filter((node) => node !== operator.findLeader()));
    const quorum = listVoters().filter((node) => node !== spare);
    const others = operator.servers.filter((node) => !quorum.includes(node));
    const links = splitGroups([quorum, ...others.map((node) => [node])]);
    const effect = { count: 0 };
    const name = (nodes: readonly NodeId[]): string[] => nodes.map((id) => simulation.nameOf(id));
    const removed = operator.voters.list('removed');
    const failure = fact`the removal of ${name(removed)} left ${name(quorum)} with a majority, but alone they completed no write`;
    for (const [from, to] of links) network.cut(from, to, effect);
    yield* this.#require(
      () => this.#createViolation('remove-member', removed, failure),
      this.#phase.write(),
    );
    for (const [from, to] of links) network.uncut(from, to, effect);
  }

  /** While any server keeps running, it hides what the others lose. */
  *#restartAll(): Steps {
    const { simulation } = this.#world;
    const operator = this.#operator;
    const { servers } = operator;
    const awaitStarts = (): Steps =>
      this.#require(
        () => {
          const late = servers.filter((node) => !operator.isReady(node));
          const names = late.map((node) => simulation.nameOf(node));
          return this.#createViolation(
            'graceful-shutdown',
            late,
            fact`${names} did not finish starting`,
          );
        },
        this.#pollUntil(() => servers.every((node) => operator.isReady(node))),
      );
    yield* awaitStarts();
    for (const node of servers) {
      operator.stopping.add(node);
      simulation.hosts[node]!.askToStop();
    }
    yield* this.awaitShutdowns();
    for (const node of servers) simulation.start(node);
    yield* awaitStarts();
    const failure = fact`all servers shut down and restarted, and then a read did not succeed`;
    yield* this.#require(
      () => this.#createViolation('graceful-shutdown', servers, failure),
      this.#phase.read(),
    );
  }

  *#request(kind: RequestKind, target: NodeId): Steps<AdminRequest> {
    const request = this.#operator.request(kind, target, () => undefined);
    yield* this.#require(
      () => this.#describeRequest(request),
      this.#pollUntil(() => !request.isOpen),
    );
    return request;
  }

  #describeRequest({ kind, target, asked, lastError }: AdminRequest): InvariantViolation {
    const { simulation } = this.#world;
    const name = simulation.nameOf(target);
    const failure = {
      'add-member': fact`${name} was not added to the cluster`,
      'remove-member': fact`${name} was not removed from the cluster`,
      'transfer-leadership': fact`leadership was not transferred to ${name}`,
    }[kind];
    const last = asked.at(-1);
    if (last === undefined)
      return this.#createViolation(kind, [target], failure, [fact`No server was the leader.`]);
    return this.#createViolation(kind, [...new Set([last, target])], failure, [
      fact`Attempts: ${asked.length}, the last at ${simulation.nameOf(last)}.`,
      ...(lastError === null ? [] : [fact`Last error: ${lastError}`]),
    ]);
  }

  #createViolation(
    kind: AdminKind,
    nodes: readonly NodeId[],
    failure: Fact,
    evidence: readonly Fact[] = [],
  ): InvariantViolation {
    const message = fact`After the heal, ${failure} within ${formatDuration(this.#phase.boundUs)}.`;
    return createViolation(nameAdminProperty(kind), nodes, message, evidence);
  }

  /** Gives the steps a bound of their own. */
  *#require(describeFailure: () => InvariantViolation, steps: Steps): Steps {
    this.#describeFailure = describeFailure;
    this.#phase.restartBound();
    yield* steps;
    this.#describeFailure = null;
    this.#phase.restartBound();
  }

  *#pollUntil(isDone: () => boolean): Steps {
    // The first wait also leaves the event of a client, in which no other node may run.
    do yield* this.#phase.poll();
    while (!isDone());
  }

  #pick(nodes: readonly NodeId[]): NodeId {
    return this.#world.simulation.streams.get('workload/final/admin').pick(nodes);
  }
}

// Spare clients have no operations of their own. They start one where it tells the most: at a server
// that a fault has hit, at a new leader, and at a doubted server after another has acknowledged a
// write. They react only to the run, so a replay of its schedule has the same operations.

import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import {
  hasTrait,
  type FaultAction,
  type NodeId,
  type RandomStream,
  type Simulation,
} from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';
import type { ClientDriver } from './client-driver.ts';
import { SpareKeys } from './spare-keys.ts';
import type { OperationSource } from './workload.ts';

const WORK_PPM = 850_000;
const COMPANY_PPM = 400_000;
/** About one round trip on fast links. */
const MAX_COMPANY_DELAY_US = 3_000;
const CHECK_PPM = 800_000;
const WORK_COUNTS = [1, 1, 2];
/** A burst of writes fills logs and queues, so that compactions and snapshots come sooner. */
const BURST_PPM = 60_000;
/** While messages are lost, or after a restart amid other faults, work may be open. */
const OPEN_WORK_BURST_PPM = 600_000;
const BURST_WRITES = [4, 8, 16];

/** @internal */
export class SpareClients {
  readonly #drivers: readonly ClientDriver[];
  readonly #source: OperationSource;
  readonly #stream: RandomStream;
  readonly #scenario: Scenario;
  readonly #simulation: Simulation;
  readonly #spareKeys: SpareKeys;
  readonly #reserved = new Set<ClientDriver>();
  /** The latest two servers that have led or acknowledged a write. */
  #leaders: readonly NodeId[] = [];
  #victim: NodeId | undefined;
  #lastWrittenKey: string | null = null;
  #isStopped = false;

  constructor(
    drivers: readonly ClientDriver[],
    source: OperationSource,
    scenario: Scenario,
    simulation: Simulation,
  ) {
    this.#drivers = drivers;
    this.#source = source;
    this.#stream = simulation.streams.get('workload/spare/moves');
    this.#scenario = scenario;
    this.#simulation = simulation;
    this.#spareKeys = new SpareKeys(scenario, simulation, source, (operation, then) => {
      const idle = this.#listIdle();
      const onOutcome = ({ type }: Outcome): void => {
        then(type === 'ok');
      };
      if (idle.length === 0) then(false);
      else this.#invoke(operation, undefined, 1, onOutcome, this.#stream.pick(idle));
    });
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** A fault matters only if its victim has work. */
  onFaultStart(action: FaultAction, nodes: readonly NodeId[]): void {
    const stream = this.#stream;
    this.#spareKeys.onFaultStart(action);
    const server = this.#pickVictim(nodes);
    if (server === undefined) return;
    this.#mayBurst(server, hasTrait(action, 'drops-messages'));
    if (hasTrait(action, 'needs-disk')) this.#write(2, server);
    else if (stream.chance(WORK_PPM)) this.#write(1, server);
    if (stream.chance(500_000)) this.#work(server);
    // A read may see a write that is still waiting for the disk.
    if (hasTrait(action, 'delays-fsync')) this.#read(server, undefined, MAX_COMPANY_DELAY_US);
  }

  /** A server that is back is read before anything overwrites what it has lost or revived. */
  onFaultEnd(action: FaultAction, nodes: readonly NodeId[], isDisturbed: boolean): void {
    this.#spareKeys.onFaultEnd(action);
    const server = this.#pickVictim(nodes);
    if (server === undefined) return;
    this.#read(server, () => {
      if (!hasTrait(action, 'restarts')) return;
      this.#mayBurst(server, isDisturbed);
      if (this.#stream.chance(WORK_PPM)) this.#write(1, server);
    });
  }

  /** Returns undefined unless the victim is a running server. */
  #pickVictim(nodes: readonly NodeId[]): NodeId | undefined {
    const servers = nodes.filter((node) => node < this.#scenario.servers.length);
    if (servers.length === 0) return undefined;
    const leader = this.#leaders.findLast((node) => servers.includes(node));
    this.#victim = leader ?? this.#stream.pick(servers);
    return this.#simulation.hosts[this.#victim]!.isDown ? undefined : this.#victim;
  }

  #mayBurst(server: NodeId, hasOpenWork: boolean): void {
    if (!this.#stream.chance(hasOpenWork ? OPEN_WORK_BURST_PPM : BURST_PPM)) return;
    const count = this.#stream.pick(BURST_WRITES);
    this.#write(count, server);
    this.#write(count, server);
  }

  /** An operation on its own meets no other. */
  onInvoke(client: NodeId): void {
    // A single spare client must be free for the next fault.
    const ppm = this.#drivers.length > 1 ? COMPANY_PPM : COMPANY_PPM / 4;
    if (client < this.#drivers[0]!.host.id && this.#stream.chance(ppm))
      this.#work(this.#leaders.at(-1), MAX_COMPANY_DELAY_US);
  }

  #work(server: NodeId | undefined, maxDelayUs = 1): void {
    const stream = this.#stream;
    // One of several clients stays free to check what the others have done.
    const free = this.#listIdle().length - Number(this.#drivers.length > 1);
    for (let left = Math.min(free, stream.pick(WORK_COUNTS)); left > 0; left -= 1)
      this.#invoke(this.#source.draw(), server, stream.between(1, maxDelayUs));
  }

  /** A new leader is read before anything overwrites what it has lost. A write then tests the old one. */
  onLeader(server: NodeId): void {
    this.#noteLeader(server);
    const write = (): void => {
      if (this.#stream.chance(CHECK_PPM)) this.#write(1, server);
    };
    if (this.#stream.chance(CHECK_PPM)) this.#read(server, write);
    else write();
  }

  /** What one server has acknowledged, the others must know. */
  onComplete({ f, key }: OperationRequest, outcome: Outcome, isDisturbed: boolean): void {
    if (outcome.type !== 'ok' || this.#isRead(f)) return;
    const server = this.#scenario.servers.indexOf(outcome.server ?? '');
    this.#spareKeys.onWrite();
    this.#lastWrittenKey = key;
    const doubted = [...this.#leaders, this.#victim ?? server].filter((node) => node !== server);
    if (server >= 0) this.#noteLeader(server);
    if (isDisturbed && doubted.length > 0 && this.#stream.chance(CHECK_PPM))
      this.#read(this.#stream.pick(doubted));
  }

  #noteLeader(server: NodeId): void {
    this.#leaders = [...this.#leaders.filter((node) => node !== server).slice(-1), server];
  }

  #isRead(f: string): boolean {
    return f === 'read' || this.#scenario.subject.readOnlyOperations?.includes(f) === true;
  }

  #read(server: NodeId, then?: () => void, delayUs = 1): void {
    const read = this.#source.draw((f) => this.#isRead(f), this.#lastWrittenKey);
    this.#invoke(read, server, delayUs, then);
  }

  /** Makes one client write `count` times, or until the outcome of a write is unknown. */
  #write(count: number, server?: NodeId): void {
    const write = this.#source.draw((f) => !this.#isRead(f));
    this.#lastWrittenKey = write.key;
    this.#invoke(write, server, 1, ({ type }) => {
      if (count > 1 && type !== 'info') this.#write(count - 1, server);
    });
  }

  #listIdle(): ClientDriver[] {
    return this.#drivers.filter(
      (driver) => driver.idle && driver.host.status === 'up' && !this.#reserved.has(driver),
    );
  }

  #invoke(
    operation: OperationRequest,
    server: NodeId | undefined,
    delayUs = 1,
    then?: (outcome: Outcome) => void,
    driver: ClientDriver | undefined = this.#listIdle()[0],
  ): void {
    const { servers, subject, workload } = this.#scenario;
    if (driver === undefined || this.#isStopped || this.#simulation.elapsedUs < workload!.fromUs)
      return;
    const mayChoose = server !== undefined && subject.contract?.choices.includes('server') === true;
    const request = { ...operation, ...(mayChoose && { choices: { server: servers[server]! } }) };
    this.#reserved.add(driver);
    // The current event belongs to another node.
    this.#simulation.control(this.#simulation.nowUs + delayUs, `client ${driver.host.name}`, () => {
      this.#reserved.delete(driver);
      if (!this.#isStopped) driver.submit(request, null, then);
    });
  }
}

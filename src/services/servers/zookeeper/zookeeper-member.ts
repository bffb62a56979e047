import { zookeeper, ZookeeperServer } from '../../../protocols/locks/zookeeper/index.ts';
import type {
  Closed,
  WatchEvent,
  ZkMessage,
  ZkReply,
  ZookeeperConfig,
} from '../../../protocols/locks/zookeeper/index.ts';
import type { DiskError, Message, NodeEnv, NodeId } from '../../../sim/engine/env.ts';
import type { SimulatedTcp } from '../../../sim/tcp/simulated-tcp.ts';
import { ANY_ADDRESS } from '../../../sim/tcp/tcp-machine.ts';
import { ClientConnection, type Behind, type Request } from './client-connection.ts';

const BACKLOG = 50;
/**
 * ZooKeeper's default `syncLimit`: the number of ticks without contact after which a server
 * abandons its leader.
 */
const GIVE_UP_TICKS = 5;
const GIVE_UP = 'give up on connection ';

interface Asked {
  readonly connection: ClientConnection;
  readonly answer: (reply: ZkReply) => void;
}

/** A ZooKeeper ensemble member that serves clients over TCP. */
export class ZookeeperMember extends ZookeeperServer implements Behind {
  readonly leastTimeoutUs: number;
  readonly greatestTimeoutUs: number;
  readonly #tcp: SimulatedTcp;
  readonly #port: number;
  /** Open connections, by number. */
  readonly #clients = new Map<number, ClientConnection>();
  readonly #asked = new Map<number, Asked>();
  #lastNumber = 0;
  /** The term of the current leader, or 0 if there is none. */
  #ledIn = 0;

  constructor(tcp: SimulatedTcp, env: NodeEnv, members: readonly NodeId[], port: number) {
    const config = configOf(members.length);
    super(env, config, [...members, NOBODY], null);
    this.leastTimeoutUs = 2 * config.tickUs;
    this.greatestTimeoutUs = 20 * config.tickUs;
    this.#tcp = tcp;
    this.#port = port;
  }

  override onStart(): void {
    super.onStart();
    const place = { address: ANY_ADDRESS, port: this.#port };
    this.#tcp.machineOf(this.env.id).listen(place, BACKLOG, (end) => {
      this.#lastNumber += 1;
      this.#clients.set(this.#lastNumber, new ClientConnection(end, this.#lastNumber, this));
    });
  }

  override onMessage(from: NodeId, message: Message, replyTo: number): void {
    super.onMessage(from, message, replyTo);
    this.#followLeader();
  }

  override onTimer(name: string): void {
    if (name.startsWith(GIVE_UP)) this.#clients.get(Number(name.slice(GIVE_UP.length)))?.close();
    else super.onTimer(name);
    this.#followLeader();
  }

  override onSynced(token: number, error: DiskError | null): void {
    super.onSynced(token, error);
    this.#followLeader();
  }

  override replaced(): void {
    super.replaced();
    this.#closeAll();
  }

  /** Returns the state shown in reports. */
  describe(): string {
    const { role, currentTerm } = this.replica;
    return `${role} epoch=${currentTerm} clients=${this.#clients.size}`;
  }

  // --- Calls from the connections ---

  ask(connection: ClientConnection, request: Request, answer: (reply: ZkReply) => void): void {
    this.#lastNumber += 1;
    const number = this.#lastNumber;
    this.#asked.set(number, { connection, answer });
    const { session } = connection;
    const message = { ...request, session, received: Infinity } as ZkMessage;
    super.onMessage(this.env.id, message, number);
    if (this.#asked.has(number))
      this.env.setTimer(`${GIVE_UP}${connection.number}`, GIVE_UP_TICKS * this.config.tickUs);
  }

  lengthAt(path: string): number {
    return this.replica.tree.data(path)?.length ?? 0;
  }

  log(text: string): void {
    this.env.log(() => text);
  }

  /** Closes the session's earlier connection, even if its loss has not been detected yet. */
  opened(latest: ClientConnection): void {
    for (const client of [...this.#clients.values()])
      if (client.session === latest.session && client !== latest) client.close();
  }

  closed(connection: ClientConnection): void {
    this.#clients.delete(connection.number);
    this.env.cancelTimer(`${GIVE_UP}${connection.number}`);
    for (const [number, asked] of this.#asked)
      if (asked.connection === connection) this.#asked.delete(number);
  }

  // --- Calls from the protocol server ---

  protected override answer(_client: NodeId, replyTo: number, reply: ZkReply): void {
    const asked = this.#asked.get(replyTo);
    if (asked === undefined) return;
    const { connection, answer } = asked;
    this.#asked.delete(replyTo);
    this.env.cancelTimer(`${GIVE_UP}${connection.number}`);
    if (reply.status === 'refused') {
      connection.close();
      return;
    }
    answer(reply);
  }

  protected override tell(_client: NodeId, told: WatchEvent | Closed): void {
    const connection = this.#clients.get(told.connection);
    if (told.type === 'WatchEvent') connection?.tell(told);
    else connection?.close();
  }

  /** Closes all client connections when the leader is lost or changes. */
  #followLeader(): void {
    const { leaderId, currentTerm } = this.replica;
    const ledIn = leaderId === null ? 0 : currentTerm;
    if (ledIn === this.#ledIn) return;
    this.#ledIn = ledIn;
    this.#closeAll();
  }

  #closeAll(): void {
    for (const client of [...this.#clients.values()]) client.close();
  }
}

/**
 * The ZooKeeper protocol expects the lock-protected resource as its last server. There is none
 * here.
 */
const NOBODY = -1;

function configOf(members: number): ZookeeperConfig {
  return zookeeper.parseConfig({ weakEnsemble: true }, members + 1);
}

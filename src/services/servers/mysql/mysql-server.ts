import type { NodeEnv, NodeProgram } from '../../../sim/engine/env.ts';
import type { SimulatedTcp } from '../../../sim/tcp/simulated-tcp.ts';
import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import { ANY_ADDRESS } from '../../../sim/tcp/tcp-machine.ts';
import { Connection } from '../connection.ts';
import type { DatabaseEngine } from '../steps/engine.ts';
import { type Asker, Turns } from '../steps/turns.ts';
import { TLS_ADVICE } from '../unsupported.ts';
import { greeting } from './login.ts';
import { COMMANDS, errorPacket, kindOf, PacketReader, TLS_CAPABILITY } from './packets.ts';

const BACKLOG = 200;
/** Commands that have no response. */
const SILENT: readonly number[] = [COMMANDS.sendLongData, COMMANDS.closeStatement];
const REPLICATION: readonly number[] = [
  COMMANDS.binlogDump,
  COMMANDS.binlogDumpGtid,
  COMMANDS.registerReplica,
];
const LOAD_LOCAL = /^\s*load\s+(?:data|xml)\s+(?:\w+\s+)?local\s/i;

interface Client extends Asker {
  readonly reader: PacketReader;
  /** True once the client has sent its login packet. */
  isKnown: boolean;
  /** Packets received since the last command that expects a response. */
  packets: Buffer[];
}

/**
 * One incarnation of a MySQL server. It handles the connections and forwards their commands to
 * `engine`.
 */
export class MysqlServer implements NodeProgram {
  readonly #tcp: SimulatedTcp;
  readonly #env: NodeEnv;
  readonly #port: number;
  readonly #engine: DatabaseEngine;
  readonly #clients = new Map<number, Client>();
  readonly #turns: Turns;

  constructor(tcp: SimulatedTcp, env: NodeEnv, port: number, engine: DatabaseEngine) {
    this.#tcp = tcp;
    this.#env = env;
    this.#port = port;
    this.#engine = engine;
    this.#turns = new Turns(env, engine, this.#clients, 'HY000');
  }

  onStart(): void {
    if (this.#env.incarnation === 1)
      this.#engine.begin(this.#env.random('mysql').below(0x1_0000_0000), this.#turns.nowUs());
    else this.#engine.crash(this.#turns.nowUs());
    const place = { address: ANY_ADDRESS, port: this.#port };
    this.#tcp.machineOf(this.#env.id).listen(place, BACKLOG, (end) => {
      this.#accept(end);
    });
  }

  onTimer(name: string): void {
    this.#turns.onTimer(name);
  }

  onStop(): void {
    this.#env.exit('asked to end');
  }

  #accept(end: TcpEnd): void {
    const client: Client = {
      id: this.#turns.nextNumber(),
      name: this.#env.nameOf(end.peer),
      reader: new PacketReader(),
      connection: null,
      isKnown: false,
      packets: [],
      later: [],
      answeredUs: 0,
    };
    this.#clients.set(client.id, client);
    this.#engine.open(client.id, this.#turns.nowUs());
    client.connection = new Connection(end, {
      received: (bytes) => {
        for (const one of client.reader.take(bytes)) this.#take(client, one);
      },
      closed: () => {
        this.#clients.delete(client.id);
        this.#turns.tell(this.#engine.close(client.id, this.#turns.nowUs()));
      },
    });
    client.connection.write(greeting(this.#engine.version, client.id));
  }

  #take(client: Client, one: Buffer): void {
    if (client.isKnown && kindOf(one) === COMMANDS.quit) {
      client.connection?.end();
      return;
    }
    if (!client.isKnown && (one.readUInt16LE(4) & TLS_CAPABILITY) !== 0) {
      client.connection?.reject('TLS', TLS_ADVICE);
      client.connection?.end();
      return;
    }
    const feature = client.isKnown ? findUnsupported(one) : null;
    if (feature !== null) {
      client.connection?.reject(`${feature} (MySQL)`);
      client.connection?.write(
        errorPacket(1, 1_047, '08S01', `${feature} is not simulated by splitbrain`),
      );
      return;
    }
    client.packets.push(one);
    if (client.isKnown && SILENT.includes(kindOf(one))) return;
    client.isKnown = true;
    const { packets } = client;
    client.packets = [];
    this.#turns.ask(client, packets);
  }
}

function findUnsupported(request: Buffer): string | null {
  const command = kindOf(request);
  if (command === COMMANDS.changeUser) return 'changeUser';
  if (REPLICATION.includes(command)) return 'binlog replication';
  const isLocalLoad =
    command === COMMANDS.query && LOAD_LOCAL.test(request.toString('latin1', 5, 200));
  return isLocalLoad ? 'LOAD DATA LOCAL' : null;
}

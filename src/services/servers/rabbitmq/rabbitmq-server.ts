// Overview: A RabbitMQ server that speaks AMQP 0-9-1. `broker.ts` routes messages to queues,
// `channel.ts` tracks deliveries, and `journal.ts` persists durable state.

import {
  ANY_ADDRESS,
  readDateMs,
  type DiskError,
  type NodeEnv,
  type NodeProgram,
  type SimulatedTcp,
} from '../../../sim/index.ts';
import { rejectPort, TLS_ADVICE } from '../unsupported.ts';
import { Broker } from './broker.ts';
import { ClientConnection, type ConnectionDeps } from './client-connection.ts';
import { AmqpError } from './errors.ts';
import { Journal } from './journal.ts';

const BACKLOG = 128;
const TLS_PORT = 5671;
const BEAT = 'heartbeat ';
const EXPIRY = 'expiry ';
const TICK = 'channel tick';
/** RabbitMQ's `channel_tick_interval`, at which it checks consumer timeouts. */
const TICK_US = 60_000_000;

/** One incarnation of a RabbitMQ server. */
export class RabbitmqServer implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #tcp: SimulatedTcp;
  readonly #port: number;
  readonly #journal: Journal;
  readonly #broker: Broker;
  readonly #deps: ConnectionDeps;
  readonly #connections = new Map<number, ClientConnection>();
  readonly #timers = new Map<string, () => void>();
  #lastConnection = 0;
  #lastTimer = 0;

  constructor(tcp: SimulatedTcp, env: NodeEnv, port: number, password: string | null) {
    this.#env = env;
    this.#tcp = tcp;
    this.#port = port;
    this.#journal = new Journal(env, () => this.#broker.entries());
    const nowMs = (): number => readDateMs(env);
    this.#broker = new Broker({
      nowMs,
      wakeAt: ({ settings }, timeMs) => {
        env.setTimer(`${EXPIRY}${settings.name}`, 1_000 * Math.max(1, timeMs - nowMs()));
      },
      write: (entry) => {
        this.#journal.write(entry);
      },
    });
    this.#deps = this.#createConnectionDeps(password);
  }

  onStart(): void {
    this.#broker.restore(this.#journal.load());
    rejectPort(this.#tcp.machineOf(this.#env.id), TLS_PORT, 'TLS', TLS_ADVICE);
    const endpoint = { address: ANY_ADDRESS, port: this.#port };
    this.#tcp.machineOf(this.#env.id).listen(endpoint, BACKLOG, (end) => {
      if (this.#connections.size === 0) this.#env.setTimer(TICK, TICK_US);
      this.#lastConnection += 1;
      const connection = new ClientConnection(end, this.#lastConnection, this.#deps);
      this.#connections.set(this.#lastConnection, connection);
    });
  }

  onTimer(name: string): void {
    if (name.startsWith(BEAT)) this.#connections.get(Number(name.slice(BEAT.length)))?.beat();
    else if (name.startsWith(EXPIRY)) this.#broker.queues.get(name.slice(EXPIRY.length))?.onTimer();
    else if (name === TICK) this.#tick();
    else if (!this.#journal.onTimer(name)) {
      const act = this.#timers.get(name);
      this.#timers.delete(name);
      act?.();
    }
  }

  #tick(): void {
    for (const connection of [...this.#connections.values()]) connection.checkConsumerTimeouts();
    if (this.#connections.size > 0) this.#env.setTimer(TICK, TICK_US);
  }

  onSynced(token: number, error: DiskError | null): void {
    this.#journal.onSynced(token, error);
  }

  onStop(): void {
    const reason = "broker forced connection closure with reason 'shutdown'";
    for (const connection of [...this.#connections.values()])
      connection.close(new AmqpError('CONNECTION_FORCED', reason));
    this.#journal.flush();
    this.#journal.whenSafe(() => this.#env.exit('asked to end'));
  }

  /** Returns the state shown in reports. */
  describe(): string {
    const queues = [...this.#broker.queues.values()];
    const messages = queues.reduce((sum, { length }) => sum + length, 0);
    return `connections=${this.#connections.size} queues=${queues.length} ready=${messages}`;
  }

  #createConnectionDeps(password: string | null): ConnectionDeps {
    const env = this.#env;
    const random = env.random('rabbitmq');
    return {
      broker: this.#broker,
      password,
      random,
      after: (label, delayUs, act) => {
        this.#lastTimer += 1;
        this.#timers.set(`${label} ${this.#lastTimer}`, act);
        env.setTimer(`${label} ${this.#lastTimer}`, delayUs);
      },
      whenSafe: (act) => {
        this.#journal.whenSafe(act);
      },
      newName: (prefix) => {
        const letters = Array.from({ length: 22 }, () => random.below(36).toString(36));
        return prefix + letters.join('');
      },
      monotonicUs: () => env.monotonicUs(),
      beatAfter: ({ number }, delayUs) => {
        if (delayUs === null) env.cancelTimer(`${BEAT}${number}`);
        else env.setTimer(`${BEAT}${number}`, delayUs);
      },
      closed: ({ number }) => {
        this.#connections.delete(number);
        if (this.#connections.size === 0) env.cancelTimer(TICK);
      },
    };
  }
}

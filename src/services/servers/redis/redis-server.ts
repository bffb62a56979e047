import type { DiskError, NodeEnv, NodeProgram } from '../../../sim/engine/env.ts';
import { EPOCH_MS } from '../../../sim/engine/clock.ts';
import type { SimulatedTcp } from '../../../sim/tcp/simulated-tcp.ts';
import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import { ANY_ADDRESS } from '../../../sim/tcp/tcp-machine.ts';
import {
  RedisStore,
  STORE_COMMANDS,
  error,
  wrongArity,
  type Effect,
  type ErrorReply,
  type Reply,
} from '../../../redis/index.ts';
import { Connection } from '../connection.ts';
import { rejectPort, rejectUse, type ClientLink } from '../unsupported.ts';
import { Channels } from './channels.ts';
import { connectionCommands } from './connection-commands.ts';
import { informationCommands } from './information-commands.ts';
import { LuaScripts } from './lua-scripts.ts';
import type { RedisSettings } from './options.ts';
import { Persisted } from './persisted.ts';
import { publishingCommands } from './publishing-commands.ts';
import { ProtocolError } from './resp-reader.ts';
import type { TypedReply } from './resp-writer.ts';
import type { ServerCommand } from './server-command.ts';
import { Session } from './session.ts';
import { transactionCommands } from './transaction-commands.ts';
import { typed } from './typed-replies.ts';
import { reportIfUnsupported, SINGLE_SERVER_ADVICE } from './unsupported.ts';
import { WaitingClients } from './waiting-clients.ts';
import { waitingCommands } from './waiting-commands.ts';

const DATABASES = 16;
const EXPIRY_TIMER = 'active-expiry';
/** Redis' `hz 10`. */
const EXPIRY_EVERY_US = 100_000;
const BACKLOG = 511;
const SENTINEL_PORT = 26_379;

/**
 * This is a Map because a client could send a name such as `constructor`, which every object has.
 */
const commands: ReadonlyMap<string, ServerCommand> = new Map(
  Object.entries({
    ...connectionCommands,
    ...informationCommands,
    ...publishingCommands,
    ...transactionCommands,
    ...waitingCommands,
  }),
);
/** Upper-case names of all commands that the server supports. */
export const REDIS_COMMANDS: readonly string[] = [
  ...new Set([...commands.keys(), ...STORE_COMMANDS]),
].sort((a, b) => (a < b ? -1 : 1));
const EVEN_IN_TRANSACTIONS = new Set(['MULTI', 'EXEC', 'DISCARD', 'WATCH', 'QUIT', 'RESET']);
const WITHOUT_PASSWORD = new Set(['AUTH', 'HELLO', 'QUIT', 'RESET']);
const WHILE_SUBSCRIBED = new Set([
  'SUBSCRIBE',
  'UNSUBSCRIBE',
  'PSUBSCRIBE',
  'PUNSUBSCRIBE',
  'PING',
  'QUIT',
  'RESET',
]);

/** One incarnation of a Redis server that speaks RESP over TCP. */
export class RedisServer implements NodeProgram {
  readonly env: NodeEnv;
  readonly settings: RedisSettings;
  readonly persisted: Persisted;
  readonly channels = new Channels();
  readonly waiting: WaitingClients;
  readonly sessions = new Map<number, Session>();
  readonly startedUs: number;
  /** Start time on the server's wall clock. */
  readonly startedMs: number;
  /** Number of commands processed. */
  processed = 0;
  readonly #tcp: SimulatedTcp;
  readonly #stores: readonly RedisStore[];
  /** Changes made so far by the current command. */
  #effects: Effect[] = [];
  #nextClient = 1;
  /** The client whose command is running. */
  #caller: ClientLink | null = null;

  constructor(tcp: SimulatedTcp, env: NodeEnv, settings: RedisSettings) {
    this.#tcp = tcp;
    this.env = env;
    this.settings = settings;
    this.startedUs = env.monotonicUs();
    this.startedMs = this.nowMs();
    this.waiting = new WaitingClients(env);
    this.persisted = new Persisted(env, settings.persistence, () =>
      this.#stores.flatMap((store, database) =>
        store.entries().map(([key, stored]) => [key, stored, database] as const),
      ),
    );
    const scripts = new LuaScripts({
      log: (text) => {
        env.log(() => text);
      },
      onCommandError: (words, reply) => {
        reportIfUnsupported(this.#caller!, words, reply);
      },
      onUnsupported: (feature) => {
        rejectUse(this.#caller!, `${feature} in a Redis Lua script`);
      },
    });
    const random = env.random('redis');
    this.#stores = Array.from({ length: DATABASES }, (_, database) => {
      return new RedisStore(
        (effect, before) => {
          const there = database === 0 ? effect : { ...effect, database };
          this.persisted.changed(there, before);
          this.#effects.push(there);
          this.#touched(`${database} ${effect.key}`);
        },
        (channel, text) => this.publish(channel, text),
        {
          refusal: () => this.persisted.refusal,
          makeRoom: () => true,
          used: () => undefined,
        },
        { scripts, lengthOf: (text) => text.length, below: (bound) => random.below(bound) },
      );
    });
  }

  onStart(): void {
    for (const effect of this.persisted.load()) this.store(effect.database ?? 0).apply(effect);
    const place = { address: ANY_ADDRESS, port: this.settings.port };
    this.#tcp.machineOf(this.env.id).listen(place, BACKLOG, (end) => {
      this.#accept(end);
    });
    rejectPort(
      this.#tcp.machineOf(this.env.id),
      SENTINEL_PORT,
      'Redis Sentinel',
      SINGLE_SERVER_ADVICE,
    );
    this.env.setTimer(EXPIRY_TIMER, EXPIRY_EVERY_US);
  }

  onTimer(name: string): void {
    if (name === EXPIRY_TIMER) {
      for (const store of this.#stores) store.expire(this.nowMs());
      this.persisted.onRound();
      this.env.setTimer(EXPIRY_TIMER, EXPIRY_EVERY_US);
    } else if (!this.persisted.onTimer(name)) this.waiting.onTimer(name);
    this.#settle();
  }

  onSynced(token: number, failure: DiskError | null): void {
    this.persisted.onSynced(token, failure);
  }

  /** Handles SHUTDOWN or SIGTERM: closes the connections, persists the data and exits. */
  onStop(): void {
    for (const session of this.sessions.values()) session.isClosing = true;
    this.#settle();
    this.persisted.close(() => this.env.exit('asked to end'));
  }

  store(database: number): RedisStore {
    return this.#stores[database]!;
  }

  nowMs(): number {
    return EPOCH_MS + Math.floor(this.env.wallUs() / 1_000);
  }

  /** Executes a data command on the client's selected database. */
  execute(session: Session, words: readonly string[]): Reply {
    return this.store(session.database).execute(words, this.nowMs());
  }

  /**
   * Executes any command. Returns undefined if the reply has already been sent or will be sent
   * later.
   */
  run(session: Session, words: readonly string[]): TypedReply | undefined {
    const [verb = '', ...args] = words;
    const name = verb.toUpperCase();
    const command = commands.get(name);
    this.processed += 1;
    this.#caller = session.link;
    const reply =
      command === undefined
        ? typed(words, this.execute(session, words))
        : (complaintOf(name, command, args) ?? command.run(this, session, args));
    checkReply(session, words, reply);
    return reply;
  }

  /**
   * Returns the error for an unknown command or a wrong number of arguments, and null otherwise.
   */
  complaintOf(words: readonly string[]): TypedReply | null {
    const [verb = '', ...args] = words;
    const command = commands.get(verb.toUpperCase());
    return command === undefined
      ? RedisStore.complaintOf(words)
      : complaintOf(verb.toUpperCase(), command, args);
  }

  publish(channel: string, text: string): number {
    return this.channels.publish(channel, text);
  }

  #accept(end: TcpEnd): void {
    const id = this.#nextClient;
    this.#nextClient += 1;
    const address = `${this.#tcp.addressOf(end.peer)}:${end.route.toPort}`;
    const session = new Session(id, end, address, this.settings.password === null);
    this.sessions.set(id, session);
    session.connection = new Connection(end, {
      received: (bytes) => {
        session.reader.push(bytes);
        this.#serve(session);
        this.#settle();
      },
      closed: () => {
        this.sessions.delete(id);
        this.waiting.forget(session);
        this.channels.forget(session);
      },
    });
  }

  /** Executes the client's buffered commands until one blocks. */
  #serve(session: Session): void {
    try {
      while (session.waiting === null && !session.isClosing) {
        const words = session.reader.next();
        if (words === null) return;
        if (words.length === 0) continue;
        const reply = this.#answer(session, words);
        if (reply !== undefined) session.say(reply);
        this.#keep();
      }
    } catch (thrown) {
      if (!(thrown instanceof ProtocolError)) throw thrown;
      session.say(error(`ERR ${thrown.message}`));
      session.isClosing = true;
    }
  }

  #answer(session: Session, words: readonly string[]): TypedReply | undefined {
    const verb = words[0]!.toUpperCase();
    if (!session.isAuthenticated && !WITHOUT_PASSWORD.has(verb))
      return error('NOAUTH Authentication required.');
    if (session.isSubscribed && session.protocol === 2 && !WHILE_SUBSCRIBED.has(verb))
      return error(
        `ERR Can't execute '${words[0]!.toLowerCase()}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      );
    const { transaction } = session;
    if (transaction === null || EVEN_IN_TRANSACTIONS.has(verb)) return this.run(session, words);
    const complaint = this.complaintOf(words);
    if (complaint !== null) {
      transaction.isBroken = true;
      checkReply(session, words, complaint);
      return complaint;
    }
    transaction.commands.push(words);
    return { simple: 'QUEUED' };
  }

  /**
   * Writes a command's changes as one AOF record, and then serves the clients that were blocked on
   * those keys.
   */
  #keep(): void {
    while (this.#effects.length > 0) {
      const effects = this.#effects;
      this.#effects = [];
      this.persisted.write(effects);
      this.waiting.serve();
    }
  }

  #touched(key: string): void {
    this.waiting.touched(key);
    for (const session of this.sessions.values())
      if (session.watched.has(key)) session.isStale = true;
  }

  /** Resumes unblocked clients, and sends pending replies once the fsync policy allows it. */
  #settle(): void {
    this.#keep();
    for (let next = this.waiting.next(); next !== undefined; next = this.waiting.next())
      this.#serve(next);
    for (const session of this.sessions.values()) {
      const send = session.take();
      if (send !== null) this.persisted.whenSafe(send);
    }
  }
}

function checkReply(
  session: Session,
  words: readonly string[],
  reply: TypedReply | undefined,
): void {
  if (typeof reply === 'object' && reply !== null && 'error' in reply)
    reportIfUnsupported(session.link, words, reply);
}

function complaintOf(
  name: string,
  { arity: [least, greatest] }: ServerCommand,
  { length }: readonly string[],
): ErrorReply | null {
  return length < least || length > greatest ? wrongArity(name.toLowerCase()) : null;
}

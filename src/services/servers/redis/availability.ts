import { OK, error, type ErrorReply, type Reply } from '../../../redis/index.ts';
import type { ScriptCost } from './lua-scripts.ts';
import type { RedisServer } from './redis-server.ts';
import type { TypedReply } from './resp-writer.ts';
import type { Session } from './session.ts';

const LOADING = error('LOADING Redis is loading the dataset in memory');
const BUSY = error(
  'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.',
);
const UNKILLABLE = error(
  'UNKILLABLE Sorry the script already executed write commands against the dataset. You can either wait the script termination or kill the server in a hard way using the SHUTDOWN NOSAVE command.',
);
const WHILE_BUSY = new Set('AUTH DISCARD HELLO MULTI QUIT RESET SHUTDOWN UNWATCH WATCH'.split(' '));
const WHILE_LOADING = new Set([
  ...WHILE_BUSY,
  ...(
    'CLIENT COMMAND CONFIG ECHO EXEC INFO LASTSAVE PSUBSCRIBE PUBLISH PUBSUB PUNSUBSCRIBE READONLY ' +
    'READWRITE ROLE SELECT SPUBLISH SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE TIME UNSUBSCRIBE'
  ).split(' '),
]);
const LOADED_TIMER = 'loaded';
const SCRIPT_TIMER = 'script-end';

/** The states in which a running server refuses commands: `LOADING` and `BUSY`. */
export class Availability {
  readonly #server: RedisServer;
  #loadedUs: number | null = null;
  /** A slow script. It has already run, but its reply and its changes are held back. */
  #script: (ScriptCost & { readonly session: Session; readonly reply: TypedReply }) | null = null;

  constructor(server: RedisServer) {
    this.#server = server;
  }

  get isBusy(): boolean {
    return this.#script !== null;
  }

  get isServing(): boolean {
    return this.#script === null && this.#loadedUs === null;
  }

  /** Null unless the server is loading. */
  get loadingEtaS(): number | null {
    if (this.#loadedUs === null) return null;
    return Math.max(0, Math.floor((this.#loadedUs - this.#server.env.monotonicUs()) / 1_000_000));
  }

  startLoading(): void {
    const { env, settings } = this.#server;
    const durationUs = Math.ceil(settings.loadingMs * 1_000);
    if (durationUs === 0) return;
    this.#loadedUs = env.monotonicUs() + durationUs;
    env.setTimer(LOADED_TIMER, durationUs);
  }

  /** Clients get no reply until `busy-reply-threshold` has passed, and `BUSY` after that. */
  startScript(session: Session, reply: TypedReply, cost: ScriptCost): void {
    const { env, pauses, parameters } = this.#server;
    const thresholdMs = parameters.getNumber('busy-reply-threshold');
    this.#script = { ...cost, session, reply };
    pauses.begin('script', 'all', thresholdMs === 0 ? undefined : Math.min(thresholdMs, 2 ** 31));
    if (cost.durationUs < Infinity) env.setTimer(SCRIPT_TIMER, Math.ceil(cost.durationUs));
  }

  isRunningScript(session: Session): boolean {
    return this.#script?.session === session;
  }

  checkCommand(name: string, subcommand = ''): ErrorReply | null {
    if (this.#loadedUs !== null && !WHILE_LOADING.has(name)) return LOADING;
    if (this.#script === null || WHILE_BUSY.has(name)) return null;
    return name === 'SCRIPT' && subcommand.toUpperCase() === 'KILL' ? null : BUSY;
  }

  killScript(): Reply {
    if (this.#script === null) return error('NOTBUSY No scripts in execution right now.');
    if (this.#script.hasWritten) return UNKILLABLE;
    this.#endScript(this.#script.killedReply);
    return OK;
  }

  onTimer(name: string): void {
    if (name === LOADED_TIMER) this.#loadedUs = null;
    else if (name === SCRIPT_TIMER) this.#endScript(this.#script!.reply);
  }

  #endScript(reply: TypedReply): void {
    const { session } = this.#script!;
    session.queueReply(reply);
    this.#script = null;
    this.#server.env.cancelTimer(SCRIPT_TIMER);
    this.#server.pauses.end('script');
    this.#server.waiting.resume(session);
  }
}

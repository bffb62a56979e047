import { createHash } from 'node:crypto';

import {
  error,
  isError,
  NO_SCRIPT,
  notModelled,
  OK,
  parseEvalArgs,
  wrongArity,
  type Call,
  type ErrorReply,
  type EvalRequest,
  type Reply,
  type ScriptCommands,
} from '../../../redis/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { createLibrary } from '../lua/arguments.ts';
import { compile } from '../lua/compile.ts';
import { EndlessScript } from '../lua/operators.ts';
import { LuaState } from '../lua/state.ts';
import { LuaTable } from '../lua/table.ts';
import { LuaError, type LuaFunction, type LuaValue } from '../lua/value.ts';
import { toLua, toReply } from './lua-replies.ts';
import { VERSION } from './server-command.ts';

const FLAGS = ['no-writes', 'allow-oom', 'allow-stale', 'no-cluster', 'allow-cross-slot-keys'];

/** Compiled scripts by source text, shared by all servers and runs. */
// eslint-disable-next-line determinism/no-module-state -- caches a pure function
const compiled = new Map<string, ReturnType<typeof compile>>();

/** Estimates of the time that a real server needs. */
const ITERATION_US = 0.01;
const CALL_US = 1;
/** A script that reads the clock this often is waiting, so each further reading takes 1 ms. */
const MAX_QUICK_CLOCK_READINGS = 1_000;
/** A script that calls more commands is assumed never to end. */
const MAX_CALLS = 1_000_000;
/** Faster scripts take no simulated time, like all other commands. */
const MIN_SLOW_SCRIPT_US = 50_000;

export interface ScriptCost {
  /** Infinity for a script that does not end. */
  readonly durationUs: number;
  readonly hasWritten: boolean;
  /** The caller's reply after `SCRIPT KILL`. */
  readonly killedReply: Reply;
}

interface Script {
  readonly run: LuaFunction;
  /** Null without a `#!lua` line. */
  readonly flags: readonly string[] | null;
}

interface RunningScript {
  readonly call: Call;
  readonly isReadOnly: boolean;
  /** Holds its first key if all others must be in the same hash slot. */
  readonly slotKeys: string[] | null;
  calls: number;
  clockReadings: number;
  hasWritten: boolean;
}

export interface ScriptEvents {
  readonly log: (text: string) => void;
  /** A command that a script called has failed. The script may hide that with `pcall`. */
  readonly onCommandError: (argv: readonly string[], reply: ErrorReply) => void;
  readonly onUnsupported: (feature: string) => void;
  readonly onEndless: () => void;
  readonly isWrite: (argv: readonly string[]) => boolean;
  /** Returns the error if a script with these flags may not start, or null. */
  readonly checkFlags: (flags: readonly string[]) => ErrorReply | null;
  /** Returns the reply to a command that must not go to the store, or undefined. */
  readonly intercept: (argv: readonly string[], slotKeys: string[] | null) => Reply | undefined;
  readonly kill: () => Reply;
}

/** The Lua scripts of one server, by the SHA-1 of their source. */
export class LuaScripts implements ScriptCommands {
  #lua: LuaState;
  readonly #loaded = new Map<string, Script>();
  #running: RunningScript | null = null;
  #cost: ScriptCost | null = null;
  #isReadOnly = false;
  readonly #events: ScriptEvents;

  constructor(events: ScriptEvents, hashSeed: number) {
    this.#events = events;
    this.#lua = this.#createState(hashSeed);
  }

  #createState(hashSeed: number): LuaState {
    const lua = new LuaState();
    lua.operators.hashSeed = hashSeed;
    lua.operators.onUnsupported = this.#events.onUnsupported;
    lua.define('redis', this.#redis(lua));
    return lua;
  }

  /** Returns the cost of the last script if it was slow, and only once. */
  takeCost(): ScriptCost | null {
    const cost = this.#cost;
    this.#cost = null;
    return cost;
  }

  /** Runs `evaluate` as `EVAL_RO` does. */
  withoutWrites(evaluate: () => Reply): Reply {
    this.#isReadOnly = true;
    const reply = evaluate();
    this.#isReadOnly = false;
    return reply;
  }

  evaluate(commandName: string, argv: readonly string[], call: Call): Reply {
    const request = parseEvalArgs(commandName, argv);
    if ('error' in request) return request;
    if (commandName === 'EVALSHA') {
      const hash = request.script.toLowerCase();
      const script = this.#loaded.get(hash);
      return script === undefined ? NO_SCRIPT : this.#run(hash, script, request, call);
    }
    const hash = sha1(request.script);
    const script = this.#load(hash, request.script);
    return 'run' in script ? this.#run(hash, script, request, call) : script;
  }

  manage([sub, ...args]: readonly string[]): Reply {
    if (sub === undefined) return wrongArity('script');
    switch (sub.toUpperCase()) {
      case 'LOAD': {
        if (args.length !== 1) return wrongArity('script|load');
        const hash = sha1(args[0]!);
        const script = this.#load(hash, args[0]!);
        return 'run' in script ? hash : script;
      }
      case 'EXISTS':
        if (args.length === 0) return wrongArity('script|exists');
        return args.map((hash) => (this.#loaded.has(hash.toLowerCase()) ? 1 : 0));
      case 'FLUSH':
        if (args.length > 1 || !/^A?SYNC$/i.test(args[0] ?? 'SYNC'))
          return error('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
        this.#loaded.clear();
        // This resets the settings of cjson.
        this.#lua = this.#createState(this.#lua.operators.hashSeed);
        return OK;
      case 'KILL':
        return this.#events.kill();
      case 'DEBUG':
      case 'HELP':
        return notModelled(`SCRIPT ${sub.toUpperCase()}`);
      default:
        return error(`ERR unknown subcommand '${sub.slice(0, 128)}'. Try SCRIPT HELP.`);
    }
  }

  #load(hash: string, text: string): Script | ErrorReply {
    const known = this.#loaded.get(hash);
    if (known !== undefined) return known;
    const flags = parseScriptFlags(text);
    if (flags !== null && 'error' in flags) return flags;
    try {
      const code = getOrCreate(compiled, text, () => compile(text.replace(/^#!.*/, '')));
      const script = { run: this.#lua.bind(code), flags };
      this.#loaded.set(hash, script);
      return script;
    } catch (thrown) {
      const { message } = thrown as Error;
      const where = message.replace(/^\[(\d+):\d+\]/, 'user_script:$1:');
      return error(`ERR Error compiling script (new function): ${where}`);
    }
  }

  #run(hash: string, { run, flags }: Script, { keys, args }: EvalRequest, call: Call): Reply {
    const refusal = flags === null ? null : this.#events.checkFlags(flags);
    if (refusal !== null) return refusal;
    if (this.#isReadOnly && flags?.includes('no-writes') === false)
      return error('ERR Can not execute a script with write flag using *_ro command.');
    const isReadOnly = this.#isReadOnly || flags?.includes('no-writes') === true;
    const slotKeys = flags?.includes('allow-cross-slot-keys') === false ? keys.slice(0, 1) : null;
    this.#running = { call, isReadOnly, slotKeys, calls: 0, clockReadings: 0, hasWritten: false };
    let isEndless = false;
    try {
      this.#lua.define('KEYS', LuaTable.of(keys));
      this.#lua.define('ARGV', LuaTable.of(args));
      return toReply(this.#lua.run(run)[0]);
    } catch (thrown) {
      if (thrown instanceof LuaError) return this.#failure(thrown.value, hash);
      if (thrown instanceof RangeError)
        return this.#failure(`user_script:${this.#lua.line}: stack overflow`, hash);
      if (!(thrown instanceof EndlessScript)) throw thrown;
      this.#events.onEndless();
      isEndless = true;
      return null;
    } finally {
      const durationUs = isEndless ? Infinity : this.#getElapsedUs();
      if (durationUs >= MIN_SLOW_SCRIPT_US) {
        const killedReply = this.#failure('Script killed by user with SCRIPT KILL...', hash);
        this.#cost = { durationUs, hasWritten: this.#running.hasWritten, killedReply };
      }
      this.#running = null;
    }
  }

  #getElapsedUs(): number {
    const { calls, clockReadings } = this.#running!;
    const waitedUs = Math.max(0, clockReadings - MAX_QUICK_CLOCK_READINGS) * 1_000;
    return Math.floor(this.#lua.operators.iterations * ITERATION_US) + calls * CALL_US + waitedUs;
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Adds the script's running time to the reply of `TIME`. */
  #advanceTime([seconds, microseconds]: readonly string[]): Reply {
    this.#running!.clockReadings += 1;
    const us = Number(microseconds) + this.#getElapsedUs();
    return [String(Number(seconds) + Math.floor(us / 1_000_000)), String(us % 1_000_000)];
  }

  #failure(value: LuaValue, hash: string): Reply {
    const errorText = value instanceof LuaTable ? value.get('err') : undefined;
    const text = typeof errorText === 'string' ? errorText : `ERR ${this.#lua.textOf(value)}`;
    return error(`${text} script: ${hash}, on @user_script:${this.#lua.line}.`);
  }

  /** Creates the `redis` table that scripts use. */
  #redis(lua: LuaState): LuaTable {
    const call = (argv: readonly LuaValue[]): LuaValue => {
      if (argv.length === 0)
        return errorTable('ERR Please specify at least one argument for this redis lib call');
      const command = argv.map((arg) =>
        typeof arg === 'string' || typeof arg === 'number' ? lua.toCommandArgument(arg) : null,
      );
      if (command.includes(null))
        return errorTable('ERR Lua redis lib command arguments must be strings or integers');
      return toLua(this.#callCommand(command as readonly string[]));
    };
    const table = createLibrary(lua.operators, {
      call: ({ all }) => {
        const reply = call(all);
        if (reply instanceof LuaTable && reply.get('err') !== undefined) throw new LuaError(reply);
        return reply;
      },
      pcall: ({ all }) => call(all),
      error_reply: (callArgs) => {
        const text = callArgs.text(1).replace(/^-/, '');
        return errorTable(text.includes(' ') ? text : `ERR ${text}`);
      },
      status_reply: (callArgs) => new LuaTable().with('ok', callArgs.text(1)),
      sha1hex: (callArgs) => sha1(callArgs.text(1)),
      log: ({ all }) => {
        this.#events.log(
          all
            .slice(1)
            .map((part) => lua.textOf(part))
            .join(' '),
        );
        return [];
      },
      replicate_commands: () => true,
      set_repl: (callArgs) => {
        if (callArgs.integer(1) !== 3) lua.operators.reject('redis.set_repl');
        return [];
      },
      setresp: (callArgs) => {
        if (callArgs.integer(1) !== 2) lua.operators.reject('redis.setresp(3)');
        return [];
      },
      breakpoint: () => false,
      debug: () => [],
      acl_check_cmd: () => true,
    });
    for (const [level, name] of ['LOG_DEBUG', 'LOG_VERBOSE', 'LOG_NOTICE', 'LOG_WARNING'].entries())
      table.set(name, level);
    for (const [name, value] of Object.entries({
      REPL_NONE: 0,
      REPL_AOF: 1,
      REPL_SLAVE: 2,
      REPL_REPLICA: 2,
      REPL_ALL: 3,
    }))
      table.set(name, value);
    const [major = 0, minor = 0, patch = 0] = VERSION.split('.').map(Number);
    table.set('REDIS_VERSION', VERSION);
    table.set('REDIS_VERSION_NUM', (major << 16) | (minor << 8) | patch);
    return table;
  }

  #callCommand(command: readonly string[]): Reply {
    if (NOT_IN_SCRIPTS.has(command[0]!.toUpperCase()))
      return error('ERR This Redis command is not allowed from script');
    const running = this.#running!;
    running.calls += 1;
    if (running.calls > MAX_CALLS) throw new EndlessScript();
    const isWrite = this.#events.isWrite(command);
    if (running.isReadOnly && (isWrite || /^S?PUBLISH$/i.test(command[0]!)))
      return error('ERR Write commands are not allowed from read-only scripts.');
    const reply = this.#events.intercept(command, running.slotKeys) ?? running.call(...command);
    if (!isError(reply)) {
      running.hasWritten ||= isWrite;
      const isTime = command[0]!.toUpperCase() === 'TIME';
      return isTime ? this.#advanceTime(reply as readonly string[]) : reply;
    }
    this.#events.onCommandError(command, reply);
    if (reply.error.startsWith('ERR unknown command'))
      return error('ERR Unknown Redis command called from script');
    return reply.error.startsWith('ERR wrong number of arguments')
      ? error('ERR Wrong number of args calling Redis command from script')
      : reply;
  }
}

const NOT_IN_SCRIPTS = new Set([
  'EVAL',
  'EVALSHA',
  'EVAL_RO',
  'EVALSHA_RO',
  'SCRIPT',
  'SSUBSCRIBE',
  'SUNSUBSCRIBE',
  'MULTI',
  'EXEC',
  'DISCARD',
  'WATCH',
  'UNWATCH',
  'SUBSCRIBE',
  'UNSUBSCRIBE',
  'PSUBSCRIBE',
  'PUNSUBSCRIBE',
  'AUTH',
  'HELLO',
  'CLIENT',
  'CONFIG',
  'SHUTDOWN',
  'QUIT',
  'RESET',
  'SAVE',
  'BGSAVE',
  'BGREWRITEAOF',
  'MONITOR',
  'WAIT',
]);

function errorTable(text: string): LuaTable {
  return new LuaTable().with('err', text);
}

function sha1(text: string): string {
  return createHash('sha1').update(text, 'latin1').digest('hex');
}

/** Parses a first line such as `#!lua flags=no-writes`. Returns null for a script without one. */
function parseScriptFlags(source: string): readonly string[] | ErrorReply | null {
  if (!source.startsWith('#!')) return null;
  const end = source.indexOf('\n');
  if (end < 0) return error('ERR Invalid script shebang');
  const [engine, ...options] = source.slice(0, end).trim().split(/\s+/);
  if (engine !== '#!lua') return error(`ERR Unexpected engine in script shebang: ${engine!}`);
  const unknownOption = options.find((option) => !option.startsWith('flags='));
  if (unknownOption !== undefined) return error(`ERR Unknown lua shebang option: ${unknownOption}`);
  const flags = options.flatMap((option) =>
    option === 'flags=' ? [] : option.slice('flags='.length).split(','),
  );
  const unknown = flags.find((flag) => !FLAGS.includes(flag));
  return unknown === undefined ? flags : error(`ERR Unexpected flag in script shebang: ${unknown}`);
}

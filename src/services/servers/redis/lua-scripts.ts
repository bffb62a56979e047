import { createHash } from 'node:crypto';

import {
  NO_SCRIPT,
  OK,
  error,
  parseEvalArgs,
  isError,
  notModelled,
  wrongArity,
  type Call,
  type ErrorReply,
  type EvalRequest,
  type Reply,
  type ScriptCommands,
} from '../../../redis/index.ts';
import { createLibrary } from '../lua/arguments.ts';
import { compile } from '../lua/compile.ts';
import { LuaState } from '../lua/state.ts';
import { LuaTable } from '../lua/table.ts';
import { LuaError, type LuaFunction, type LuaValue } from '../lua/value.ts';
import { toLua, toReply } from './lua-replies.ts';
import { VERSION } from './server-command.ts';

/** Compiled scripts by source text, shared by all servers and runs. */
// eslint-disable-next-line determinism/no-module-state -- caches a pure function
const compiled = new Map<string, ReturnType<typeof compile>>();

export interface ScriptEvents {
  readonly log: (text: string) => void;
  /** Returns the database of the client that runs the script. */
  readonly getDatabase: () => number;
  /** A command that a script called has failed. The script may hide that with `pcall`. */
  readonly onCommandError: (argv: readonly string[], reply: ErrorReply) => void;
  readonly onUnsupported: (feature: string) => void;
}

/** The Lua scripts of one server, by the SHA-1 of their source. */
export class LuaScripts implements ScriptCommands {
  readonly #lua = new LuaState();
  readonly #loaded = new Map<string, LuaFunction>();
  #call: Call = () => null;
  readonly #events: ScriptEvents;

  constructor(events: ScriptEvents) {
    this.#events = events;
    this.#lua.operators.onUnsupported = events.onUnsupported;
    this.#lua.define('redis', this.#redis());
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
    return typeof script === 'function' ? this.#run(hash, script, request, call) : script;
  }

  manage([sub, ...args]: readonly string[]): Reply {
    if (sub === undefined) return wrongArity('script');
    switch (sub.toUpperCase()) {
      case 'LOAD': {
        if (args.length !== 1) return wrongArity('script|load');
        const hash = sha1(args[0]!);
        const script = this.#load(hash, args[0]!);
        return typeof script === 'function' ? hash : script;
      }
      case 'EXISTS':
        if (args.length === 0) return wrongArity('script|exists');
        return args.map((hash) => (this.#loaded.has(hash.toLowerCase()) ? 1 : 0));
      case 'FLUSH':
        this.#loaded.clear();
        return OK;
      case 'KILL':
        return error('NOTBUSY No scripts in execution right now.');
      case 'DEBUG':
      case 'HELP':
        return notModelled(`SCRIPT ${sub.toUpperCase()}`);
      default:
        return error(`ERR unknown subcommand '${sub.slice(0, 128)}'. Try SCRIPT HELP.`);
    }
  }

  #load(hash: string, text: string): LuaFunction | ReturnType<typeof error> {
    const known = this.#loaded.get(hash);
    if (known !== undefined) return known;
    try {
      let code = compiled.get(text);
      if (code === undefined) {
        code = compile(text);
        compiled.set(text, code);
      }
      const script = this.#lua.bind(code);
      this.#loaded.set(hash, script);
      return script;
    } catch (thrown) {
      const { message } = thrown as Error;
      const where = message.replace(/^\[(\d+):\d+\]/, 'user_script:$1:');
      return error(`ERR Error compiling script (new function): ${where}`);
    }
  }

  #run(hash: string, script: LuaFunction, { keys, args }: EvalRequest, call: Call): Reply {
    const outer = this.#call;
    this.#call = call;
    try {
      this.#lua.define('KEYS', LuaTable.of(keys));
      this.#lua.define('ARGV', LuaTable.of(args));
      return toReply(this.#lua.run(script)[0]);
    } catch (thrown) {
      if (thrown instanceof LuaError) return this.#failure(thrown.value, hash);
      if (thrown instanceof RangeError)
        return this.#failure(`user_script:${this.#lua.line}: stack overflow`, hash);
      throw thrown;
    } finally {
      this.#call = outer;
    }
  }

  #failure(value: LuaValue, hash: string): Reply {
    const errorText = value instanceof LuaTable ? value.get('err') : undefined;
    const text = typeof errorText === 'string' ? errorText : `ERR ${this.#lua.textOf(value)}`;
    return error(`${text} script: ${hash}, on @user_script:${this.#lua.line}.`);
  }

  /** Creates the `redis` table that scripts use. */
  #redis(): LuaTable {
    const call = (argv: readonly LuaValue[]): LuaValue => {
      if (argv.length === 0)
        return errorTable('ERR Please specify at least one argument for this redis.call() call');
      const command = argv.map((arg) =>
        typeof arg === 'string' || typeof arg === 'number'
          ? this.#lua.toCommandArgument(arg)
          : null,
      );
      if (command.includes(null))
        return errorTable('ERR Lua redis lib command arguments must be strings or integers');
      return toLua(this.#callCommand(command as readonly string[]));
    };
    const table = createLibrary(this.#lua.operators, {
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
            .map((part) => this.#lua.textOf(part))
            .join(' '),
        );
        return [];
      },
      replicate_commands: () => true,
      set_repl: () => [],
      setresp: (callArgs) => {
        if (callArgs.integer(1) !== 2) this.#lua.operators.reject('redis.setresp(3)');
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
    // Lock libraries select the database that they are already in. A switch is not simulated.
    if (command.join(' ').toUpperCase() === `SELECT ${this.#events.getDatabase()}`) return OK;
    const reply = this.#call(...command);
    if (!isError(reply)) return reply;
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
  'SCRIPT',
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

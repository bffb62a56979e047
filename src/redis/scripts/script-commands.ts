import { NOT_INTEGER, notModelled, wrongArity } from '../errors.ts';
import { integerOf, smallIntegerOf } from '../integers.ts';
import { error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';
import { runScript, scripts } from './scripts.ts';
import type { Call } from './scripts.ts';
import { firstBytes } from '../../util/utf8.ts';

/** A server's implementation of EVAL, EVALSHA and SCRIPT. */
export interface ScriptCommands {
  /** `call` executes a command on behalf of the script. */
  evaluate(verb: string, args: readonly string[], call: Call): Reply;
  manage(args: readonly string[]): Reply;
}

export interface Evaluation {
  readonly script: string;
  readonly keys: readonly string[];
  readonly args: readonly string[];
}

export const NO_SCRIPT = error('NOSCRIPT No matching script. Please use EVAL.');
const NO_LUA = notModelled('Lua source on a server that runs only built-in named scripts');

/** Parses the arguments of EVAL and EVALSHA. */
export function evaluation(verb: string, words: readonly string[]): Evaluation | ErrorReply {
  if (words.length < 2) return wrongArity(verb.toLowerCase());
  const count = smallIntegerOf(words[1]!) ?? integerOf(words[1]!);
  if (count === null) return NOT_INTEGER;
  if (count > words.length - 2)
    return error("ERR Number of keys can't be greater than number of args");
  if (count < 0) return error("ERR Number of keys can't be negative");
  const keysEnd = 2 + Number(count);
  return { script: words[0]!, keys: words.slice(2, keysEnd), args: words.slice(keysEnd) };
}

/** Runs built-in scripts that are identified by name instead of Lua source. */
export class NamedScripts implements ScriptCommands {
  readonly #loaded = new Set<string>();

  evaluate(verb: string, words: readonly string[], call: Call): Reply {
    const script = scripts.get(words[0]!);
    if (script === undefined && verb === 'EVALSHA' && words.length > 1) return NO_SCRIPT;
    const asked = evaluation(verb, words);
    if ('error' in asked) return asked;
    if (script === undefined) return NO_LUA;
    if (verb !== 'EVALSHA') this.#loaded.add(asked.script);
    else if (!this.#loaded.has(asked.script)) return NO_SCRIPT;
    return runScript(script, call, asked.keys, asked.args);
  }

  manage(args: readonly string[]): Reply {
    const [sub, name] = args;
    if (sub === undefined) return wrongArity('script');
    const word = sub.toUpperCase();
    if (word !== 'LOAD')
      return ['DEBUG', 'EXISTS', 'FLUSH', 'HELP', 'KILL'].includes(word)
        ? notModelled(`SCRIPT ${word}`)
        : error(`ERR unknown subcommand '${firstBytes(sub, 128)}'. Try SCRIPT HELP.`);
    if (name === undefined || args.length > 2) return wrongArity('script|load');
    if (!scripts.has(name)) return NO_LUA;
    this.#loaded.add(name);
    return name;
  }
}

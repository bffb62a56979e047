import { OUT_OF_MEMORY, wrongArity } from './errors.ts';
import { expiryVerbs } from './commands/expiry.ts';
import type { KeyAccess, Verb } from './key-access.ts';
import { hashVerbs } from './commands/hashes.ts';
import { keyspaceVerbs } from './commands/keyspace.ts';
import { listVerbs } from './commands/lists.ts';
import { sortedSetVerbs } from './commands/sorted-sets.ts';
import { stringVerbs } from './commands/strings.ts';
import { setVerbs } from './commands/sets.ts';
import { sortedSetRangeVerbs } from './commands/sorted-set-ranges.ts';
import { streamGroupVerbs } from './commands/stream-groups.ts';
import { streamReadingVerbs } from './commands/stream-reading.ts';
import { streamVerbs } from './commands/streams.ts';
import { NamedScripts, type ScriptCommands } from './scripts/script-commands.ts';
import type { ErrorReply, Reply } from './reply.ts';
import { unknownCommand } from './commands/unknown-command.ts';
import { byteLength } from '../util/utf8.ts';
import type { StoredValue, Value } from './value.ts';

/** What the append-only file keeps of one change: effects, not commands, with absolute deadlines. */
export type Effect =
  | {
      readonly op: 'set';
      readonly key: string;
      readonly value: Value;
      readonly deadlineMs: number | null;
      /** Which of the server's databases; the first when there is none. */
      readonly database?: number;
    }
  | {
      readonly op: 'del';
      readonly key: string;
      readonly why: Removal;
      readonly database?: number;
    };

/** Why a key went: deleted by a command, its time was over, the memory was full, or another value was stored over it. */
export type Removal = 'deleted' | 'expired' | 'evicted' | 'overwritten';

/** Told of every change, in order: the node persists and replicates them, the monitor counts copies. */
export type OnEffect = (effect: Effect, before: StoredValue | undefined) => void;

/** Sends a message to whoever listens to a channel, and answers how many those are. */
export type Publish = (channel: string, text: string) => number;

/** What a server lets commands do. */
export interface Limits {
  /** The error for whatever writes, while the server cannot keep it; null: it can. */
  readonly refusal: () => ErrorReply | null;
  /** Before each command of a client: false when more is stored than may be, and nothing of it may go. */
  readonly makeRoom: () => boolean;
  /** A command has looked at the key, or stored it. */
  readonly used: (key: string) => void;
}

/** What differs between servers that speak messages, and those that speak bytes. */
export interface StoreParts {
  readonly scripts: ScriptCommands;
  /** In bytes: a text has characters, or a character for each byte. */
  readonly lengthOf: (text: string) => number;
  /** Draws a number in [0, bound). */
  readonly below: (bound: number) => number;
}

const NO_LIMITS: Limits = { refusal: () => null, makeRoom: () => true, used: () => undefined };

/** A map, since a verb comes from a client and may be a word that every object has. */
const verbs: ReadonlyMap<string, Verb> = new Map(
  Object.entries({
    ...keyspaceVerbs,
    ...expiryVerbs,
    ...stringVerbs,
    ...listVerbs,
    ...sortedSetVerbs,
    ...hashVerbs,
    ...setVerbs,
    ...sortedSetRangeVerbs,
    ...streamGroupVerbs,
    ...streamReadingVerbs,
    ...streamVerbs,
  }),
);

const ON_SERVER: ReadonlyMap<string, Verb['arity']> = new Map([
  ['PUBLISH', [2, 2]],
  ['EVAL', [2, Infinity]],
  ['EVALSHA', [2, Infinity]],
  ['SCRIPT', [1, Infinity]],
]);

/** What a store understands, in capitals. */
export const STORE_COMMANDS: readonly string[] = [...verbs.keys(), ...ON_SERVER.keys()];

/**
 * The data set of one Redis server: strings, lists and sorted sets with an optional deadline on the wall clock. A key
 * whose deadline has come is gone for every command (lazy expiry), whether or not the active cycle has removed it. Edge
 * semantics are those of Redis 7.0.15.
 */
export class RedisStore {
  readonly #keys = new Map<string, StoredValue>();
  readonly #onEffect: OnEffect;
  readonly #publish: Publish;
  readonly #limits: Limits;
  readonly #parts: StoreParts;
  /** As the client's command found the memory; what a script has begun it may end. */
  #isFull = false;

  constructor(
    onEffect: OnEffect = () => undefined,
    publish: Publish = () => 0,
    limits: Limits = NO_LIMITS,
    parts: Partial<StoreParts> = {},
  ) {
    this.#onEffect = onEffect;
    this.#publish = publish;
    this.#limits = limits;
    this.#parts = { scripts: new NamedScripts(), lengthOf: byteLength, below: () => 0, ...parts };
  }

  /** Runs one command, words as a client would send them, at this wall clock time in ms. */
  execute(command: readonly string[], nowMs: number): Reply {
    this.#isFull = !this.#limits.makeRoom();
    return this.#run(command, nowMs);
  }

  /** The error for a command that there is not, or that has too few or too many words; null: it may be tried. */
  static complaintOf([verb = '', ...args]: readonly string[]): ErrorReply | null {
    const known = verbs.get(verb.toUpperCase());
    const arity = known?.arity ?? ON_SERVER.get(verb.toUpperCase());
    if (arity === undefined) return unknownCommand(verb, args);
    const [least, greatest] = arity;
    const tooMany = args.length > greatest && least === greatest;
    return args.length < least || tooMany ? wrongArity(verb.toLowerCase()) : null;
  }

  /** One command, a client's or a script's. */
  #run(command: readonly string[], nowMs: number): Reply {
    const verb = command[0] ?? '';
    const args = command.slice(1);
    const known =
      verbs.get(verb) ?? (ON_SERVER.has(verb) ? undefined : verbs.get(verb.toUpperCase()));
    if (known === undefined) return this.#onServer(verb, args, nowMs);
    const least = known.arity[0];
    const greatest = known.arity[1];
    const tooMany = args.length > greatest;
    // Redis knows one number of arguments, or the least: a greatest number is the command's own affair, after the file.
    if (args.length < least || (tooMany && least === greatest))
      return wrongArity(verb.toLowerCase());
    if (known.grows === true && this.#isFull) return OUT_OF_MEMORY;
    const refusal = known.needsFile ? this.#limits.refusal() : null;
    if (refusal !== null) return refusal;
    if (known.needsFile) this.#isFull = false;
    if (tooMany) return wrongArity(verb.toLowerCase());
    return known.run(
      args,
      new CommandKeys(this, this.#parts, nowMs, known.peeks === true ? NO_LIMITS : this.#limits),
    );
  }

  /** The key as every command sees it now; expired keys are removed on the way. */
  live(key: string, nowMs: number): StoredValue | undefined {
    const stored = this.#keys.get(key);
    if (stored === undefined || !isOver(stored, nowMs)) return stored;
    this.remove(key, 'expired');
    return undefined;
  }

  /** What is stored, overdue or not; changes nothing. */
  stored(key: string): StoredValue | undefined {
    return this.#keys.get(key);
  }

  /** One round of the active expiry cycle: removes every key whose deadline has come. */
  expire(nowMs: number): void {
    const overdue: string[] = [];
    this.#keys.forEach((stored, key) => {
      if (isOver(stored, nowMs)) overdue.push(key);
    });
    for (let at = 0; at < overdue.length; at += 1) this.remove(overdue[at]!, 'expired');
  }

  /** Takes over a change from the append-only file or from the primary, without telling anybody. */
  apply(effect: Effect): void {
    if (effect.op === 'del') this.#keys.delete(effect.key);
    else this.#keys.set(effect.key, { value: effect.value, deadlineMs: effect.deadlineMs });
  }

  entries(): readonly (readonly [string, StoredValue])[] {
    return [...this.#keys];
  }

  /** Takes over another server's data set; answers what that changed. */
  replaceBy(entries: readonly (readonly [string, StoredValue])[]): readonly Effect[] {
    const next = new Map(entries);
    const effects: Effect[] = [];
    for (const key of this.#keys.keys())
      if (!next.has(key)) effects.push({ op: 'del', key, why: 'deleted' });
    for (const [key, { value, deadlineMs }] of next) {
      const before = this.#keys.get(key);
      if (before?.value !== value || before.deadlineMs !== deadlineMs)
        effects.push({ op: 'set', key, value, deadlineMs });
    }
    for (const effect of effects) this.apply(effect);
    return effects;
  }

  /** The keys that are not overdue. */
  namesAt(nowMs: number): readonly string[] {
    return [...this.#keys].flatMap(([key, stored]) => (isOver(stored, nowMs) ? [] : [key]));
  }

  /** The commands that need more of the server than its keys. */
  #onServer(verb: string, args: readonly string[], nowMs: number): Reply {
    const name = ON_SERVER.has(verb) ? verb : verb.toUpperCase();
    switch (name) {
      case 'PUBLISH':
        return args.length === 2 ? this.#publish(args[0]!, args[1]!) : wrongArity('publish');
      case 'EVAL':
      case 'EVALSHA':
        return this.#parts.scripts.evaluate(name, args, (...command) => this.#run(command, nowMs));
      case 'SCRIPT':
        return this.#parts.scripts.manage(args);
      default:
        return unknownCommand(verb, args);
    }
  }

  /** The memory is full. */
  evict(key: string): void {
    this.remove(key, 'evicted');
  }

  /** A command stores this. */
  store(key: string, value: Value, deadlineMs: number | null): void {
    const before = this.#keys.get(key);
    this.#keys.set(key, { value, deadlineMs });
    this.#limits.used(key);
    this.#onEffect({ op: 'set', key, value, deadlineMs }, before);
  }

  remove(key: string, why: Removal): void {
    const before = this.#keys.get(key);
    this.#keys.delete(key);
    this.#onEffect({ op: 'del', key, why }, before);
  }
}

/** The data set as one command sees it. */
class CommandKeys implements KeyAccess {
  readonly nowMs: number;
  readonly lengthOf: StoreParts['lengthOf'];
  readonly below: StoreParts['below'];
  readonly #store: RedisStore;
  /** Told of the keys that the command looks at. */
  readonly #limits: Limits;

  constructor(store: RedisStore, { lengthOf, below }: StoreParts, nowMs: number, limits: Limits) {
    this.nowMs = nowMs;
    this.lengthOf = lengthOf;
    this.below = below;
    this.#store = store;
    this.#limits = limits;
  }

  names(): readonly string[] {
    return this.#store.namesAt(this.nowMs);
  }

  get(key: string): Value | undefined {
    return this.live(key)?.value;
  }

  live(key: string): StoredValue | undefined {
    const stored = this.#store.live(key, this.nowMs);
    if (stored !== undefined) this.#limits.used(key);
    return stored;
  }

  put(key: string, value: Value | null): void {
    if (value === null) this.#store.remove(key, 'deleted');
    else this.store(key, value, this.#store.stored(key)?.deadlineMs ?? null);
  }

  store(key: string, value: Value, deadlineMs: number | null): void {
    this.#store.store(key, value, deadlineMs);
  }

  flush(): void {
    for (const [key] of this.#store.entries()) this.#store.remove(key, 'deleted');
  }
}

function isOver({ deadlineMs }: StoredValue, nowMs: number): boolean {
  return deadlineMs !== null && nowMs >= deadlineMs;
}

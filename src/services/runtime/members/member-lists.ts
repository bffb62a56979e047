// Overview: Every export, global and method of Node.js is on one of the lists in this folder.
// A member that is on none, as in a later release, is refused by name when a process uses it.
// `test/services/runtime/members` fails if a list is incomplete or untrue.

/**
 * The members of one object or class, separated by spaces. `#name` is a member of the prototype,
 * and `@name` has a well-known or registered symbol as its key. Constants such as `Z_OK` and members
 * with private symbols are not listed.
 */
export interface Members {
  /** The process has its own version, or the shared one serves the active process during a run. */
  readonly simulated?: string;
  /** The host's own, whose result depends on no time, randomness or I/O. */
  readonly pure?: string;
  /** Maps names to the advice that the user gets. */
  readonly refused?: Readonly<Record<string, string>>;
  /** Exists only with a flag or in some kinds of process. A service never gets the host's. */
  readonly conditional?: string;
}

/** The lists of a module, by the path of each object in it. The module itself is `''`. */
export type MemberLists = Readonly<Record<string, Members>>;

/** Properties that every function or prototype has. */
const UNIVERSAL: readonly PropertyKey[] = ['arguments', 'caller', 'length', 'name', 'prototype'];
const CONSTANT = /^[A-Z][A-Z\d]*(?:_\w+)?$/;

function nameKey(key: PropertyKey): string | null {
  if (typeof key !== 'symbol') return String(key);
  const wellKnown = key.description?.replace(/^Symbol\./, '') ?? '';
  if (Reflect.get(Symbol, wellKnown) === key) return `@${wellKnown}`;
  // Packages also register symbols, and store their state in modules under them.
  return Symbol.keyFor(key)?.startsWith('nodejs.') === true ? `@${key.description}` : null;
}

export interface Member {
  /** As in {@link Members}. */
  readonly name: string;
  readonly key: PropertyKey;
  readonly isOnPrototype: boolean;
}

/** Lists the members of an object, or of a class and its prototype. It calls no getter. */
export function listMembers(object: object): Member[] {
  const list = (owner: object, isOnPrototype: boolean): Member[] =>
    Reflect.ownKeys(owner).flatMap((key) => {
      const name = nameKey(key);
      const isUniversal = !isOnPrototype && (typeof owner === 'function' || key === 'prototype');
      if (name === null || key === 'constructor' || (isUniversal && UNIVERSAL.includes(key)))
        return [];
      const { value = null } = CONSTANT.test(name)
        ? (Reflect.getOwnPropertyDescriptor(owner, key) as { value?: unknown })
        : {};
      if (typeof value === 'number' || typeof value === 'string') return [];
      return { name: isOnPrototype ? `#${name}` : name, key, isOnPrototype };
    });
  const { prototype } = object as { readonly prototype?: object | undefined };
  return [...list(object, false), ...(prototype === undefined ? [] : list(prototype, true))];
}

/** Tools keep their state in globals such as `__coverage__`. Node.js adds no such names. */
export function isPublic({ name }: Member): boolean {
  return /^[a-z]/i.test(name);
}

export function splitNames(names = ''): string[] {
  return names.match(/\S+/g) ?? [];
}

/** Follows a path of the lists, such as `promises.Resolver`, from a module. */
export function findOwner(root: object, path: string): object | undefined {
  let owner: unknown = root;
  for (const step of path === '' ? [] : path.split('.'))
    owner =
      step === '__proto__'
        ? Reflect.getPrototypeOf(Object(owner) as object)
        : Reflect.get(Object(owner), step);
  return Object(owner) === owner ? (owner as object) : undefined;
}

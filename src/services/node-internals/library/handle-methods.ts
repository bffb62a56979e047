import { createMissingFunction } from './missing-parts.ts';

interface HandleUse {
  /** Matches the ids of library files. */
  readonly files: RegExp;
  /**
   * Matches `handle.name`. The first group is the name; the second is set for an unconditional
   * call.
   */
  readonly member: RegExp;
  readonly binding: string;
  readonly classes: readonly string[];
}

const HANDLE_MEMBER = /(?:\b_?handle|\[kHandle\])\??\.(\w+)(\()?/g;
const K_HANDLE_MEMBER = /\[kHandle\]\??\.(\w+)(\()?/g;
const PARSER_MEMBER = /\bparser\??\.(?!onIncoming)(\w+)(\()?/g;

/** The native classes whose methods each library file calls. */
const HANDLE_USES: readonly HandleUse[] = [
  { files: /^net$/, member: HANDLE_MEMBER, binding: 'tcp_wrap', classes: ['TCP'] },
  {
    files: /^(?:_http_|internal\/http\/)/,
    member: PARSER_MEMBER,
    binding: 'http_parser',
    classes: ['HTTPParser'],
  },
  {
    files: /^internal\/dns\/utils$/,
    member: HANDLE_MEMBER,
    binding: 'cares_wrap',
    classes: ['ChannelWrap'],
  },
  {
    files: /^internal\/fs\/promises$/,
    member: K_HANDLE_MEMBER,
    binding: 'fs',
    classes: ['FileHandle'],
  },
  {
    files: /^internal\/fs\/watchers$/,
    member: HANDLE_MEMBER,
    binding: 'fs_event_wrap',
    classes: ['FSEvent'],
  },
  {
    files: /^internal\/http2\/core$/,
    member: HANDLE_MEMBER,
    binding: 'http2',
    classes: ['Http2Session', 'Http2Stream'],
  },
];

/**
 * By library file: the methods that it calls on handles, and whether it first checks that they
 * exist.
 */
const callsByFile = new Map<string, ReadonlyMap<string, boolean>>();

function findHandleCalls(id: string, source: string, member: RegExp): ReadonlyMap<string, boolean> {
  const known = callsByFile.get(id);
  if (known !== undefined) return known;
  const uses = [...source.matchAll(member)];
  const read = new Set(uses.filter(([, , call]) => call === undefined).map(([, name]) => name));
  const called = uses.filter(([, , call]) => call !== undefined).map(([, name]) => name!);
  const calls = new Map(called.map((name) => [name, read.has(name)]));
  callsByFile.set(id, calls);
  return calls;
}

export interface MissingMethod {
  /** The method's name for error messages, such as `internalBinding('tcp_wrap').TCP#setNoDelay`. */
  readonly part: string;
  readonly name: string;
  /** Whether the file checks for the method and works without it. */
  readonly isOptional: boolean;
  readonly prototypes: readonly object[];
}

/**
 * Lists the methods that the library file `id` calls on its handles and that splitbrain's handles
 * lack.
 */
export function findMissingMethods(
  id: string,
  source: string,
  findBinding: (name: string) => object | undefined,
): MissingMethod[] {
  const use = HANDLE_USES.find(({ files }) => files.test(id));
  const binding = use === undefined ? undefined : findBinding(use.binding);
  if (use === undefined || binding === undefined) return [];
  const { classes, member } = use;
  const prototypes = classes.flatMap(
    (name) => (Reflect.get(binding, name) as { prototype: object } | undefined)?.prototype ?? [],
  );
  return [...findHandleCalls(id, source, member)]
    .filter(([name]) => !prototypes.some((one) => hasMethod(one, name)))
    .map(([name, isOptional]) => ({
      part: `internalBinding('${use.binding}').${classes.join('|')}#${name}`,
      name,
      isOptional,
      prototypes,
    }));
}

const stubs = new WeakSet<object>();

/** Checks for a real method without calling getters, which fail on a prototype. */
function hasMethod(prototype: object, name: string): boolean {
  return (
    name in prototype &&
    !stubs.has(Object.getOwnPropertyDescriptor(prototype, name)?.value as object)
  );
}

/**
 * Adds stubs that report a missing method as an unsupported feature. Otherwise the service would
 * get a TypeError.
 */
export function stubMissingMethods(methods: readonly MissingMethod[]): void {
  for (const { part, name, isOptional, prototypes } of methods) {
    if (isOptional) continue;
    const value = createMissingFunction(part);
    stubs.add(value);
    for (const prototype of prototypes)
      Object.defineProperty(prototype, name, { value, configurable: true, writable: true });
  }
}

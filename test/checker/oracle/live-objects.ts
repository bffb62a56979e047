import { canonicalJson } from '../../../src/history/canonical-json.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import type { Dialect, History, Operation } from '../../../src/history/history.ts';
import type { OracleRole, OracleStep } from './brute-force.ts';
import type { Draw } from './random-histories.ts';

interface LiveRequest {
  readonly f: string;
  readonly input: unknown;
}

/**
 * The effect of one request: the next state and the result. `refused` marks a cas whose comparison
 * failed.
 */
interface Reaction {
  readonly state: unknown;
  readonly result?: unknown;
  readonly refused?: boolean;
}

/**
 * A correct reference implementation of a data type. `react` returns undefined if the request must
 * block.
 */
export interface LiveObject {
  readonly name: string;
  readonly model: string;
  readonly initial: unknown;
  readonly dialect?: Partial<Dialect>;
  /** The names of the read-only operations. */
  readonly observers: readonly string[];
  /** Generates a random request. `fresh` returns a new unique number. */
  readonly generate: (draw: Draw, fresh: () => number) => LiveRequest;
  readonly react: (
    state: unknown,
    request: LiveRequest,
    process: number | string,
  ) => Reaction | undefined;
}

const plain: Dialect = { initial: null, nilRead: 'value', casFail: 'compare-failed' };
const equal = (a: unknown, b: unknown): boolean => canonicalJson(a) === canonicalJson(b);
const pick = <T>(draw: Draw, from: readonly T[]): T => from[draw(from.length)]!;

function container(kind: 'queue' | 'stack', values: number, peeks: boolean): LiveObject {
  const [put, take] = kind === 'queue' ? ['enqueue', 'dequeue'] : ['push', 'pop'];
  return {
    name: `${kind}s of ${values === 0 ? 'different' : 'repeated'} values${peeks ? ', with peek' : ''}`,
    model: kind,
    initial: [],
    observers: ['peek'],
    generate(draw, fresh) {
      if (peeks && draw(4) === 0) return { f: 'peek', input: null };
      return draw(2) === 0
        ? { f: put, input: values === 0 ? fresh() : 1 + draw(values) }
        : { f: take, input: null };
    },
    react(state, { f, input }) {
      const held = state as number[];
      if (f === put) return { state: [...held, input] };
      const next = (kind === 'queue' ? held[0] : held.at(-1)) ?? null;
      const rest = kind === 'queue' ? held.slice(1) : held.slice(0, -1);
      return { state: f === 'peek' ? held : rest, result: next };
    },
  };
}

function log(values: number, all: boolean): LiveObject {
  return {
    name: `logs of ${values === 0 ? 'different' : 'repeated'} entries${all ? ', with offsets' : ''}`,
    model: 'log',
    initial: [],
    observers: ['read', 'length'],
    generate(draw, fresh) {
      if (draw(2) === 0)
        return { f: 'append', input: 100 + (values === 0 ? fresh() : draw(values)) };
      const kind = all ? draw(3) : 0;
      if (kind === 1) return { f: 'length', input: null };
      return { f: 'read', input: kind === 0 ? null : draw(4) };
    },
    react(state, { f, input }) {
      const held = state as number[];
      if (f === 'append')
        return {
          state: [...held, input],
          ...(all && held.length % 2 === 0 ? { result: held.length } : {}),
        };
      if (f === 'length') return { state, result: held.length };
      return { state, result: input === null ? held : (held[input as number] ?? null) };
    },
  };
}

function set(removes: boolean): LiveObject {
  return {
    name: removes ? 'sets' : 'sets that only grow',
    model: 'set',
    initial: [],
    observers: ['read', 'contains'],
    generate(draw, fresh) {
      const element = removes || draw(4) === 0 ? 1 + draw(3) : 10 + fresh();
      const kind = draw(removes ? 4 : 2);
      if (kind === 1) return { f: 'read', input: null };
      return { f: ['add', 'read', 'remove', 'contains'][kind]!, input: element };
    },
    react(state, { f, input }) {
      const rest = (state as number[]).filter((other) => other !== input);
      const has = rest.length < (state as number[]).length;
      if (f === 'read') return { state, result: state };
      if (f === 'contains') return { state, result: has };
      return { state: f === 'remove' ? rest : [...rest, input as number].sort((a, b) => a - b) };
    },
  };
}

function text(overwrites: boolean, pieces: readonly string[]): LiveObject {
  return {
    name: `texts${overwrites ? ' that are overwritten' : ''} of ${pieces.length === 0 ? 'different' : 'repeated'} pieces`,
    model: 'kv',
    initial: null,
    observers: ['get'],
    generate(draw, fresh) {
      const piece = pieces.length === 0 ? `${'abcdefghij'[fresh() % 10]!}.` : pick(draw, pieces);
      const kind = draw(overwrites ? 6 : 3);
      // A put may also store a value that is not a string.
      if (kind === 3) return { f: 'put', input: pick(draw, [piece, 7]) };
      if (kind === 5) return { f: 'delete', input: null };
      if (kind === 4) return { f: 'cas', input: [pick(draw, [...pieces, 'a.', 7]), piece] };
      return kind === 0 ? { f: 'get', input: null } : { f: 'append', input: piece };
    },
    react(state, { f, input }) {
      if (f === 'get') return { state, result: state };
      if (f === 'put') return { state: input };
      if (f === 'delete') return { state: null };
      if (f === 'append')
        return { state: `${(state as string | number | null) ?? ''}${input as string}` };
      const [from, to] = input as [string, string];
      return from === state ? { state: to } : { state, refused: true };
    },
  };
}

export const LIVE_OBJECTS: readonly LiveObject[] = [
  container('queue', 0, false),
  container('queue', 2, false),
  container('queue', 0, true),
  container('stack', 0, false),
  container('stack', 2, false),
  container('stack', 0, true),
  log(0, false),
  log(2, false),
  log(0, true),
  log(2, true),
  set(false),
  set(true),
  text(false, []),
  text(false, ['a', 'ab', 'b']),
  text(true, ['a', 'b']),
  ...[false, true].map((signs): LiveObject => ({
    name: signs ? 'counters with decrements and results' : 'counters',
    model: 'counter',
    initial: 0,
    observers: ['read'],
    generate(draw) {
      if (draw(5) < 2) return { f: 'read', input: null };
      if (signs && draw(2) === 0) return { f: 'decrement', input: 10 };
      return draw(2) === 0
        ? { f: 'increment', input: null }
        : { f: 'add', input: pick(draw, [10, 20]) };
    },
    react(state, { f, input }) {
      if (f === 'read') return { state, result: state };
      const by = (input as number | null) ?? 1;
      const after = (state as number) + (f === 'decrement' ? -by : by);
      return { state: after, ...(signs && after % 3 === 0 ? { result: after } : {}) };
    },
  })),
  {
    name: 'cas registers',
    model: 'cas-register',
    initial: null,
    observers: ['read'],
    generate(draw) {
      const kind = draw(3);
      if (kind === 0) return { f: 'read', input: null };
      return kind === 1 ? { f: 'write', input: draw(3) } : { f: 'cas', input: [draw(3), draw(3)] };
    },
    react(state, { f, input }) {
      if (f === 'read') return { state, result: state };
      if (f === 'write') return { state: input };
      const [from, to] = input as [number, number];
      return from === state ? { state: to } : { state, refused: true };
    },
  },
  {
    name: 'registers',
    model: 'register',
    initial: null,
    observers: ['read'],
    generate: (draw, fresh) =>
      draw(2) === 0 ? { f: 'read', input: null } : { f: 'write', input: fresh() },
    react: (state, { f, input }) => (f === 'read' ? { state, result: state } : { state: input }),
  },
  {
    name: 'mutexes',
    model: 'mutex',
    initial: false,
    observers: [],
    generate: (draw) => ({ f: pick(draw, ['acquire', 'release']), input: null }),
    react: (held, { f }) => ((f === 'acquire') === held ? undefined : { state: held !== true }),
  },
  {
    name: 'locks with tokens',
    model: 'lock',
    initial: { holder: null, token: 0 },
    observers: [],
    generate: (draw) => ({ f: pick(draw, ['acquire', 'release']), input: null }),
    react(state, { f }, process) {
      const { holder, token } = state as { holder: unknown; token: number };
      if (f === 'release')
        return holder === process ? { state: { holder: null, token } } : undefined;
      if (holder !== null) return undefined;
      return { state: { holder: process, token: token + 1 }, result: token + 1 };
    },
  },
];

/**
 * Derives the oracle's transition function from the implementation. Any fencing token above the
 * previous ones is accepted.
 */
export function createStep(object: LiveObject): OracleStep {
  return (state, op) => {
    const reaction = object.react(state, op, op.process);
    if (reaction === undefined) return undefined;
    const refused = op.f === 'cas' && op.status === 'fail';
    if ((reaction.refused === true) !== refused) return undefined;
    if (object.model === 'lock' && op.f === 'acquire') {
      const { token } = state as { token: number };
      if (op.status !== 'ok' || typeof op.output !== 'number') return { holder: op.process, token };
      return op.output > token ? { holder: op.process, token: op.output } : undefined;
    }
    // An update need not report a result.
    const hasResult =
      object.observers.includes(op.f) ||
      isTake(op.f) ||
      (typeof op.output === 'number' && op.output !== op.input);
    if (op.status !== 'ok' || !hasResult) return reaction.state;
    return equal(computeResult(object, state, op), op.output) ? reaction.state : undefined;
  };
}

const isTake = (f: string): boolean => f === 'dequeue' || f === 'pop';

function computeResult(object: LiveObject, state: unknown, op: Operation): unknown {
  if (object.model === 'log' && op.f === 'append') return (state as unknown[]).length;
  if (object.model === 'counter' && op.f !== 'read') return object.react(state, op, 0)!.state;
  return object.react(state, op, op.process)!.result;
}

export function createRole(object: LiveObject): OracleRole {
  return (op) => {
    if (op.status === 'fail') return op.f === 'cas' ? 'must' : 'nothing';
    if (op.status === 'ok') return 'must';
    return object.observers.includes(op.f) ? 'nothing' : 'may';
  };
}

export interface CorruptionOptions {
  readonly operations: number;
  readonly clients: number;
  /** One result in this many is replaced with an earlier one. 0 disables this. */
  readonly wrongOneIn: number;
  /** One operation in this many has an unknown outcome. 0 disables this. */
  readonly crashOneIn: number;
  /** One update in this many takes effect but is reported as failed. 0 disables this. */
  readonly deniedOneIn?: number;
}

/**
 * Records a history of a correct object, with a few injected errors. Each request takes effect
 * between its invocation and its completion.
 */
export function liveHistory(draw: Draw, object: LiveObject, want: CorruptionOptions): History {
  const builder = new HistoryBuilder();
  const busy = new Map<number, { request: LiveRequest; reaction: Reaction | undefined }>();
  const names = Array.from({ length: want.clients }, (_, client) => client);
  const results = new Map<string, unknown[]>();
  const happens = (oneIn = 0): boolean => oneIn > 0 && draw(oneIn) === 0;
  let state = object.initial;
  let next = want.clients;
  let number = 0;
  let idle = 0;
  while (builder.length < want.operations || busy.size > 0) {
    const client = draw(want.clients);
    const process = names[client]!;
    const open = busy.get(process);
    if (open === undefined) {
      if (builder.length >= want.operations) continue;
      const request = object.generate(draw, () => ++number);
      busy.set(process, { request, reaction: undefined });
      builder.invoke(process, request.f, undefined, request.input);
      continue;
    }
    const { request } = open;
    if (happens(2 * want.crashOneIn) || idle > 20 * want.clients) {
      busy.delete(process);
      names[client] = next++;
      if (draw(2) === 0) builder.complete(process, 'info');
      idle = 0;
      continue;
    }
    if (open.reaction === undefined) {
      open.reaction = object.react(state, request, process);
      if (open.reaction === undefined) idle++;
      else [state, idle] = [open.reaction.state, 0];
      continue;
    }
    busy.delete(process);
    const denied =
      !object.observers.includes(request.f) && request.f !== 'cas' && happens(want.deniedOneIn);
    if (open.reaction.refused === true || denied) {
      builder.complete(
        process,
        'fail',
        undefined,
        undefined,
        denied ? 'timeout' : 'compare failed',
      );
      continue;
    }
    const before = results.get(request.f) ?? [];
    results.set(request.f, before);
    const { result } = open.reaction;
    const wrong = before.length > 0 && result !== undefined && happens(want.wrongOneIn);
    builder.complete(process, 'ok', wrong ? pick(draw, before) : result);
    if (result !== undefined) before.push(result);
  }
  return builder.build({ dialect: { ...plain, ...object.dialect } });
}

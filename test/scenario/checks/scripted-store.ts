import { defineProtocol } from '../../../src/protocols/index.ts';
import { runScenario, type RunResult } from '../../../src/scenario/index.ts';
import {
  compileDocument,
  readSubject,
  type Subject,
} from '../../../src/search/documents/document.ts';

/** Returns the outcome of a request, or nothing for that of a correct store. Null is no response. */
export type Respond = (request: {
  f: string;
  key: string;
  client: number;
  config: Record<string, unknown>;
  nowUs: number;
  monitor: Monitor;
}) => object | null | undefined;

interface Monitor {
  nowUs(): number;
  /** Reports a violation of this invariant. */
  violate(invariant: string, more?: object): void;
}

export const createViolation = (invariant: string) => ({
  invariant,
  sentence: invariant,
  because: [],
  nodes: [0],
});

/** A store on the first server. A test decides its responses, and adds to its definition. */
function defineStore({ respond = (() => undefined) as Respond, ...groups } = {}) {
  return defineProtocol({
    name: 'store',
    ...groups,
    checks: {
      model: 'kv',
      invariants: ['first', 'second'].map((name) => ({ name, statement: name, source: 'test' })),
      ...groups.checks,
    },
    workload: {
      operations: ['read', 'write', 'ping'],
      createFinalWrite: ({ generate }) => generate(['write']),
      ...groups.workload,
    },
    monitor: {
      create: ({ report, nowUs }): Monitor => ({
        nowUs,
        violate: (invariant, more) => report({ ...createViolation(invariant), ...more }),
      }),
    },
    nodes: {
      createServer: ({ env, monitor, config }) => ({
        values: {},
        onMessage(client, { f, key, value, token }) {
          const scripted = respond({ f, key, client, config, nowUs: env.monotonicUs(), monitor });
          if (scripted === null) return;
          if (f === 'write' && scripted === undefined) this.values[key] = value;
          const outcome = scripted ?? { type: 'ok', value: this.values[key] ?? null };
          env.send(client, { type: 'outcome', token, outcome });
        },
      }),
      createClient: ({ env, complete }) => ({
        perform(request, token) {
          this.token = token;
          env.send(0, { type: 'request', ...request, token });
          env.setTimer('timeout', 20_000);
        },
        onMessage(_from, { token, outcome }) {
          if (token !== this.token) return;
          env.cancelTimer('timeout');
          complete(token, outcome);
        },
        onTimer() {
          complete(this.token, { type: 'info', error: 'timeout' });
        },
      }),
    },
  });
}

export const HEAL_US = 100_000;
export const BOUND_US = 200_000;

const STORE_SCENARIO = {
  name: 'test',
  protocol: 'store',
  topology: { servers: 2, clients: 2 },
  network: { latency: '1ms' },
  duration: '100ms',
  liveness: { within: '200ms', check: 'full' },
  workload: { mix: { read: 1, write: 1 }, keys: 1, think: '10ms' },
  faults: [],
};

/** @param keys They replace those of the scenario. */
export function createStoreSubject(definition = {}, keys = {}): Subject {
  const text = JSON.stringify({ ...STORE_SCENARIO, ...keys });
  return readSubject(text, 'test.yaml', { store: defineStore(definition) });
}

export function runStore(definition = {}, keys = {}, options = {}): RunResult {
  const scenario = compileDocument(createStoreSubject(definition, keys));
  return runScenario(scenario, { seed: '1', ...options });
}

/** Returns the verdict of each property, or the reason why it has none. */
export function listVerdicts({ properties }: Pick<RunResult, 'properties'>) {
  return Object.fromEntries(
    properties.map(({ name, verdict, excused, cutShort, notJudged }) => [
      name,
      excused ? 'excused' : cutShort ? 'cut short' : notJudged === undefined ? verdict : 'skipped',
    ]),
  );
}

/** Turns lines such as `c1 write x 1` into a script, in which each step ends before the next. */
export function toScript(...lines: readonly string[]) {
  const script = lines.map((line, index) => {
    const [client, f, key, value] = line.split(' ');
    return { at: `${1 + 4 * index}ms`, client, do: f, key, ...(value && { value: Number(value) }) };
  });
  return { workload: undefined, script };
}

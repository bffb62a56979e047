import type { ProtocolDefinition, ReportViolation } from '../../../src/protocols/kit/protocol.ts';
import type { NodeEnv, NodeId, NodeProgram } from '../../../src/sim/engine/env.ts';

interface Hello {
  readonly type: 'Hello';
}

class Greeter implements NodeProgram {
  readonly heard: NodeId[] = [];
  readonly #env: NodeEnv;
  readonly #servers: readonly NodeId[];
  readonly #report: ((heard: readonly NodeId[], id: NodeId) => void) | null;

  constructor(
    env: NodeEnv,
    servers: readonly NodeId[],
    report: ((heard: readonly NodeId[], id: NodeId) => void) | null,
  ) {
    this.#env = env;
    this.#servers = servers;
    this.#report = report;
  }

  onStart(): void {
    this.#env.setTimer('greet', 1_000_000);
  }

  onTimer(): void {
    const hello: Hello = { type: 'Hello' };
    for (const to of this.#servers) if (to !== this.#env.id) this.#env.send(to, hello);
  }

  onMessage(from: NodeId): void {
    this.heard.push(from);
    this.#report?.(this.heard, this.#env.id);
  }
}

/** For each bug, the order of greetings that counts as a violation. */
const RULES: Readonly<Record<string, (heard: readonly NodeId[], id: NodeId) => boolean>> = {
  'third-hears-second-first': (heard, id) => id === 2 && heard[0] === 1 && heard.length === 2,
};

/**
 * A toy protocol in which each server greets the others once, when its timer fires. Its states are
 * easy to count independently. With `exposesState`, a server's state is the set of servers that it
 * has heard from.
 */
export function greeters(exposesState: boolean): ProtocolDefinition {
  return {
    name: 'greeters',
    parseConfig: () => ({}),
    createMonitor: (_servers, _config, _nameOf, report: ReportViolation) => report,
    createServer: ({ env, servers, monitor, bug }) => {
      const rule = bug === null ? undefined : RULES[bug];
      const report = monitor as ReportViolation | null;
      return new Greeter(env, servers, (heard, id) => {
        if (rule?.(heard, id) === true)
          report?.({ invariant: bug!, sentence: 'heard', because: [], nodes: [id] });
      });
    },
    createClient: () => {
      throw new Error('greeters have no clients');
    },
    view: { role: () => '', rank: () => 0, describe: () => '' },
    invariants: Object.keys(RULES).map((name) => ({ name, statement: name, source: 'test' })),
    bugs: Object.keys(RULES).map((id) => ({
      id,
      mutation: id,
      source: 'test',
      caughtBy: [id],
      needs: [],
      rarity: 'easy' as const,
    })),
    model: null,
    operations: ['none'],
    messageTypes: ['Hello'],
    marks: [],
    configKeys: {},
    ...(exposesState
      ? {
          states: {
            server: (program) => (program instanceof Greeter ? new Set(program.heard) : null),
            monitor: () => null,
            ignored: [],
          },
        }
      : {}),
  };
}

function sorted(texts: Iterable<string>): string[] {
  return [...texts].sort((a, b) => (a < b ? -1 : 1));
}

interface Model {
  /** Each server's inputs. */
  readonly inputs: readonly (readonly string[])[];
  readonly greeted: readonly boolean[];
  readonly inFlight: readonly {
    readonly from: number;
    readonly to: number;
    readonly text: string;
  }[];
}

/**
 * Counts the states and transitions of the greeters without using the explorer. With
 * `exposesState`, a state is the set of servers heard from. Otherwise it is the list of inputs, in
 * which a message includes its sender's inputs.
 */
export function countGreeters(
  servers: number,
  timeouts: number,
  exposesState: boolean,
): { states: number; transitions: number; ends: number } {
  const nodes = Array.from({ length: servers }, (_, node) => node);
  const serializeState = ({ inputs, greeted, inFlight }: Model): string =>
    JSON.stringify([
      inputs.map((list) => (exposesState ? sorted(new Set(list)) : list)),
      greeted,
      sorted(inFlight.map(({ from, to, text }) => `${from}>${to} ${text}`)),
    ]);
  const next = (model: Model): Model[] => {
    const { inputs, greeted, inFlight } = model;
    const addInput = (to: number, input: string): string[][] =>
      inputs.map((list, node) => (node === to ? [...list, input] : [...list]));
    const arrivals = inFlight.map((message, index) => ({
      inputs: addInput(message.to, exposesState ? String(message.from) : message.text),
      greeted,
      inFlight: inFlight.filter((_, position) => position !== index),
    }));
    const used = greeted.filter(Boolean).length;
    const greetings = nodes
      .filter((node) => !greeted[node] && used < timeouts)
      .map((node) => {
        const after = exposesState ? inputs.map((list) => [...list]) : addInput(node, 'greet');
        const text = exposesState ? 'Hello' : `${node}:${after[node]!.join(',')}`;
        return {
          inputs: after,
          greeted: greeted.map((done, position) => done || position === node),
          inFlight: [
            ...inFlight,
            ...nodes.filter((to) => to !== node).map((to) => ({ from: node, to, text })),
          ],
        };
      });
    return [...arrivals, ...greetings];
  };
  const first: Model = {
    inputs: nodes.map(() => []),
    greeted: nodes.map(() => false),
    inFlight: [],
  };
  const seen = new Set([serializeState(first)]);
  const queue = [first];
  let transitions = 0;
  let ends = 0;
  for (let model = queue.shift(); model !== undefined; model = queue.shift()) {
    const following = next(model);
    if (following.length === 0) ends += 1;
    for (const one of following) {
      transitions += 1;
      const name = serializeState(one);
      if (seen.has(name)) continue;
      seen.add(name);
      queue.push(one);
    }
  }
  return { states: seen.size, transitions, ends };
}

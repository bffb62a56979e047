import { describe, expect, it } from 'vitest';

import type { ProtocolDefinition } from '../../../src/protocols/kit/protocol.ts';
import { parseBounds, type Bounds } from '../../../src/search/explore/bounds.ts';
import {
  explore,
  type ExploreEnd,
  type ExploreOptions,
  type ExploreProgress,
} from '../../../src/search/explore/explore.ts';
import { createSmallWorld } from '../../../src/search/explore/small-world.ts';
import { buildCounterexample } from '../../../src/search/explore/counterexample.ts';
import {
  compileDocument,
  readSubject,
  withDocument,
  type Protocols,
} from '../../../src/search/documents/document.ts';
import { writeScenario } from '../../../src/search/documents/write-scenario.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { matchMessage } from '../../message.ts';
import { countGreeters, greeters } from './greeters.ts';

const ALL: ExploreOptions = {
  order: 'breadth-first',
  stopAtFirst: false,
  maxStates: null,
  prune: true,
};

interface Explored extends ExploreProgress {
  readonly end: ExploreEnd;
  /** For each violation, the properties that an ordinary run of its counterexample violates. */
  readonly replays: readonly (readonly string[])[];
}

function exploreText(
  lines: readonly string[],
  bounds: string | Bounds,
  options: Partial<ExploreOptions> = {},
  protocols: Protocols = PROTOCOLS,
): Explored {
  const text = ['name: small', 'title: small', 'duration: 1s', ...lines].join('\n');
  const subject = readSubject(text, 'small.yaml', protocols);
  const parsed = typeof bounds === 'string' ? parseBounds(bounds) : bounds;
  const world = createSmallWorld(subject, parsed, { servers: null, clients: 1, seed: '1' });
  const search = explore(world.exploration, { ...ALL, ...options });
  let reached: ExploreProgress | null = null;
  for (;;) {
    const step = search.next();
    if (step.done !== true) {
      reached = step.value;
      continue;
    }
    const replays = reached!.violations.map(({ path }) => {
      const counterexample = writeScenario(
        buildCounterexample(world.subject.document, world.exploration, path),
      );
      const replay = compileDocument(
        withDocument(
          world.subject,
          readSubject(counterexample, 'counterexample.yaml', protocols).document,
        ),
      );
      return runScenario(replay, { seed: replay.defaultSeed })
        .properties.filter(({ verdict }) => verdict === 'violated')
        .map(({ name }) => name);
    });
    return { ...reached!, end: step.value, replays };
  }
}

const greeting = (
  servers: number,
  bounds: string,
  {
    exposesState = true,
    bug = '',
    ...options
  }: Partial<ExploreOptions> & {
    exposesState?: boolean;
    bug?: string;
  } = {},
): Explored =>
  exploreText(
    [
      'protocol: greeters',
      `topology: { servers: ${servers} }`,
      ...(bug === '' ? [] : [`bug: ${bug}`]),
    ],
    `requests=0,${bounds}`,
    options,
    { greeters: greeters(exposesState) },
  );

const RAFT = [
  'protocol: raft',
  'topology: { servers: 3, clients: 1 }',
  'config: { sessions: false }',
  'script: [{ at: 1ms, client: c1, do: write, key: x, value: 1 }]',
];

describe('state and transition counts', () => {
  it.each([
    [2, 1, true],
    [2, 2, true],
    [3, 1, true],
    [3, 2, true],
    [3, 3, true],
    [2, 2, false],
    [3, 1, false],
    [3, 2, false],
  ])(
    'match an independent model for %i greeters, %i timeouts, exposed state: %s',
    (servers, timeouts, exposesState) => {
      const { states, transitions, ends, end } = greeting(servers, `timeouts=${timeouts}`, {
        exposesState,
      });
      expect({ states, transitions, ends }).toEqual(countGreeters(servers, timeouts, exposesState));
      expect(end).toBe('covered');
    },
  );

  it('match a manual count for two greeters and one timeout', () => {
    // There is the initial state, and for each server one with its greeting in flight and one with
    // it delivered.
    expect(greeting(2, 'timeouts=1')).toMatchObject({
      states: 5,
      transitions: 4,
      depth: 2,
      ends: 2,
    });
  });

  it('are the same in depth-first order', () => {
    const { states, transitions } = greeting(3, 'timeouts=2');
    expect(greeting(3, 'timeouts=2', { order: 'depth-first' })).toMatchObject({
      states,
      transitions,
    });
  });

  it('shrink by almost the number of server permutations with symmetry', () => {
    const plain = greeting(3, 'timeouts=2', { exposesState: false }).states;
    const symmetric = greeting(3, 'timeouts=2,symmetry=1', { exposesState: false });
    expect(symmetric.end).toBe('covered');
    expect(symmetric.states).toBeLessThan(plain / 4);
    expect(symmetric.states).toBeGreaterThanOrEqual(plain / 6);
  });
});

describe('bounds', () => {
  it('on depth, messages and states are reported separately from terminal states', () => {
    expect(greeting(3, 'timeouts=3,depth=3')).toMatchObject({ end: 'covered', depth: 3, ends: 0 });
    expect(greeting(3, 'timeouts=3,depth=3').cutByDepth).toBeGreaterThan(0);
    expect(greeting(3, 'timeouts=3,messages=3').cutByMessages).toBeGreaterThan(0);
    expect(greeting(3, 'timeouts=3', { maxStates: 20 })).toMatchObject({ end: 'states' });
  });

  it('on depth leave a depth-first search of exposed states unfinished', () => {
    const order = 'depth-first';
    expect(greeting(3, 'timeouts=3,depth=3', { order }).end).toBe('depth');
    expect(greeting(3, 'timeouts=3,depth=3', { order, exposesState: false }).end).toBe('covered');
  });

  it('on drops and duplicates add exactly the expected states', () => {
    // Each server's greeting adds a state in which it was dropped.
    expect(greeting(2, 'timeouts=1,drops=1').states).toBe(5 + 2);
    // Each greeting adds two states: delivered but still in flight, and delivered twice.
    expect(greeting(2, 'timeouts=1,duplicates=1').states).toBe(5 + 4);
  });

  it.each([
    ['timeout=1', matchMessage('"timeout"')],
    ['timeouts=many', matchMessage(0, 1000)],
    ['syncs=2', matchMessage(0, 1)],
  ])('are rejected if invalid: %s', (text, message) => {
    expect(() => parseBounds(text)).toThrow(message);
  });
});

describe('state deduplication', () => {
  it('misses no violation', () => {
    const bug = 'third-hears-second-first';
    const bounds = 'timeouts=2,duplicates=1';
    const found = ({ violations }: Explored): unknown[] =>
      violations.map(({ property, path }) => [property, path.length]);
    const everything = greeting(3, bounds, { bug, prune: false, exposesState: false });
    const pruned = greeting(3, bounds, { bug, exposesState: false });
    expect(found(everything)).toHaveLength(1);
    expect(found(pruned)).toEqual(found(everything));
    expect(pruned.transitions).toBeLessThan(everything.transitions / 4);
  });

  it('keeps the order of the messages on a FIFO link', () => {
    const base = greeters(true);
    const racers: ProtocolDefinition = {
      ...base,
      states: { ...base.states!, server: () => 0 },
      createServer: ({ env }) => ({
        onStart() {
          if (env.id === 0) for (const timer of ['a', 'b']) env.setTimer(timer, 1_000_000);
        },
        onTimer: (timer: string) => env.send(1, { type: 'Hello', timer }),
        onMessage() {},
      }),
    };
    const count = (fifo: boolean): number =>
      exploreText(
        ['protocol: greeters', 'topology: { servers: 2 }', `network: { fifo: ${fifo} }`],
        'requests=0,timeouts=2',
        {},
        { greeters: racers },
      ).states;
    // The two timers lead to [a, b] and to [b, a].
    expect(count(true)).toBe(count(false) + 1);
  });
});

describe('real protocols', () => {
  it('Raft has no violation within small bounds', () => {
    expect(exploreText(RAFT, 'requests=0,timeouts=1,crashes=1,messages=3')).toMatchObject({
      end: 'covered',
      violations: [],
      frontier: 0,
    });
  });

  it.each([
    ['double-vote', 'one-vote-a-term', 'requests=0,timeouts=2'],
    ['half-is-enough', 'election-quorum', 'requests=0,timeouts=1'],
    ['vote-before-sync', 'promise-after-durable', 'requests=0,timeouts=1,syncs=1'],
    ['term-not-saved-on-campaign', 'promise-after-durable', 'requests=0,timeouts=1'],
    ['repeated-vote-counted', 'election-quorum', 'requests=0,timeouts=1,duplicates=1,messages=6'],
  ])('Raft with %s violates %s, and an ordinary run reproduces it', (bug, property, bounds) => {
    const topology = bug.includes('repeated')
      ? RAFT.map((line) => line.replace('servers: 3', 'servers: 5'))
      : RAFT;
    const explored = exploreText([...topology, `bug: ${bug}`], bounds, { stopAtFirst: true });
    expect(explored.end).toBe('violated');
    expect(explored.violations[0]!.property).toBe(property);
    expect(explored.replays[0]).toContain(property);
  });

  it('two-phase commit has no violation within small bounds', () => {
    const commit = [
      'protocol: commit',
      'topology: { servers: 2, clients: 1 }',
      'workload: { mix: { transfer: 1 }, keys: 2 }',
    ];
    const explored = exploreText(commit, 'requests=1,timeouts=1,depth=24');
    expect(explored).toMatchObject({ end: 'covered', violations: [] });
    expect(explored.ends).toBeGreaterThan(0);
  });
});

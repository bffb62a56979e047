import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { shippedProtocols } from '../../protocols/shipped.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';
import { createScenarioJsonSchema } from '../../../src/services/spec/json-schema.ts';
import { compileDocument, readSubject } from '../../../src/search/documents/document.ts';
import { findProblems, scenarioText, unmark } from '../../scenario/spec/marked-file.ts';

const FOLDER = join(import.meta.dirname, 'first-files');
const read = (file: string): string => readFileSync(join(FOLDER, file), 'utf8');
const compile = (text: string): Scenario => compileScenario(text, 'dir/My File.yml', PROTOCOLS);

/** These files have one word with several meanings. The error must name the choices. */
const AMBIGUOUS: Readonly<Record<string, string>> = {
  'etcd-lease.yaml': '`until`',
  'cache-stampede.yaml': 'slow-disk or pause',
  'redlock-fenced.yaml': 'quorum-max-writeback',
};

describe('a file that a newcomer wrote', () => {
  it.each(readdirSync(FOLDER).filter((file) => !(file in AMBIGUOUS)))('%s runs', (file) => {
    const { properties, faults } = runScenario(compileDocument(readSubject(read(file), file)), {
      seed: '1',
    });
    // The paused holder violates a second property, which the file does not declare.
    expect(getOutcome(properties)).toBe(file === 'redlock-pause.yaml' ? 'failed' : 'passed');
    expect(faults.some(({ effect }) => effect > 0)).toBe(true);
  });

  it.each(Object.entries(AMBIGUOUS))('%s gets one precise error', (file, fix) => {
    expect(findProblems(read(file)).texts).toEqual([expect.stringContaining(fix)]);
  });

  it('is accepted by the schema for editors', () => {
    const { else: branch } = createScenarioJsonSchema() as { else: object };
    const validator = z.fromJSONSchema({ ...branch, allOf: undefined } as never);
    for (const file of ['raft-leader-crash', 'zk-holder-cut-off', 'two-phase', 'paxos-script'])
      expect(validator.safeParse(parse(read(`${file}.yaml`))).error).toBeUndefined();
  });
});

describe('an entry that ends earlier faults', () => {
  const write = (...faults: string[]) =>
    `protocol: raft\nfaults:\n${faults.map((fault) => `  - { ${fault} }\n`).join('')}`;
  const OPEN = [
    'at: 1s, kind: crash, target: n1',
    'at: 1s, kind: crash, target: n2',
    'at: 1s, kind: isolate, target: n3',
  ];

  it('ends only the faults of its kind and target', () => {
    const text = write(...OPEN, 'at: 2s, kind: restart, target: n2', 'at: 3s, kind: heal');
    expect(compile(text).faults.map(({ end }) => end)).toEqual([
      null,
      { until: { atUs: 2_000_000 } },
      { until: { atUs: 3_000_000 } },
    ]);
  });

  it('is an error if it ends nothing, and later errors keep their lines', () => {
    const text = write(
      ...OPEN,
      'at: 2s, kind: heal',
      'at: 3s, kind: heal',
      'at: 4s, kind: kill, target: n9',
    );
    expect(() => compile(text)).toThrow(/:7:\d+: faults\[4\].kind[^]*:8:\d+: faults\[5\].target/);
  });

  it('is an error if it comes before the start of the fault', () => {
    expect(() => compile(write(OPEN[2]!, 'at: 500ms, kind: heal'))).toThrow('until');
  });
});

describe('defaults', () => {
  it.each(shippedProtocols().map(({ name }) => name))(
    'complete a file that only names %s',
    (protocol) => {
      expect(compile(`protocol: ${protocol}`)).toMatchObject({
        name: 'my-file',
        title: 'my-file',
        clients: ['c1', 'c2', 'c3'],
        workload: { operations: Infinity },
      });
    },
  );

  it('let the last fault end and a lease expire', () => {
    const text =
      'protocol: etcd\nconfig: { ttl: 20s }\nfaults: [{ at: 8s, for: 2s, kind: kill, target: n1 }]';
    expect(compile(text).durationUs).toBe(35_000_000);
  });

  it('add the resource only to a number of lock servers that would be an error', () => {
    const listServers = (lines: string): readonly string[] =>
      compile(`protocol: zk\n${lines}`).servers;
    expect(listServers('nodes: 3')).toEqual(['n1', 'n2', 'n3', 'store']);
    expect(listServers('nodes: 4')).toHaveLength(4);
    expect(listServers('nodes: 3\nconfig: { weakEnsemble: true }')).toHaveLength(3);
  });
});

describe('a synonym', () => {
  it.each([
    ['duration: 1m30s', 'duration: 90s'],
    ['seed: 42', 'seed: "42"'],
    ['Network: { drop: 0.05, delay: 5 MS }', 'network: { loss: 5%, latency: 5ms }'],
    ['workload: { get: 75%, put: 25% }', 'workload: { mix: { read: 75, write: 25 } }'],
    [
      'config: { pre-vote: true, reads: read-index }',
      'config: { preVote: true, reads: readIndex }',
    ],
    ['expect: [linearizability]', 'properties: { linearizable: holds }'],
    [
      'faults: [{ type: Crash, node: primary, on: elected, duration: 1s }]',
      'faults: [{ kind: kill, target: leader, when: { mark: leader }, for: 1s }]',
    ],
    ['faults: [{ kind: partition, target: n1 }]', 'faults: [{ kind: isolate, target: n1 }]'],
  ])('%s means %s', (written, standard) => {
    expect(compile(scenarioText(written))).toEqual(compile(scenarioText(standard)));
  });

  it('never replaces a valid word', () => {
    const text =
      'protocol: raft\nnodes: [primary, b, c]\nfaults: [{ kind: kill, target: primary }]';
    expect(compile(text).faults[0]!.action).toMatchObject({ target: { names: ['primary'] } });
  });

  it('next to its standard word is an error', () => {
    expect(findProblems(scenarioText('network: { loss: 1%, drop: 2% }')).texts).toEqual([
      expect.stringContaining('"loss"'),
    ]);
  });

  it('of a mapping is a list of its keys', () => {
    const compileCalls = (asks: string): unknown =>
      compile(`protocol: tiers\nnodes: [a, db]\nconfig: { tiers: { a: { asks: ${asks} } } }`)
        .config;
    expect(compileCalls('[db]')).toEqual(compileCalls('{ db: {} }'));
  });
});

it.each([
  [
    'every layer',
    'protocol: @@redlok',
    'config: { @@tll: 1s, @@hold: 5 }',
    'network: { @@los: 1% }',
    'workload: { mix: { @@incremnt: 1 } }',
    'faults:',
    '  - { duration: @@1, kind: crash, node: @@n9 }',
    '  - { kind: @@explode, target: @@holdr }',
    '  - { @@whn: { mark: acquired }, after: 1s, kind: pause, target: holder }',
    'properties: { linearizable: @@maybe, @@no-lost-updat: holds }',
  ],
  [
    'an unknown protocol',
    'protocol: @@lock',
    'duration: 1s',
    'config: { ttl: 1s }',
    'faults: [{ @@at: 2s, kind: pause, target: holder }]',
  ],
  [
    'an invalid topology and duration',
    'protocol: raft',
    'nodes: @@five',
    'duration: @@5',
    'faults: [{ at: 9s, kind: ring }, { kind: kill, target: n5, when: { mark: @@leeder } }]',
  ],
  [
    'a key that another key requires',
    'protocol: redlock',
    'config: { @@extnd: auto, maxExtensions: 3 }',
  ],
])('reports all errors of %s at once, and none that follow from them', (_, ...lines) => {
  const { text, places } = unmark(lines.join('\n'));
  expect(findProblems(text).places).toEqual(places);
});

it.each([
  ['```yaml\nprotocol: raft\n```', '```'],
  ['protocol: raft\nduration:\u00a01s\nseed: 1', 'U+00A0'],
  ['protocol: raft\nscript:\n  - {\n\tid: a }', 'tab'],
])('names what breaks the copied text %j', (text, cause) => {
  expect(findProblems(text).texts.join()).toContain(cause);
});

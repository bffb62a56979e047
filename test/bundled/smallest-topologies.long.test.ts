import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { evaluate } from '../../src/api/index.ts';
import { ConfigError } from '../../src/protocols/kit/protocol.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { compileDocument, readSubject, withDocument } from '../../src/search/documents/document.ts';
import { swarmDocument } from '../../src/search/strategies/swarm.ts';
import { shippedProtocols } from '../protocols/shipped.ts';
import { FIRST_SEED, HAS_GATE_SEEDS, listSeeds } from '../support/seeds.ts';

const SCENARIOS = new URL('../../scenarios/', import.meta.url);
const read = (file) => readSubject(readFileSync(new URL(file, SCENARIOS), 'utf8'), file);
const subjects = [
  ...readdirSync(new URL('defaults/', SCENARIOS)).map((file) => `defaults/${file}`),
  'multi-paxos/multi-paxos-default-faults.yaml',
  'load/tiers-nemesis.yaml',
].map(read);

/** Configurations that change the servers' roles, and that no swarm variant has. */
const OTHER_CONFIGS = {
  raft: [{ learners: 2, followerReads: true }],
  'paxos-commit': [{ faults: 0 }],
  replication: [{ writes: 'quorum' }, { writes: 'regions' }, { writes: 'chain' }],
};

function isAccepted(protocol, config, servers) {
  try {
    protocol.parseConfig(config, servers);
    return true;
  } catch (error) {
    if (error instanceof ConfigError) return false;
    throw error;
  }
}

/** The smallest accepted size, and the next one if it is accepted too. */
function listSmallestSizes(protocol, config) {
  const accepted = [1, 2, 3, 4, 5, 6].filter((servers) => isAccepted(protocol, config, servers));
  return accepted.filter((servers) => servers <= accepted[0] + 1);
}

/** With a new seed, faults can make every operation of a run fail. */
function expectToPass(scenario, label) {
  const result = runScenario(scenario, { seed: String(FIRST_SEED) });
  const properties = result.properties.filter(({ name }) => HAS_GATE_SEEDS || name !== 'coverage');
  expect(evaluate({ ...result, properties }).outcome, label).toBe('passed');
}

it('has a scenario for every built-in protocol', () => {
  expect(new Set(subjects.map(({ document }) => document.protocol))).toEqual(
    new Set(shippedProtocols().map(({ name }) => name)),
  );
});

describe.each(subjects)('$document.protocol', (subject) => {
  const { document } = subject;
  const protocol = PROTOCOLS[document.protocol];
  const variants = [
    {},
    ...(protocol.campaign?.variants.flat().filter((one) => Object.keys(one).length > 0) ?? []),
    ...(OTHER_CONFIGS[protocol.name] ?? []),
  ];

  it.each(variants)('passes in its smallest topologies with %j', (variant) => {
    const config = { ...document.config, ...variant };
    const { servers: written } = document.topology;
    const sizes = typeof written === 'number' ? listSmallestSizes(protocol, config) : [written];
    expect(sizes).not.toEqual([]);
    for (const servers of sizes)
      for (const [clients, disk] of [
        [1, {}],
        [3, { sync: '20ms' }],
      ]) {
        const changed = { ...document, config, disk, topology: { servers, clients } };
        const scenario = compileDocument(withDocument(subject, changed));
        expectToPass(scenario, `${servers} servers, ${clients} clients`);
      }
  });

  it('accepts every topology that swarm testing draws', () => {
    for (const seed of listSeeds(20).map(String))
      expect(() =>
        compileDocument(withDocument(subject, swarmDocument(subject, seed))),
      ).not.toThrow();
  });
});

it('draws a single voter, with a learner and with a slow disk, in swarm testing', () => {
  const raft = read('raft/default-faults.yaml');
  const drawn = Array.from({ length: 300 }, (_, index) => {
    const { topology, config, disk } = swarmDocument(raft, String(index + 1));
    return `${topology.servers} servers, ${config.learners ?? 0} learners, ${disk.sync}`;
  });
  expect(drawn).toContain('1 servers, 0 learners, 20ms');
  expect(drawn).toContain('2 servers, 1 learners, 20ms');
});

import { describe, expect, it } from 'vitest';

import { compileDocument, withDocument } from '../../../src/search/documents/document.ts';
import { selectHints } from '../../../src/search/documents/suite.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { PROTOCOL_KINDS } from '../../../src/search/strategies/swarm-faults.ts';
import { findMissingTopology } from '../../../src/sim/index.ts';
import { readSuite } from '../../support/suite-runs.ts';

const generate = (suite, count) =>
  Array.from({ length: count }, (_, seed) => applySwarm(suite, String(seed), false));
const countValues = (documents, key) =>
  new Set(
    documents.map((one) =>
      JSON.stringify(key.split('.').reduce((value, name) => value?.[name], one)),
    ),
  ).size;

describe.each(['raft', 'redlock', 'zookeeper', '2pc', 'tcc', 'sequential', 'causal', 'leaderless'])(
  'the suite %s',
  (name) => {
    const suite = readSuite(name);
    const protocol = suite.protocols[suite.document.protocol];
    const documents = generate(suite, 600);

    it('varies every setting and draws every kind of fault, or states why not', () => {
      const isIndependent = protocol.hasIndependentServers?.(protocol.parseConfig({}, 4));
      const missing = [
        ...Object.keys(protocol.configKeys).filter(
          (key) => countValues(documents, `config.${key}`) === 1,
        ),
        ...PROTOCOL_KINDS.filter(
          (kind) =>
            findMissingTopology(kind, { servers: 5, linked: 5, isIndependent }) === null &&
            documents.every(({ nemesis }) => nemesis?.weights[kind] === undefined),
        ),
      ];
      expect(missing.sort()).toEqual(
        Object.keys(selectHints(suite.document, protocol).unvaried).sort(),
      );
    });

    it('varies the nodes, links, disks, load and length', () => {
      const keys = `topology.servers network.latency network.loss network.duplicate network.reorder disk.sync
      disk.unsynced disk.torn ties workload.mix workload.keys workload.think duration nemesis.aimed`;
      expect(keys.split(/\s+/).filter((key) => countValues(documents, key) === 1)).toEqual([]);
      expect(documents.some(({ topology }) => topology.clients > 10)).toBe(true);
    });
  },
);

it.each([
  ['network.loss', 'network: { loss: 3% }', 'network.latency'],
  ['disk', 'disk: { sync: 7ms }', 'network.latency'],
  ['topology.servers', '', 'topology.clients'],
  ['workload.keys', '', 'workload.think'],
  ['config.snapshotEvery', 'config: { snapshotEvery: 5 }', 'config.snapshotChunk'],
  ['liveness', 'liveness: { heal: quorum-core }', 'config.reads'],
  ['nemesis', '', 'topology.servers'],
])('a suite that pins %s keeps it, and varies the rest', (key, line, other) => {
  const suite = readSuite('raft', `${line}\npinned: [${key}]\n`);
  const documents = generate(suite, 20);
  for (const document of documents) compileDocument(withDocument(suite, document));
  expect(countValues([suite.document, ...documents], key)).toBe(1);
  expect(countValues(documents, other)).toBeGreaterThan(1);
});

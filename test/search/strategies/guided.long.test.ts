import { expect, it } from 'vitest';

import {
  compileDocument,
  readSubject,
  withDocument,
} from '../../../src/search/documents/document.ts';
import { GuidedSearch } from '../../../src/search/strategies/guided.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';

const small = readSubject(
  'name: ringed\ntitle: ringed\nprotocol: raft\ntopology: { servers: 3, clients: 1 }\nduration: 1s\nscript: []\nfaults: default\n',
  'ringed.yaml',
);
const large = withDocument(small, {
  ...small.document,
  topology: { servers: 5, clients: 1 },
  faults: [{ id: 'ring', at: '100ms', kind: 'ring', for: '200ms' }],
});

it('copies faults only between runs with the same topology', () => {
  let count = 0;
  const generate = () => ((count += 1) % 2 === 0 ? small : large).document;
  const search = new GuidedSearch(small, 'mixed', generate);
  let withRing = 0;
  for (let run = 0; run < 300; run += 1) {
    const candidate = search.next();
    const scenario = compileDocument(withDocument(small, candidate.document));
    if (candidate.document.faults?.some(({ kind }) => kind === 'ring') === true) withRing += 1;
    if (run > 6) continue;
    const result = runScenario(scenario, { seed: candidate.seed });
    search.recordCoverage(candidate, result, { seen: new Set([run]), nearMisses: new Set() });
  }
  expect(withRing).toBeGreaterThan(20);
});

import { parse } from 'yaml';
import { expect, it } from 'vitest';

import { serializeRun } from '../../../src/report/export/run-json.ts';
import { prepareChange, runScenario } from '../../../src/scenario/index.ts';
import { compileDocument, readSubject, writeScenario } from '../../../src/search/index.ts';

const read = (text: string) => readSubject(text, 'a.yaml');
const UNTITLED = 'name: a\nprotocol: raft\ntopology: { servers: 3, clients: 2 }\nduration: 300ms\n';
const KILL = '{ id: f1, at: 100ms, kind: kill, target: n1 }';

it('a title does not change the workload', () => {
  const { document } = read(`${UNTITLED}title: a`);
  expect(document).toEqual(read(UNTITLED).document);
  expect(document.workload).toBeDefined();
});

it('a written scenario without operations keeps its clients idle', () => {
  const text = writeScenario({ ...read(UNTITLED).document, workload: undefined });
  expect(read(text).document).not.toHaveProperty('workload');
});

it.each([
  'nemesis: default',
  'nemesis: { weights: { drop: 1 } }',
  `nemesis: { profile: crashes }\nfaults: [${KILL}]`,
])('%s is written under `faults`', (lines) => {
  const { document } = read(UNTITLED + lines);
  const text = writeScenario(document);
  expect(parse(text)).not.toHaveProperty('nemesis');
  expect(read(text).document).toEqual(document);
});

it('a change finds a scheduled fault beside a profile', () => {
  const document = parse(`faults: { profile: default, scheduled: [${KILL}] }`);
  expect(prepareChange(document, ['faults', 'f1', 'at'], '1s').join('.')).toBe(
    'faults.scheduled.f1.at',
  );
});

it('JSON names properties as the text does, and a skipped one does not hold', () => {
  const result = runScenario(compileDocument(read(`${UNTITLED}faults: [${KILL}]`)), { seed: '1' });
  const { properties } = serializeRun(result, '') as { properties: object[] };
  expect(properties).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ name: 'faults-took-effect', verdict: 'holds' }),
      expect.objectContaining({ name: 'terms-settle', verdict: 'not judged', judged: false }),
    ]),
  );
});

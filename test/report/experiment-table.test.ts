import { expect, it } from 'vitest';

import { because, fact, renderViolation } from '../../src/checker/index.ts';
import { drawEvidence } from '../../src/report/text/experiment-table.ts';
import { createProperty } from '../../src/scenario/checks/check-result.ts';
import { DIFFERENCE, type ExperimentEvidence } from '../../src/scenario/run/evidence.ts';

const SELECT = {
  from: 'api',
  to: 'db',
  text: 'select stock',
  site: 'src/shop.js:7',
  expectsResponse: true,
  response: '1 row',
  isDisturbed: true,
};

function draw(steps: ExperimentEvidence['steps']) {
  const values = [
    { run: 'this run', value: '201, 201' },
    { run: 'first, then second', value: '201, 409' },
  ];
  return drawEvidence(
    createProperty('requests-linearizable', {
      verdict: 'violated',
      ...renderViolation({ ...fact`Both succeeded.`, kind: 'race' }, [
        because(DIFFERENCE, fact`The statuses differ.`),
        because('fix', fact`Lock the row.`),
      ]),
      evidence: { experiment: { steps, differences: [{ subject: 'status', values }] } },
    }),
  );
}

it('draws a race in two columns, in place of the sentences on its differences', () => {
  const { because: lines, reasons } = draw({
    kind: 'race',
    steps: [
      { request: 0, kind: 'request', label: 'first', node: 'api', text: 'POST /orders' },
      { request: 0, kind: 'call', call: SELECT },
      { request: 1, kind: 'response', text: '201' },
      { request: 0, kind: 'resumption' },
      { request: 0, kind: 'response', text: null },
    ],
  });
  expect(lines.join('\n')).toMatchSnapshot();
  expect([...new Set(reasons!.map(({ kind }) => kind))]).toEqual(['table row', 'fix']);
});

it('draws an interrupted write, and leaves out the evidence, whose secrets are not masked', () => {
  const missing = [{ ...SELECT, text: 'update stock', isDisturbed: false }];
  const property = draw({ kind: 'write', request: 'POST /orders', calls: [SELECT], missing });
  expect(property.because.join('\n')).toMatchSnapshot();
  expect(property).not.toHaveProperty('evidence');
});

it('wraps a long statement, and marks the place where it is cut off', () => {
  const drawText = (text: string): string =>
    draw({
      kind: 'race',
      steps: [{ request: 0, kind: 'call', call: { ...SELECT, text } }],
    }).because.join('\n');
  expect(drawText("update members set role = 'member' where id = 17")).toMatch(/^ +17 +\|$/m);
  expect(drawText(`select ${'name, '.repeat(40)}`)).toMatch(/\.\.\. \|$/m);
});

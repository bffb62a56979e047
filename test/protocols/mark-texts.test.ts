import { factText } from '../../src/util/index.ts';
import { expect, it } from 'vitest';

import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runText } from './run-text.ts';
import { formatMark } from '../../src/scenario/monitors/key-events.ts';

it.each(Object.keys(PROTOCOLS))('%s has a text for each of its marks', (name) => {
  const { marks, onDemandMarks = [], markTexts = {} } = PROTOCOLS[name]!;
  expect([...marks, ...onDemandMarks].filter((mark) => !(mark in markTexts))).toEqual([]);
});

it('describes required events, and those that must not occur', () => {
  const { required } = runText(`
protocol: commit
script: [{ at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }]
require:
  events:
    - { mark: resolved, node: n2 }
    - { mark: alert, times: 0 }
    - { mark: decided, node: n1, where: { outcome: abort }, times: 0 }
    - { message: Inquiry, from: n2, to: n1, times: 0 }
    - { message: Inquiry, from: n2, on: delivered, times: 0 }
`).world;
  expect([...required.moments.map(({ text }) => text), ...required.absentEvents]).toMatchSnapshot();
});

it('mentions a fencing token only if there is one', () => {
  const [fenced, unfenced] = [34, null].map((token) =>
    factText(formatMark('c1', 'writing', { key: 'x', token }, {}, PROTOCOLS.redlock!.markTexts!)),
  );
  expect(fenced).toMatch(/token 34$/);
  expect(unfenced).toMatch(/lock x$/);
});

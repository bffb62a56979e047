import { expect, it } from 'vitest';

import { runText, violatedOf } from '../../run-text.ts';

const SCENARIO = `
protocol: notification
topology: { servers: [a, notifier, b], clients: 2 }
config: { balance: 5 }
network: { latency: 1ms }
duration: 3s
script:
  - { id: s1, at: 100ms, client: c1, do: transfer, key: merchant, value: { to: x, amount: 8 } }
  - { id: s2, at: 300ms, client: c2, do: order, key: x, value: { price: 5 } }
  - { id: s3, at: 2s, client: c2, do: audit, key: x, value: [x, merchant] }
faults:
  - { id: copy, at: 0s, kind: late, from: c1, duplicate: 100%, delay: 1s, for: 200ms }
  - { id: restart, at: 500ms, kind: power-loss, target: a, for: 10ms }
require: { outcomes: { s1: fail, s2: ok, s3: ok } }
`;

it('rejects a late copy of a rejected transfer, even after a restart and with enough funds', () => {
  expect(violatedOf(runText(SCENARIO))).toEqual([]);
});

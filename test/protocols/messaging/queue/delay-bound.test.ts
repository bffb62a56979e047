import { expect, it } from 'vitest';

import { runText, violatedOf } from '../../run-text.ts';

const runWithCopyAfter = (delay: string): ReturnType<typeof runText> =>
  runText(`
protocol: messaging
topology: { servers: [a, mq, b], clients: 1 }
config: { retryTable: [50ms], messageLifetime: 500ms, inboxRetention: 1500ms }
network: { latency: 1ms }
duration: 5s
script:
  - { id: s1, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 1 } }
faults:
  - { id: copy, at: 0s, kind: late, types: [SendHalf], duplicate: 100%, delay: ${delay} }
`);

it('credits once if a copy arrives within messageLifetime', () => {
  expect(violatedOf(runWithCopyAfter('400ms'))).toEqual([]);
});

it('names the broken assumption if a copy outlives the inbox row', () => {
  const result = runWithCopyAfter('3s');
  expect(violatedOf(result)).toContain('effectively-once');
  expect(JSON.stringify(result.properties)).toContain('messageLifetime');
});

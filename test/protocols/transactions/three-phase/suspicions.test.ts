import { expect, it } from 'vitest';

import { threePhase } from '../../../../src/protocols/transactions/three-phase/index.ts';
import { CORRECT, createServer } from '../../../../src/protocols/transactions/three-phase/node.ts';
import { runWithMonitor, withVerdict } from '../../monitored-run.ts';

class IgnoresQueries extends CORRECT.participant {
  protected override receive(from, message, replyTo): void {
    if (message.type !== 'StateQuery') super.receive(from, message, replyTo);
  }
}

/** Only n3 pre-commits before the coordinator crashes, and no decision arrives. */
function run(participant: typeof CORRECT.participant, fault = '') {
  const protocol = {
    ...threePhase,
    createServer(context) {
      context.monitor.suspicions.started(context.env.id);
      return createServer(context, { ...CORRECT, participant });
    },
  };
  const { result } = runWithMonitor(
    protocol,
    `name: silence
protocol: three-phase
topology: { servers: 3, clients: 1 }
network: { latency: 5ms }
duration: 3s
properties: { agreement: may-fail, conservation: may-fail, isolation: may-fail, linearizable: may-fail }
script: [{ at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 1 } }]
faults:
  - { at: 0s, kind: messages, types: [PreCommit], from: n1, to: n2, drop: 100% }
  - { at: 0s, kind: messages, types: [Decision], drop: 100% }
  - { at: 200ms, kind: kill, target: n1 }
  ${fault}`,
  );
  if (withVerdict(result, 'violated').includes('agreement')) return 'violated';
  return result.properties.some(({ excused }) => excused) ? 'excused' : 'holds';
}

it('a server that ignores a query is no excuse, even if other messages were lost', () => {
  expect([run(CORRECT.participant), run(IgnoresQueries)]).toEqual(['holds', 'violated']);
});

it.each([
  'messages, types: [StateQuery], drop: 100%',
  'messages, types: [StateReply], drop: 100%',
  'stalled-disk, target: servers',
])('a fault that holds up the answer is one: %s', (fault) => {
  expect(run(CORRECT.participant, `- { at: 300ms, for: 2s, kind: ${fault} }`)).toBe('excused');
});

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import type { PaxosMessage } from '../../../../src/protocols/consensus/multi-paxos/messages.ts';
import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import type { RunResult } from '../../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { runText, violatedOf } from '../../run-text.ts';

/** Formats a message as one short line. */
function formatMessage(message: PaxosMessage): string {
  switch (message.type) {
    case 'Prepare':
      return `Prepare ${message.ballot} from slot ${message.fromSlot}`;
    case 'Promise':
      return `Promise ${message.ballot}, accepted ${JSON.stringify(message.accepted.map(({ slot, ballot }) => [slot, ballot]))}`;
    case 'Accept':
      return `Accept ${message.ballot}, slots ${message.slots.join(' ')}`;
    case 'Accepted':
      return `Accepted ${message.ballot}, slots ${message.slots.join(' ')}`;
    case 'Refused':
      return `Refused ${message.ballot}, promised ${message.promised}`;
    case 'Learn':
      return `Learn from slot ${message.fromSlot}`;
    case 'Learned':
      return `Learned slots ${message.fromSlot} to ${message.fromSlot + message.values.length - 1}`;
    case 'Heartbeat':
    case 'HeartbeatReply':
    case 'ForwardRequest':
    case 'ForwardReply':
    case 'ClientRequest':
    case 'ClientReply':
      return message.type;
  }
}

describe('the messages of a bundled scenario', () => {
  it.each(['half-accepted-value-found', 'gap-filled'])(
    '%s matches its golden file',
    async (name) => {
      const file = join(import.meta.dirname, `../../../../scenarios/multi-paxos/${name}.yaml`);
      const scenario = compileScenario(readFileSync(file, 'utf8'), file, PROTOCOLS);
      const lines: string[] = [];
      runScenario(scenario, {
        seed: '1',
        prepare: ({ simulation, servers }) => {
          const { observer } = simulation;
          simulation.observer = {
            ...observer,
            onSend: (from, to, message) => {
              observer?.onSend?.(from, to, message);
              if (!servers.includes(from) || !servers.includes(to)) return;
              if (message.type.startsWith('Heartbeat')) return;
              const atMs = (simulation.nowUs / 1_000).toFixed(1).padStart(7);
              const [sender, receiver] = [from, to].map((id) => 'abcde'[id]);
              lines.push(
                `${atMs} ms  ${sender} > ${receiver}  ${formatMessage(message as PaxosMessage)}`,
              );
            },
          };
        },
      });
      const golden = join(import.meta.dirname, `../../../golden/multi-paxos-${name}.txt`);
      await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(golden);
    },
  );
});

const countSuccesses = ({ operations }: RunResult): number =>
  [...operations.values()].reduce((sum, { ok }) => sum + ok, 0);

describe('a Multi-Paxos cluster', () => {
  const cluster = (servers: number, more: string): string => `protocol: multi-paxos
topology: { servers: ${servers}, clients: 3 }
network: { latency: [1ms, 10ms] }
duration: 2s
workload: { mix: { read: 1, write: 2, cas: 1, append: 1, delete: 1 }, keys: 2 }
${more}`;

  it.each([1, 2, 3, 4, 7])('serves clients with %i servers', (servers) => {
    const result = runText(cluster(servers, ''));
    expect(violatedOf(result)).toEqual([]);
    expect(countSuccesses(result)).toBeGreaterThan(50);
  });

  it.each([
    ['reads: log', 'log'],
    ['requests: forward', 'forward'],
    ['slotsPerMessage: 1, window: 1', 'small messages and no pipeline'],
    ['sessionExpiry: 300ms', 'sessions that end'],
  ])('passes all checks under faults with %s', (config) => {
    for (const seed of ['1', '2', '3', '4'])
      expect(
        violatedOf(runText(cluster(5, `config: { ${config} }\nnemesis: default`), seed)),
      ).toEqual([]);
  });

  it.each([
    { servers: 4, down: 1, serves: true },
    { servers: 4, down: 2, serves: false },
    { servers: 5, down: 2, serves: true },
    { servers: 5, down: 3, serves: false },
  ])('with $servers servers and $down down, is available: $serves', ({ servers, down, serves }) => {
    const faults = `liveness: none
faults: [{ id: down, at: 0ms, kind: kill, target: random ${down}, for: 2s }]`;
    expect(countSuccesses(runText(cluster(servers, faults))) > 0).toBe(serves);
  });
});

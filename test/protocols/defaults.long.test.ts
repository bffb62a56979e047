import { describe, expect, it } from 'vitest';

import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { acceptRisks, runText } from './run-text.ts';
import { shippedProtocols } from './shipped.ts';

/**
 * By default Redis loses everything since its last snapshot, so a majority power loss always loses
 * locks.
 */
const EXPECTED_FAILURE = { protocol: 'redlock', fault: 'power-loss-majority' };

const SERVERS: Readonly<Record<string, number>> = {
  'paxos-commit': 5,
  messaging: 3,
  notification: 3,
};

describe('correct code with its default configuration passes all checks but its known risks', () => {
  it.each(
    shippedProtocols().flatMap(({ name: protocol }) =>
      [
        'kill-client',
        'kill-one',
        'kill-leader',
        'power-loss-one',
        'power-loss-majority',
        'stalled-disk',
        'clock-step',
        'clock-step-client',
      ]
        .map((fault) => ({ protocol, fault }))
        .filter(
          ({ fault }) => protocol !== EXPECTED_FAILURE.protocol || fault !== EXPECTED_FAILURE.fault,
        ),
    ),
  )('$protocol under $fault', ({ protocol, fault }) => {
    const mix = PROTOCOLS[protocol]!.operations.map((f) => `${f}: 1`).join(', ');
    const { properties } = runText(
      acceptRisks(`protocol: ${protocol}
topology: { servers: ${SERVERS[protocol] ?? 4}, clients: 3 }
duration: 3s
workload: { mix: { ${mix} } }
nemesis: { weights: { ${fault}: 1 } }`),
    );
    const failed = properties.filter(({ verdict }) => verdict !== 'holds');
    expect(failed.map(({ name, sentence }) => `${name}: ${sentence}`)).toEqual([]);
  });
});

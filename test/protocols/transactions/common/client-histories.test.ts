import { describe, expect, it } from 'vitest';

import type { Outcome, ProtocolDefinition } from '../../../../src/protocols/kit/protocol.ts';
import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { violatedOf } from '../../run-text.ts';

/** Runs one transfer, with a client that reports `outcome` for it whatever happened. */
function runWithOutcome(name: string, amount: number, outcome: Outcome['type']) {
  const protocol = PROTOCOLS[name]!;
  const lying: ProtocolDefinition = {
    ...protocol,
    createClient: (context) =>
      protocol.createClient({
        ...context,
        complete: (token, real) => context.complete(token, token === 1 ? { type: outcome } : real),
      }),
  };
  const text = `name: t
protocol: ${name}
topology: { servers: ${['messaging', 'notification'].includes(name) ? 3 : 5}, clients: [c1] }
config: { balance: 50 }
duration: 2s
script:
  - { at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: ${amount} } }
  - { at: 1s, client: c1, do: audit, key: x, value: [x, y] }`;
  const scenario = compileScenario(text, 't.yaml', { ...PROTOCOLS, [name]: lying });
  return violatedOf(runScenario(scenario, { seed: '1', verdictsOnly: true }));
}

const [COVERED, OVERDRAFT] = [30, 60];

describe.each([
  ['commit', 'linearizable'],
  ['three-phase', 'linearizable'],
  ['paxos-commit', 'linearizable'],
  ['percolator', 'linearizable'],
  ['tcc', 'balances-explained'],
  ['saga', 'balances-explained'],
  ['messaging', 'balances-explained'],
  ['notification', 'balances-explained'],
])('the client history of %s', (name, property) => {
  it('is rejected if a failed transfer has an effect, or a successful one has none', () => {
    expect(runWithOutcome(name, COVERED, 'fail')).toEqual([property]);
    expect(runWithOutcome(name, OVERDRAFT, 'ok')).toEqual([property]);
  });

  it('is accepted if the outcome is true or unknown', () => {
    expect(runWithOutcome(name, COVERED, 'ok')).toEqual([]);
    expect(runWithOutcome(name, OVERDRAFT, 'fail')).toEqual([]);
    expect(runWithOutcome(name, COVERED, 'info')).toEqual([]);
    expect(runWithOutcome(name, OVERDRAFT, 'info')).toEqual([]);
  });
});

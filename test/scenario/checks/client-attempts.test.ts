// A stated liveness bound, where the run can only watch what the clients attempt.
import { expect, it } from 'vitest';

import { ClientProgress } from '../../../src/scenario/checks/client-progress.ts';

const HEAL_US = 500;
const BOUND_US = 1000;

/**
 * Each client is a list of events such as `fails@100`, in µs after the heal. An event describes
 * an HTTP request, or a recorded operation if it starts with `op-`.
 */
function watch(clients: readonly string[], { hasRequests = true, hasEventualChecks = false } = {}) {
  const queue: [number, () => void][] = [];
  const simulation = { nowUs: HEAL_US, control: (us, _label, then) => queue.push([us, then]) };
  const count = (client: string, prefix: string) => {
    const past = client
      .split(' ')
      .map((event) => event.split('@'))
      .filter(([, us]) => HEAL_US + Number(us) <= simulation.nowUs)
      .map(([name]) => name);
    const [served, refused, failed, waits, ends] = ['ok', 'refused', 'fails', 'waits', 'ends'].map(
      (name) => past.filter((one) => one === prefix + name).length,
    );
    return { served, refused, failed, isWaiting: waits > 0, hasFinished: ends > 0 };
  };
  let stops = 0;
  let continues = 0;
  const serviceChecks = { countAttempts: ({ events }) => (hasRequests ? count(events, '') : null) };
  const world = {
    simulation,
    scenario: { subject: { serviceChecks, hasEventualChecks: () => hasEventualChecks } },
    stopWorkload: () => (stops += 1),
    recorders: clients.map((events, index) => ({
      host: { name: `c${index + 1}`, events },
      get attempts() {
        return count(events, 'op-');
      },
    })),
  };
  const progress = new ClientProgress(world, BOUND_US, () => (continues += 1));
  let decidedUs = progress.isDecided ? 0 : undefined;
  for (const [us, then] of queue) {
    simulation.nowUs = us;
    // The end of the phase was scheduled before the last poll.
    if (us === HEAL_US + BOUND_US) progress.expire();
    then();
    if (progress.isDecided) decidedUs ??= us - HEAL_US;
  }
  const { verdict, nodes } = progress.check() ?? {};
  // Stuck clients keep working, because they may get another bound.
  expect([stops, continues]).toEqual(verdict === 'violated' ? [0, 0] : [1, 1]);
  return { verdict, nodes, decidedUs };
}

it.each([
  ['ok@100', 'holds', 100],
  ['fails@10 ok@101', 'holds', 120],
  ['waits@0 ok@1000', 'holds', 1000],
  ['waits@0 ok@1001', 'violated', 1000],
  ['ok@0', 'vacuous', 1000],
  ['ok@0 fails@900', 'violated', 1000],
  ['fails@500', 'vacuous', 1000],
  ['fails@501', 'violated', 1000],
  ['refused@900', 'vacuous', 1000],
  ['waits@500', 'violated', 1000],
  ['waits@501', 'vacuous', 1000],
  ['waits@0 refused@900', 'vacuous', 1000],
  ['fails@900 ends@910', 'vacuous', 920],
  ['fails@900 ends@1000', 'vacuous', 1000],
  ['ends@0', 'vacuous', 20],
  ['op-ok@100', 'holds', 100],
  ['op-waits@0 ok@100', 'violated', 1000],
  ['op-refused@100 fails@900', 'violated', 1000],
  ['op-refused@100 ok@900', 'vacuous', 1000],
])('a client with the events %s: %s, after %i µs', (client, verdict, us) => {
  expect(watch([client])).toMatchObject({ verdict, decidedUs: us });
});

it.each([
  [['ok@100', 'ok@300'], 'holds', 300],
  [['ok@100', ''], 'holds', 1000],
  [['ok@100 op-fails@900', ''], 'holds', 1000],
  [['ok@100', 'refused@100'], 'vacuous', 1000],
  [['fails@900', 'ok@100', 'waits@0'], 'violated', 1000, ['c1', 'c3']],
])('the clients %j: %s', (clients, verdict, us, nodes = undefined) => {
  expect(watch(clients)).toEqual({ verdict, nodes, decidedUs: us });
});

it.each([
  [['op-fails@0 op-ok@100', ''], 'holds', 100],
  [['op-waits@0'], 'violated', 1000],
  [[''], 'vacuous', 0],
])('only a node that has recorded an operation is a client: %j', (clients, verdict, us) => {
  expect(watch(clients, { hasRequests: false })).toMatchObject({ verdict, decidedUs: us });
});

it.each([
  ['', undefined],
  ['refused@100', 'vacuous'],
  ['ok@100', 'holds'],
])('with eventual checks, the events "%s" give the verdict %s', (client, verdict) => {
  expect(watch([client], { hasEventualChecks: true }).verdict).toBe(verdict);
});

import { expect, it } from 'vitest';

import { loadScenario, runDocument, type Document } from './runs.ts';

function listViolated(document: Document, config: object): readonly string[] {
  const varied = { ...document, bug: undefined, baseline: undefined, require: undefined };
  return runDocument({ ...varied, properties: undefined, runToEnd: true, config }, '1')
    .properties.filter(({ verdict }) => verdict === 'violated')
    .map(({ name }) => name);
}

/** The waiter's clock is slow, so it does not notice that its lease has expired. */
const waiting = loadScenario('etcd-lease-dies-waiting');
const slowWaiter = {
  ...waiting,
  faults: [
    ...(waiting['faults'] as object[]),
    { at: '3s', kind: 'clock-drift', target: 'c2', ppm: -800_000 },
  ],
};

it.each([
  ['grant-has-key', slowWaiter, { ttl: '2s', holds: { c1: '5s' } }],
  [
    'no-lost-update',
    loadScenario('etcd-late-release'),
    { ttl: '6s', hold: '1s', fencedRetries: true },
  ],
])("clientv3's Mutex violates %s, unless it is guarded or fenced", (property, document, config) => {
  expect(listViolated(document, config)).toContain(property);
  expect(listViolated(document, { ...config, guardedMutex: true })).toEqual([]);
  expect(listViolated(document, { ...config, fence: 'revision', checkBelief: false })).toEqual([]);
});

const release = loadScenario('etcd-keepalive-outlives-worker');
const [loss] = release['faults'] as object[];
const loseRelease = (duration: string, client: string): Document => ({
  ...release,
  duration: '16s',
  script: [
    { at: '2s', client: 'c1', do: 'increment', key: 'x' },
    { at: '12s', client, do: 'increment', key: 'x' },
  ],
  faults: [{ ...loss, for: duration }],
});
const SHORT_WAIT = { acquireTimeout: '500ms' };

it("clientv3's Mutex abandons its key after a failed request", () => {
  const document = loadScenario('etcd-abandoned-key');
  expect(listViolated(document, SHORT_WAIT)).toContain('no-abandoned-key');
  expect(listViolated(document, { ...SHORT_WAIT, fencedRetries: true })).toEqual([]);
});

it('a client that takes up its own key again may keep its token', () => {
  expect(listViolated(loseRelease('8s', 'c1'), { fence: 'revision' })).toEqual([]);
});

it.each([
  ['a short loss', loseRelease('2s', 'c2')],
  ['a late copy', loadScenario('etcd-late-enqueue')],
])("clientv3's request takes effect once despite %s, as over TCP", (_, document) => {
  expect(listViolated(document, {})).toEqual([]);
});

it.each([
  [false, 'fail'],
  [true, 'ok'],
])('after a lost release with fencedRetries: %s, the next lock is %s', (fencedRetries, status) => {
  const config = { fencedRetries, acquireTimeout: '3s' };
  const document = { ...loseRelease('8s', 'c2'), config, bug: undefined, require: undefined };
  const { history } = runDocument({ ...document, properties: undefined }, '1');
  expect([...history.operations()][1]!.status).toBe(status);
});

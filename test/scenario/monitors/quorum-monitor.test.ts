import { describe, expect, it } from 'vitest';

import { MAX_HEALTHY_LOSS_PPM } from '../../../src/scenario/model/scenario.ts';
import { QuorumMonitor } from '../../../src/scenario/monitors/quorum-monitor.ts';
import { listVerdicts, runStore } from '../checks/scripted-store.ts';

const BOUND_US = 100_000;
const SERVERS = [0, 1, 2];

/** Three healthy, connected servers, of which two suffice. They have work, and commit none. */
function createCluster() {
  const hosts = SERVERS.map((id) => ({
    name: `n${id}`,
    status: 'up',
    incarnation: 1,
    clock: { nominal: true },
    program: { takesPart: true },
    hasBadDisk: false,
  }));
  const links = SERVERS.map(() =>
    SERVERS.map(() => ({ cuts: [], lossPpm: 0, changes: 0, hasFault: () => false })),
  );
  const network = { changes: 0, link: (from, to) => links[from][to] };
  const progress = { reached: 0, open: true };
  const reports: { invariant: string; nodes: number[] }[] = [];
  const monitor = new QuorumMonitor(
    { suffices: (_config, _servers, core) => core.length >= 2 },
    { progress: () => progress, takesPart: ({ takesPart }) => takesPart },
    BOUND_US,
    { servers: SERVERS, hosts, network, disks: { isTroubled: (id) => hosts[id].hasBadDisk } },
    (violation) => reports.push(violation),
  );
  const change = (from: number, to: number, fields: object): void => {
    Object.assign(links[from][to], fields).changes += 1;
    network.changes += 1;
  };
  return {
    hosts,
    progress,
    monitor,
    change,
    cut: (...pairs: string[]) => {
      for (const [from, to] of pairs) change(+from, +to, { cuts: ['f1'], hasFault: () => true });
    },
    /** Returns the groups that are reported during events at these times. */
    watch: (...timesUs: number[]) => {
      for (const us of timesUs) monitor.onEvent(us);
      return reports.splice(0).map(({ nodes }) => nodes.toSorted().join(''));
    },
  };
}

type Change = (cluster: ReturnType<typeof createCluster>) => unknown;
const LOST = { lossPpm: 1_000_000 };

it.each<[string, Change, string[]]>([
  ['nothing is wrong', () => null, ['012']],
  ['one server is down', ({ hosts }) => (hosts[0].status = 'down'), ['12']],
  ['one server is paused', ({ hosts }) => (hosts[2].status = 'paused'), ['01']],
  ['two servers are down', ({ hosts }) => (hosts[0].status = hosts[1].status = 'down'), []],
  ['one server is isolated', ({ cut }) => cut('01', '10', '02', '20'), ['12']],
  ['one server can only receive', ({ cut }) => cut('01', '02'), []],
  ['one server can only send', ({ cut }) => cut('10', '20'), []],
  ['the last server bridges the others', ({ cut }) => cut('01', '10'), []],
  ['the first server bridges the others', ({ cut }) => cut('12', '21'), []],
  [
    'all messages of one server are lost',
    ({ change }) => [0, 1].map((id) => [change(id, 2, LOST), change(2, id, LOST)]),
    ['01'],
  ],
  ['loss is tolerable', ({ change }) => change(0, 1, { lossPpm: MAX_HEALTHY_LOSS_PPM }), ['012']],
  ['loss is high', ({ change }) => change(0, 1, { lossPpm: MAX_HEALTHY_LOSS_PPM + 1 }), []],
  ['a link has another fault', ({ change }) => change(2, 1, { hasFault: () => true }), []],
  ['a link of a server to itself has a fault', ({ cut }) => cut('11'), ['012']],
  ['a clock is wrong', ({ hosts }) => (hosts[1].clock.nominal = false), []],
  ['a disk is troubled', ({ hosts }) => (hosts[1].hasBadDisk = true), []],
  ['one server does not take part', ({ hosts }) => (hosts[0].program.takesPart = false), ['012']],
  [
    'two servers do not take part',
    ({ hosts }) => (hosts[0].program.takesPart = hosts[1].program.takesPart = false),
    [],
  ],
])('the group that must commit if %s', (_, change, groups) => {
  const cluster = createCluster();
  change(cluster);
  expect(cluster.watch(0, BOUND_US + 1)).toEqual(groups);
  expect(cluster.monitor.checkedPeriods).toBe(groups.length);
});

describe('the bound', () => {
  it('is inclusive, starts with the quorum, and starts again after a report', () => {
    const { watch, monitor } = createCluster();
    expect([watch(50_000, 150_000), monitor.checkedPeriods]).toEqual([[], 0]);
    expect(watch(155_000)).toEqual(['012']);
    expect(watch(255_000)).toEqual([]);
    expect([watch(260_000), monitor.checkedPeriods]).toEqual([['012'], 1]);
  });

  it.each<[string, Change, boolean, number]>([
    ['a commit', ({ progress }) => (progress.reached = 1), true, 1],
    ['a restart', ({ hosts }) => (hosts[1].incarnation += 1), true, 0],
    ['a brief fault of a link', ({ change }) => change(0, 1, {}), true, 0],
    ['the loss of a member', ({ hosts }) => (hosts[1].status = 'down'), true, 0],
    ['a lower commit index', ({ progress }) => (progress.reached = -1), false, 1],
    ['a change of a link of a server to itself', ({ change }) => change(1, 1, {}), false, 1],
  ])('after %s', (_, change, startsAgain, checkedPeriods) => {
    const cluster = createCluster();
    cluster.watch(0);
    change(cluster);
    expect(cluster.watch(50_000, 150_000)).toHaveLength(startsAgain ? 0 : 1);
    expect(cluster.monitor.checkedPeriods).toBe(checkedPeriods);
    expect(cluster.watch(155_000)).toHaveLength(startsAgain ? 1 : 0);
  });

  it('does not run without pending work, and each undisturbed period counts', () => {
    const { watch, progress, monitor, hosts } = createCluster();
    progress.open = false;
    expect(watch(0, 200_000)).toEqual([]);
    hosts[0].incarnation += 1;
    expect([watch(300_000, 500_000), monitor.checkedPeriods]).toEqual([[], 2]);
  });

  it('is checked every 5 ms, and at once when a link changes', () => {
    const { watch, change } = createCluster();
    expect(watch(0, 99_000, 103_999)).toEqual([]);
    expect(watch(104_000, 203_000)).toEqual(['012']);
    change(0, 0, {});
    expect(watch(204_001)).toEqual(['012']);
  });
});

it.each([
  [true, true, 'violated'],
  [true, false, 'holds'],
  [false, true, undefined],
])('a run with duringFaults: %s and stuck work: %s is %s', (duringFaults, open, verdict) => {
  const commits = {
    boundUs: () => 30_000,
    excuse: () => null,
    takesPart: () => true,
    progress: () => ({ reached: 0, open }),
  };
  const result = runStore(
    { liveness: { quorumCore: { suffices: () => true, commits } } },
    { liveness: { within: '200ms', duringFaults } },
  );
  expect(listVerdicts(result)['quorum-commits']).toBe(verdict);
});

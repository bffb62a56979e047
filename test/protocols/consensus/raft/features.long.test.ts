import { afterEach, expect, it, vi } from 'vitest';

import { KeyValueMachine } from '../../../../src/protocols/consensus/key-value/index.ts';
import { KeyValueReplica } from '../../../../src/protocols/consensus/raft/key-value-replica.ts';
import { RaftStore } from '../../../../src/protocols/consensus/raft/storage.ts';
import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { extendProtocol } from '../../../../src/scenario/extend/extend-protocol.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { listViolations } from '../../../../src/search/campaign/signature.ts';

afterEach(() => vi.restoreAllMocks());

function listViolated(config: string, protocol = PROTOCOLS['raft']!): string[] {
  const text = `name: features
protocol: ${protocol.name}
topology: { servers: 3, clients: 3 }
duration: 3s
config: { preVote: true, ${config} }
workload: { mix: { read: 1, write: 2 }, think: [10ms, 40ms] }
faults:
  - { kind: kill, target: [n1, n2, n3, c1], at: 1s, for: 10ms }
  - { kind: messages, types: [ReadIndexReply], drop: 50%, at: 2s, for: 1s, mayMiss: true }
`;
  const scenario = compileScenario(text, 'features.yaml', { [protocol.name]: protocol });
  return listViolations(runScenario(scenario, { seed: '1' })).map(({ property }) => property);
}

it.each([
  ['transferLeadership', 'transferEvery: 300ms', 'handovers-succeed'],
  ['changeMembership', 'reconfigureEvery: 300ms', 'membership-changes-succeed'],
  [
    'leaveJoint',
    'reconfigureEvery: 300ms, membershipChange: joint, autoLeave: false',
    'membership-changes-succeed',
  ],
  ['compact', 'snapshotEvery: 8', 'logs-are-compacted'],
  ['expireTickets', 'followerReads: true', 'state-bounded'],
])('a server whose %s does nothing after a restart fails', (rule, config, property) => {
  expect(listViolated(config)).toEqual([]);
  const original = KeyValueReplica.prototype[rule];
  vi.spyOn(KeyValueReplica.prototype, rule).mockImplementation(function (...args) {
    return this.port.incarnation === 1 ? original.apply(this, args) : undefined;
  });
  expect(listViolated(config)).toEqual([property]);
});

it.each([
  ['segments', RaftStore, 'whenDurable', 'snapshotEvery: 8'],
  ['sessions', KeyValueMachine, 'now', 'sessionExpiry: 1s'],
])('old %s must be deleted', (_name, { prototype }, rule, config) => {
  expect(listViolated(config)).toEqual([]);
  vi.spyOn(prototype, rule).mockReturnValue(0);
  expect(listViolated(config)).toEqual(['state-bounded']);
});

it.each([
  [1, '', []],
  [4, '', []],
  [1, 'bug: old-segment-stays', ['state-bounded']],
])('an idle server deletes the segments of its last life: %d, %s', (syncs, bug, violated) => {
  const text = `protocol: raft
${bug}
config: { syncsInFlight: ${syncs} }
topology: { servers: 3, clients: 0 }
duration: 100ms
liveness: { check: full }
faults:
  - { at: 2ms, kind: fire-timer, timer: election, target: n1 }
  - { at: 50ms, for: 10ms, kind: kill, target: n2 }
`;
  const result = runScenario(compileScenario(text, 'idle.yaml', PROTOCOLS), { seed: '1' });
  expect(listViolations(result).map(({ property }) => property)).toEqual(violated);
});

it.each([
  ['', []],
  ['bug: covered-segment-stays', ['state-bounded']],
])('a snapshot before the first fsync replaces the rewritten segment: %s', (bug, violated) => {
  const text = `protocol: raft
${bug}
seed: 1.s5-1135e0
config: { snapshotEvery: 2 }
topology: { servers: 3, clients: 1 }
network: { latency: [1ms, 2ms] }
disk: { sync: 1ms, unsynced: none }
duration: 500ms
liveness: { check: full }
script:
  - { at: 20ms, client: c1, do: append, value: a }
  - { at: 130ms, client: c1, do: append, value: b }
faults:
  - { at: 2ms, kind: fire-timer, timer: election, target: n1 }
  - { at: 0s, for: 70ms, kind: isolate, target: n3 }
  - { at: 158.373ms, for: 10us, kind: power-loss, target: [n2, n3] }`;
  const scenario = compileScenario(text, 'covered.yaml', PROTOCOLS);
  const result = runScenario(scenario, { seed: scenario.defaultSeed });
  expect(listViolations(result).map(({ property }) => property)).toEqual(violated);
});

it.each([
  [300, []],
  [Infinity, ['logs-are-compacted']],
])('a changed rule that compacts after %d entries violates %j', (entries, violated) => {
  const protocol = extendProtocol('raft', {
    name: 'compacts-late',
    subclass: (Raft) =>
      class extends Raft {
        snapshotDue() {
          return this.lastApplied - this.log.compactedIndex > entries && super.snapshotDue();
        }
      },
  });
  expect(listViolated('snapshotEvery: 8', protocol)).toEqual(violated);
});

it.each([false, true])('silence without a fault is no excuse (inert: %s)', (isInert) => {
  vi.spyOn(KeyValueReplica.prototype, 'acceptsMessages').mockImplementation(function () {
    const isSilent = this.id === 2 && this.port.incarnation > 1;
    this.inert = isSilent && isInert;
    return !isSilent;
  });
  expect(listViolated('')).toEqual(['logs-converge']);
});

it('a client that alternates follower reads and writes avoids the server that is down', () => {
  const text = `name: alternates
protocol: raft
topology: { servers: 2, clients: 1 }
duration: 1s
config: { learners: 1, followerReads: true, sessions: false }
workload: { mix: { read: 1, write: 1 }, keys: 1 }
liveness: { heal: quorum-core }
faults: [{ kind: kill, target: n2, at: 500ms }]
`;
  const scenario = compileScenario(text, 'alternates.yaml', PROTOCOLS);
  expect(listViolations(runScenario(scenario, { seed: '1' }))).toEqual([]);
});

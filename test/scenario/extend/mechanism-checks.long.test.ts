import { describe, expect, it } from 'vitest';

import { EXTENSION_POINTS } from '../../../src/scenario/extend/extension-points.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { violatedOf } from '../../protocols/run-text.ts';
import { extend, run } from './variants.ts';
import { listSeeds } from '../../support/seeds.ts';

/** A safe change passes any seed. */
const SEEDS = listSeeds(2);
const FAULTS = 'faults: default\n';
const ONE_BY_ONE = `${FAULTS}topology: { servers: 3 }\nconfig: { entriesPerAppend: 1 }`;
const LEASE = 'config: { reads: lease, checkQuorum: true, stickyLeader: true, preVote: true }\n';
const EXTENDING = 'ttl: 600ms, hold: 1500ms, extend: auto, extendThreshold: 200ms';

const listDiffering = ({ properties }): string[] =>
  properties.filter(({ procedure }) => procedure === 'mechanism').map(({ name }) => name);

const storedEverywhere = (Raft) =>
  class extends Raft {
    mayCommitByCounting(index) {
      return (
        super.mayCommitByCounting(index) ||
        this.progress.every((server) => server.matchIndex >= index)
      );
    }
  };

/** The protocol, the checks that differ, a seed that shows it, the scenario and the change. */
const SAFE = [
  ['raft', ['own-term-commit'], 104, ONE_BY_ONE, storedEverywhere],
  [
    'raft',
    ['committed-on-durable-quorum'],
    1,
    `${FAULTS}topology: { servers: 5 }`,
    (Raft) =>
      class extends Raft {
        majority() {
          return this.role === 'leader' ? 2 : 4;
        }
      },
  ],
  [
    'raft',
    ['progress-is-sound'],
    1,
    FAULTS,
    (Raft) =>
      class extends Raft {
        nextAfterRejection(progress, reply) {
          return Math.max(1, super.nextAfterRejection(progress, reply) - 1);
        }
      },
  ],
  [
    'raft',
    ['lease-is-exclusive'],
    2,
    `${LEASE}workload: { mix: { read: 9, write: 1 } }\nfaults: [{ at: 700ms, kind: partition, groups: [[leader], [followers]] }]`,
    (Raft) =>
      class extends Raft {
        #electedUs = 0;
        leaseLengthUs() {
          return 400_000;
        }
        proposeNoop() {
          this.#electedUs = this.port.monotonicUs();
          super.proposeNoop();
        }
        mayCommitByCounting(index) {
          return (
            this.port.monotonicUs() > this.#electedUs + 500_000 && super.mayCommitByCounting(index)
          );
        }
      },
  ],
  [
    'raft',
    ['membership-change-rules'],
    1,
    'topology: { servers: 4 }\nconfig: { voters: 3, learners: 1, reconfigure: [{ at: 1s, add: n4 }] }\nfaults: [{ at: 1ms, for: 1500ms, kind: kill, target: n4 }]',
    (Raft) =>
      class extends Raft {
        newVotersCaughtUp() {
          return true;
        }
      },
  ],
  [
    'raft',
    ['resources-are-bounded'],
    1,
    `${FAULTS}config: { snapshotEvery: 5 }`,
    (Raft) =>
      class extends Raft {
        snapshotDue() {
          return this.lastApplied - this.log.compactedIndex > 50 && super.snapshotDue();
        }
      },
  ],
  [
    'raft',
    ['no-needless-wait'],
    1,
    FAULTS,
    (Raft) =>
      class extends Raft {
        learnCommit(request, lastNew) {
          if (request.entries.length === 0) super.learnCommit(request, lastNew);
        }
      },
  ],
  [
    'redlock',
    ['majority-suffices'],
    2,
    // Not product wording: the name of an assumption.
    `${FAULTS}assumes: [pauses are shorter than leases, messages arrive in time, servers do not crash, clocks do not jump]`,
    (RedLock) =>
      class extends RedLock {
        quorum() {
          return super.quorum() + 1;
        }
      },
  ],
  [
    'redlock',
    ['no-forgotten-orphan'],
    1,
    `${FAULTS}config: { ttl: 600ms }`,
    (RedLock) =>
      class extends RedLock {
        releasesOnFailure() {
          return false;
        }
      },
  ],
  [
    'redlock',
    ['bounded-extension'],
    1,
    `config: { ${EXTENDING}, maxExtensions: 1 }`,
    (RedLock) =>
      class extends RedLock {
        keepsAlive(lock) {
          return this.isHeld(lock);
        }
      },
  ],
  [
    'zookeeper',
    ['watch-chain', 'no-herd'],
    1,
    FAULTS,
    (Recipe) =>
      class extends Recipe {
        watchesAll() {
          return true;
        }
      },
  ],
  [
    'commit',
    ['forget-safely'],
    4,
    `${FAULTS}config: { presume: nothing }`,
    (Coordinator) =>
      class extends Coordinator {
        mayForget(transaction) {
          return transaction.state === 'abort' || super.mayForget(transaction);
        }
      },
  ],
  [
    'commit',
    ['no-needless-wait'],
    1,
    `${FAULTS}config: { balance: 1 }`,
    (Coordinator) =>
      class extends Coordinator {
        decide(transaction, outcome, reason) {
          if (!reason.includes('failed to execute')) super.decide(transaction, outcome, reason);
        }
      },
  ],
  [
    'tcc',
    ['no-needless-wait'],
    1,
    `${FAULTS}config: { balance: 1 }`,
    (Coordinator) =>
      class extends Coordinator {
        decide(global, outcome, reason) {
          if (!reason.includes('could not reserve')) super.decide(global, outcome, reason);
        }
      },
  ],
];

describe('a safe change', () => {
  it.each(SAFE)('of %s passes, and differs in %j', (name, checks, pinned, lines, subclass) => {
    const variant = extend(name, subclass);
    for (const seed of new Set([pinned, ...SEEDS])) {
      const result = run(variant, lines, seed);
      expect(violatedOf(result), `seed ${seed}`).toEqual([]);
      if (seed === pinned) expect(listDiffering(result)).toEqual(expect.arrayContaining(checks));
    }
  });

  it('is tested for every mechanism check', () => {
    expect(SAFE.flatMap(([, checks]) => checks)).toEqual(
      Object.values(EXTENSION_POINTS).flatMap(({ mechanismChecks }) => mechanismChecks),
    );
  });

  it('is named in the report, and fails if the scenario declares the check', () => {
    const variant = extend('raft', storedEverywhere);
    // The two servers that lack the second entry get it before the new leader's no-op.
    const lines = `topology: { servers: 3 }
config: { entriesPerAppend: 1, pipeline: false, logs: [[1, 1], [1], [1]] }
network: { latency: 2ms }
faults: [{ at: 1ms, kind: fire-timer, target: n1, timer: election }]`;
    const result = run(variant, lines);
    expect(getOutcome(result.properties)).toBe('passed');
    expect(result.notes).toEqual([
      { kind: 'mechanism-differs', message: expect.stringContaining('own-term-commit') },
    ]);
    expect(violatedOf(run(variant, `${lines}\nproperties: { own-term-commit: holds }`))).toEqual([
      'own-term-commit',
    ]);
  });
});

it.each([
  [
    'a commit of any older entry',
    'raft',
    'leader-completeness',
    1,
    'topology: { servers: 3 }\nconfig: { entriesPerAppend: 1, logs: [[1, 2], [1], [1, 3]] }\nfaults: [{ at: 0ms, kind: isolate, target: n3 }]',
    (Raft) =>
      class extends Raft {
        mayCommitByCounting() {
          return true;
        }
      },
  ],
  [
    'a commit on a minority',
    'raft',
    'leader-completeness',
    1,
    'topology: { servers: 5 }',
    (Raft) =>
      class extends Raft {
        majority() {
          return this.role === 'leader' ? 2 : 3;
        }
      },
  ],
  [
    'sofastack/sofa-jraft#34',
    'raft',
    'reads-are-fresh',
    11,
    LEASE + FAULTS,
    (Raft) =>
      class extends Raft {
        leaseHolds() {
          return true;
        }
      },
  ],
  [
    'a snapshot that keeps a conflicting entry',
    'raft',
    'state-machine-safety',
    14,
    `${FAULTS}config: { snapshotEvery: 3 }`,
    (Raft) =>
      class extends Raft {
        install(snapshot) {
          if (this.log.lastIndex < snapshot.lastIncludedIndex) this.replaceLog(snapshot);
          else this.advanceCommit(snapshot.lastIncludedIndex, false);
        }
      },
  ],
  [
    'go-redsync/redsync#71',
    'redlock',
    'belief-within-grant',
    1,
    `config: { ${EXTENDING}, maxExtensions: 1 }\nnetwork: { latency: 10ms }`,
    (RedLock) =>
      class extends RedLock {
        extendedUntilUs() {
          return this.clockUs() + this.ttlUs();
        }
      },
  ],
  [
    'a running transaction as an orphan',
    'commit',
    'abort-validity',
    15,
    `${FAULTS}config: { recoveryPeriod: 20ms, orphanSafety: 20ms }`,
    (Coordinator) =>
      class extends Coordinator {
        isOrphan(gid) {
          return super.isOrphan(gid) || this.transactions.get(gid).state === 'voting';
        }
      },
  ],
  [
    'a forgotten commit',
    'commit',
    'presumption-true',
    1,
    FAULTS,
    (Coordinator) =>
      class extends Coordinator {
        mayForget() {
          return true;
        }
      },
  ],
])('%s in %s violates %s with seed %i', (_, name, property, seed, lines, subclass) => {
  expect(violatedOf(run(extend(name, subclass), lines, seed))).toContain(property);
});

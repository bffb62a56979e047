import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  compileDocument,
  readSubject,
  withDocument,
} from '../../../../src/search/documents/document.ts';
import { listViolations } from '../../../../src/search/campaign/signature.ts';
import { directedDocument } from '../../../../src/search/strategies/directed.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { bugs } from '../../../../src/protocols/consensus/raft/bugs.ts';
import { invariants } from '../../../../src/protocols/consensus/raft/invariants.ts';
import { runCampaign } from './campaign.ts';
import { ManualCluster } from './manual-cluster.ts';
import { World } from './world.ts';
import { getMutantOptions } from './mutant-options.ts';
import { findBySeed } from '../../../support/find-seed.ts';
import { listSeeds } from '../../../support/seeds.ts';

const SEEDS = 80;
/** The seeds that show a rare bug, by the invariant or the bug that a test names. */
const PINNED: Readonly<Record<string, number>> = {
  'one-vote-a-term': 5,
  'log-matching': 9,
  'leader-completeness': 4,
  'recovery-is-faithful': 21,
  'removed-leader-resigns': 6,
  'local-leader-read': 8,
  'read-before-quorum': 16,
  'dedup-at-propose': 8,
};

/** For each invariant, a bug that it detects first in some run with random faults. */
const firstToDetect: Readonly<Record<string, string>> = {
  'election-safety': 'leader-keeps-office',
  'election-quorum': 'pre-votes-counted',
  'one-vote-a-term': 'double-vote',
  'leader-append-only': 'index-reused',
  'log-matching': 'previous-term-ignored',
  'log-shape': 'no-consistency-check',
  'leader-completeness': 'no-up-to-date-check',
  'state-machine-safety': 'heartbeat-commit-not-cut',
  'deterministic-apply': 'local-clock-in-apply',
  'exactly-once': 'dedup-at-propose',
  'apply-in-order': 'applies-only-the-last',
  'state-ordering': 'commit-beyond-log',
  'commit-monotonic': 'commit-regresses',
  'committed-on-durable-quorum': 'median-off-by-one',
  'committed-never-removed': 'step-down-truncates',
  'promise-after-durable': 'ack-before-sync',
  'recovery-is-faithful': 'log-cut-before-snapshot-durable',
  'progress-is-sound': 'match-may-fall',
  'term-monotonic': 'term-from-snapshot',
  'message-term': 'request-term-ahead',
  'snapshot-is-prefix': 'snapshot-off-by-one',
  'snapshot-moves-forward': 'old-snapshot-accepted',
  'latest-membership-in-force': 'membership-active-at-commit',
  'membership-change-rules': 'direct-switch',
  'roles-follow-membership': 'learner-campaigns',
  'removed-leader-resigns': 'removed-leader-stays',
  'answers-are-committed': 'reply-at-append',
  'reads-are-fresh': 'local-follower-read',
};

/** Scripts for two invariants that random faults rarely trigger. */
const byScript: Readonly<Record<string, () => ManualCluster>> = {
  'own-term-commit': () => {
    const cluster = new ManualCluster(3, { entriesPerAppend: 1, pipeline: false }, 'figure-8');
    cluster.campaign(0);
    cluster.propose(0, 'old');
    cluster.servers[0]!.timeout('heartbeat');
    cluster.drop();
    cluster.servers[0]!.start();
    // Only the old entry reaches the other servers, and the leader of the next term commits it by
    // counting.
    cluster.servers[0]!.timeout('election');
    cluster.stabilize(({ to, message }) => {
      if (message.type !== 'AppendEntries') return true;
      const { lastIndex } = cluster.servers[to]!.raft.log;
      return lastIndex < 2 || message.entries.every(({ index }) => index <= 2);
    });
    return cluster;
  },
  'lease-is-exclusive': () => {
    const config = { reads: 'lease', checkQuorum: true, stickyLeader: true };
    const cluster = new ManualCluster(3, config, 'lease-without-stickiness');
    for (const server of cluster.servers) server.nowUs = 1_000_000;
    cluster.campaign(0);
    cluster.heartbeat(0);
    cluster.heartbeat(0);
    cluster.campaign(1, [1, 2]);
    const read = { session: 0, sequence: 0, f: 'read', key: 'x', value: null };
    cluster.servers[0]!.step(99, { type: 'ClientRequest', ...read }, 3);
    return cluster;
  },
};

/**
 * For invariants that need a recovery phase or client responses: a bug, and the first seed to try.
 */
const firstInScenarios: Readonly<Record<string, readonly [bug: string, fromSeed: number]>> = {
  'answers-follow-the-log': ['read-cache-kept', 1],
  'values-were-written': ['read-cache-without-key', 1],
  'failures-have-no-effect': ['timeout-is-failure', 1],
  'resources-are-bounded': ['inflight-without-limit', 1],
  'leader-within-bound': ['equal-log-refused', 1],
  'logs-converge': ['joint-never-left', 2],
  'replication-progresses': ['stuck-after-snapshot', 3],
  'terms-settle': ['removed-server-disrupts', 1],
  'handovers-succeed': ['stickiness-blocks-transfer', 25],
};

const RECOVERY_SCENARIO = new URL(
  '../../../../scenarios/raft/calm-after-faults.yaml',
  import.meta.url,
);

/** Returns the first property that a directed run violates. */
function firstViolated(id: string, seed: string): string | undefined {
  const subject = readSubject(readFileSync(RECOVERY_SCENARIO, 'utf8'), 'calm-after-faults.yaml');
  const { setup = {} } = bugs.find((bug) => bug.id === id)!;
  // A stalled leader also waits needlessly. That check cannot replace the others, because it only
  // reports a difference for a changed rule.
  const properties = { 'no-needless-wait': 'violated' };
  const document = { ...directedDocument(subject, setup, seed), bug: id, properties };
  const scenario = compileDocument(withDocument(subject, document));
  return listViolations(runScenario(scenario, { seed }))
    .map(({ property }) => property)
    .find((property) => !(property in properties));
}

describe('no invariant is redundant', () => {
  it('each has a bug that it detects first', () => {
    const covered = new Set([
      ...Object.keys(firstToDetect),
      ...Object.keys(byScript),
      ...Object.keys(firstInScenarios),
    ]);
    expect(covered).toEqual(new Set(invariants.map(({ name }) => name)));
  });

  it.each(Object.entries(firstToDetect))('%s is the first to detect %s', (invariant, id) => {
    const options = getMutantOptions(bugs.find((bug) => bug.id === id)!);
    const run = findBySeed({ pinned: PINNED[invariant], count: SEEDS }, (seed) =>
      runCampaign(`zoo/${id}/${seed - 1}`, options).found === invariant ? seed : undefined,
    );
    expect(run).toBeDefined();
  });

  it.each(Object.entries(firstInScenarios))(
    '%s is the first to detect %j',
    (invariant, [id, from]) => {
      let seed = from;
      while (seed < from + 20 && firstViolated(id, String(seed)) !== invariant) seed += 1;
      expect(seed).toBeLessThan(from + 20);
    },
  );

  it.each(Object.entries(byScript))('%s is the first to detect its scripted bug', (name, run) => {
    expect(run().violations[0]?.invariant).toBe(name);
  });
});

describe('the invariants and the history checker are consistent', () => {
  /** Returns both results for one run, which continues after a violation. */
  function verdicts(seed: string, bug: string | null): { inside: boolean; outside: boolean } {
    const definition = bugs.find(({ id }) => id === bug);
    const options = definition === undefined ? {} : getMutantOptions(definition);
    const world = new World({ seed, servers: 5, clients: 4, ...options });
    const { faults = 'default' } = options;
    const schedule =
      typeof faults === 'string' ? world.nemesis(faults, 200_000, 2_000_000) : faults;
    const engine = world.faults(schedule);
    world.keepBusy(2_500_000);
    world.simulation.run({ untilUs: 2_000_000 });
    engine.heal();
    world.simulation.run({ untilUs: 4_000_000 });
    return { inside: world.violations.length > 0, outside: world.linearizable() === 'violated' };
  }

  it.each([
    null,
    'local-leader-read',
    'read-before-quorum',
    'read-before-apply',
    'local-follower-read',
    'reply-at-append',
    'reply-by-index-only',
    'no-dedup',
    'dedup-at-propose',
  ])('%s: the history checker finds no violation that the invariants missed', (bug) => {
    for (const seed of listSeeds(2)) {
      const { inside, outside } = verdicts(`double/${bug}/${seed}`, bug);
      expect([seed, inside || !outside, inside && bug === null]).toEqual([seed, true, false]);
    }
    if (bug === null) return;
    const isDetected = (seed) => verdicts(`double/${bug}/${seed}`, bug).inside || undefined;
    expect(findBySeed({ pinned: PINNED[bug], count: 30 }, isDetected)).toBe(true);
  });
});

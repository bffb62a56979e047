// Directed runs of raft.qnt: the situations that Raft's rules exist for. A script only schedules
// timeouts, messages and disks. Servers lead, commit and serve reads as soon as the rules let them.

import type { Attempt, DirectedRun } from './check-specification.ts';

const [A, B, C, D, E] = [0, 1, 2, 3, 4];
const MAX_INDEX = 3;
const READ_ID = 1;

function createCluster(attempt: Attempt) {
  let commands = 0;
  let maxTerm = 0;
  const advance = (i: number): void => {
    attempt('becomeLeader', i);
    for (let index = 1; index <= MAX_INDEX; index += 1) attempt('commitUpTo', i, index);
    attempt('serveRead', i, READ_ID);
  };
  const sync = (i: number): void => {
    // An earlier fsync may still be in progress.
    attempt('endSync', i);
    attempt('beginSync', i);
    attempt('endSync', i);
  };
  /** Delivers the messages of `term`, which defaults to the sender's current one. */
  const deliver = (i: number, j: number, term?: number): void => {
    while (term === undefined ? attempt('deliver', i, j) : attempt('deliverLate', i, j, term))
      advance(j);
  };
  const exchange = (i: number, j: number, term?: number): void => {
    deliver(i, j, term);
    sync(j);
    advance(j);
    deliver(j, i);
  };
  /** Without `term`, the election is for a new one. */
  const elect = (i: number, voters: number[], term = maxTerm + 1): void => {
    maxTerm = Math.max(maxTerm, term);
    for (let count = 0; count <= term && attempt('isBeforeTerm', i, term); count += 1)
      if (!attempt('campaign', i)) attempt('kill', i);
    sync(i);
    advance(i);
    for (const j of voters) exchange(i, j);
  };
  const propose = (i: number): boolean => attempt('propose', i, (commands += 1));
  const write = (i: number, count = 1): void => {
    for (let written = 0; written < count; written += 1) propose(i);
    sync(i);
    advance(i);
  };
  const replicate = (i: number, j: number, prevIndex: number, count: number): void => {
    attempt('replicate', i, j, prevIndex, count);
    exchange(i, j);
  };
  /** Elects `i` with the vote of `j`, and commits a new entry at `index` on these two. */
  const lead = (i: number, j: number, index: number): void => {
    elect(i, [j]);
    write(i);
    replicate(i, j, 0, index);
  };
  const read = (i: number): void => {
    attempt('beginRead', i, READ_ID);
    attempt('startRound', i);
    advance(i);
  };
  /** Exposes an entry that was committed too early: these servers lose power and elect the first. */
  const failOver = (i: number, ...voters: number[]): void => {
    for (const j of [i, ...voters]) attempt('losePower', j);
    elect(i, voters);
  };
  return {
    attempt,
    sync,
    deliver,
    exchange,
    elect,
    propose,
    write,
    replicate,
    lead,
    read,
    failOver,
  };
}

type Script = (cluster: ReturnType<typeof createCluster>) => void;

const run =
  (script: Script, servers = 3): DirectedRun =>
  (attempt) => {
    attempt('initWith', servers);
    script(createCluster(attempt));
  };

/** A request reaches C, and a copy of it follows `step`. No fsync that covers it completes. */
function receiveUnsynced({ attempt, deliver }: Parameters<Script>[0], step: string): void {
  deliver(A, C);
  attempt(step, C);
  attempt('deliverAgain', A, C, 1);
  deliver(C, A);
  attempt('losePower', C);
}

const UNSYNCED_RUNS = ['beginSync', 'endSync', 'kill'].flatMap((step) => [
  [
    `unsynced vote, ${step}`,
    run((cluster) => {
      cluster.elect(A, []);
      receiveUnsynced(cluster, step);
      cluster.elect(B, [C], 1);
    }),
  ],
  [
    `unsynced entry, ${step}`,
    run((cluster) => {
      cluster.elect(A, [C]);
      cluster.write(A);
      cluster.attempt('replicate', A, C, 0, 1);
      receiveUnsynced(cluster, step);
      cluster.failOver(B, C);
    }),
  ],
]);

export const RAFT_RUNS: Record<string, DirectedRun> = {
  ...Object.fromEntries(UNSYNCED_RUNS),
  'split vote': run(({ attempt, elect, replicate, exchange }) => {
    elect(A, [C]);
    replicate(A, C, 0, 0);
    attempt('losePower', C);
    elect(B, [C], 1);
    exchange(B, A);
  }),
  'two halves': run(({ elect }) => {
    elect(A, [B]);
    elect(C, [D], 1);
  }, 4),
  'unsynced candidate': run(({ attempt, exchange, elect }) => {
    attempt('campaign', A);
    exchange(A, C);
    attempt('losePower', A);
    elect(B, [A], 1);
  }),
  'late vote': run(({ elect, deliver, sync }) => {
    elect(A, []);
    deliver(A, C);
    sync(C);
    elect(B, [C]);
    elect(A, [], 2);
    deliver(C, A, 1);
  }),
  'former leader': run(({ elect, write, replicate }) => {
    elect(A, [B]);
    write(A);
    elect(B, [C, A]);
    write(B);
    replicate(B, C, 0, 1);
    write(A);
    replicate(A, B, 0, 1);
    write(B);
    elect(C, [B]);
    elect(A, [], 3);
  }),
  'shorter log': run(({ lead, write, replicate, failOver }) => {
    lead(A, C, 1);
    write(A);
    replicate(A, B, 0, 2);
    failOver(C, B);
  }),
  'longer but older log': run(({ elect, write, lead, failOver }) => {
    elect(A, [B]);
    write(A, 2);
    lead(B, C, 1);
    failOver(A, C);
  }),
  'Figure 8': run(({ elect, write, replicate, failOver }) => {
    elect(A, [B]);
    write(A);
    elect(C, [B]);
    write(C);
    elect(A, [B]);
    write(A);
    replicate(A, B, 0, 1);
    failOver(C, B);
  }),
  'conflicting follower': run(({ elect, write, lead, replicate }) => {
    elect(A, [B]);
    write(A, 2);
    lead(B, C, 1);
    write(B);
    replicate(B, A, 0, 0);
    replicate(B, A, 1, 1);
    replicate(B, A, 0, 1);
    replicate(B, A, 1, 1);
  }),
  'replies that store nothing': run(({ elect, write, replicate, failOver }) => {
    elect(A, [B]);
    write(A, 2);
    elect(B, [C]);
    write(B, 2);
    replicate(B, A, 0, 0);
    replicate(B, A, 1, 1);
    replicate(B, C, 2, 0);
    failOver(A, C);
  }),
  'reordered entries': run(({ elect, write, replicate, failOver }) => {
    elect(A, [B]);
    write(A, 2);
    replicate(A, B, 0, 2);
    replicate(A, B, 0, 1);
    failOver(B, C);
  }),
  'unsynced leader': run(({ attempt, elect, propose, replicate, failOver }) => {
    elect(A, [B]);
    propose(A);
    attempt('beginSync', A);
    replicate(A, B, 0, 1);
    failOver(C, A);
  }),
  'late acknowledgement': run(({ attempt, elect, propose, deliver, sync, write, failOver }) => {
    elect(A, [B]);
    propose(A);
    attempt('replicate', A, B, 0, 1);
    deliver(A, B);
    sync(B);
    failOver(A, C);
    write(A);
    deliver(B, A, 1);
    failOver(B, C);
  }),
  'inherited matchIndex': run(({ elect, write, replicate, failOver }) => {
    elect(A, [B, C]);
    write(A, 2);
    replicate(A, B, 0, 2);
    elect(C, [D, E]);
    write(C);
    replicate(C, A, 0, 1);
    elect(A, [D, E]);
    write(A);
    replicate(A, D, 0, 2);
    failOver(C, B, E);
  }, 5),
  'progress of a former leader': run(({ elect, write, propose, replicate, failOver }) => {
    elect(A, [B]);
    write(A, 2);
    elect(C, [B]);
    write(C);
    elect(A, [B]);
    replicate(A, B, 0, 2);
    elect(C, [B]);
    propose(C);
    replicate(C, A, 0, 2);
    failOver(C, B);
  }),
  'deposed leader': run(({ lead, write, read, replicate, failOver }) => {
    lead(A, B, 1);
    read(A);
    replicate(A, B, 1, 0);
    lead(B, C, 2);
    read(A);
    write(A);
    replicate(A, C, 1, 1);
    failOver(A, C);
  }),
  'read at a new leader': run(({ lead, write, elect, read, replicate }) => {
    lead(A, B, 1);
    write(A);
    replicate(A, B, 1, 1);
    elect(B, [C]);
    write(B);
    read(B);
    replicate(B, C, 0, 0);
  }),
  'inherited rounds': run(({ attempt, elect, replicate, lead, exchange, read }) => {
    elect(A, [B]);
    attempt('startRound', A);
    replicate(A, C, 0, 0);
    attempt('replicate', A, B, 0, 0);
    elect(C, [A]);
    lead(A, B, 1);
    exchange(A, B, 1);
    lead(B, C, 2);
    read(A);
  }),
};

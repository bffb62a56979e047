// Directed runs of two-phase-commit.qnt. Each withholds one step of a transaction and attempts all
// the others. A fault follows, and then the transaction and a copy of its request try to finish.

import type { DirectedRun } from './check-specification.ts';
import { variant, type Step } from './quint.ts';

const COORDINATOR = 0;

/** The steps of a transaction in protocol order. A step with a name can be withheld. */
type Plan = (tx: number) => (readonly [Step, name?: string])[];

const send = (tx: number, rm: number, body: string): Step => ['send', tx, rm, variant(body)];
const receive = (tx: number, rm: number, body: string): Step => ['receive', tx, rm, variant(body)];

/** Resource manager 1 commits as soon as it may, and 2 aborts as soon as it may. */
const twoPhases: Plan = (tx) => [
  [['delegate', tx, 1]],
  [['commitAlone', tx, 1]],
  [send(tx, 1, 'Prepare')],
  [['prepare', tx, 1]],
  [['syncAll', 1]],
  [send(tx, 1, 'Yes')],
  [receive(tx, 1, 'Yes')],
  [send(tx, 1, 'ReadOnly')],
  [receive(tx, 1, 'ReadOnly')],
  [send(tx, 2, 'Prepare')],
  [['prepare', tx, 2], 'prepare'],
  [['syncAll', 2], 'prepare sync'],
  [send(tx, 2, 'ReadOnly')],
  [receive(tx, 2, 'ReadOnly')],
  [send(tx, 2, 'Yes')],
  [receive(tx, 2, 'Yes')],
  [['decideCommit', tx], 'decision'],
  [['syncAll', COORDINATOR], 'decision sync'],
  [['answer', true]],
  [send(tx, 1, 'Commit')],
  [['commitBranch', tx, 1]],
  [['syncAll', 1]],
  [send(tx, 1, 'Ack')],
  [receive(tx, 1, 'Ack')],
  [receive(tx, 2, 'Yes')],
  [['release', tx]],
  [['forget', tx]],
  [send(tx, 2, 'Abort')],
  [['abortBranch', tx, 2, true]],
  [send(tx, 2, 'Commit')],
  [['commitBranch', tx, 2], 'commit'],
  [['syncAll', 2], 'commit sync'],
  [send(tx, 2, 'Ack')],
  [receive(tx, 2, 'Ack')],
  [['forget', tx]],
];

const onePhase: Plan = (tx) => [
  [['delegate', tx, 1], 'delegation'],
  [send(tx, 1, 'OnePhase')],
  [['commitAlone', tx, 1], 'commit'],
  [['syncAll', 1], 'commit sync'],
  [['answer', true]],
  [send(tx, 1, 'Refused')],
  [['release', tx]],
];

const FAULTS: Record<string, Step[]> = {
  'coordinator power loss': [['losePower', COORDINATOR]],
  'participant power loss': [
    ['losePower', 1],
    ['losePower', 2],
  ],
  'abort after a restart': [
    ['kill', 2],
    ['abortBranch', 1, 2, true],
  ],
  timeout: [['decideAbort', 1], send(1, 2, 'Abort'), ['abortBranch', 1, 2, true]],
  abort: [['abortBranch', 1, 1, true], ['kill', 1], send(1, 1, 'Refused'), ['answer', false]],
  'lost abort': [
    ['abortBranch', 1, 1, true],
    send(1, 1, 'Refused'),
    ['answer', false],
    ['losePower', 1],
  ],
};

function listRuns(
  title: string,
  plan: Plan,
  [participants, readers]: number[][],
  names = plan(1).flatMap(([, name]) => name ?? []),
): [string, DirectedRun][] {
  return names.flatMap((withheld) =>
    Object.entries(FAULTS).map(([fault, steps]) => [
      `${title}, no ${withheld}, ${fault}`,
      (attempt) => {
        const begin = (tx: number) => attempt('begin', tx, new Set(participants), new Set(readers));
        attempt('init');
        begin(1);
        for (const [step, name] of plan(1)) if (name !== withheld) attempt(...step);
        for (const step of steps) attempt(...step);
        const hasCopy = begin(2);
        for (const [step] of plan(1)) attempt(...step);
        if (hasCopy || begin(2)) for (const [step] of plan(2)) attempt(...step);
      },
    ]),
  );
}

export const COMMIT_RUNS = Object.fromEntries([
  ...listRuns('two writers', twoPhases, [[1, 2], []]),
  ...listRuns('one reader', twoPhases, [[1, 2], [1]], ['commit']),
  ...listRuns('one phase', onePhase, [[1], []]),
]);

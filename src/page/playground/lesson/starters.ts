// A starter is a checklist. Its items are ticked by what happens in the run, however the reader
// brings that about.

import { Kind } from '../../../sim/index.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { t } from '../../texts/translate.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import type { Edit } from '../actions.ts';
import { findRowAt } from '../../model/moment.ts';
import { listViolations } from './violations.ts';

interface Task {
  readonly text: string;
  /** Returns the times at which the run has what the task asks for. */
  readonly findTimesUs: (run: OpenRun) => readonly number[];
  /** Does the task for the reader. Without it, the task is to watch. */
  readonly act?: (edit: Edit, run: OpenRun, timeUs: number) => Edit;
}

interface Starter {
  readonly title: string;
  readonly hint: string;
  readonly tasks: readonly Task[];
  readonly goal: string;
  /** Finds the moments at which the last task was done without reaching the goal, and says why. */
  readonly findMiss?: (scenario: OpenScenario) => { timesUs: readonly number[]; text: string };
}

export interface Checklist extends Starter {
  /** For each task, the time at which it is done, or Infinity. */
  readonly doneUs: readonly number[];
}

/** Returns the starters by the name of their scenario. */
export function listStarters(): ReadonlyMap<string, Starter> {
  return new Map([
    ['playground-raft', createStaleRead()],
    ['playground-redlock', createTwoHolders()],
    ['playground-2pc', createBlockedCommit()],
  ]);
}

export function createChecklist(
  name: string,
  scenario: OpenScenario,
  horizonUs: number,
): Checklist | null {
  const starter = listStarters().get(name);
  if (starter === undefined) return null;
  const keepShown = (all: readonly number[]): number[] => all.filter((us) => us <= horizonUs);
  const timesUs = starter.tasks.map((task) => keepShown(task.findTimesUs(scenario.run)));
  // A reader who reaches the goal in another way has done everything.
  const goalUs = Math.min(...timesUs.at(-1)!);
  const miss = goalUs === Infinity ? starter.findMiss?.(scenario) : undefined;
  timesUs.at(-1)!.push(...keepShown(miss?.timesUs ?? []));
  let lastUs = 0;
  const doneUs = timesUs.map(
    (own) => (lastUs = Math.min(goalUs, ...own.map((timeUs) => Math.max(timeUs, lastUs)))),
  );
  return { ...starter, goal: miss?.text ?? starter.goal, doneUs };
}

function createStaleRead(): Starter {
  return {
    title: t('Get a stale read from Raft'),
    hint: t('Cut the leader off, write through its successor, then read from the old one.'),
    goal: t(
      'Goal reached: the old leader returned a value that was already overwritten. Set reads to readIndex to fix that.',
    ),
    findMiss({ run, document }) {
      const [, writtenUs = Infinity] = listResultsUs(run, 'write');
      const reads = document.config?.['reads'] as string;
      return {
        timesUs: listResultsUs(run, 'read').filter((timeUs) => timeUs > writtenUs),
        text: reads.endsWith('Local')
          ? t('No stale read: the old leader must stay up and cut off. Undo, and try again.')
          : t(
              'The fix works: with reads set to {reads}, the old leader did not return the old value.',
              { reads },
            ),
      };
    },
    tasks: [
      {
        text: t('Watch c1 write x = 1, and c2 read it'),
        findTimesUs: (run) => listResultsUs(run, 'read'),
      },
      {
        text: t('Cut the leader off from the other servers'),
        findTimesUs: (run) =>
          ['partition', 'kill', 'pause'].flatMap((kind) =>
            listFaultsUs(run, kind, (timeUs) => findLeader(run, timeUs - 1)),
          ),
        act(edit, run, timeUs) {
          const leader = Math.max(0, findLeader(run, timeUs));
          return edit.split([leader]);
        },
      },
      {
        text: t('Watch the others elect a new leader'),
        findTimesUs: (run) => listMarksUs(run, 'leader').slice(1),
      },
      {
        text: t('Write x = 2 with c1'),
        findTimesUs: (run) => listResultsUs(run, 'write').slice(1),
        act: (edit) => edit.request({ client: 'c1', do: 'write', key: 'x', value: 2 }),
      },
      {
        text: t('Read x with c2, which still asks the old leader'),
        findTimesUs: (run) => listViolationsUs(run, 'linearizable'),
        act: (edit) => edit.request({ client: 'c2', do: 'read', key: 'x' }),
      },
    ],
  };
}

function createTwoHolders(): Starter {
  return {
    title: t('Give one RedLock to two clients'),
    hint: t('Pause the holder, and let another client ask until the lease has expired.'),
    goal: t(
      'Goal reached: c1 and c2 both believe that they hold the lock. RedLock assumes that no pause outlasts a lease.',
    ),
    tasks: [
      { text: t('Watch c1 acquire the lock'), findTimesUs: (run) => listMarksUs(run, 'acquired') },
      {
        text: t('Pause c1 while it holds the lock'),
        findTimesUs: (run) => listFaultsUs(run, 'pause', () => run.model.names.indexOf('c1')),
        act: (edit, { model }) => edit.hold('pause', model.names.indexOf('c1')),
      },
      {
        text: t('Send an increment with c2, and watch the lease of c1 expire'),
        findTimesUs: (run) => listViolationsUs(run, 'mutual-exclusion-belief'),
        act: (edit) => edit.request({ client: 'c2', do: 'increment', key: 'x' }),
      },
    ],
  };
}

function createBlockedCommit(): Starter {
  return {
    title: t('Block two-phase commit'),
    hint: t('Kill the coordinator once the participants are prepared, then read a locked row.'),
    goal: t(
      'Goal reached: the read waits for a decision that only n1 can make. Restart n1 to free it.',
    ),
    tasks: [
      {
        text: t('Watch the participants prepare the second order'),
        findTimesUs(run) {
          const { operations, healUs } = run.model.data.head;
          const untilUs = Math.min(operations[1]?.completeUs ?? Infinity, healUs ?? Infinity);
          return listMarksUs(run, 'prepared')
            .filter((timeUs) => timeUs < untilUs)
            .slice(-1);
        },
      },
      {
        text: t('Kill the coordinator n1 before the votes arrive'),
        findTimesUs: (run) => listFaultsUs(run, 'kill', () => 0),
        act: (edit) => edit.hold('kill', 0),
      },
      {
        text: t('Read x with c2'),
        findTimesUs: (run) =>
          listMarksUs(run, 'blocked').filter(
            (timeUs) => run.states.at(0, findRowAt(run.model, timeUs)).look.tone === 'down',
          ),
        act: (edit) => edit.request({ client: 'c2', do: 'read', key: 'x' }),
      },
    ],
  };
}

function findLeader({ model, states }: OpenRun, timeUs: number): number {
  return model.names.findIndex(
    (_, node) => states.at(node, findRowAt(model, timeUs)).look.role === 'leader',
  );
}

function listResultsUs({ model }: OpenRun, operation: string): number[] {
  return model.data.head.operations
    .filter(({ f, status }) => f === operation && status === 'ok')
    .map(({ completeUs }) => completeUs!);
}

function listMarksUs({ model }: OpenRun, name: string): number[] {
  const { kind } = model.data.rows;
  return [...kind.keys()]
    .filter(
      (row) => kind[row] === Kind.MARK && (model.payload(row) as { name: string }).name === name,
    )
    .map((row) => model.timeUs(row));
}

/** Lists the starts of the faults that hit a node, or that leave it on the smaller side. */
function listFaultsUs(
  { model }: OpenRun,
  wanted: string,
  findNode: (timeUs: number) => number,
): number[] {
  return model.data.head.faults.flatMap(({ kind, startUs, targets, sides }) => {
    const hit = sides.toSorted((a, b) => a.length - b.length)[0] ?? targets;
    return kind === wanted && startUs !== null && hit.includes(findNode(startUs)) ? startUs : [];
  });
}

function listViolationsUs({ model }: OpenRun, name: string): number[] {
  return listViolations(model)
    .filter(({ property }) => property.name === name)
    .map(({ sinceUs }) => sinceUs);
}

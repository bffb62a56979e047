import { afterEach, expect, it, vi } from 'vitest';

import { LockChecker } from '../../../src/protocols/locks/common/lock-checker.ts';
import { TccMonitor } from '../../../src/protocols/transactions/tcc/monitor.ts';
import { CommitMonitor } from '../../../src/protocols/transactions/two-phase/monitor.ts';
import { findRowAt } from '../../../src/page/model/moment.ts';
import { findAttempts } from '../../../src/page/pictures/locks/attempts.ts';
import { findLeases } from '../../../src/page/pictures/locks/leases.ts';
import { getLockModel } from '../../../src/page/pictures/locks/lock-model.ts';
import { QueueModel } from '../../../src/page/pictures/locks/queue-model.ts';
import {
  listParticipants,
  readOutcome,
} from '../../../src/page/pictures/transactions/participants.ts';
import { TransactionModel } from '../../../src/page/pictures/transactions/transaction-model.ts';
import { listPastSteps } from '../../../src/page/pictures/transactions/visible-steps.ts';
import { applyRandomActions, open, openBundled } from './random-actions.ts';
import { findCursorAt } from '../../../src/page/model/cursor.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

/** Runs the result of each random action again, so that the spies see only that run. */
function* listRandomRuns(name: string) {
  for (const { document } of [openBundled(name), ...applyRandomActions(name, 1, 2)]) {
    vi.clearAllMocks();
    yield open({ document }).run;
  }
}

it.each(['playground-redlock', 'zk-session-lost'])(
  'the picture and the lanes of %s show the holders that the monitor sees',
  (name) => {
    const granted = vi.spyOn(LockChecker.prototype, 'granted');
    let count = 0;
    for (const run of listRandomRuns(name)) {
      const holds = (granted.mock.contexts[0] as LockChecker | undefined)?.timeline.holds ?? [];
      const locks = getLockModel(run);
      const queue = new QueueModel(run.model);
      const edges = holds.flatMap(({ fromUs, beliefEndUs }) => [fromUs, beliefEndUs ?? fromUs]);
      for (const timeUs of edges.flatMap((us) => [us - 1, us]))
        for (const client of locks.clients) {
          const isHolder = holds.some(
            (hold) =>
              hold.client === client &&
              hold.fromUs <= timeUs &&
              timeUs < (hold.beliefEndUs ?? Infinity),
          );
          const { role, hold, isMistaken } = locks.readClient(
            client,
            findCursorAt(run.model, timeUs),
          );
          const { look } = run.states.at(client, findRowAt(run.model, timeUs));
          expect([role === 'holder', look.role === 'holder']).toEqual([isHolder, isHolder]);
          if (isHolder && !isMistaken && hold!.shared !== true && queue.znodes.length > 0)
            expect(queue.listQueue(hold!.key, timeUs)[0]?.client).toBe(client);
          count += Number(isHolder);
        }
    }
    expect(count).toBeGreaterThan(5);
  },
);

it.each(['2pc-coordinator-crash-in-window', '2pc-one-no', 'tcc-happy'])(
  'the picture of %s shows the outcomes that the monitor sees',
  (name) => {
    const resolved = vi.spyOn(CommitMonitor.prototype, 'resolved');
    const effect = vi.spyOn(TccMonitor.prototype, 'effect');
    let count = 0;
    for (const run of listRandomRuns(name)) {
      const { model, states } = run;
      const ends = [...resolved.mock.calls, ...effect.mock.calls].filter(
        (call) => call[2] !== 'reserve',
      );
      for (const [node, gid, end] of ends) {
        const shown = new Set(
          [...model.data.states.row].map((row) => readOutcome(states.at(node, row).fields, gid)),
        );
        shown.delete(undefined);
        expect([...shown]).toEqual([
          ['commit', 'confirm'].includes(end) ? 'committed' : 'rolled back',
        ]);
        count += 1;
      }
    }
    expect(count).toBeGreaterThan(5);
  },
);

it('the leases of a paused holder expire when the monitor ends its grant', () => {
  const { run } = openBundled('kleppmann-gc-pause');
  const [hold] = run.model.data.head.locks!.holds;
  const leases = getLockModel(run).servers.map((node) => findLeases(run.model, node)[0]!);
  for (const { value, toUs, isExpired } of leases) {
    expect([findAttempts(run.model).get(value)?.client, isExpired]).toEqual([hold!.client, true]);
    expect(Math.abs(toUs - hold!.grantEndUs!)).toBeLessThan(2_000);
  }
});

it('the picture counts the torn audits of the metric, and shows what one of them missed', () => {
  const { run } = openBundled('claim-tcc-not-isolated');
  const transactions = new TransactionModel(run);
  const metric = run.model.data.head.figures!.find(({ name }) => name === 'torn-audits')!;
  expect(transactions.tornAuditsUs).toHaveLength(Number(metric.value));
  const { steps } = transactions.follow(transactions.audits[0]!.rows[0]!);
  expect(steps.map(({ remark }) => remark).join()).toContain('missed by the audit');
});

it('a dual write shows the commit, the crash and the missing message, in this order', () => {
  const { run } = openBundled('notify-dual-write-gap');
  const steps = listPastSteps(
    run.model,
    new TransactionModel(run).follow(0).steps,
    run.model.count,
  );
  expect(steps.flatMap(({ label, notes }) => [label, ...notes.values()]).join()).toMatch(
    /committed.*kill a.*a restarts.*Publish is never sent/,
  );
});

it('clients are blocked only while the transaction is in doubt', () => {
  const { run } = openBundled('2pc-coordinator-crash-in-window');
  const countBlocked = (timeUs: number): number =>
    listParticipants(
      run,
      new TransactionModel(run).follow(0),
      findCursorAt(run.model, timeUs),
    ).filter(({ lines }) => lines[0]![0] === 'blocked').length;
  expect([150_000, 1_000_000, 2_200_000].map(countBlocked)).toEqual([0, 3, 0]);
});

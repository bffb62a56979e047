import { expect } from 'vitest';

import type { OpenRun } from '../../src/page/app/open-run.ts';
import { findCursorAt } from '../../src/page/model/cursor.ts';
import { chooseOpening } from '../../src/page/model/opening.ts';
import { findViolation } from '../../src/page/model/stated-cause.ts';
import { listPictures } from '../../src/page/pictures/list-pictures.ts';
import { LockModel } from '../../src/page/pictures/locks/lock-model.ts';
import { isTrue, type Caption } from './caption-oracle.ts';

function listEvents(run: OpenRun): Caption[] {
  return listPictures({ run, runs: [run], topics: [] }).flatMap(({ events }) => events);
}

/** The steps of a report include its heading. */
export function listCaptions(run: OpenRun): Caption[] {
  return [...listEvents(run), ...(chooseOpening(run)?.steps ?? [])];
}

export function expectTrueCaptions(run: OpenRun): void {
  expect(listCaptions(run).filter((caption) => !isTrue(run, caption))).toEqual([]);
  const { head } = run.model.data;
  if (head.locks === undefined) return;
  const locks = new LockModel(run, findViolation(head)?.subject);
  const [picture] = listPictures({ run, runs: [run], topics: [] });
  for (const { text, timeUs } of picture.events) {
    const { key } = locks.findLock(timeUs);
    expect(/(?:acquires lock|for lock|writes) (\w+)/.exec(text)?.[1] ?? key, text).toBe(key);
    const holders = head.locks.holds.filter(
      (hold) =>
        hold.key === key && hold.fromUs <= timeUs && timeUs < (hold.beliefEndUs ?? Infinity),
    );
    const shown = locks.clients.filter(
      (client) => locks.readShown(client, findCursorAt(locks.run.model, timeUs)).role === 'holder',
    );
    expect(new Set(shown), text).toEqual(new Set(holders.map(({ client }) => client)));
  }
}

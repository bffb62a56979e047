// Overview: The live picture of a lock service. Its upper part shows the state at the cursor:
// `redlock-view.ts` draws leases and votes, and `queue-view.ts` znodes and watches. Below that,
// `hold-strip.ts` shows the past.

import { t } from '../../texts/translate.ts';
import type { CreateLivePicture, PictureEvent } from '../live-picture.ts';
import { Sketch, type Line } from '../sketch/sketch.ts';
import { findAttempts } from './attempts.ts';
import { drawCounts, drawHolds } from './hold-strip.ts';
import { findLeases, type Lease } from './leases.ts';
import { drawClient, drawEnsemble, drawResource, layOutClients } from './lock-cards.ts';
import {
  listExpiries,
  listLockEvents,
  listQueueEvents,
  listUnconfirmedRelease,
  listVoteEvents,
} from './lock-events.ts';
import { getLockModel, LockModel } from './lock-model.ts';
import { QueueModel } from './queue-model.ts';
import { QueueView } from './queue-view.ts';
import { drawRedlock } from './redlock-view.ts';

/** The part of the picture that depends on the kind of lock service. */
interface Service {
  readonly events: readonly PictureEvent[];
  readonly legend: readonly Line[];
  readonly leases?: readonly Lease[];
  draw(sketch: Sketch, heightPx: number): void;
}

const STATE_SHARE = 0.61;
const MIN_STATE_PX = 255;
const MIN_COUNTS_PX = 44;

export const createLiveLocks: CreateLivePicture = ({ run, runs, subject }) => {
  const { head } = run.model.data;
  if (head.locks === undefined) return null;
  const locks = new LockModel(run, subject);
  const compared = runs.map(getLockModel);
  const create =
    head.protocol === 'redlock'
      ? createRedlock
      : head.locks.queue === undefined
        ? createEnsemble
        : createQueue;
  const service = create(locks);
  const hasRows = locks.featured.length > 0;
  const legend: Line[] = [
    [t('holds the lock'), 'blue'],
    [t('waits for it'), 'tile amber'],
    ...service.legend,
  ];
  const withHolds: Line[] = [...legend, [t('● write')], [t('┅ fault')]];
  if (locks.locks.some(({ overlaps }) => overlaps.length > 0))
    withHolds.unshift([t('two holders'), 'outline red']);
  return {
    kind: 'state',
    label: t('Locks'),
    events: [...listLockEvents(locks), ...service.events].sort((a, b) => a.timeUs - b.timeUs),
    draw(host, frame) {
      const sketch = new Sketch(run.model, frame);
      const statePx = Math.min(
        frame.heightPx - 20,
        Math.max(MIN_STATE_PX, frame.heightPx * STATE_SHARE),
      );
      const past = sketch.row(statePx + 12, frame.heightPx - statePx - 32);
      service.draw(sketch, statePx);
      const hasHolds = hasRows && drawHolds(sketch, past, locks, compared, service.leases ?? []);
      const lines = hasHolds ? withHolds : legend;
      if (!hasRows && past.height >= MIN_COUNTS_PX) drawCounts(sketch, past, locks, compared);
      const values = { key: locks.findLock(frame.timeUs)?.key ?? '', count: locks.locks.length };
      sketch.legend(
        values.count > 1 ? [[t('showing lock {key}, one of {count}', values)], ...lines] : lines,
      );
      sketch.show(host);
    },
  };
};

function createRedlock(locks: LockModel): Service {
  const { model } = locks.run;
  const attempts = findAttempts(model);
  const leases = locks.servers
    .flatMap((node) => findLeases(model, node))
    .filter(({ key }) => locks.locks.some((lock) => lock.key === key));
  return {
    leases,
    events: [
      ...listExpiries(locks, leases, attempts),
      ...listUnconfirmedRelease(locks, leases, attempts),
      ...(locks.isCrowded ? [] : listVoteEvents(locks, [...attempts.values()])),
    ],
    legend: locks.isCrowded ? [] : [[t('→ vote'), 'green']],
    draw(sketch, heightPx) {
      drawRedlock(sketch, { locks, leases, attempts }, heightPx);
    },
  };
}

function createQueue(locks: LockModel): Service {
  const queue = new QueueModel(locks.run.model);
  const watch: Line = [t('→ watch'), 'pink'];
  return {
    events: listQueueEvents(locks, queue),
    legend: locks.isCrowded ? [[t('woken'), 'woken'], watch] : [watch],
    draw(sketch, heightPx) {
      new QueueView(sketch, locks, queue).draw(heightPx);
    },
  };
}

function createEnsemble(locks: LockModel): Service {
  return {
    events: [],
    legend: [],
    draw(sketch, heightPx) {
      const boxes = layOutClients(
        locks,
        locks.isCrowded ? sketch.row(50, heightPx - 110) : sketch.row(heightPx / 2 - 36, 62),
      );
      drawEnsemble(sketch, locks, locks.servers);
      for (const [index, client] of locks.clients.entries())
        drawClient(sketch, locks, client, boxes[index]!, []);
      drawResource(sketch, locks, heightPx - 44);
    },
  };
}

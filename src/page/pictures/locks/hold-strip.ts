// The past of a lock service: a row of holds for each client, or running counts for a crowd.

import { isUnsafe, formatLength, type LockActivity, type Span } from './lock-activity.ts';
import { t } from '../../texts/translate.ts';
import { listOutages } from '../sketch/outage.ts';
import { measurePx, type Box, type Line, type Sketch } from '../sketch/sketch.ts';
import { drawTallies, drawTimeAxis, type Tally } from '../sketch/time-charts.ts';
import type { Lease } from './leases.ts';
import type { LockModel } from './lock-model.ts';

const GUTTER_PX = 58;
const MAX_ROW_PX = 38;
const MIN_ROW_PX = 15;
const AXIS_PX = 22;

export function drawCounts(
  sketch: Sketch,
  area: Box,
  locks: LockModel,
  compared: readonly LockModel[],
): void {
  const tally = (list: 'grantsUs' | 'notificationsUs', label: string, classes: string): Tally => ({
    label,
    classes,
    timesUs: locks[list],
    maxCount: Math.max(...compared.map((other) => other[list].length)),
  });
  const tallies = [tally('grantsUs', t('Locks granted'), 'blue')];
  if (compared.every(({ notificationsUs }) => notificationsUs.length > 0))
    tallies.push(tally('notificationsUs', t('Notifications'), 'pink'));
  drawTallies(sketch, area, tallies, findStartUs(compared));
}

function findStartUs(compared: readonly LockModel[]): number {
  return Math.min(...compared.map(({ startUs }) => startUs));
}

/** Returns the start of the featured clients' last holds before the violation. */
function findConflictUs({ run: { model }, featured, fixed, startUs }: LockModel): number {
  const endUs = model.timeUs(model.data.head.violationRow);
  return Math.min(
    ...featured.map(
      (client) =>
        fixed?.holds.findLast((hold) => hold.client === client && hold.fromUs <= endUs)?.fromUs ??
        startUs,
    ),
  );
}

/** Returns whether the strip fits. The nodes' leases get rows too if there is room for them. */
export function drawHolds(
  sketch: Sketch,
  area: Box,
  locks: LockModel,
  compared: readonly LockModel[],
  leases: readonly Lease[],
): boolean {
  const all = [...locks.clients, ...locks.servers];
  const nodes =
    leases.length > 0 &&
    locks.clients.length === 1 &&
    all.length * MIN_ROW_PX <= area.height - AXIS_PX
      ? all
      : locks.featured;
  const rowPx = Math.min(MAX_ROW_PX, (area.height - AXIS_PX) / nodes.length);
  if (rowPx < MIN_ROW_PX) return false;
  const plot = {
    x: GUTTER_PX,
    y: area.y,
    width: area.width - GUTTER_PX - 8,
    height: rowPx * nodes.length,
  };
  const startUs = locks.isCrowded ? findConflictUs(locks) : findStartUs(compared);
  const toX = drawTimeAxis(sketch, plot, startUs);
  for (const [index, node] of nodes.entries()) {
    const row = new StripRow(sketch, { toX, startUs }, plot.y + index * rowPx, rowPx);
    sketch.text(
      { x: GUTTER_PX - 8, y: row.middle },
      [sketch.model.names[node]!, 'right'],
      GUTTER_PX - 8,
    );
    for (const lease of leases)
      if (lease.node === node && lease.key === (locks.fixed?.key ?? lease.key))
        row.drawBar(lease, 'tile color-0', (time) => [
          t('{key} stored for {time}', { key: lease.key, time }),
        ]);
    row.drawLocks(listDrawn(locks), node);
    row.drawFaults(node);
  }
  for (const { fromUs, toUs, older, newer } of listDrawn(locks).flatMap(({ overlaps }) => overlaps))
    if (
      fromUs <= sketch.frame.timeUs &&
      toUs >= startUs &&
      [older, newer].every(({ client }) => nodes.includes(client))
    )
      sketch.rect(
        { ...plot, x: toX(fromUs) - 4, width: toX(toUs) - toX(fromUs) + 8 },
        'outline red',
      );
  return true;
}

function listDrawn({ fixed, locks }: LockModel): readonly LockActivity[] {
  return fixed === undefined ? locks : [fixed];
}

interface Axis {
  readonly startUs: number;
  readonly toX: (timeUs: number) => number;
}

class StripRow {
  readonly middle: number;
  readonly #sketch: Sketch;
  readonly #toX: (timeUs: number) => number;
  readonly #startUs: number;
  readonly #barPx: number;

  constructor(sketch: Sketch, { toX, startUs }: Axis, top: number, heightPx: number) {
    this.#sketch = sketch;
    this.#toX = toX;
    this.#startUs = startUs;
    this.#barPx = Math.min(22, heightPx - 4);
    this.middle = top + heightPx / 2 - 1;
  }

  /** Draws the past part of a span. `label` receives the length of that part. */
  drawBar({ fromUs, toUs }: Span, classes: string, label: (time: string) => Line): void {
    const { timeUs } = this.#sketch.frame;
    if (fromUs > timeUs || fromUs === toUs || toUs <= this.#startUs) return;
    const x = this.#toX(fromUs);
    const width = Math.max(3, this.#toX(toUs) - x);
    this.#sketch.rect(
      { x, y: this.middle - this.#barPx / 2, width, height: this.#barPx },
      classes,
      2,
    );
    if (width < GUTTER_PX) return;
    const line = label(formatLength({ fromUs, toUs: Math.min(toUs, timeUs) }));
    if (measurePx(line[0]) + 12 < width) this.#sketch.text({ x: x + 6, y: this.middle }, line);
  }

  drawLocks(locks: readonly LockActivity[], client: number): void {
    const isOwn = (span: { readonly client: number }): boolean => span.client === client;
    for (const wait of locks.flatMap(({ waits }) => waits).filter(isOwn))
      this.drawBar(wait, 'tile amber', (time) => [t('waited {time}', { time })]);
    for (const { key, fromUs, validUntilUs, toUs } of locks
      .flatMap(({ holds }) => holds)
      .filter(isOwn)) {
      this.drawBar({ fromUs, toUs: validUntilUs }, 'blue', () => [
        t('holds lock {key}', { key }),
        'inverse',
      ]);
      this.drawBar({ fromUs: validUntilUs, toUs }, 'red', () => [
        t('believes it holds {key}', { key }),
        'inverse',
      ]);
    }
    for (const write of locks.flatMap(({ writes }) => writes)) {
      if (
        write.client !== client ||
        write.atUs < this.#startUs ||
        write.atUs > this.#sketch.frame.timeUs
      )
        continue;
      const color = write.outcome === 'refused' ? 'green' : isUnsafe(write) ? 'red' : '';
      this.#sketch.dot(
        { x: this.#toX(write.atUs), y: this.middle },
        color === '' ? 3 : 7,
        `halo ${color}`,
      );
    }
  }

  /** Underlines the periods in which the node was down, paused or alone in a partition. */
  drawFaults(node: number): void {
    const { model } = this.#sketch;
    const cuts = model.data.head.faults
      .filter(({ links }) => links.length > 0 && links.every((link) => link.includes(node)))
      .map(({ startUs, endUs }) => ({ fromUs: startUs ?? Infinity, toUs: endUs ?? Infinity }));
    for (const { fromUs, toUs } of [...listOutages(model, node), ...cuts])
      this.#sketch.path(
        `M${this.#toX(fromUs)} ${this.middle + this.#barPx / 2 + 3}H${this.#toX(toUs)}`,
        'red dashed acting',
      );
  }
}

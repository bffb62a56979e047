import { svg } from '../svg.ts';
import { t, translate } from '../../texts/translate.ts';
import type { Period } from './cluster.ts';
import { HEADER_PX, type LogScene, type Scene } from './scene.ts';
import { drawBox, drawText, getTermClass, measurePx } from './shapes.ts';
import { hasHappened } from '../../model/cursor.ts';

const STRIP_PX = 22;

/** Draws the terms so far on a time axis, with a tick for each request that succeeded. */
export function drawTerms(scene: Scene): SVGElement[] {
  const {
    cluster: { model, periods },
    frame,
  } = scene;
  const title = t('time →');
  const leftX = measurePx(title) + 8;
  const nowUs = Math.min(frame.timeUs, model.endUs);
  const endUs = Math.max(1, frame.timeUs, frame.stepsUs.at(-1) ?? model.endUs);
  const toX = (timeUs: number): number =>
    leftX + ((frame.widthPx - leftX - 4) * Math.min(timeUs, nowUs)) / endUs;
  const ticks = new Set<number>();
  for (const { status, completeUs, completeRow } of model.data.head.operations)
    if (status === 'ok' && hasHappened(frame, completeUs, completeRow))
      ticks.add(Math.round(toX(completeUs!)));
  return [
    drawText(0, STRIP_PX / 2, title, 'faint'),
    drawBox(leftX, 0.5, frame.widthPx - leftX - 1, STRIP_PX - 1, 'log-empty'),
    ...periods
      .filter(({ row }) => row <= frame.row)
      .flatMap((period, position) =>
        drawPeriod(
          scene,
          period,
          toX(period.startUs),
          toX(periods[position + 1]?.startUs ?? nowUs),
        ),
      ),
    ...(ticks.size === 0
      ? []
      : [
          svg('path', {
            class: 'served',
            d: [...ticks].map((x) => `M${x} ${STRIP_PX + 2}v8`).join(''),
          }),
        ]),
  ];
}

function drawPeriod(
  { cluster }: Scene,
  { term, leader }: Period,
  fromX: number,
  toX: number,
): SVGElement[] {
  const name = leader === null ? null : cluster.model.names[leader]!;
  const who = name === null ? t('no leader') : t('{name} leads', { name });
  const texts = [
    `${translate(cluster.vocabulary.term)} ${term}: ${who}`,
    `${term}: ${name ?? who}`,
    String(term),
  ];
  const text = texts.find((candidate) => measurePx(candidate) + 4 < toX - fromX) ?? '';
  return [
    drawBox(
      fromX,
      0,
      Math.max(2, toX - fromX - 1),
      STRIP_PX,
      name === null ? 'leaderless' : getTermClass(term),
    ),
    drawText((fromX + toX) / 2, STRIP_PX / 2, text, name === null ? 'centered' : 'centered on-hue'),
  ];
}

export function drawColumnTitles(scene: Scene): SVGElement[] {
  const { frame, valuesPx } = scene;
  const y = HEADER_PX - 11;
  return [
    ...drawIndexes(scene, y),
    ...(valuesPx === 0 ? [] : [drawText(frame.widthPx - valuesPx, y, t('state machine'), 'faint')]),
  ];
}

export function drawIndexes({ cluster, columns, logX, cellPx }: LogScene, y: number): SVGElement[] {
  const title = t('log {index}', { index: translate(cluster.vocabulary.index) });
  return [
    drawText(logX - 8, y, title, 'ended faint'),
    ...columns.flatMap((index, position) => {
      const x = logX + position * cellPx;
      const label = drawText(x + cellPx / 2 - 1.5, y, String(index ?? '…'), 'centered faint');
      return index === cluster.subjectIndex
        ? [drawBox(x, y - 8, cellPx - 3, 16, 'log-subject'), label]
        : [label];
    }),
  ];
}

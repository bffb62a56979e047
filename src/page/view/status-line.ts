import { formatCount } from '../../report/text/format.ts';
import type { FrameStats } from '../draw/draw-scene.ts';
import type { Scene } from '../draw/scene.ts';
import { byId } from './dom.ts';

/**
 * Updates the status line below the diagram, which states the visible range and anything that is
 * omitted.
 */
export function updateStatusLine(
  { events, messages, bundled, merged }: FrameStats,
  scene: Scene,
): void {
  const { axis, state, model } = scene;
  const { head } = model.data;
  const seconds = (position: number): string =>
    (Math.max(0, axis.timeAt(position)) / 1_000_000).toFixed(3);
  const parts =
    head.protocol === ''
      ? [formatCount(head.operations.length, 'operation')]
      : [
          `showing ${seconds(state.from)} s to ${seconds(state.to)} s of ${(head.virtualUs / 1_000_000).toFixed(3)} s: ${events} of ${head.events} events`,
          bundled
            ? `messages ${merged ? 'and operations ' : ''}are bundled (zoom in for details)`
            : `${messages} messages`,
        ];
  if (scene.repeated !== null)
    parts.push('repeated messages are counted below the lanes (press m to show them)');
  const folded = scene.layout.lanes.flatMap(({ fold }) => fold?.nodes ?? []);
  if (folded.length > 0) parts.push(`${folded.length} nodes are folded (press u to unfold them)`);
  if (state.hidden.size > 0)
    parts.push(`${state.hidden.size} of ${head.nodes.length} nodes hidden`);
  if (model.count < head.rowsInRun)
    parts.push(`this file contains ${model.count} of the run's ${head.rowsInRun} rows`);
  parts.push(...head.left);
  byId('shown').textContent = parts.join(' · ');
}

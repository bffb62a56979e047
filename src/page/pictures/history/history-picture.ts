// Overview: The live picture of a history: the operations that matter as bars, and the verdict of
// each consistency level. `history-model.ts` selects the operations, and `explain-level.ts` finds
// the order or the cycle to draw.

import { findConsistency } from '../../../checker/index.ts';
import { hasRegisters } from '../../model/manual-order.ts';
import { findReportedLevel, LEVELS, toConsistency } from '../../model/orders/levels.ts';
import { addWriters } from '../../model/orders/reads-from.ts';
import { t } from '../../texts/translate.ts';
import type { LivePicture, PictureInput } from '../live-picture.ts';
import { findReportedCore } from './history-model.ts';
import { HistoryView } from './history-view.ts';
import { listResultEvents, MAX_BARS } from './operations.ts';

export function createHistoryPicture({
  run: { model },
  runs,
  topics,
}: PictureInput): LivePicture | null {
  const { head } = model.data;
  const { operations } = head;
  if (head.model === null || operations.length === 0 || !hasRegisters(head.model)) return null;
  // Compared runs open on the same level.
  const reported = runs.length > 1 ? runs.map((run) => findReportedLevel(run.model.data.head)) : [];
  const named = topics.map(findConsistency);
  const topic = LEVELS.findLast(
    (level) => named.includes(toConsistency(level)) || reported.includes(level),
  );
  const described =
    operations.length <= MAX_BARS
      ? operations
      : addWriters(findReportedCore(head, findReportedLevel(head)), operations);
  let view: HistoryView | undefined;
  return {
    kind: 'history',
    label: t('History'),
    drawn: [...new Set(operations.map(({ node }) => node))],
    events: listResultEvents(model, described.slice(-MAX_BARS)),
    draw: (host, frame) => {
      (view ??= new HistoryView(model, topic)).draw(host, frame);
    },
  };
}

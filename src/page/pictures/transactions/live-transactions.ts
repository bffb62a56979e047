// Overview: The live picture of transactions and messaging: a sequence diagram, grown up
// to the cursor. `transaction-model.ts` chooses the requests, `visible-steps.ts` the rows that fit,
// and `participants.ts` reads the state of each node.

import type { Step } from './step.ts';
import { t } from '../../texts/translate.ts';
import type { CreateLivePicture } from '../live-picture.ts';
import { Sketch, type Line } from '../sketch/sketch.ts';
import { drawTallies, type Tally } from '../sketch/time-charts.ts';
import { listParticipants } from './participants.ts';
import { HEAD_PX, ROW_PX, SequenceView } from './sequence-view.ts';
import { listTransactionEvents } from './transaction-events.ts';
import { TransactionModel } from './transaction-model.ts';
import { fitSteps, listPastSteps } from './visible-steps.ts';

const LEGEND_PX = 20;
const TALLY_PX = 92;
const HANDLERS_PX = 24;
/** The messages of 2PC and TCC that run application code. */
const HANDLERS = ['Work', 'Try', 'Confirm', 'Cancel'];

export const createLiveTransactions: CreateLivePicture = ({ run, runs, topics, subject }) => {
  const { model } = run;
  if (model.data.head.bank === undefined) return null;
  const transactions = new TransactionModel(run, subject);
  const tallies = listTallies(
    transactions,
    runs.map((other) => (other === run ? transactions : new TransactionModel(other))),
  );
  const hasTallies = transactions.isBusy && transactions.subjects.length === 0;
  const footerPx = hasTallies ? TALLY_PX : topics.includes('handlers-called') ? HANDLERS_PX : 0;
  return {
    kind: 'state',
    label: t('Sequence'),
    events: listTransactionEvents(transactions),
    draw(host, frame) {
      const sketch = new Sketch(model, frame);
      const { row } = frame;
      const followed = transactions.follow(row, frame.actors);
      const bottom = frame.heightPx - LEGEND_PX - footerPx;
      const past = listPastSteps(model, followed.steps, row);
      const shown = fitSteps(past, Math.floor((bottom - HEAD_PX) / ROW_PX));
      new SequenceView(sketch, listParticipants(run, followed, frame)).draw(shown, bottom);
      if (hasTallies) drawTallies(sketch, sketch.row(bottom + 2, footerPx), tallies, 0);
      else if (footerPx > 0) sketch.lines(sketch.row(bottom, footerPx), [describeHandlers(past)]);
      sketch.legend(listLegend(transactions, past.length - shown.length));
      sketch.show(host);
    },
  };
};

function listTallies(
  { audits, auditsUs, tornAuditsUs, commitsUs }: TransactionModel,
  compared: readonly TransactionModel[],
): Tally[] {
  const maxCount = Math.max(
    ...compared.map((other) => (audits.length > 0 ? other.auditsUs : other.commitsUs).length),
  );
  if (audits.length === 0)
    return [
      { label: t('Successful write transactions'), classes: 'green', timesUs: commitsUs, maxCount },
    ];
  return [
    { label: t('Audits'), classes: 'blue', timesUs: auditsUs, maxCount },
    { label: t('Wrong totals'), classes: 'red', timesUs: tornAuditsUs, maxCount },
  ];
}

function describeHandlers(steps: readonly Step[]): Line {
  const calls = Map.groupBy(
    steps.filter(({ name }) => HANDLERS.includes(name)),
    ({ name }) => name,
  );
  const counts = [...calls].map(
    ([name, own]) =>
      `${name} ×${own.flatMap(({ arrows }) => arrows).reduce((sum, { count }) => sum + count, 0)}`,
  );
  return [
    t('Application handlers called: {calls}', { calls: counts.join(', ') || 0 }),
    'strong blue',
  ];
}

function listLegend({ isBusy, subjectId: id }: TransactionModel, hiddenCount: number): Line[] {
  const entries = [
    id !== undefined && t('following transaction {id}', { id }),
    hiddenCount > 0 && t('rows left out: {count}', { count: hiddenCount }),
    isBusy && t('one of many requests'),
    t('↓ time'),
    t('⇢ in flight'),
    t('✕ lost'),
  ];
  return entries.filter((text) => text !== false).map((text) => [text]);
}

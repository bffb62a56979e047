// The events of transactions that a lesson may stop at.

import { Kind } from '../../../sim/index.ts';
import type { Fact } from '../../../util/index.ts';
import { formatLength } from '../locks/lock-activity.ts';
import { INTERRUPTED_COMMIT, REPEATED_COMMIT, UNSENT_MESSAGE } from './interrupted-commit.ts';
import { isTorn } from './requests.ts';
import { mergeSteps, type Step } from './step.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';
import type { PictureEvent } from '../live-picture.ts';
import type { TransactionModel } from './transaction-model.ts';
import { findCursorAfter } from '../../model/cursor.ts';

export function listTransactionEvents(transactions: TransactionModel): PictureEvent[] {
  const { run, audits, isBusy } = transactions;
  const followed = transactions.follow(audits[0]?.rows[0] ?? 0);
  const steps = mergeSteps(followed.steps);
  const firsts = steps.filter(
    (step) =>
      step ===
      steps.find(
        ({ kind, name, label }) => kind === step.kind && name === step.name && label === step.label,
      ),
  );
  const isShown = (event: PictureEvent): boolean =>
    transactions.follow(findCursorAfter(run.model, event).row) === followed;
  return [
    ...(isBusy && audits.length > 0
      ? []
      : firsts.flatMap((step) => describeStep(run.model, step)).filter(isShown)),
    ...describeFirstAudit(transactions),
    ...(isBusy && transactions.subjects.length === 0 ? describeTotal(transactions) : []),
  ].sort((a, b) => a.timeUs - b.timeUs);
}

function describeStep(model: RunModel, { kind, row, name, label, arrows }: Step): PictureEvent[] {
  const [timeUs, node] = [model.timeUs(row), model.names[model.getActor(row)] ?? ''];
  if (name === INTERRUPTED_COMMIT) {
    const crash =
      model.data.head.faults.find(
        ({ startRow, targets }) => startRow > row && targets.includes(model.getActor(row)),
      )?.startRow ?? row;
    const text = t('{node} commits the change, and crashes before it can send its message.', {
      node,
    });
    return [{ kind: name, timeUs: model.timeUs(crash), row: crash, text, isEssential: true }];
  }
  if (name === UNSENT_MESSAGE)
    return [
      {
        kind: name,
        timeUs,
        row,
        text: t('{node} finds the change already committed, and never sends its message.', {
          node,
        }),
        isEssential: true,
      },
    ];
  if (kind === 'lost') {
    const [end, { from, to }] = [model.outcomeRow[row]!, arrows[0]!];
    return [
      {
        kind: 'message-lost',
        timeUs: model.timeUs(end),
        row: end,
        text: t('{message} from {from} to {to} is lost.', {
          message: label,
          from: model.names[from]!,
          to: model.names[to]!,
        }),
      },
    ];
  }
  return kind === 'state' && name !== REPEATED_COMMIT && model.data.rows.kind[row] === Kind.MARK
    ? [
        {
          kind: `mark:${name}`,
          timeUs,
          row,
          text: translate(
            (model.payload(row) as { readonly fact?: Fact }).fact ?? model.describe(row),
          ),
        },
      ]
    : [];
}

function describeFirstAudit({ run, audits: [audit] }: TransactionModel): PictureEvent[] {
  if (audit === undefined) return [];
  const { node, completeUs, completeRow } = audit.operation;
  const values = { client: run.model.names[node]!, amount: audit.surplus! };
  const text = isTorn(audit)
    ? t("{client}'s audit sees only half of a transfer: its total is off by {amount}.", values)
    : t("{client}'s audit reads all accounts, and its total is right.", values);
  return [{ kind: 'audit', timeUs: completeUs!, row: completeRow, text, isEssential: true }];
}

function describeTotal({
  audits,
  auditsUs,
  tornAuditsUs,
  commitsUs,
}: TransactionModel): PictureEvent[] {
  const timeUs = (audits.length > 0 ? auditsUs : commitsUs).at(-1);
  if (timeUs === undefined) return [];
  const text =
    audits.length > 0
      ? t('{torn} of {count} audits have seen a wrong total.', {
          torn: tornAuditsUs.length,
          count: auditsUs.length,
        })
      : t('{count} write transactions have succeeded in {time}.', {
          count: commitsUs.length,
          time: formatLength({ fromUs: 0, toUs: timeUs }),
        });
  return [{ kind: 'transaction-totals', timeUs, text, isEssential: true }];
}

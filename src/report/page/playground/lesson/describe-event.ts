// The sentences for faults and operations, in the reader's language.

import { formatOutcome, formatRequest } from '../../../../history/index.ts';
import { getFaultDefinition } from '../../../../sim/index.ts';
import type { FaultData, OperationData } from '../../../html/report-data.ts';
import { formatDuration } from '../../../text/format.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';

const MAX_VALUE_LENGTH = 40;

function listNames({ names }: RunModel, nodes: readonly number[]): string {
  return nodes.map((node) => names[node]!).join(', ');
}

export function describeFaultStart(
  model: RunModel,
  { kind, targets, sides, action, startUs, endUs }: FaultData,
): string {
  const nodes = listNames(model, targets);
  if (sides.length > 1)
    return t('The network splits into {sides}', {
      sides: sides.map((side) => `{${listNames(model, side)}}`).join(' | '),
    });
  if (kind === 'kill') return t('A crash takes down {nodes}', { nodes });
  if (kind === 'power-loss') return t('A power loss takes down {nodes}', { nodes });
  if (kind === 'pause') return t('A pause freezes {nodes}, while time goes on', { nodes });
  if (endUs !== null && endUs > startUs! && endUs !== model.data.head.healUs)
    return t('A fault of {duration} starts: {action}', {
      duration: formatDuration(endUs - startUs!),
      action: translate(action),
    });
  return t('A fault starts: {action}', { action: translate(action) });
}

/** Returns null if the end of this fault changes nothing that a reader could see. */
export function describeFaultEnd(model: RunModel, { kind, targets }: FaultData): string | null {
  const nodes = listNames(model, targets);
  const { on, takesDown } = getFaultDefinition(kind);
  if (kind === 'pause') return t('The pause of {nodes} ends', { nodes });
  if (takesDown === true) return t('A restart brings back {nodes}', { nodes });
  return on === 'links' ? t('The cut links work again') : null;
}

/** Uses the wording of a required outcome, so that the same event is not listed twice. */
export function describeOperation({ names }: RunModel, data: OperationData): string {
  const operation = { key: null, input: null, output: null, ...data };
  return translate(
    `${names[data.node]!} ${formatRequest(operation, MAX_VALUE_LENGTH)}: ${formatOutcome(operation, MAX_VALUE_LENGTH)}`,
  );
}

/** Describes an event of `require:`. */
export function describeMoment({ text }: { readonly text: string }): string {
  return translate(text.replace(/ \(first of \d+\)$/, ''));
}

// The sentences for faults and operations, in the reader's language.

import { describeCompletion } from '../../../../history/index.ts';
import { getFaultDefinition } from '../../../../sim/index.ts';
import type { FaultData, OperationData, PropertyData } from '../../../html/report-data.ts';
import { formatDuration } from '../../../text/format.ts';
import type { RunModel } from '../../model/run-model.ts';
import { describeResult } from '../../pictures/history/operations.ts';
import { t, translate } from '../../texts/translate.ts';

function listNames({ names }: RunModel, nodes: readonly number[]): string {
  return nodes.map((node) => names[node]!).join(', ');
}

export function describeFaultStart(
  model: RunModel,
  { kind, targets, sides, action, actionFact, startUs, endUs }: FaultData,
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
      action: translate(actionFact ?? action),
    });
  return t('A fault starts: {action}', { action: translate(actionFact ?? action) });
}

/** Returns null if the end of this fault changes nothing that a reader could see. */
export function describeFaultEnd(model: RunModel, { kind, targets }: FaultData): string | null {
  const nodes = listNames(model, targets);
  const { on, takesDown } = getFaultDefinition(kind);
  if (kind === 'pause') return t('The pause of {nodes} ends', { nodes });
  if (takesDown === true) return t('A restart brings back {nodes}', { nodes });
  return on === 'links' ? t('The cut links work again') : null;
}

/** A failure keeps the wording of the terminal, which includes the error. */
export function describeOperation(model: RunModel, data: OperationData): string {
  if (data.status !== 'fail') return describeResult(model, data);
  const operation = { key: null, input: null, output: null, ...data };
  return translate(describeCompletion(model.names[data.node]!, operation));
}

export function describeViolation({ anomaly, sentence }: PropertyData): string {
  return translate(anomaly ?? sentence);
}

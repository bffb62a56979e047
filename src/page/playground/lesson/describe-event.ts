// The sentences for faults and operations, in the reader's language.

import { getFaultDefinition } from '../../../sim/index.ts';
import type { FaultData, OperationData, PropertyData } from '../../../report/html/report-data.ts';
import { formatDuration } from '../../../report/text/format.ts';
import type { RunModel } from '../../model/run-model.ts';
import { describeResult, formatOperation, isMismatch } from '../../pictures/history/operations.ts';
import { t, translate } from '../../texts/translate.ts';

function listNames({ names }: RunModel, nodes: readonly number[]): string {
  return nodes.map((node) => names[node]!).join(', ');
}

function formatSides(model: RunModel, sides: FaultData['sides']): string {
  return sides.map((side) => `{${listNames(model, side)}}`).join(' | ');
}

export function describeFaultStart(
  model: RunModel,
  { kind, targets, sides, action, actionFact, startUs, endUs }: FaultData,
): string {
  const nodes = listNames(model, targets);
  if (sides.length > 1)
    return t('The network splits into {sides}', {
      sides: formatSides(model, sides),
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
export function describeFaultEnd(
  model: RunModel,
  { kind, targets, sides }: FaultData,
): string | null {
  const nodes = listNames(model, targets);
  const { on, takesDown } = getFaultDefinition(kind);
  if (kind === 'pause') return t('The pause of {nodes} ends', { nodes });
  if (takesDown === true) return t('A restart brings back {nodes}', { nodes });
  if (sides.length > 1)
    return t('The partition {sides} heals', { sides: formatSides(model, sides) });
  return on === 'links' ? t('The cut links work again') : null;
}

export function describeOperation(model: RunModel, operation: OperationData): string {
  const { status, node, error } = operation;
  if (status !== 'fail' || typeof error !== 'string') return describeResult(model, operation);
  return t('The request of {client} ({request}) fails: {reason}.', {
    client: model.names[node]!,
    request: formatOperation(operation),
    reason: isMismatch(operation) ? t('value did not match') : translate(error),
  });
}

export function describeViolation({ anomaly, sentence }: PropertyData): string {
  return translate(anomaly ?? sentence);
}

// The result of `check` for a history, as the terminal, JSON and the HTML report show it.

import type { ModelVerdict, Verdict } from '../../checker/index.ts';
import type { RunOutcome } from '../../scenario/index.ts';
import { visible } from '../../util/index.ts';
import { formatVerdict } from './verdict-text.ts';

export type HistoryVerdict = Verdict | ModelVerdict;

/** A pass that tested nothing is `vacuous`. */
export function getHistoryLabel({
  verdict,
  vacuous,
}: HistoryVerdict): HistoryVerdict['verdict'] | 'vacuous' {
  return vacuous === undefined ? verdict : 'vacuous';
}

export function getHistoryOutcome(verdict: HistoryVerdict): RunOutcome {
  const label = getHistoryLabel(verdict);
  if (label === 'holds') return 'passed';
  return label === 'violated' ? 'failed' : 'inconclusive';
}

export function formatHistoryVerdict(file: string, verdict: HistoryVerdict): string[] {
  // A workload model checks its own invariants, so it has no consistency level to print.
  const level = verdict.consistency === 'invariant' ? '' : `${verdict.consistency} `;
  const lines = [`${file}: ${level}${verdict.model}: ${formatVerdict(getHistoryLabel(verdict))}`];
  if (verdict.vacuous !== undefined) lines.push(`  ${verdict.vacuous}`);
  if (verdict.verdict === 'not judged') return [...lines, `  ${verdict.reason ?? ''}`];
  const indent = (line: string): string => `  ${visible(line)}`;
  const explanation = verdict.explanation.split('\n').map((line) => indent(line).trimEnd());
  const certificate = 'certificate' in verdict ? verdict.certificate : undefined;
  const orders = certificate?.kind === 'order' ? certificate.orders : [];
  return [
    ...lines,
    ...(verdict.evidence ?? []).map(indent),
    `  ${verdict.operations} operations, checked by ${verdict.procedure}`,
    ...(verdict.notes ?? []).map(indent),
    ...(verdict.verdict === 'holds' ? [] : ['', ...explanation, '']),
    ...orders.map((order) => `  witness: ${order.map((index) => `#${index}`).join(' ')}`),
  ];
}

export function serializeHistoryVerdict(file: string, verdict: HistoryVerdict): object {
  const fields = Object.entries(verdict).filter(([field]) => field !== 'zone');
  return { file, ...Object.fromEntries(fields), verdict: getHistoryLabel(verdict) };
}

// Overview: A workload is a history format with its own invariants, most of them from Jepsen's
// tests: bank, set-full, total-queue, kafka and others. Each file implements the `Workload`
// interface of workload.ts, and catalogue.ts lists them. This file runs a workload on each key and
// merges the results. order-graph.ts provides cycle detection for the workloads that need an order
// of operations.

import { NO_KEY, type History, type Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import type { CheckOptions } from '../check-options.ts';
import { complain, refuseUnknownFunctions } from '../linearizability/compile/complain.ts';
import { keyText } from '../../history/formats/operation-text.ts';
import { operationLines } from '../explain/operation-text.ts';
import { explanationText } from '../verdict/explanation-text.ts';
import { READS } from '../recognition/independent-keys.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { finding } from './finding.ts';
import { addToGroup } from './identity.ts';
import { listed } from './words.ts';
import type { Finding, Judgement, Workload } from './workload.ts';

/** The maximum number of findings that a verdict lists. All findings are counted. */
const MOST_FINDINGS = 100;

/**
 * Checks a history against the invariants of a workload, separately for each key.
 * @throws CheckError if an operation is not supported or has a value of the wrong shape.
 */
export function checkWorkload(
  history: History,
  workload: Workload,
  options: CheckOptions,
): Verdict {
  refuseUnknownFunctions(history, workload);
  const { initial, nilRead } = history.dialect;
  // The empty string is only the default initial value of the `kv` file format, so it does not
  // apply to workloads.
  const known = options.initial ?? (initial === null || initial === '' ? undefined : initial);
  const settings = { initial: known, allowNegative: options.allowNegative, nilRead };
  const objects = objectsOf(history, workload, options.nilRead === 'unknown');
  const judged = [...objects].map(([key, operations]) => ({
    object: key === NO_KEY ? undefined : keyText(history.columns.keys[key]),
    result: workload.judge(operations, settings),
  }));
  const findings = judged.flatMap(({ object, result }) =>
    result.findings.map((one) =>
      object === undefined
        ? one
        : finding(one.kind, one.operations, fact`${object}: ${one.anomaly}`, one.reasons),
    ),
  );
  const notes = judged.flatMap(({ object, result }) =>
    result.notes.map((note) => about(object, note)),
  );
  const decided = judged.filter(({ result }) => result.undecided === undefined);
  const undecided = decided.length === 0 ? judged[0]!.result.undecided : undefined;
  const skipped = judged.filter(
    ({ result }) => (result.undecided ?? result.untested) !== undefined,
  );
  const isVacuous = findings.length === 0 && skipped.length === judged.length;
  const [example] = skipped.filter(({ result }) => result.findings.length === 0);
  if (example !== undefined && skipped.length < judged.length)
    notes.push(
      `${skipped.length} of ${judged.length} keys were not fully checked. For ${example.object ?? 'operations without a key'}, ` +
        `${example.result.undecided ?? example.result.untested!.vacuous!}.`,
    );
  const counts: Record<string, number> = {};
  for (const { kind } of findings) counts[kind] = (counts[kind] ?? 0) + 1;
  const [first] = findings;
  const summary =
    first?.sentence ??
    (undecided === undefined ? `No violation was found.` : `Inconclusive: ${undecided}.`);
  return {
    verdict: first !== undefined ? 'violated' : undecided === undefined ? 'holds' : 'inconclusive',
    consistency: 'invariant',
    model: workload.name,
    procedure: procedureOf(judged),
    operations: history.length,
    core: first?.operations ?? [],
    coreIsMinimal: true,
    context: [],
    object: judged.find(({ result }) => result.findings.length > 0)?.object,
    ...(first === undefined ? {} : { anomaly: first.anomaly, reasons: first.reasons }),
    explanation: first === undefined ? summary : explained(history, first, counts),
    summary,
    certificate: undefined,
    inconclusive: undefined,
    work: history.length,
    zone: undefined,
    ...(isVacuous ? decided[0]?.result.untested : {}),
    findings: findings.slice(0, MOST_FINDINGS),
    counts,
    notes,
  };
}

const about = (object: string | undefined, sentence: string): string =>
  object === undefined ? sentence : `${object}: ${sentence}`;

function objectsOf(
  history: History,
  workload: Workload,
  skipsNullReads: boolean,
): Map<number, Operation[]> {
  const objects = new Map<number, Operation[]>();
  for (let index = 0; index < history.length; index++) {
    const recorded = history.operation(index);
    const isSkipped = skipsNullReads && READS.includes(recorded.f) && recorded.output === null;
    const op: Operation = isSkipped ? { ...recorded, status: 'fail' } : recorded;
    const complaint = workload.complaint?.(op);
    if (complaint !== undefined) complain(history, index, complaint);
    addToGroup(objects, history.columns.key[index]!, op);
  }
  return objects;
}

function procedureOf(judged: readonly { readonly result: Judgement }[]): string {
  const { procedure } = judged[0]!.result;
  return judged.length === 1
    ? procedure
    : `${procedure} (first of ${judged.length} keys, each checked separately)`;
}

function explained(
  history: History,
  { kind, anomaly, reasons, operations }: Finding,
  counts: Readonly<Record<string, number>>,
): string {
  const more = Object.entries(counts)
    .map(([name, count]) => [name, name === kind ? count - 1 : count] as const)
    .filter(([, count]) => count > 0);
  return [
    explanationText(anomaly, operationLines(history, operations), null, reasons),
    ...(more.length > 0
      ? [
          '',
          `  Other violations: ${listed(more, ([name, count]: [string, number]) => `${name} (${count})`)}.`,
        ]
      : []),
  ].join('\n');
}

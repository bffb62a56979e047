// Overview: A workload is a history format with its own invariants, most of them from Jepsen's
// tests: bank, set-full, total-queue, kafka and others. Each file implements the `Workload`
// interface of workload.ts, and catalogue.ts lists them. This file runs a workload on each key and
// merges the results. order-graph.ts provides cycle detection for the workloads that need an order
// of operations.

import {
  formatKey,
  NO_KEY,
  precedesInClient,
  type History,
  type Operation,
} from '../../history/index.ts';
import { addToGroup } from '../../util/index.ts';
import { fact } from '../verdict/fact.ts';
import type { CheckOptions } from '../check-options.ts';
import {
  throwInvalidValue,
  validateFunctions,
} from '../linearizability/compile/validate-operations.ts';
import { formatOperations } from '../explain/operation-text.ts';
import { formatExplanation } from '../verdict/explanation-text.ts';
import { READS } from '../recognition/independent-keys.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { createFinding } from './finding.ts';
import { formatList } from './format.ts';
import type { Finding, WorkloadResult, Workload, WorkloadOptions } from './workload.ts';

/** The maximum number of findings that a verdict lists. All findings are counted. */
const MAX_FINDINGS = 100;

/**
 * Checks a history against the invariants of a workload, separately for each key.
 * @throws CheckError if an operation is not supported or has a value of the wrong shape.
 */
export function checkWorkload(
  history: History,
  workload: Workload,
  options: CheckOptions,
): Verdict {
  validateFunctions(history, workload);
  const { initial, nilRead } = history.dialect;
  // The empty string is only the default initial value of the `kv` file format, so it does not
  // apply to workloads.
  const known = options.initial ?? (initial === null || initial === '' ? undefined : initial);
  const clientGap = history.columns.gaps?.find(({ missing }) => missing === 'clients');
  const settings: WorkloadOptions = {
    initial: known,
    allowNegative: options.allowNegative,
    nilRead,
    precedesInClient: (a, b) => precedesInClient(history.columns, a.index, b.index),
    lacksClients: clientGap !== undefined,
  };
  const objects = groupByKey(history, workload, options.nilRead === 'unknown');
  const checked = [...objects].map(([key, operations]) => ({
    object: key === NO_KEY ? undefined : formatKey(history.columns.keys[key]),
    result: workload.check(operations, settings),
  }));
  const findings = checked.flatMap(({ object, result }) =>
    result.findings.map((one) =>
      object === undefined
        ? one
        : createFinding(one.kind, one.operations, fact`${object}: ${one.anomaly}`, one.reasons),
    ),
  );
  const notes = checked.flatMap(({ object, result }) =>
    result.notes.map((note) => prefixWithKey(object, note)),
  );
  const decided = checked.filter(({ result }) => result.undecided === undefined);
  const [possibleViolation] = checked.flatMap(({ object, result }) =>
    result.possibleViolation === undefined ? [] : [prefixWithKey(object, result.possibleViolation)],
  );
  const undecided =
    decided.length === 0
      ? checked[0]!.result.undecided
      : ((workload.needsClients && clientGap?.cause) ?? possibleViolation);
  const skipped = checked.filter(
    ({ result }) => (result.undecided ?? result.untested) !== undefined,
  );
  const isVacuous =
    findings.length === 0 && possibleViolation === undefined && skipped.length === checked.length;
  const [example] = skipped.filter(({ result }) => result.findings.length === 0);
  if (example !== undefined && skipped.length < checked.length)
    notes.push(
      `${skipped.length} of ${checked.length} keys were not fully checked. For ${example.object ?? 'operations without a key'}, ` +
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
    procedure: describeProcedure(checked),
    operations: history.length,
    core: first?.operations ?? [],
    coreIsMinimal: true,
    context: [],
    object: checked.find(({ result }) => result.findings.length > 0)?.object,
    ...(first === undefined ? {} : { anomaly: first.anomaly, reasons: first.reasons }),
    explanation: first === undefined ? summary : explainFinding(history, first, counts),
    summary,
    certificate: undefined,
    inconclusive: undefined,
    work: history.length,
    zone: undefined,
    ...(isVacuous ? decided[0]?.result.untested : {}),
    findings: findings.slice(0, MAX_FINDINGS),
    counts,
    notes,
  };
}

const prefixWithKey = (object: string | undefined, message: string): string =>
  object === undefined ? message : `${object}: ${message}`;

function groupByKey(
  history: History,
  workload: Workload,
  skipsNullReads: boolean,
): Map<number, Operation[]> {
  const objects = new Map<number, Operation[]>();
  for (let index = 0; index < history.length; index++) {
    const recorded = history.operation(index);
    const isSkipped = skipsNullReads && READS.includes(recorded.f) && recorded.output === null;
    const op: Operation = isSkipped ? { ...recorded, status: 'fail' } : recorded;
    const expected = workload.validate?.(op);
    if (expected !== undefined) throwInvalidValue(history, index, expected);
    addToGroup(objects, history.columns.key[index]!, op);
  }
  return objects;
}

function describeProcedure(checked: readonly { readonly result: WorkloadResult }[]): string {
  const { procedure } = checked[0]!.result;
  return checked.length === 1
    ? procedure
    : `${procedure} (first of ${checked.length} keys, each checked separately)`;
}

function explainFinding(
  history: History,
  { kind, anomaly, reasons, operations }: Finding,
  counts: Readonly<Record<string, number>>,
): string {
  const more = Object.entries(counts)
    .map(([name, count]) => [name, name === kind ? count - 1 : count] as const)
    .filter(([, count]) => count > 0);
  return [
    formatExplanation(anomaly, formatOperations(history, operations), null, reasons),
    ...(more.length > 0
      ? [
          '',
          `  Other violations: ${formatList(more, ([name, count]: [string, number]) => `${name} (${count})`)}.`,
        ]
      : []),
  ].join('\n');
}

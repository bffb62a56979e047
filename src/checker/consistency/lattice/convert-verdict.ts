// Converts between the results of `check()` and of `checkAll()`.

import { factText } from '../../verdict/fact.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { omit } from '../../../util/index.ts';
import type { Consistency } from './consistency.ts';
import type { ModelVerdict } from './model-verdict.ts';

/** `verdict` must be that of a level, and not of a workload. */
export function toModelVerdict(verdict: Verdict): ModelVerdict {
  return {
    verdict: verdict.verdict,
    consistency: verdict.consistency as Consistency,
    model: verdict.model,
    procedure: verdict.procedure,
    operations: verdict.operations,
    core: verdict.core,
    coreIsMinimal: verdict.coreIsMinimal,
    anomaly: verdict.anomaly,
    reasons: verdict.reasons ?? [],
    summary: verdict.summary,
    because: (verdict.reasons ?? []).map((reason) => factText(reason)),
    explanation: verdict.explanation,
    reason: verdict.inconclusive?.advice,
    anomalies: [],
    order: undefined,
  };
}

export function toVerdict({ verdict, anomaly, reasons, ...rest }: ModelVerdict): Verdict {
  return {
    verdict: verdict === 'not judged' ? 'inconclusive' : verdict,
    ...omit(rest, 'because', 'reason', 'anomalies', 'order'),
    ...(anomaly !== undefined && { anomaly, reasons }),
    context: [],
    object: undefined,
    certificate: undefined,
    inconclusive: undefined,
    work: 0,
    zone: undefined,
  };
}

import type { WitnessVerdict } from '../../protocols/index.ts';
import { fact, renderViolation } from '../../checker/index.ts';
import type { CheckResult } from './check-result.ts';
import { CHECKERS_AGREE } from '../model/property-names.ts';

const REPORT_IT = fact`Either the checker is wrong, or the history differs from the responses that clients received. Please report this run as a bug in splitbrain.`;

/**
 * Cross-checks two verdicts on the same responses: the protocol's witness, which knows the order in
 * which operations took effect, and the history checker, which sees only the clients. A
 * contradiction is a bug in the simulator, not in the protocol, and fails the run. Returns null if
 * either has no verdict.
 */
export function checkAgreement(
  witness: WitnessVerdict | null,
  checker: CheckResult | null,
): CheckResult | null {
  if (witness === null || witness.verdict === 'open' || checker === null) return null;
  const hasVerdict =
    checker.notJudged === undefined && ['holds', 'violated'].includes(checker.verdict);
  if (!hasVerdict) return null;
  const procedure = 'witness and history checker';
  if (witness.verdict === 'proved' && checker.verdict === 'violated')
    return {
      verdict: 'violated',
      ...renderViolation(
        {
          kind: CHECKERS_AGREE,
          ...fact`checker bug: the history checker rejects the history, but ${witness.sentence}.`,
        },
        [
          fact`history checker (${checker.procedure ?? 'unnamed'}): ${checker.sentence ?? ''}`,
          REPORT_IT,
        ],
      ),
      operations: checker.operations ?? [],
      procedure,
    };
  if (witness.verdict === 'refuted' && checker.verdict === 'holds')
    return {
      verdict: 'violated',
      ...renderViolation(
        {
          kind: CHECKERS_AGREE,
          ...fact`checker bug: the history checker accepts the history, but the protocol's witness refutes it: ${witness.sentence}.`,
        },
        [fact`history checker (${checker.procedure ?? 'unnamed'}): passed`, REPORT_IT],
      ),
      procedure,
    };
  return { verdict: 'holds', procedure };
}

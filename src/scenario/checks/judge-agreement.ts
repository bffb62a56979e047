import type { WitnessVerdict } from '../../protocols/kit/protocol.ts';
import { fact, tell } from '../../checker/verdict/fact.ts';
import type { Judgement } from './judgement.ts';
import { CHECKERS_AGREE } from './property-names.ts';

const REPORT_IT = fact`Either it is wrong, or the history is not what the clients were told: report this run.`;

/**
 * Two verdicts on the same answers: the protocol's witness, which knows the order of effects, and the history checker,
 * which knows only what clients saw. A contradiction is a mistake of the simulator, not of the protocol, and fails the run.
 * Null when one of them has no verdict.
 */
export function judgeAgreement(
  witness: WitnessVerdict | null,
  checker: Judgement | null,
): Judgement | null {
  if (witness === null || checker === null) return null;
  const judged = checker.notJudged === undefined && ['holds', 'violated'].includes(checker.verdict);
  if (!judged) return null;
  const procedure = 'witness and history checker';
  if (witness.verdict === 'proved' && checker.verdict === 'violated')
    return {
      verdict: 'violated',
      ...tell(
        {
          kind: CHECKERS_AGREE,
          ...fact`checker bug: the history checker finds the answers impossible, but ${witness.sentence}.`,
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
      ...tell(
        {
          kind: CHECKERS_AGREE,
          ...fact`checker bug: the history checker accepts the answers, but no order explains one of them: ${witness.sentence}.`,
        },
        [fact`history checker (${checker.procedure ?? 'unnamed'}): holds`, REPORT_IT],
      ),
      procedure,
    };
  return { verdict: 'holds', procedure };
}

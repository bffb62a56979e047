import type { History } from '../../../src/history/history.ts';
import type { Verdict } from '../../../src/checker/verdict/verdict.ts';
import { verifyVerdict } from './verify-verdict.ts';
import type { VerifiedObject } from './verify-verdict.ts';

/** Whether the verifier accepts these operations as a counterexample. */
export function verifyCoreOf(
  history: History,
  verdict: Verdict,
  core: readonly number[],
  object: VerifiedObject,
): boolean {
  const certificate = { kind: 'core' as const, core, anyStart: false };
  return verifyVerdict(history, { ...verdict, certificate }, object).accepted;
}

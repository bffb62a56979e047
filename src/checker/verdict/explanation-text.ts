import { factText, reasonLine, type Anomaly, type Fact } from './fact.ts';

/**
 * A violation for people: what is wrong, the operations that show it, a line each, and the reasons under their heading;
 * null: they need none.
 */
export function explanationText(
  anomaly: Anomaly,
  operations: readonly string[],
  heading: string | null,
  reasons: readonly Fact[],
): string {
  return [
    `  ${factText(anomaly)}`,
    '',
    ...operations,
    ...(reasons.length === 0 ? [] : ['']),
    ...(heading === null ? [] : [`  ${heading}:`]),
    ...reasons.map((reason) => `    ${reasonLine(reason)}`),
  ].join('\n');
}

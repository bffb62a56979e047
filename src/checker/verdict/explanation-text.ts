import { factText, formatReason, type Anomaly, type Fact } from './fact.ts';

/**
 * Formats a violation for display: the anomaly, one line per operation, and the reasons. A null
 * `heading` is omitted.
 */
export function formatExplanation(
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
    ...reasons.map((reason) => `    ${formatReason(reason)}`),
  ].join('\n');
}

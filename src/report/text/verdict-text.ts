/** Returns a stored verdict as text output shows it. JSON keeps the stored values. */
export function formatVerdict(verdict: string, isCutShort = false): string {
  if (isCutShort) return 'cut short';
  if (verdict === 'holds') return 'passed';
  if (verdict === 'not judged') return 'not checked';
  return verdict === 'vacuous' ? 'not exercised' : verdict;
}

/**
 * Returns the heading of a failure, given its property name or signature. A failed assertion is
 * stored as an uncaught exception, but users know it as an assertion.
 */
export function formatFailureName(
  signature: string,
  { assertionSite }: { readonly assertionSite?: string },
): string {
  return assertionSite === undefined ? signature : `assertion failed${assertionSite}`;
}

/** Returns the name of what a property checked. */
export function formatPropertyName({
  name,
  checked,
}: {
  readonly name: string;
  readonly checked?: string;
}): string {
  return checked ?? name;
}

/** `skipped` means that the property does not apply, `not checked` that this run could not test it. */
export function formatUnchecked({
  procedure,
  excused,
}: {
  readonly procedure: string;
  readonly excused?: true | undefined;
}): string {
  if (excused) return 'excused';
  if (procedure === 'mechanism') return 'differs';
  return procedure === 'none' ? 'not checked' : 'skipped';
}

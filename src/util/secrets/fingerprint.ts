// Stored files hold a fingerprint in place of a secret, so that a replay can tell if it has changed.

import { findSecrets } from './find-secrets.ts';
import { hasSecretOfVariable, type EnvEntry } from './mask-secrets.ts';

/** One in 4,096 values has the same fingerprint, so a search for the secret finds many others. */
const DIGITS = 3;

const fingerprints = new Map<string, string>();

export function fingerprintSecret([name, value]: EnvEntry): string {
  const key = `${name}=${value}`;
  if (!fingerprints.has(key)) {
    // The HTML report bundles callers of this file.
    const { scryptSync } = process.getBuiltinModule('node:crypto');
    fingerprints.set(key, scryptSync(value, name, 2, { N: 512 }).toString('hex').slice(0, DIGITS));
  }
  return fingerprints.get(key)!;
}

/** Whether a variable has a secret by the rules, or contains the secret of another one. */
export function hasSecret(variable: EnvEntry): boolean {
  return findSecrets(...variable).length > 0 || hasSecretOfVariable(variable);
}

// The failures inside corpus entries, campaign states and results.

import { changeFields, ifMapping, inItems, rename, withDefaults, type Data } from './data.ts';

/** A violation of a property that has no kinds has the name of the property as its `kind`. */
export function renameFailure(failure: Data): Data {
  return changeFields(failure, {
    property: rename,
    kind: rename,
    signature: rename,
    afterKnown: rename,
    violations: inItems(ifMapping(renameFailure)),
    otherViolations: inItems(ifMapping(renameFailure)),
  });
}

/** Releases up to 0.3.0 stored only a signature, from which no identity follows. */
export function upgradeBucket(bucket: Data): Data {
  return withDefaults(renameFailure(bucket), { kind: null, place: {} });
}

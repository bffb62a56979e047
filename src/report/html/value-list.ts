import { toPlainJson } from './plain-json.ts';

/** An indexed list of JSON values that are computed on access. */
export interface ValueList {
  readonly count: number;
  /** @throws RangeError if the index is out of range. */
  readonly at: (index: number) => unknown;
}

/** Wraps an array as a {@link ValueList}, converting each value to plain JSON on access. */
export function createValueList(values: readonly unknown[]): ValueList {
  return {
    count: values.length,
    at: (index) => {
      if (index >= values.length)
        throw new RangeError(
          `index ${index} is out of range for a list of ${values.length} values`,
        );
      return toPlainJson(values[index]);
    },
  };
}

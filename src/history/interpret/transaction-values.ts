/** The accepted names of micro-operations. */
const MICRO: readonly string[] = ['r', 'read', 'w', 'write', 'append'];

/** Recognizes a list of `[function key value]`, alone or as the value of a `[key value]` pair. */
export function classifySteps(value: unknown): 'plain' | 'keyed' | 'empty' | undefined {
  if (!Array.isArray(value)) return undefined;
  if (value.length === 0) return 'empty';
  if (value.every(isMicroOperation)) return 'plain';
  const [, steps] = value as unknown[];
  return value.length === 2 && Array.isArray(steps) && steps.every(isMicroOperation)
    ? 'keyed'
    : undefined;
}

function isMicroOperation(value: unknown): boolean {
  return (
    Array.isArray(value) &&
    (value.length === 2 || value.length === 3) &&
    typeof value[0] === 'string' &&
    MICRO.includes(value[0].replace(/^:/, '').toLowerCase())
  );
}

export const isReadStep = (step: unknown): step is unknown[] =>
  Array.isArray(step) && typeof step[0] === 'string' && /^:?r(?:ead)?$/i.test(step[0]);

/** Renames the micro-operations `read` and `write` of a transaction to `r` and `w`. */
export function normalizeTransaction(value: unknown): unknown {
  if (!Array.isArray(value) || !value.some(hasLongName)) return value;
  return value.map((micro: unknown) =>
    hasLongName(micro) ? micro.with(0, micro[0] === 'read' ? 'r' : 'w') : micro,
  );
}

const hasLongName = (micro: unknown): micro is unknown[] =>
  Array.isArray(micro) && (micro[0] === 'read' || micro[0] === 'write');

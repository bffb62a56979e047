// The text of probes, and the means to hide it from the program.

export const PROBE = 'splitbrain_probe';
const END = `/*${PROBE}*/`;
const INSERTED = new RegExp(
  String.raw`[;{([]${PROBE}\[\d+\]\+\+[;,]|/\*${PROBE}\*/(?:[)}]|\]\[1\])|${PROBE},`,
  'g',
);

/**
 * The text before and after a branch. It has no line break, and no branch that a coverage tool would
 * report. It has no assignment, from which V8 would infer the names of functions. An arm of `? :`
 * gets an array, because a comma operator would move the position of an error in it.
 */
const FORMS = {
  block: [';', ';', ''],
  statement: ['{', ';', `${END}}`],
  result: ['(', ',', `${END})`],
  arm: ['[', ',', `${END}][1]`],
} as const;

export type ProbeForm = keyof typeof FORMS;

export function formatProbe(form: ProbeForm, index: number): readonly [string, string] {
  const [open, separator, close] = FORMS[form];
  return [`${open}${PROBE}[${index}]++${separator}`, close];
}

/** Returns code as it would be without probes. */
export function removeProbes(text: string): string {
  return text.includes(PROBE) ? text.replaceAll(INSERTED, '') : text;
}

/** Converts an offset in `removeProbes(text)` to the offset in `text`. */
export function toProbedOffset(text: string, plainOffset: number): number {
  let offset = plainOffset;
  for (const { index, 0: inserted } of text.matchAll(INSERTED)) {
    if (index > offset) break;
    offset += inserted.length;
  }
  return offset;
}

/** The purpose of a file. An output replaces only an empty file, or an earlier one of its kind. */
export interface OutputKind {
  /** Completes "it is not ...", as in `a JUnit report of splitbrain`. */
  readonly name: string;
  /** Matches the start of such a file, in any version of its format. */
  readonly start: RegExp;
  /** Whether it is YAML that ends with a checksum, and is only replaced while that is right. */
  readonly isSealed?: boolean;
  /** The option that chooses another path. */
  readonly flag?: string;
  /** The advice for a path that no option chooses. */
  readonly fix?: string;
}

/** The files that no option names, in `.splitbrain`. Their names are ours, whatever they contain. */
export const OWN_FILE: OutputKind = { name: 'a file of splitbrain', start: /^/ };

/** A file whose new text the caller has derived from its current text. */
export const EDITED_FILE: OutputKind = { name: 'a file', start: /^/ };

/** A file that must not exist yet. */
export const NEW_FILE: OutputKind = { name: 'empty', start: /^$/ };

/** The message names the path, the cause and the fix. */
export class OutputError extends Error {
  /** True if the path was rejected, and false if a write failed. */
  readonly isRefusal: boolean;

  constructor(path: string, problem: string, isRefusal: boolean, cause?: unknown) {
    super(`cannot write ${path}: ${problem}.`, { cause });
    this.name = 'OutputError';
    this.isRefusal = isRefusal;
  }
}

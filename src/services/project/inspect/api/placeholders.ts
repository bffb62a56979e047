/** Text with a number in the middle that differs in each request, for fields that must be unique. */
export class UniqueText {
  readonly prefix: string;
  readonly suffix: string;

  constructor(prefix: string, suffix = '') {
    this.prefix = prefix;
    this.suffix = suffix;
  }
}

/** A value that comes from the response to an earlier request. */
export class Reference {
  /** The method and path of that request's operation: `POST /wallets/{id}/cards`. */
  readonly operation: string;
  /** The position of the value in the response body. The index -1 is the last item of a list. */
  readonly path: readonly (string | number)[];

  constructor(operation: string, path: readonly (string | number)[]) {
    this.operation = operation;
    this.path = path;
  }
}

/** A secret or a value of the session, which `replay` reads from a recording at run time. */
export class RecordedValue {
  /** The operation and the field: `POST /cards number`. */
  readonly key: string;

  constructor(key: string) {
    this.key = key;
  }
}

/** An integer that a JavaScript number would round. */
export class LargeInteger {
  readonly digits: string;

  constructor(digits: string) {
    this.digits = digits;
  }
}

export type Placeholder = UniqueText | Reference | RecordedValue | LargeInteger;

export function isPlaceholder(value: unknown): value is Placeholder {
  return [UniqueText, Reference, RecordedValue, LargeInteger].some((type) => value instanceof type);
}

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

/** A password, key or token of a recorded request. It is never printed or written. */
export class Secret {
  readonly #value: string;

  constructor(value: string) {
    this.#value = value;
  }

  /** Returns the name of the variable that has this value, if there is one. */
  findVariable(variables: Readonly<Record<string, string>>): string | undefined {
    return Object.keys(variables).find((name) => variables[name] === this.#value);
  }
}

export type Placeholder = UniqueText | Reference | Secret;

export function isPlaceholder(value: unknown): value is Placeholder {
  return value instanceof UniqueText || value instanceof Reference || value instanceof Secret;
}

import type { OperationRequest, ProtocolDefinition } from '../../protocols/kit/protocol.ts';

/** Drops the value of an operation that takes none: in a history it would mislead a checker. */
export class HistoryValues {
  readonly #protocol: ProtocolDefinition;
  /** Caches the operations that are known to take a value, to avoid validating each call. */
  readonly #takesValue = new Set<string>();

  constructor(protocol: ProtocolDefinition) {
    this.#protocol = protocol;
  }

  select({ f, key, value }: OperationRequest): unknown {
    if (f === 'read') return undefined;
    if (this.#takesValue.has(f)) return value;
    const invalidValue = this.#protocol.unfitValue?.(f, key ?? 'x', value) ?? null;
    if (invalidValue === null && value !== null && value !== undefined) this.#takesValue.add(f);
    return invalidValue?.takesNone === true ? undefined : value;
  }
}

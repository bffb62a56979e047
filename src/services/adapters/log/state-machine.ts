import { applyOperation, type Outcome } from '../../../protocols/index.ts';
import type { Request } from '../transport.ts';

/** A command is a JSON array, so that it reads well in a trace: `["c1.0.4","write","x",7]`. */
export function encodeCommand({ id, f, key, value }: Request): string {
  return JSON.stringify([id, f, key, ...(value === null ? [] : [value])]);
}

/** Returns null for anything but the result of {@link encodeCommand}. */
export function decodeCommand(command: unknown): Request | null {
  try {
    const [id, f, key, value = null] = JSON.parse(command as string) as [
      string,
      string,
      string,
      unknown?,
    ];
    const request = { id, f, key, value };
    return encodeCommand(request) === command ? request : null;
  } catch {
    return null;
  }
}

/** The key-value store that the suite builds on a log. It executes a repeated command only once. */
export class StateMachine {
  applied = 0;
  #values = new Map<string | null, unknown>();
  #outcomes = new Map<string, Outcome>();

  read(key: string | null): unknown {
    return this.#values.get(key) ?? null;
  }

  apply({ id, f, key, value }: Request): Outcome {
    const place = ++this.applied;
    if (f === 'read') return { type: 'ok', value: this.read(key), place };
    if (!this.#outcomes.has(id)) {
      const result = applyOperation(f, this.read(key), value);
      if (result !== null) this.#values.set(key, result.value);
      this.#outcomes.set(
        id,
        result === null ? { type: 'fail', error: 'compare', place } : { type: 'ok', place },
      );
    }
    return this.#outcomes.get(id)!;
  }

  snapshot(): string {
    return JSON.stringify([this.applied, [...this.#values], [...this.#outcomes]]);
  }

  restore(snapshot: string): void {
    const [applied, values, outcomes] = JSON.parse(snapshot) as [
      number,
      [string, unknown][],
      [string, Outcome][],
    ];
    this.applied = applied;
    this.#values = new Map(values);
    this.#outcomes = new Map(outcomes);
  }
}

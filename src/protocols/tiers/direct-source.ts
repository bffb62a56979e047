import type { Task } from '../../sim/engine/env.ts';
import type { Caller } from './caller.ts';
import type { TierResponse, Cause, Write } from './messages.ts';
import type { Source } from './service.ts';

/** Calls the tier that a key is routed to. */
export class DirectSource implements Source {
  readonly #callersByKey: ReadonlyMap<string, Caller>;
  /** Undefined if every called tier lists its keys. */
  readonly #defaultCaller: Caller | undefined;

  constructor(callersByKey: ReadonlyMap<string, Caller>, defaultCaller: Caller | undefined) {
    this.#callersByKey = callersByKey;
    this.#defaultCaller = defaultCaller;
  }

  #findCaller(key: string): Caller {
    return this.#callersByKey.get(key) ?? this.#defaultCaller!;
  }

  read(key: string, cause: Cause): Task<TierResponse> {
    return this.#findCaller(key).call({ type: 'Read', key, cause });
  }

  write(request: Write): Task<TierResponse> {
    return this.#findCaller(request.key).call(request);
  }
}

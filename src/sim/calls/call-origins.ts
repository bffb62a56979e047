import type { Call, CallOrigin } from './call.ts';

/** Remembers where the writes on one connection came from, until their bytes become calls. */
export class CallOrigins {
  readonly #writes: { readonly offset: number; readonly origin: CallOrigin }[] = [];
  /** The origin of the connect, until the first request has been sent. */
  #opener: CallOrigin | null;

  constructor(opener: CallOrigin) {
    this.#opener = opener;
  }

  add(offset: number, origin: CallOrigin): void {
    this.#writes.push({ offset, origin });
  }

  /** Sets the origin of a call that the bytes before `endOffset` completed. */
  assign(call: Call, endOffset: number): void {
    while ((this.#writes[1]?.offset ?? Infinity) < endOffset) this.#writes.shift();
    const written = call.kind === 'connect' ? null : (this.#writes[0]?.origin ?? null);
    // A driver logs in and sends the first request for the code that needed the connection.
    Object.assign(call, written?.site == null ? (this.#opener ?? written) : written);
    if (call.kind === 'request') this.#opener = null;
  }
}

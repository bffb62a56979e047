import { AsyncResource } from 'node:async_hooks';
import { METHODS } from 'node:http';

import { createWeakGetter, HostFinalizer } from '../../../sim/host/index.ts';
import type { Scope } from './context-hooks.ts';
import type { EventLoop } from './event-loop.ts';
import { MAX_HEADER_BYTES } from './process-library.ts';
import { requireHostModule } from './node-library.ts';

type Callback = (this: Parser, ...args: unknown[]) => unknown;

/** The native HTTP parser of Node.js (llhttp). */
interface NativeParser {
  [callback: number]: (...args: unknown[]) => unknown;
  maxHeaderPairs?: number;
  initialize(type: number, resource: object, maxHeaderBytes: number, lenient: number): void;
  close(): void;
}

interface NativeParserType {
  new (): NativeParser;
  readonly prototype: Readonly<Record<string, (this: NativeParser, ...args: unknown[]) => unknown>>;
  readonly REQUEST: number;
  readonly kOnMessageBegin: number;
  readonly kOnHeaders: number;
  readonly kOnHeadersComplete: number;
  readonly kOnBody: number;
  readonly kOnMessageComplete: number;
}

const { HTTPParser: Native } = requireHostModule('_http_common') as {
  HTTPParser: NativeParserType;
};
const { kOnMessageBegin, kOnHeaders, kOnHeadersComplete, kOnBody, kOnMessageComplete } = Native;
const CALLBACKS = [kOnMessageBegin, kOnHeaders, kOnHeadersComplete, kOnBody, kOnMessageComplete];
const NO_TIMEOUT = 0;

/**
 * Native parsers are only freed when closed. This closes those that an abandoned simulation leaves
 * open.
 */
const finalizer = new HostFinalizer<NativeParser>((native) => {
  native.close();
});
/**
 * An empty async context in which to initialize parsers. A native object would keep its creation
 * context alive forever.
 */
const outside = new AsyncResource('HTTPPARSER');

/**
 * HTTP methods indexed by the parser's method number. Node.js does not expose this table, so it is
 * probed.
 */
const allMethods = probeMethodNumbers();

function probeMethodNumbers(): string[] {
  const numbered: string[] = [];
  const native = new Native();
  for (const name of METHODS) {
    native.initialize(Native.REQUEST, {}, 0, 0);
    native[kOnHeadersComplete] = (...args) => {
      numbered[args[3] as number] = name;
    };
    const target = name === 'CONNECT' ? 'a:1' : '/';
    const request = Buffer.from(`${name} ${target} HTTP/1.1\r\nhost:a\r\n\r\n`);
    Native.prototype['execute']!.call(native, request);
  }
  native.close();
  return numbered;
}

/**
 * The parser of one connection. The native parser refers to it only weakly, so that it is collected
 * with its simulation.
 */
class Parser {
  [callback: number]: Callback | null;
  /** The time at which the current message began, or 0 if there is none. */
  startedUs = 0;
  hasHeaders = false;
  /** False until the first message of the connection begins. */
  isUsed = false;
  /** The library sets this, and the native parser rejects a request that exceeds it. */
  maxHeaderPairs = 0;
  readonly #loop: EventLoop;
  readonly native = new Native();
  #connections: ConnectionsList | null = null;
  #scope: Scope;
  #thrown: { readonly error: unknown } | null = null;

  constructor(loop: EventLoop) {
    this.#loop = loop;
    this.#scope = loop.scope();
    const { native } = this;
    const self = createWeakGetter<Parser>(this);
    for (const callback of CALLBACKS)
      native[callback] = (...args) => self()?.dispatch(callback, args);
    finalizer.freeAfter(this, native);
  }

  initialize(
    type: number,
    _resource: object,
    maxHeaderBytes = 0,
    lenient = 0,
    connections: ConnectionsList | null = null,
  ): void {
    this.#scope = this.#loop.scope();
    this.#connections = connections;
    this.isUsed = false;
    // Start the timeout now, so that it also applies to a client that connects and sends nothing.
    this.#begin();
    outside.runInAsyncScope(() => {
      // With 0 the parser would use the host's --max-http-header-size.
      this.native.initialize(type, {}, maxHeaderBytes || MAX_HEADER_BYTES, lenient);
    });
  }

  #begin(): void {
    this.startedUs = this.#loop.nowUs;
    this.hasHeaders = false;
    this.#connections?.begin(this);
  }

  dispatch(callback: number, args: readonly unknown[]): unknown {
    this.isUsed = true;
    if (callback === kOnMessageBegin) this.#begin();
    else if (callback === kOnHeadersComplete) this.hasHeaders = true;
    else if (callback === kOnMessageComplete) this.#connections?.markIdle(this);
    try {
      return this.#scope(() => this[callback]?.(...args));
    } catch (error) {
      this.#thrown = { error };
      throw error;
    }
  }

  /** While async hooks are on, the native parser can lose the exception of a callback. */
  callNative(name: string, args: unknown[]): unknown {
    this.#thrown = null;
    this.native.maxHeaderPairs = this.maxHeaderPairs;
    const result = Native.prototype[name]!.apply(this.native, args);
    const thrown = this.#thrown as { readonly error: unknown } | null;
    if (thrown !== null) throw thrown.error;
    return result;
  }

  remove(): void {
    this.#connections?.remove(this);
  }

  free(): void {
    this.#connections = null;
  }

  close(): void {
    this.remove();
    finalizer.unregister(this.native);
    this.native.close();
  }
}

// These methods are forwarded directly to the native parser.
for (const name of ['execute', 'finish', 'pause', 'resume', 'getCurrentBuffer'])
  Object.defineProperty(Parser.prototype, name, {
    value(this: Parser, ...args: unknown[]) {
      return this.callNative(name, args);
    },
  });

/** Tracks a server's connections and enforces its header and request timeouts. */
class ConnectionsList {
  readonly #all = new Set<Parser>();
  readonly #active = new Set<Parser>();
  readonly #loop: EventLoop;

  constructor(loop: EventLoop) {
    this.#loop = loop;
  }

  begin(parser: Parser): void {
    this.#all.add(parser);
    // Re-insert the parser to keep the set ordered by start time.
    this.#active.delete(parser);
    this.#active.add(parser);
  }

  markIdle(parser: Parser): void {
    this.#active.delete(parser);
  }

  remove(parser: Parser): void {
    this.#all.delete(parser);
    this.#active.delete(parser);
  }

  all(): Parser[] {
    return [...this.#all];
  }

  active(): Parser[] {
    return [...this.#active];
  }

  idle(): Parser[] {
    return this.all().filter((parser) => !parser.isUsed || !this.#active.has(parser));
  }

  /** Returns the connections that have timed out. Each is returned only once. */
  expired(headersMs: number, requestMs: number): Parser[] {
    const isLate = (parser: Parser, afterMs: number): boolean =>
      afterMs !== NO_TIMEOUT && this.#loop.nowUs - parser.startedUs > afterMs * 1_000;
    // The request timeout also limits the headers.
    const forHeadersMs =
      requestMs === NO_TIMEOUT ? headersMs : Math.min(headersMs || Infinity, requestMs);
    const late = this.active().filter(
      (parser) => isLate(parser, requestMs) || (!parser.hasHeaders && isLate(parser, forHeadersMs)),
    );
    for (const parser of late) this.#active.delete(parser);
    return late;
  }
}

/**
 * Implements the `http_parser` binding: the real parser, with connection timeouts in simulated
 * time.
 */
export function createHttpBinding(loop: EventLoop): object {
  class HTTPParser extends Parser {
    constructor() {
      super(loop);
    }
  }
  return {
    methods: METHODS,
    allMethods,
    HTTPParser: Object.assign(HTTPParser, Native),
    ConnectionsList: class extends ConnectionsList {
      constructor() {
        super(loop);
      }
    },
  };
}

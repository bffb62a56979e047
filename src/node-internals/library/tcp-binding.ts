import type { EndOwner, TcpEnd, TcpFailure } from '../../sim/tcp/tcp-end.ts';
import type { TcpListener } from '../../sim/tcp/tcp-listener.ts';
import { ANY_ADDRESS } from '../../sim/tcp/tcp-machine.ts';
import type { BindingSite } from './binding-site.ts';
import type { EventLoop } from './event-loop.ts';
import { StreamWrites, type Request } from './stream-writes.ts';
import { errorNumber } from './uv.ts';

/** An address as Node's JavaScript wants it told. */
interface Name {
  address?: string;
  port?: number;
  family?: string;
}

/** Places in `streamBaseState`. */
const STATE = {
  kReadBytesOrError: 0,
  kArrayBufferOffset: 1,
  kBytesWritten: 2,
  kLastWriteWasAsync: 3,
  kLastWriteErr: 4,
} as const;

const ANY_ADDRESS_6 = '::';
const MAPPED = '::ffff:';
const LOOPBACK = '127.0.0.1';
const IS_LOOPBACK = /^127\./;

/** An address of IPv4 as the simulated network knows it; null: none that it has. */
function addressOf4(address: string): string | null {
  if (address === '::1') return LOOPBACK;
  if (address.startsWith(MAPPED)) return address.slice(MAPPED.length);
  return address.includes(':') ? null : address;
}

/**
 * What Node's own `net` stands on (its C++ and libuv), made of simulated TCP. The order and meaning of the arguments are those of
 * Node 20, 22 and 24.
 */
export function tcpBindings(site: BindingSite, loop: EventLoop): Readonly<Record<string, object>> {
  const state = new Int32Array(Object.keys(STATE).length);

  class Tcp extends StreamWrites implements EndOwner {
    /** Node's HTTP server would read it past its JavaScript. */
    readonly isStreamBase = false;
    reading = false;
    onread: ((buffer?: ArrayBufferLike) => unknown) | null = null;
    onconnection: ((status: number, client?: Tcp) => void) | null = null;
    #end: TcpEnd | null = null;
    #listener: TcpListener | null = null;
    #place = { address: ANY_ADDRESS, port: 0 };
    #connected: ((status: number) => void) | null = null;
    #writing: { readonly answer: (status: number) => void; rest: Uint8Array } | null = null;
    #userBuffer: Uint8Array | null = null;
    readonly #task = loop.task();
    #scope = loop.scope();
    /** Who writes later may no longer know. */
    #askedAt = site.lines?.now() ?? null;

    static of(end: TcpEnd): Tcp {
      const handle = new Tcp();
      handle.#end = end;
      handle.#task.begin();
      end.owner = handle;
      return handle;
    }

    // What a server asks for.

    bind(address: string, port: number): number {
      this.#place = { address, port };
      return 0;
    }

    bind6(address: string, port: number): number {
      return this.bind(address, port);
    }

    listen(backlog: number): number {
      const { address, port } = this.#place;
      const own = address === ANY_ADDRESS_6 ? ANY_ADDRESS : addressOf4(address);
      if (
        own === null ||
        !(own === ANY_ADDRESS || own === site.tcp.address || IS_LOOPBACK.test(own))
      )
        return errorNumber('EADDRNOTAVAIL');
      this.#listener = site.tcp.listen({ address: own, port }, backlog, (end) => {
        const client = Tcp.of(end);
        this.#scope(() => this.onconnection?.(0, client));
      });
      if (this.#listener === null) return errorNumber('EADDRINUSE');
      this.#task.begin();
      return 0;
    }

    // What a client asks for.

    connect(request: Request, address: string, port: number): number {
      const known = addressOf4(address);
      if (known === null || !(IS_LOOPBACK.test(known) || loop.isReachable(known)))
        return errorNumber('EHOSTUNREACH');
      this.#connected = loop.pending((status) => {
        request.oncomplete(status, this, request, true, true);
      });
      this.#task.begin();
      this.#end = site.tcp.connect(known, port, this);
      return 0;
    }

    connect6(request: Request, address: string, port: number): number {
      return this.connect(request, address, port);
    }

    /** An agent of HTTP gives the connection to the next request. */
    asyncReset(): void {
      this.#scope = loop.scope();
      this.#askedAt = site.lines?.now() ?? null;
    }

    readStart(): number {
      this.#end?.read(true);
      return 0;
    }

    readStop(): number {
      this.#end?.read(false);
      return 0;
    }

    useUserBuffer(buffer: Uint8Array): void {
      this.#userBuffer = buffer;
    }

    override writeBuffer(given: Request | null, bytes: Uint8Array): number | Request {
      state[STATE.kBytesWritten] = bytes.length;
      state[STATE.kLastWriteWasAsync] = 0;
      const taken = this.#end?.write(bytes, site.lines?.now() ?? this.#askedAt) ?? 'EPIPE';
      if (typeof taken === 'string') return errorNumber(taken);
      if (taken < bytes.length) {
        state[STATE.kLastWriteWasAsync] = 1;
        const request = given ?? (new RequestWrap() as unknown as Request);
        const answer = loop.pending((status: number) => {
          request.oncomplete(status, this);
        });
        this.#writing = { answer, rest: bytes.subarray(taken) };
        if (given === null) return request;
      }
      return 0;
    }

    shutdown(request: Request): number {
      this.#end?.shutdown();
      loop.later('shutdown', () => {
        request.oncomplete(0, this);
      });
      return 0;
    }

    close(done?: () => void): void {
      this.#end?.close();
      this.#listener?.close();
      this.#closed(done);
    }

    reset(done?: () => void): number {
      this.#end?.reset();
      this.#closed(done);
      return 0;
    }

    #closed(done?: () => void): void {
      const [connected, writing] = [this.#connected, this.#writing];
      this.#connected = null;
      this.#writing = null;
      loop.later('close', () => {
        this.#task.end();
        connected?.(errorNumber('ECANCELED'));
        writing?.answer(errorNumber('ECANCELED'));
        done?.();
      });
    }

    // What is asked about it.

    getsockname(name: Name): number {
      if (this.#listener !== null) {
        const { port } = this.#listener;
        return tell(name, this.#place.address, port);
      }
      if (this.#end === null) return errorNumber('EBADF');
      const { fromClient, fromPort, serverAddress } = this.#end.route;
      return tell(name, fromClient ? this.#ownAddress(serverAddress) : serverAddress, fromPort);
    }

    getpeername(name: Name): number {
      if (this.#end === null) return errorNumber('ENOTCONN');
      const { route, peer } = this.#end;
      const { fromClient, toPort, serverAddress } = route;
      const client = IS_LOOPBACK.test(serverAddress) ? LOOPBACK : site.network.addressOf(peer);
      return tell(name, fromClient ? serverAddress : client, toPort);
    }

    /** Who connects to a loopback address does so from one. */
    #ownAddress(serverAddress: string): string {
      return IS_LOOPBACK.test(serverAddress) ? LOOPBACK : site.tcp.address;
    }

    get bytesRead(): number {
      return this.#end?.bytesRead ?? 0;
    }

    get bytesWritten(): number {
      return (this.#end?.bytesWritten ?? 0) + this.writeQueueSize;
    }

    get writeQueueSize(): number {
      return this.#writing?.rest.length ?? 0;
    }

    readonly fd = -1;

    getAsyncId(): number {
      return 0;
    }

    getProviderType(): number {
      return 0;
    }

    /** Small writes are never held back, so there is nothing to switch off. */
    setNoDelay(): number {
      return 0;
    }

    setKeepAlive(isOn: boolean, delaySeconds: number): number {
      this.#end?.keepAlive(isOn ? Math.max(1, delaySeconds) * 1_000_000 : Infinity);
      return 0;
    }

    ref(): void {
      this.#task.ref();
    }

    unref(): void {
      this.#task.unref();
    }

    hasRef(): boolean {
      return this.#task.hasRef;
    }

    // What the kernel tells.

    connected(failure: TcpFailure | null): void {
      const tell = this.#connected!;
      this.#connected = null;
      tell(failure === null ? 0 : errorNumber(failure));
    }

    received(bytes: Uint8Array): void {
      const buffer = this.#userBuffer;
      if (buffer === null) {
        state[STATE.kArrayBufferOffset] = bytes.byteOffset;
        this.#tellRead(bytes.length, bytes.buffer);
        return;
      }
      for (let at = 0; at < bytes.length; at += buffer.length) {
        const part = bytes.subarray(at, at + buffer.length);
        this.#userBuffer!.set(part);
        const next = this.#tellRead(part.length);
        if (next instanceof Uint8Array) this.#userBuffer = next;
      }
    }

    ended(): void {
      this.#tellRead(errorNumber('EOF'));
    }

    failed(failure: TcpFailure): void {
      this.#tellRead(errorNumber(failure));
    }

    #tellRead(countOrError: number, buffer?: ArrayBufferLike): unknown {
      state[STATE.kReadBytesOrError] = countOrError;
      return this.#scope(() => this.onread?.(buffer));
    }

    writable(): void {
      const writing = this.#writing;
      if (writing === null) return;
      const taken = this.#end!.write(writing.rest);
      if (typeof taken === 'number' && taken < writing.rest.length) {
        writing.rest = writing.rest.subarray(taken);
        return;
      }
      this.#writing = null;
      writing.answer(typeof taken === 'string' ? errorNumber(taken) : 0);
    }
  }

  return {
    tcp_wrap: {
      TCP: Tcp,
      TCPConnectWrap: RequestWrap,
      constants: { SOCKET: 0, SERVER: 1, UV_TCP_IPV6ONLY: 1, UV_TCP_REUSEPORT: 2 },
    },
    stream_wrap: {
      WriteWrap: RequestWrap,
      ShutdownWrap: RequestWrap,
      streamBaseState: state,
      ...STATE,
    },
    pipe_wrap: {
      Pipe: NoPipe,
      PipeConnectWrap: RequestWrap,
      constants: { SOCKET: 0, SERVER: 1, IPC: 2, UV_READABLE: 1, UV_WRITABLE: 2 },
    },
  };
}

/** Node's JavaScript gives it the rest. */
class RequestWrap {
  readonly writeStatus = null;
}

/** Sockets in the file system are not simulated: nobody is there, and nobody can be. */
class NoPipe {
  connect(): number {
    return errorNumber('ENOENT');
  }

  bind(): number {
    return errorNumber('ENOTSUP');
  }

  getAsyncId(): number {
    return 0;
  }

  close(done?: () => void): void {
    done?.();
  }
}

function tell(name: Name, address: string, port: number): number {
  Object.assign(name, { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port });
  return 0;
}

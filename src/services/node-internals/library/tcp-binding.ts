import { copyBytes } from '../../../util/index.ts';
import {
  ANY_ADDRESS,
  ANY_ADDRESS_6,
  isIpv6,
  isLoopback,
  KEEP_ALIVE_DEFAULTS,
  LIBUV_PROBES,
  LOOPBACK,
  LOOPBACK_6,
  type SocketOwner,
  type TcpEnd,
  type TcpFailure,
  type TcpListener,
} from '../../../sim/index.ts';
import type { BindingContext } from './binding-context.ts';
import type { EventLoop } from './event-loop.ts';
import { normalizeIpv6 } from './ipv6.ts';
import { createPipeBinding } from './pipe-binding.ts';
import { StreamWrites, type Request } from './stream-writes.ts';
import { getErrorNumber } from './uv.ts';

/** The object that `getsockname` and `getpeername` fill in. */
interface SocketName {
  address?: string;
  port?: number;
  family?: string;
}

/** The indexes into `streamBaseState`. */
const STATE = {
  kReadBytesOrError: 0,
  kArrayBufferOffset: 1,
  kBytesWritten: 2,
  kLastWriteWasAsync: 3,
  kLastWriteErr: 4,
} as const;

const MAPPED = '::ffff:';
/** Linux keeps these bits of a TCP socket's type of service for itself. */
const ECN_BITS = 0b11;
const SECOND_US = 1_000_000;
/** The flags of `bind`. */
const UV_TCP_IPV6ONLY = 1;
const UV_TCP_REUSEPORT = 2;

/** Turns an IPv4-mapped IPv6 address into its IPv4 form. */
function unmap(address: string): string {
  return address.startsWith(MAPPED) ? address.slice(MAPPED.length) : address;
}

/** Linux treats a connection to a wildcard address as one to the loopback address. */
function resolveDestination(address: string): string {
  if (address === ANY_ADDRESS) return LOOPBACK;
  return address === ANY_ADDRESS_6 ? LOOPBACK_6 : unmap(address);
}

const isWildcard = (address: string): boolean =>
  address === ANY_ADDRESS || address === ANY_ADDRESS_6;

/**
 * Implements the native bindings behind `net` on simulated TCP. The argument order and meaning
 * match those of Node.js.
 */
export function createTcpBindings(
  context: BindingContext,
  loop: EventLoop,
): Readonly<Record<string, object>> {
  const state = new Int32Array(Object.keys(STATE).length);
  const pipes = createPipeBinding(context, loop);

  class Tcp extends StreamWrites implements SocketOwner {
    /** If true, the HTTP server would read from the handle in native code and bypass this class. */
    readonly isStreamBase = false;
    reading = false;
    onread: ((buffer?: ArrayBufferLike) => unknown) | null = null;
    onconnection: ((status: number, client?: Tcp) => void) | null = null;
    #end: TcpEnd | null = null;
    #listener: TcpListener | null = null;
    #localAddress = { address: ANY_ADDRESS, port: 0, flags: 0 };
    /** An IPv6 socket reports IPv4 addresses in their mapped form. */
    #isEphemeral = false;
    #isIpv6 = false;
    #keepAlive = KEEP_ALIVE_DEFAULTS;
    #typeOfService = 0;
    #connected: ((status: number) => void) | null = null;
    #writing: { readonly complete: (status: number) => void; rest: Uint8Array } | null = null;
    #userBuffer: Uint8Array | null = null;
    readonly #task = loop.task();
    #scope = loop.scope();

    static of(end: TcpEnd): Tcp {
      const handle = new Tcp();
      handle.#end = end;
      handle.#task.begin('TCPSocketWrap');
      end.owner = handle;
      return handle;
    }

    // Server methods.

    bind(address: string, port = 0, flags = 0): number {
      const local = unmap(address);
      if (!(isWildcard(local) || isLoopback(local) || local === context.tcp.address))
        return getErrorNumber('EADDRNOTAVAIL');
      this.#localAddress = { address: local, port: port || context.tcp.pickFreePort(), flags };
      this.#isEphemeral = port === 0;
      this.#isIpv6 = isIpv6(address);
      return 0;
    }

    bind6(address: string, port?: number, flags?: number): number {
      return this.bind(normalizeIpv6(address), port, flags);
    }

    listen(backlog: number): number {
      const { address, port, flags } = this.#localAddress;
      const ipv6Only = (flags & UV_TCP_IPV6ONLY) !== 0;
      const reusePort = (flags & UV_TCP_REUSEPORT) !== 0;
      this.#listener = context.tcp.listen(
        { address, port, ipv6Only, reusePort, isEphemeral: this.#isEphemeral },
        backlog,
        (end) => {
          const client = Tcp.of(end);
          client.#isIpv6 = this.#isIpv6;
          this.#scope(() => this.onconnection?.(0, client));
        },
      );
      if (this.#listener === null) return getErrorNumber('EADDRINUSE');
      this.#task.begin('TCPServerWrap');
      return 0;
    }

    // Client methods.

    connect(request: Request, address: string, port: number): number {
      pipes.noteTcpConnect();
      const destination = resolveDestination(address);
      if (!isLoopback(destination) && (isIpv6(destination) || !loop.isReachable(destination)))
        return getErrorNumber('EHOSTUNREACH');
      const localPort = this.#localAddress.port;
      const conflict =
        localPort === 0 ? null : context.tcp.checkLocalPort(localPort, destination, port);
      if (conflict !== null) return getErrorNumber(conflict);
      this.#isIpv6 = isIpv6(address);
      this.#connected = loop.pending((status) => {
        request.oncomplete(status, this, request, true, true);
      });
      this.#task.begin('TCPSocketWrap');
      this.#end = context.tcp.connect(destination, port, this, localPort);
      this.#recordOrigin(true);
      return 0;
    }

    connect6(request: Request, address: string, port: number): number {
      return this.connect(request, normalizeIpv6(address), port);
    }

    /** Called when an HTTP agent reuses the connection for another request. */
    asyncReset(): void {
      this.#scope = loop.scope();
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

    override writeBuffer(existingRequest: Request | null, bytes: Uint8Array): number | Request {
      state[STATE.kBytesWritten] = bytes.length;
      state[STATE.kLastWriteWasAsync] = 0;
      if (context.hasEnded) return getErrorNumber('EPIPE');
      const taken = this.#end?.write(bytes, this.#recordOrigin(false)) ?? 'EPIPE';
      if (typeof taken === 'string') return getErrorNumber(taken);
      if (taken < bytes.length) {
        state[STATE.kLastWriteWasAsync] = 1;
        const request = existingRequest ?? (new RequestWrap() as unknown as Request);
        const complete = loop.pending((status: number) => {
          request.oncomplete(status, this);
        });
        this.#writing = { complete, rest: bytes.subarray(taken) };
        if (existingRequest === null) return request;
      }
      return 0;
    }

    /** Tells the call log where the connect or the next write comes from, and returns the line. */
    #recordOrigin(isConnect: boolean): string | null {
      if (context.callSites === null) return null;
      const { route, bytesWritten } = this.#end!;
      const origin = context.callSites.now();
      context.host.simulation.callLog?.onOrigin(
        route,
        isConnect ? 'connect' : bytesWritten,
        origin,
      );
      return origin.site;
    }

    shutdown(request: Request): number {
      this.#end?.shutdown();
      loop.scheduleCallback('shutdown', () => {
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
      loop.afterClose(() => {
        this.#task.end();
        connected?.(getErrorNumber('ECANCELED'));
        writing?.complete(getErrorNumber('ECANCELED'));
        done?.();
      });
    }

    // Addresses, counters and socket options.

    getsockname(name: SocketName): number {
      if (this.#end === null) {
        const { address, port, flags } = this.#localAddress;
        // libuv reports a failed `bind` only now.
        const isExclusive = this.#listener === null && (flags & UV_TCP_REUSEPORT) === 0;
        if (isExclusive && context.tcp.ports.includes(port)) return getErrorNumber('EADDRINUSE');
        return port === 0 ? getErrorNumber('EBADF') : this.#fillName(name, address, port);
      }
      const { fromClient, fromPort, serverAddress } = this.#end.route;
      const address = fromClient ? this.#sourceAddress(serverAddress) : serverAddress;
      return this.#fillName(name, address, fromPort);
    }

    getpeername(name: SocketName): number {
      if (this.#end === null) return getErrorNumber('ENOTCONN');
      const { fromClient, toPort, serverAddress } = this.#end.route;
      if (fromClient) return this.#fillName(name, serverAddress, toPort);
      if (!isLoopback(serverAddress))
        return this.#fillName(name, context.network.addressOf(this.#end.peer), toPort);
      // A loopback client is in this process, and may have chosen its `localAddress`.
      const client = context.network.findClientEnd(this.#end)?.owner;
      const source = (client instanceof Tcp ? client : this).#sourceAddress(serverAddress);
      return this.#fillName(name, source, toPort);
    }

    #sourceAddress(destination: string): string {
      if (!isLoopback(destination)) return context.tcp.address;
      if (!isWildcard(this.#localAddress.address)) return this.#localAddress.address;
      return isIpv6(destination) ? LOOPBACK_6 : LOOPBACK;
    }

    #fillName(name: SocketName, plain: string, port: number): number {
      const address = this.#isIpv6 && !isIpv6(plain) ? `${MAPPED}${plain}` : plain;
      Object.assign(name, { address, family: isIpv6(address) ? 'IPv6' : 'IPv4', port });
      return 0;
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

    /** Nagle's algorithm is not simulated, so there is nothing to disable. */
    setNoDelay(): number {
      return 0;
    }

    /** A delay of 0 leaves the socket's settings as they are. */
    setKeepAlive(
      isOn: boolean,
      delaySeconds: number,
      intervalSeconds = LIBUV_PROBES.intervalUs / SECOND_US,
      probes = LIBUV_PROBES.probes,
    ): number {
      if (isOn && delaySeconds > 0)
        this.#keepAlive = {
          idleUs: delaySeconds * SECOND_US,
          intervalUs:
            intervalSeconds > 0 ? intervalSeconds * SECOND_US : this.#keepAlive.intervalUs,
          probes: probes > 0 ? probes : this.#keepAlive.probes,
        };
      this.#end?.keepAlive(isOn ? this.#keepAlive : null);
      return 0;
    }

    /**
     * Only stores the value, because simulated links, like most real ones, do not prioritize
     * packets.
     */
    setTypeOfService(value: number): number {
      this.#typeOfService = value & ~ECN_BITS;
      return 0;
    }

    getTypeOfService(): number {
      return this.#typeOfService;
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

    // Callbacks from the simulated kernel.

    connected(failure: TcpFailure | null): void {
      const onConnected = this.#connected!;
      this.#connected = null;
      onConnected(failure === null ? 0 : getErrorNumber(failure));
    }

    received(bytes: Uint8Array): void {
      if (context.callSites === null) this.#emitBytes(bytes);
      else
        context.callSites.read(this.#end!, () => {
          this.#emitBytes(bytes);
        });
    }

    #emitBytes(bytes: Uint8Array): void {
      const buffer = this.#userBuffer;
      if (buffer === null) {
        // The process may change the chunk, as WebSocket libraries do, but the trace keeps `bytes`.
        state[STATE.kArrayBufferOffset] = 0;
        this.#emitRead(bytes.length, copyBytes(bytes).buffer);
        return;
      }
      for (let at = 0; at < bytes.length; at += buffer.length) {
        const part = bytes.subarray(at, at + buffer.length);
        this.#userBuffer!.set(part);
        const next = this.#emitRead(part.length);
        if (next instanceof Uint8Array) this.#userBuffer = next;
      }
    }

    ended(): void {
      this.#emitRead(getErrorNumber('EOF'));
    }

    failed(failure: TcpFailure): void {
      this.#emitRead(getErrorNumber(failure));
    }

    #emitRead(countOrError: number, buffer?: ArrayBufferLike): unknown {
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
      writing.complete(typeof taken === 'string' ? getErrorNumber(taken) : 0);
    }
  }

  return {
    tcp_wrap: {
      TCP: Tcp,
      TCPConnectWrap: RequestWrap,
      constants: { SOCKET: 0, SERVER: 1, UV_TCP_IPV6ONLY, UV_TCP_REUSEPORT },
    },
    stream_wrap: {
      WriteWrap: RequestWrap,
      ShutdownWrap: RequestWrap,
      streamBaseState: state,
      ...STATE,
    },
    pipe_wrap: {
      Pipe: pipes.Pipe,
      PipeConnectWrap: RequestWrap,
      constants: { SOCKET: 0, SERVER: 1, IPC: 2, UV_READABLE: 1, UV_WRITABLE: 2 },
    },
  };
}

/** The Node.js library assigns the remaining properties. */
class RequestWrap {
  readonly writeStatus = null;
}

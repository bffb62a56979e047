// Encryption is not simulated: both ends greet each other, check names and certificates, and then send plain bytes.

import { X509Certificate } from 'node:crypto';
import type * as nodeNet from 'node:net';
import type { Duplex } from 'node:stream';
import hostTls from 'node:tls';

import type { StreamSocketClass } from '../node-internals/library/stream-socket.ts';
import { moduleWith } from './module-with.ts';

type Pem = string | Buffer;
type Done = (error?: Error | null) => void;

interface TlsOptions extends nodeNet.SocketConstructorOpts {
  readonly socket?: nodeNet.Socket;
  readonly isServer?: boolean;
  readonly host?: string;
  readonly servername?: string;
  readonly rejectUnauthorized?: boolean;
  readonly ALPNProtocols?: readonly string[];
  readonly cert?: Pem;
  readonly ca?: Pem | readonly Pem[];
  readonly checkServerIdentity?: typeof hostTls.checkServerIdentity;
}

interface Greeting {
  readonly servername?: string | undefined;
  readonly protocols?: readonly string[] | undefined;
  readonly protocol?: string | false;
  readonly certificate?: string | undefined;
}

/** What Node's sockets have beyond their types. */
interface Inside {
  _handle: object | null;
  _writeGeneric(isMany: boolean, data: unknown, encoding: string, done: Done): void;
}

const HEADER_BYTES = 5;
const HANDSHAKE = 0x16;

function recordOf(greeting: Greeting): Buffer {
  const text = Buffer.from(JSON.stringify(greeting));
  return Buffer.concat([
    Buffer.from([HANDSHAKE, 3, 3, text.length >> 8, text.length & 0xff]),
    text,
  ]);
}

function failureOf(
  certificate: X509Certificate,
  name: string,
  options: TlsOptions,
): Error | undefined {
  const trusted = [options.ca ?? []].flat().map((pem) => new X509Certificate(pem).fingerprint256);
  if (certificate.checkIssued(certificate) && !trusted.includes(certificate.fingerprint256))
    return Object.assign(new Error('self-signed certificate'), {
      code: 'DEPTH_ZERO_SELF_SIGNED_CERT',
    });
  const check = options.checkServerIdentity ?? hostTls.checkServerIdentity;
  return check(name, certificate.toLegacyObject());
}

/** Node's `tls` on the `net` of one process. */
export function tlsOf(net: typeof nodeNet, StreamSocket: StreamSocketClass): object {
  const prototype = net.Socket.prototype as unknown as Inside;

  class TLSSocket extends net.Socket {
    readonly encrypted = true;
    authorized = false;
    authorizationError: Error | null = null;
    alpnProtocol: string | false | null = null;
    servername: string | false = false;
    #isSecure = false;
    #early = Buffer.alloc(0);
    #certificate: X509Certificate | null = null;
    readonly #options: TlsOptions;

    constructor(below?: nodeNet.Socket | Duplex | null, options: TlsOptions = {}) {
      const isSocket = below instanceof net.Socket && (below as unknown as Inside)._handle !== null;
      const socket = below == null || isSocket ? below : new StreamSocket(below);
      const inside = (socket ?? null) as unknown as Inside | null;
      const handle = inside?._handle ?? undefined;
      super({ ...options, ...(handle === undefined ? {} : { handle }) });
      this.#options = options;
      if (socket != null && inside !== null) {
        // The other one has nothing to read or write any more, and ends with this one.
        inside._handle = null;
        this.once('close', () => socket.destroy());
        if (!isSocket)
          socket.once('error', (error) => this.destroy(error)).once('close', () => this.destroy());
      }
      if (options.isServer === true) return;
      if (handle === undefined) this.once('connect', this.#greet);
      else this.#greet();
    }

    readonly #greet = (): void => {
      const { servername, host, ALPNProtocols: protocols } = this.#options;
      this.#send({ servername: servername ?? host, protocols });
      this.read(0);
    };

    #send(greeting: Greeting): void {
      prototype._writeGeneric.call(this, false, recordOf(greeting), 'buffer', () => undefined);
    }

    _writeGeneric(isMany: boolean, data: unknown, encoding: string, done: Done): void {
      const write = (): void => {
        prototype._writeGeneric.call(this, isMany, data, encoding, done);
      };
      if (this.#isSecure) write();
      else this.once('secure', write);
    }

    override _final(done: Done): void {
      if (this.#isSecure) super._final(done);
      else
        this.once('secure', () => {
          super._final(done);
        });
    }

    override push(chunk: Buffer | null, encoding?: BufferEncoding): boolean {
      if (this.#isSecure) return super.push(chunk, encoding);
      if (chunk === null) {
        const message =
          'Client network socket disconnected before secure TLS connection was established';
        this.destroy(Object.assign(new Error(message), { code: 'ECONNRESET' }));
        return false;
      }
      this.#early = Buffer.concat([this.#early, chunk]);
      if (this.#early[0] !== HANDSHAKE) {
        const error = Object.assign(new Error('wrong version number'), {
          code: 'ERR_SSL_WRONG_VERSION_NUMBER',
        });
        this.destroy(error);
        return false;
      }
      const end =
        HEADER_BYTES + (this.#early.length < HEADER_BYTES ? 0 : this.#early.readUInt16BE(3));
      if (this.#early.length < Math.max(end, HEADER_BYTES)) return true;
      const rest = this.#early.subarray(end);
      this.#greeted(JSON.parse(this.#early.toString('utf8', HEADER_BYTES, end)) as Greeting);
      return rest.length === 0 || this.destroyed || super.push(rest);
    }

    #greeted({ servername, protocols = [], protocol = false, certificate }: Greeting): void {
      const { isServer, cert, ALPNProtocols = [], host = 'localhost' } = this.#options;
      if (isServer === true) {
        this.servername = servername ?? false;
        this.alpnProtocol = ALPNProtocols.find((one) => protocols.includes(one)) ?? false;
        this.#send({ protocol: this.alpnProtocol, certificate: cert?.toString() });
      } else {
        this.alpnProtocol = protocol;
        if (certificate !== undefined) this.#certificate = new X509Certificate(certificate);
        const name = this.#options.servername ?? host;
        const failure = this.#certificate && failureOf(this.#certificate, name, this.#options);
        this.authorizationError = failure ?? null;
        this.authorized = failure == null;
        if (failure != null && this.#options.rejectUnauthorized !== false) {
          this.destroy(failure);
          return;
        }
      }
      this.#isSecure = true;
      this.emit('secure');
      if (isServer !== true) this.emit('secureConnect');
    }

    getPeerCertificate(): object {
      return this.#certificate?.toLegacyObject() ?? {};
    }

    getProtocol(): string {
      return 'TLSv1.3';
    }

    getCipher(): object {
      return { name: 'NONE', standardName: 'NONE', version: 'TLSv1.3' };
    }

    getSession(): undefined {
      return undefined;
    }

    isSessionReused(): boolean {
      return false;
    }

    setServername(name: string): void {
      this.servername = name;
    }
  }

  /** A function, as Node's: that of `https` calls it on itself. */
  function Server(this: nodeNet.Server, options: TlsOptions, listener?: () => void): void {
    const accept = (socket: nodeNet.Socket): void => {
      const secure = new TLSSocket(socket, { ...options, isServer: true });
      Object.assign(secure, { server: this });
      const failed = (error: Error): void => {
        this.emit('tlsClientError', error, secure);
      };
      secure.once('error', failed).once('secure', () => {
        secure.off('error', failed);
        this.emit('secureConnection', secure);
      });
    };
    Reflect.apply(net.Server, this, [options, accept]);
    if (listener !== undefined) this.on('secureConnection', listener);
  }
  Object.setPrototypeOf(Server.prototype, net.Server.prototype);
  Object.setPrototypeOf(Server, net.Server);

  const createServer = (options: unknown, listener?: unknown): unknown =>
    Reflect.construct(Server, typeof options === 'function' ? [{}, options] : [options, listener]);

  const connect = (...given: unknown[]): TLSSocket => {
    const listener = given.findLast((one) => typeof one === 'function') as (() => void) | undefined;
    const [port, host] = given;
    const options: TlsOptions = Object.assign(
      {},
      typeof port === 'object' ? {} : { port },
      typeof host === 'string' ? { host } : {},
      ...given.filter((one) => typeof one === 'object'),
    ) as TlsOptions;
    const socket = new TLSSocket(options.socket, options);
    if (listener !== undefined) socket.once('secureConnect', listener);
    return options.socket === undefined ? socket.connect(options as never) : socket;
  };
  return moduleWith(hostTls, { TLSSocket, Server, createServer, connect });
}

// Overview: Simulated TLS. The handshake exchanges JSON messages (`handshake.ts`) and verifies real
// certificates (`certificates.ts`), but the data that follows is not encrypted, which keeps runs
// deterministic and traces readable. This file implements `TLSSocket`, and `secure-contexts.ts`
// reads the TLS options.

import type { X509Certificate } from 'node:crypto';
import type * as nodeNet from 'node:net';
import type { Duplex } from 'node:stream';
import hostTls, { type SecureContext, type SecureContextOptions } from 'node:tls';

import { ProcessExit } from '../../../sim/index.ts';
import { createNodeError } from '../library/shared-library.ts';
import type { StreamSocketClass } from '../library/stream-socket.ts';
import { buildChain, describeChain, parseCertificates, verifyChain } from './certificates.ts';
import {
  createSslError,
  decodeMessage,
  encodeMessage,
  listProtocols,
  type ClientHello,
  type Finished,
  type HandshakeMessage,
  type ServerHello,
} from './handshake.ts';
import type { Credentials, SecureContexts } from './secure-contexts.ts';

type Done = (error?: Error | null) => void;

export interface TlsOptions
  extends
    nodeNet.SocketConstructorOpts,
    SecureContextOptions,
    Pick<
      hostTls.ConnectionOptions,
      'checkServerIdentity' | 'host' | 'path' | 'port' | 'servername' | 'timeout'
    > {
  readonly socket?: Duplex;
  readonly localAddress?: string;
  readonly isServer?: boolean;
  readonly secureContext?: SecureContext;
  readonly requestCert?: boolean;
  readonly rejectUnauthorized?: boolean;
  readonly handshakeTimeout?: number;
  readonly ALPNProtocols?: Parameters<typeof listProtocols>[0];
  readonly ALPNCallback?: (hello: {
    readonly servername: string | false;
    readonly protocols: readonly string[];
  }) => string | undefined;
  readonly SNICallback?: (
    servername: string,
    done: (error: Error | null, context?: SecureContext | null) => void,
  ) => void;
}

export interface SimulatedTlsSocket extends nodeNet.Socket {
  authorized: boolean;
  authorizationError: string | null;
  /** Returns the verification error, or null if the peer's certificate is valid and trusted. */
  verifyPeer(): (Error & { readonly code: string }) | null;
  getPeerCertificate(detailed?: boolean): hostTls.PeerCertificate;
}

export type TlsSocketClass = new (
  transport?: Duplex | null,
  options?: TlsOptions,
) => SimulatedTlsSocket;

export interface TlsSocketDependencies {
  readonly net: typeof nodeNet;
  readonly StreamSocket: StreamSocketClass;
  readonly contexts: SecureContexts;
  readonly nowMs: () => number;
  readonly rejectOption: (option: string, advice: string) => Error;
  readonly note: (text: string) => void;
}

/** The private members of `net.Socket` that this class uses. */
interface SocketInternals {
  _handle: object | null;
  _writeGeneric(isMany: boolean, data: unknown, encoding: string, done: Done): void;
}

/** Returns the host name that was given to `socket.connect()`. */
export function readConnectedHost(socket: unknown): string | undefined {
  return (socket as { readonly _host?: string } | undefined)?._host;
}

const NO_KEYS = 'No keys are exchanged: turn channel binding off in the simulation.';
const NO_BYTES = Buffer.alloc(0);

/** Defines `tls.TLSSocket`: it performs the simulated handshake and then sends plain bytes. */
export function defineTlsSocket(dependencies: TlsSocketDependencies): TlsSocketClass {
  const { net, StreamSocket, contexts } = dependencies;
  const prototype = net.Socket.prototype as unknown as SocketInternals;

  /** Algorithms are not negotiated, so only equal lists are known to be compatible. */
  function compareAlgorithms(...ends: Credentials['algorithms'][]): void {
    for (const option of new Set(ends.flatMap((end) => Object.keys(end)))) {
      const [one, other] = ends.map((end) => end[option]);
      if (one === other) continue;
      if (one === undefined || other === undefined)
        dependencies.note(
          `accepted a TLS connection without checking that both ends support \`${option}\`.`,
        );
      else
        dependencies.rejectOption(
          option,
          'The client sets a different value: use the same on both ends.',
        );
    }
  }

  return class TLSSocket extends net.Socket implements SimulatedTlsSocket {
    readonly encrypted = true;
    authorized = false;
    authorizationError: string | null = null;
    alpnProtocol: string | false | null = null;
    servername: string | false = false;
    secureConnecting = true;
    readonly socket: Duplex | null;
    /** `https` and `http2` read this. */
    _secureEstablished = false;
    /** A TLS 1.3 client finishes its handshake before it learns that the server has rejected it. */
    #expectsAlert = false;
    #received = NO_BYTES as Buffer;
    #version = 'TLSv1.3';
    #credentials: Credentials;
    #peerChain: readonly X509Certificate[] = [];
    readonly #options: TlsOptions;

    constructor(transport?: Duplex | null, options: TlsOptions = {}) {
      const credentials = contexts.get(options.secureContext ?? contexts.create(options));
      if (options.onread != null && transport == null)
        throw dependencies.rejectOption('onread', "Listen to the socket's `data` event instead.");
      const isSocket =
        transport instanceof net.Socket &&
        (transport as unknown as SocketInternals)._handle !== null;
      const socket = transport == null || isSocket ? transport : new StreamSocket(transport);
      const internals = (socket ?? null) as unknown as SocketInternals | null;
      // Until it has connected, a socket needs its handle, and may replace it.
      const isConnecting = isSocket && transport.connecting;
      const handle = isConnecting ? undefined : (internals?._handle ?? undefined);
      super({
        ...options,
        ...(transport != null && { allowHalfOpen: transport.allowHalfOpen }),
        ...(handle !== undefined && { handle: handle as never }),
      });
      this.socket = transport ?? null;
      this.#options = options;
      this.#credentials = credentials;
      if (socket != null && internals !== null) {
        // The wrapped socket no longer reads or writes, and closes with this one.
        if (isConnecting) this.#takeOverOnConnect(transport);
        else internals._handle = null;
        this.once('close', () => socket.destroy());
        if (!isSocket || isConnecting)
          socket.once('error', (error) => this.destroy(error)).once('close', () => this.destroy());
      }
      if (options.isServer === true) return;
      if (handle === undefined) this.once('connect', this.#sendHello);
      else this.#sendHello();
    }

    #takeOverOnConnect(socket: nodeNet.Socket): void {
      Object.assign(this, { connecting: true });
      socket.once('connect', () => {
        if (this.destroyed) return;
        const internals = socket as unknown as SocketInternals;
        const handle = internals._handle!;
        // The handle refers to its socket under a private symbol.
        for (const key of Object.getOwnPropertySymbols(handle))
          if (Reflect.get(handle, key) === socket) Reflect.set(handle, key, this);
        internals._handle = null;
        Object.assign(this, { _handle: handle, connecting: false }).emit('connect');
      });
    }

    readonly #sendHello = (): void => {
      const { versions, algorithms } = this.#credentials;
      const servername = this.servername || this.#options.servername || undefined;
      const protocols = listProtocols(this.#options.ALPNProtocols);
      this.servername = servername ?? false;
      this.#send({ type: 'client-hello', servername, protocols, versions, algorithms });
      this.read(0);
    };

    #send(message: HandshakeMessage): void {
      prototype._writeGeneric.call(this, false, encodeMessage(message), 'buffer', () => undefined);
    }

    #abortHandshake(reason: string, alert: string): void {
      this.#send({ type: 'alert', reason: alert });
      this.destroy(createSslError(reason));
    }

    _writeGeneric(isMany: boolean, data: unknown, encoding: string, done: Done): void {
      this.#whenSecure(() => {
        // Drop the write. The server would not read it, and would reset the connection before the
        // client sees the alert.
        if (this.#expectsAlert) done();
        else prototype._writeGeneric.call(this, isMany, data, encoding, done);
      });
    }

    override _final(done: Done): void {
      this.#whenSecure(() => {
        super._final(done);
      });
    }

    #whenSecure(action: () => void): void {
      if (this._secureEstablished) action();
      else
        this.once('secure', () => {
          if (!this.destroyed) action();
        });
    }

    get #isHandshaking(): boolean {
      return !this._secureEstablished || this.#expectsAlert;
    }

    override push(chunk: Buffer | null, encoding?: BufferEncoding): boolean {
      if (!this.#isHandshaking) return super.push(chunk, encoding);
      if (chunk !== null) return this.#readHandshake(chunk);
      const { isServer, path, host, port, localAddress } = this.#options;
      const message =
        isServer === true
          ? 'socket hang up'
          : 'Client network socket disconnected before secure TLS connection was established';
      const address = isServer === true ? {} : { path, host, port, localAddress };
      this.destroy(Object.assign(new Error(message), { code: 'ECONNRESET', ...address }));
      return false;
    }

    #readHandshake(chunk: Buffer): boolean {
      this.#received = Buffer.concat([this.#received, chunk]);
      while (this.#isHandshaking && !this.destroyed) {
        const decoded = decodeMessage(this.#received);
        if (decoded === 'incomplete') return true;
        if (decoded === 'not-tls') this.destroy(createSslError('wrong version number'));
        else {
          this.#received = decoded.rest;
          this.#handle(decoded.message);
        }
      }
      const rest = this.#received;
      this.#received = NO_BYTES;
      return rest.length === 0 || this.destroyed || super.push(rest);
    }

    #handle(message: HandshakeMessage): void {
      // http2-wrapper connects a client to itself, only to obtain a class.
      if (message.type === 'client-hello' && this.#options.isServer !== true) return;
      if (message.type === 'client-hello') this.#selectContext(message);
      else if (message.type === 'server-hello') this.#finishAsClient(message);
      else if (message.type === 'finished') this.#finishAsServer(message);
      else this.destroy(createSslError(message.reason));
    }

    #selectContext(hello: ClientHello): void {
      const { SNICallback } = this.#options;
      this.servername = hello.servername ?? false;
      if (hello.servername === undefined || SNICallback === undefined) {
        this.#sendServerHello(hello);
        return;
      }
      const done: Parameters<typeof SNICallback>[1] = (error, context) => {
        if (error != null) this.destroy(error);
        else if (context != null && !contexts.has(context))
          this.destroy(new TypeError('Invalid SNI context'));
        if (this.destroyed) return;
        if (context != null) {
          const { chain, trust } = contexts.get(context);
          this.#credentials = { ...this.#credentials, chain, trust };
        }
        this.#sendServerHello(hello);
      };
      this.#catchCallbackError(() => {
        SNICallback.call(this, hello.servername!, done);
      });
    }

    /** An exception from a callback of the server's options only fails the connection. */
    #catchCallbackError<T>(callback: () => T): T | undefined {
      try {
        return callback();
      } catch (error) {
        if (error instanceof ProcessExit) throw error;
        this.destroy(error as Error);
        return undefined;
      }
    }

    #sendServerHello({ protocols, versions, algorithms }: ClientHello): void {
      const credentials = this.#credentials;
      const version = credentials.versions.find((one) => versions.includes(one));
      if (version === undefined) {
        this.#abortHandshake('unsupported protocol', 'tlsv1 alert protocol version');
        return;
      }
      const protocol = this.#selectProtocol(protocols);
      if (this.destroyed) return;
      if (protocol === undefined) {
        this.#abortHandshake('no application protocol', 'tlsv1 alert no application protocol');
        return;
      }
      compareAlgorithms(credentials.algorithms, algorithms);
      // Read the chain only now, because an ALPN callback may have called `setKeyCert`.
      const { chain } = this.#credentials;
      if (chain.length === 0) {
        const reason =
          version === 'TLSv1.3' ? 'no suitable signature algorithm' : 'no shared cipher';
        this.#abortHandshake(reason, 'ssl/tls alert handshake failure');
        return;
      }
      this.#version = version;
      this.alpnProtocol = protocol;
      const clientCertificate = this.#clientCertificate;
      this.#send({ type: 'server-hello', protocol, version, chain, clientCertificate });
    }

    /**
     * Returns the ALPN protocol, false if ALPN is not used, or undefined if the two ends have none
     * in common.
     */
    #selectProtocol(protocols: readonly string[]): string | false | undefined {
      const { ALPNCallback, ALPNProtocols } = this.#options;
      if (protocols.length === 0) return false;
      if (ALPNCallback !== undefined)
        return this.#catchCallbackError(() => {
          const selected = ALPNCallback.call(this, { servername: this.servername, protocols });
          if (selected === undefined || protocols.includes(selected)) return selected;
          throw createNodeError('ERR_TLS_ALPN_CALLBACK_INVALID_RESULT', selected, protocols);
        });
      const supported = listProtocols(ALPNProtocols);
      return supported.length === 0 ? false : supported.find((one) => protocols.includes(one));
    }

    get #clientCertificate(): ServerHello['clientCertificate'] {
      if (!this.#options.requestCert) return 'ignored';
      return this.#options.rejectUnauthorized ? 'required' : 'requested';
    }

    #finishAsClient(hello: ServerHello): void {
      const chain = hello.clientCertificate === 'ignored' ? [] : this.#credentials.chain;
      this.alpnProtocol = hello.protocol;
      this.#version = hello.version;
      this.#expectsAlert = hello.clientCertificate === 'required' && chain.length === 0;
      this.#setPeerChain(hello.chain);
      const finish = (): void => {
        if (!this.destroyed) this.#send({ type: 'finished', chain });
      };
      if (this.#expectsAlert && hello.version !== 'TLSv1.3') {
        finish();
        return;
      }
      // `tls.connect` verifies the server in this event: a server that fails never sees a secure
      // connection.
      this.emit('verifyServer');
      finish();
      if (!this.destroyed) this.#becomeSecure();
    }

    #finishAsServer({ chain }: Finished): void {
      if (chain.length === 0 && this.#clientCertificate === 'required') {
        const alert =
          this.#version === 'TLSv1.3'
            ? 'tlsv13 alert certificate required'
            : 'sslv3 alert handshake failure';
        this.#abortHandshake('peer did not return a certificate', alert);
        return;
      }
      this.#setPeerChain(chain);
      this.#becomeSecure();
    }

    #setPeerChain(pems: readonly string[]): void {
      if (pems.length === 0) return;
      this.#peerChain = buildChain(parseCertificates(pems), this.#credentials.trust().authorities);
    }

    #becomeSecure(): void {
      this._secureEstablished = true;
      this.secureConnecting = false;
      this.emit('secure');
    }

    verifyPeer(): ReturnType<SimulatedTlsSocket['verifyPeer']> {
      const role = this.#options.isServer === true ? 'client' : 'server';
      return verifyChain(this.#peerChain, this.#credentials.trust(), role, dependencies.nowMs());
    }

    getPeerCertificate(detailed = false): hostTls.PeerCertificate {
      if (detailed) return describeChain(this.#peerChain);
      return this.#peerChain[0]?.toLegacyObject() ?? ({} as hostTls.PeerCertificate);
    }

    getPeerX509Certificate(): X509Certificate | undefined {
      return this.#peerChain[0];
    }

    getCertificate(): object {
      return this.getX509Certificate()?.toLegacyObject() ?? {};
    }

    getX509Certificate(): X509Certificate | undefined {
      return parseCertificates(this.#credentials.chain.slice(0, 1))[0];
    }

    getProtocol(): string {
      return this.#version;
    }

    getCipher(): object {
      return { name: 'NONE', standardName: 'NONE', version: this.#version };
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

    getTLSTicket(): undefined {
      return undefined;
    }

    setSession(): void {
      // Every connection makes a full handshake, as with a server that does not resume sessions.
    }

    setMaxSendFragment(): boolean {
      return true;
    }

    exportKeyingMaterial(): never {
      throw dependencies.rejectOption('exportKeyingMaterial()', NO_KEYS);
    }

    getFinished(): never {
      throw dependencies.rejectOption('getFinished()', NO_KEYS);
    }

    getPeerFinished(): never {
      throw dependencies.rejectOption('getPeerFinished()', NO_KEYS);
    }

    disableRenegotiation(): void {
      // Renegotiation is never possible.
    }

    renegotiate(): never {
      throw dependencies.rejectOption('renegotiate()', 'Set `requestCert` on the server instead.');
    }

    setKeyCert(context: SecureContextOptions | SecureContext): void {
      const { chain } = contexts.get('context' in context ? context : contexts.create(context));
      this.#credentials = { ...this.#credentials, chain };
    }
  };
}

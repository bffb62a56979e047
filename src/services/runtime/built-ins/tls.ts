// Encryption is not simulated: both ends exchange a handshake, verify certificates, and then send
// plain bytes.

import type * as nodeFs from 'node:fs';
import type * as nodeNet from 'node:net';
import hostTls, { type SecureContext, type SecureContextOptions } from 'node:tls';

import {
  createNodeError,
  defineTlsSocket,
  readConnectedHost,
  SecureContexts,
  validate,
  type Pem,
  type SimulatedTlsSocket,
  type StreamSocketClass,
  type TlsOptions,
  type TlsSocketClass,
} from '../../node-internals/index.ts';
import type { Clocks } from '../globals/clocks.ts';
import { copyBuiltIn } from './with-overrides.ts';
import { rejectFeature } from './unsupported-apis.ts';
import type { ProcessContext } from '../process-context.ts';

export interface TlsDeps {
  readonly net: typeof nodeNet;
  readonly StreamSocket: StreamSocketClass;
  readonly process: NodeJS.Process;
  readonly clocks: Clocks;
  /** Loads a built-in module of the process. */
  readonly load: (name: string) => unknown;
}

/** The flags of `validate` that accept arrays and functions as objects. */
const ANY_OBJECT = 0b110;
const HANDSHAKE_TIMEOUT_MS = 120_000;

/** Creates the `tls` module of one process. */
export function createTls(processContext: ProcessContext, deps: TlsDeps): object {
  const { net, process } = deps;
  const rejectOption = (option: string, advice: string): Error =>
    rejectFeature(processContext, `\`${option}\` of node:tls`, advice);
  const note = (text: string): void => {
    processContext.host.simulation.limits.note({
      kind: 'tls',
      message: `${processContext.host.name} ${text}`,
    });
  };
  const readExtraAuthorities = (): Pem => {
    const fs = deps.load('fs') as typeof nodeFs;
    const path = process.env['NODE_EXTRA_CA_CERTS'];
    return path !== undefined && fs.existsSync(path) ? fs.readFileSync(path) : '';
  };
  const contexts: SecureContexts = new SecureContexts({
    rejectOption,
    readExtraAuthorities,
    getDefaults: () => tls,
  });
  processContext.onReuse(() => {
    contexts.defaultAuthorities = null;
  });
  const { nowMs } = deps.clocks;
  const TLSSocket = defineTlsSocket({ ...deps, contexts, nowMs, rejectOption, note });
  const Server = defineServer(net, TLSSocket, contexts);

  const connect = (...args: unknown[]): SimulatedTlsSocket => {
    const rejectUnauthorized = process.env['NODE_TLS_REJECT_UNAUTHORIZED'] !== '0';
    const { checkServerIdentity } = tls;
    const options = { rejectUnauthorized, checkServerIdentity, ...parseConnectArguments(args) };
    validate('Function', options.checkServerIdentity, 'options.checkServerIdentity');
    if (options.servername && net.isIP(options.servername) !== 0)
      throw createNodeError(
        'ERR_INVALID_ARG_VALUE',
        'options.servername',
        options.servername,
        'Setting the TLS ServerName to an IP address is not permitted.',
      );
    const socket = new TLSSocket(options.socket, options);
    socket.once('verifyServer', () => {
      verifyServer(socket, options);
    });
    socket.once('secure', () => socket.emit('secureConnect'));
    const listener = args.findLast((one) => typeof one === 'function') as (() => void) | undefined;
    if (listener !== undefined) socket.once('secureConnect', listener);
    if (options.socket !== undefined) return socket;
    if (options.timeout) socket.setTimeout(options.timeout);
    return socket.connect(options as never);
  };
  const authorities = {
    getCACertificates: (type = 'default') => {
      if (type === 'default') return contexts.listDefaultAuthorities();
      if (type === 'extra') return contexts.listExtraAuthorities();
      return type === 'system' ? [] : hostTls.getCACertificates(type as 'bundled');
    },
    setDefaultCACertificates: (certificates: readonly Pem[]) => {
      contexts.setDefaultAuthorities(certificates);
    },
  };
  const tls: typeof hostTls = copyBuiltIn('tls', hostTls, {
    TLSSocket,
    Server,
    connect,
    createServer: (...args: unknown[]): unknown => Reflect.construct(Server, args),
    createSecureContext: (options?: SecureContextOptions) => {
      if (options) validate('Object', options, 'options', ANY_OBJECT);
      return contexts.create(options ?? {});
    },
    ...authorities,
  });
  return tls;
}

function parseConnectArguments(args: readonly unknown[]): TlsOptions {
  const [first, host] = args;
  const isPath = typeof first === 'string' && Number.isNaN(Number(first));
  return Object.assign(
    {},
    typeof first === 'object' ? {} : { [isPath ? 'path' : 'port']: first },
    typeof host === 'string' ? { host } : {},
    ...args.filter((one) => typeof one === 'object'),
  ) as TlsOptions;
}

function verifyServer(socket: SimulatedTlsSocket, options: TlsOptions): void {
  const certificate = socket.getPeerCertificate(true);
  const wrappedHost = readConnectedHost(options.socket);
  const name = options.servername || options.host || wrappedHost || 'localhost';
  const check = options.checkServerIdentity!;
  // A server without a certificate is accepted, with a note in the summary.
  const failure: NodeJS.ErrnoException | undefined =
    'raw' in certificate ? (socket.verifyPeer() ?? check(name, certificate)) : undefined;
  socket.authorized = !failure;
  if (!failure) return;
  socket.authorizationError = failure.code ?? failure.message;
  if (options.rejectUnauthorized !== false) socket.destroy(failure);
}

interface TlsServer extends nodeNet.Server {
  requestCert: boolean;
  rejectUnauthorized: boolean;
  setSecureContext(options: SecureContextOptions): void;
}

interface ServerContexts {
  main: SecureContext;
  /** From `addContext`; the last match wins. */
  readonly byName: { readonly pattern: RegExp; readonly context: SecureContext }[];
}

function defineServer(
  net: typeof nodeNet,
  TLSSocket: TlsSocketClass,
  contexts: SecureContexts,
): (...args: never[]) => unknown {
  const servers = new WeakMap<object, ServerContexts>();

  function accept(server: TlsServer, socket: nodeNet.Socket, options: TlsOptions): void {
    const { main, byName } = servers.get(server)!;
    const { requestCert, rejectUnauthorized } = server;
    const selectByName: TlsOptions['SNICallback'] = (name, done) => {
      done(null, byName.findLast(({ pattern }) => pattern.test(name))?.context);
    };
    const secure = new TLSSocket(socket, {
      ...options,
      SNICallback: options.SNICallback ?? selectByName,
      secureContext: main,
      isServer: true,
      requestCert,
      rejectUnauthorized,
    });
    Object.assign(secure, { server });
    const fail = (error: Error): void => {
      server.emit('tlsClientError', error, secure);
    };
    const timeOut = (): void => {
      fail(
        Object.assign(new Error('TLS handshake timeout'), { code: 'ERR_TLS_HANDSHAKE_TIMEOUT' }),
      );
    };
    secure.setTimeout(options.handshakeTimeout || HANDSHAKE_TIMEOUT_MS, timeOut);
    secure.on('error', fail).once('secure', () => {
      secure.setTimeout(0, timeOut);
      if (requestCert) {
        secure.authorizationError = secure.verifyPeer()?.code ?? null;
        secure.authorized = secure.authorizationError === null;
      }
      if (requestCert && rejectUnauthorized && !secure.authorized) {
        secure.destroy(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
        return;
      }
      secure.off('error', fail);
      server.emit('secureConnection', secure);
    });
  }

  // Not a class: `https.Server` calls it on its own instance.
  function Server(this: TlsServer | undefined, ...args: unknown[]): unknown {
    if (this === undefined || !(this instanceof net.Server)) return Reflect.construct(Server, args);
    if (args[0] != null) validate('Object', args[0], 'options', ANY_OBJECT);
    const options = (args.find((one) => typeof one === 'object') ?? {}) as TlsOptions;
    const listener = args.find((one) => typeof one === 'function') as (() => void) | undefined;
    if (options.ALPNCallback && options.ALPNProtocols)
      throw createNodeError('ERR_TLS_ALPN_CALLBACK_WITH_PROTOCOLS');
    if (options.handshakeTimeout)
      validate('Number', options.handshakeTimeout, 'options.handshakeTimeout');
    if (options.SNICallback) validate('Function', options.SNICallback, 'options.SNICallback');
    servers.set(this, { main: contexts.create(options), byName: [] });
    this.requestCert = options.requestCert === true;
    this.rejectUnauthorized = options.rejectUnauthorized !== false;
    const onConnection = (socket: nodeNet.Socket): void => {
      accept(this, socket, options);
    };
    Reflect.apply(net.Server, this, [options, onConnection]);
    if (listener !== undefined) this.on('secureConnection', listener);
    return this;
  }
  Object.setPrototypeOf(Server.prototype, net.Server.prototype);
  Object.setPrototypeOf(Server, net.Server);
  Object.assign(Server.prototype as object, {
    setSecureContext(this: TlsServer, options: SecureContextOptions): void {
      servers.get(this)!.main = contexts.create(options);
    },
    addContext(this: TlsServer, name: string, args: SecureContext | SecureContextOptions): void {
      const source = name
        .split('*')
        .map((text) => RegExp.escape(text))
        .join('[^.]*');
      const context = 'context' in args ? args : contexts.create(args);
      servers.get(this)!.byName.push({ pattern: new RegExp(`^${source}$`, 'i'), context });
    },
  });
  return Server;
}

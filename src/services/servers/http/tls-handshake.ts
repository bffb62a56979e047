import { decodeMessage, encodeMessage, type ClientHello } from '../../node-internals/index.ts';
import type { Connection } from '../connection.ts';

const HTTP_1 = 'http/1.1';
const NO_BYTES = Buffer.alloc(0);

/**
 * The stub's side of a simulated TLS handshake, if the client starts one. The stub presents no
 * certificate, which simulated clients accept for any host name and with any list of authorities.
 */
export class TlsHandshake {
  /** The incomplete handshake message so far. Null once only HTTP follows. */
  #pending: Buffer | null = NO_BYTES;

  /** Responds to the handshake messages in `bytes`, and returns the bytes that follow them. */
  read(bytes: Buffer, connection: Pick<Connection, 'write'>): Buffer {
    if (this.#pending === null) return bytes;
    let rest: Buffer = Buffer.concat([this.#pending, bytes]);
    for (let decoded = decodeMessage(rest); decoded !== 'not-tls'; decoded = decodeMessage(rest)) {
      if (decoded === 'incomplete') {
        this.#pending = rest;
        return NO_BYTES;
      }
      if (decoded.message.type === 'client-hello') connection.write(greet(decoded.message));
      rest = decoded.rest;
    }
    this.#pending = null;
    return rest;
  }
}

function greet({ protocols, versions: [version] }: ClientHello): Buffer {
  if (version === undefined)
    return encodeMessage({ type: 'alert', reason: 'tlsv1 alert protocol version' });
  return encodeMessage({
    type: 'server-hello',
    // A client that offers only HTTP/2 gets it, so that the stub can report it as unsupported.
    protocol: protocols.includes(HTTP_1) ? HTTP_1 : protocols.includes('h2') && 'h2',
    version,
    chain: [],
    clientCertificate: 'ignored',
  });
}

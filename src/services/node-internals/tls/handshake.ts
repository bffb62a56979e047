// The messages of a simulated handshake are JSON behind the header of a TLS record.

export interface ClientHello {
  readonly type: 'client-hello';
  readonly servername: string | undefined;
  readonly protocols: readonly string[];
  readonly versions: readonly string[];
  readonly algorithms: Readonly<Record<string, string>>;
}

export interface ServerHello {
  readonly type: 'server-hello';
  readonly protocol: string | false;
  readonly version: string;
  readonly chain: readonly string[];
  readonly clientCertificate: 'ignored' | 'requested' | 'required';
}

export interface Finished {
  readonly type: 'finished';
  readonly chain: readonly string[];
}

/** Aborts the handshake. The receiver fails with this OpenSSL reason. */
interface Alert {
  readonly type: 'alert';
  readonly reason: string;
}

export type HandshakeMessage = ClientHello | ServerHello | Finished | Alert;

const HEADER_BYTES = 5;
const HANDSHAKE = 0x16;

export function encodeMessage(message: HandshakeMessage): Buffer {
  const text = Buffer.from(JSON.stringify(message));
  return Buffer.concat([
    Buffer.from([HANDSHAKE, 3, 3, text.length >> 8, text.length & 0xff]),
    text,
  ]);
}

export function decodeMessage(
  bytes: Buffer,
): { readonly message: HandshakeMessage; readonly rest: Buffer } | 'incomplete' | 'not-tls' {
  if (bytes.length > 0 && bytes[0] !== HANDSHAKE) return 'not-tls';
  if (bytes.length < HEADER_BYTES) return 'incomplete';
  const end = HEADER_BYTES + bytes.readUInt16BE(3);
  if (bytes.length < end) return 'incomplete';
  try {
    const message = JSON.parse(bytes.toString('utf8', HEADER_BYTES, end)) as HandshakeMessage;
    return { message, rest: bytes.subarray(end) };
  } catch {
    return 'not-tls';
  }
}

/** Creates the error that Node.js reports for an OpenSSL reason such as `wrong version number`. */
export function createSslError(reason: string): Error {
  const code = `ERR_SSL_${reason.toUpperCase().replaceAll(' ', '_')}`;
  return Object.assign(new Error(reason), { library: 'SSL routines', reason, code });
}

/** Reads `ALPNProtocols`: a list of names, or length-prefixed bytes. */
export function listProtocols(
  protocols: readonly (string | Uint8Array)[] | Uint8Array = [],
): string[] {
  if (!(protocols instanceof Uint8Array))
    return protocols.map((name) => Buffer.from(name).toString());
  const names: string[] = [];
  for (let at = 0; at < protocols.length; at += 1 + protocols[at]!)
    names.push(Buffer.from(protocols.subarray(at + 1, at + 1 + protocols[at]!)).toString());
  return names;
}

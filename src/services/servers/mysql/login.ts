import { createHash } from 'node:crypto';

import { listNamedLiterals } from '../../../util/index.ts';
import {
  CAPABILITIES,
  OFFERED,
  packet,
  PLUGIN,
  TLS_CAPABILITY,
  uint32,
  nulTerminated,
} from './packets.ts';

const AUTOCOMMIT = 2;
const UTF8MB4 = 45;
/** Passwords are not checked, so the salt can be fixed. */
const SALT = Buffer.alloc(20, 'splitbrain');
/**
 * Offset of the user name, after the header, capabilities, maximum packet size, character set and
 * 23 reserved bytes.
 */
const USER_OFFSET = 36;

/** The connection settings that a client requests. */
export interface Login {
  readonly capabilities: number;
  readonly charset: number;
  readonly database: string | null;
}

/** Builds the initial handshake packet, which the server sends first. */
export function buildHandshake(version: string, connection: number): Buffer {
  return packet(
    0,
    Buffer.from([10]),
    nulTerminated(version),
    uint32(connection),
    SALT.subarray(0, 8),
    Buffer.from([
      0,
      OFFERED & 0xff,
      ((OFFERED | TLS_CAPABILITY) >> 8) & 0xff,
      UTF8MB4,
      AUTOCOMMIT,
      0,
    ]),
    Buffer.from([(OFFERED >> 16) & 0xff, OFFERED >>> 24, SALT.length + 1]),
    Buffer.alloc(10),
    SALT.subarray(8),
    Buffer.alloc(1),
    nulTerminated(PLUGIN),
  );
}

/** A login has only a scramble of its password, so this looks for the password in the user's code. */
export function findWrittenPassword(login: Buffer): string | undefined {
  return [...listNamedLiterals()].find((password) => login.includes(scramble(password)));
}

/** @standard mysql_native_password */
function scramble(password: string): Buffer {
  const sha1 = (data: string | Buffer): Buffer => createHash('sha1').update(data).digest();
  const hash = sha1(password);
  const key = sha1(Buffer.concat([SALT, sha1(hash)]));
  return Buffer.from(hash.map((byte, at) => byte ^ key[at]!));
}

export function readLogin(one: Buffer): Login {
  const capabilities = one.readUInt32LE(4);
  const passwordAt = one.indexOf(0, USER_OFFSET) + 1;
  const databaseAt = passwordAt + 1 + one[passwordAt]!;
  const hasDatabase = (capabilities & CAPABILITIES.withDatabase) !== 0;
  const database = hasDatabase
    ? one.toString('utf8', databaseAt, one.indexOf(0, databaseAt))
    : null;
  return { capabilities, charset: one[12]!, database: database === '' ? null : database };
}

/** Builds a login packet with the client's settings, but for the root user. */
export function buildLoginPacket({ capabilities, charset, database }: Login): Buffer {
  const { protocol41, secureConnection, pluginAuth, withDatabase } = CAPABILITIES;
  const requested =
    (capabilities & OFFERED & ~withDatabase) |
    (protocol41 | secureConnection | pluginAuth) |
    (database === null ? 0 : withDatabase);
  return packet(
    1,
    uint32(requested),
    uint32(0x100_0000),
    Buffer.from([charset]),
    Buffer.alloc(23),
    nulTerminated('root'),
    Buffer.alloc(1),
    database === null ? Buffer.alloc(0) : nulTerminated(database),
    nulTerminated(PLUGIN),
  );
}

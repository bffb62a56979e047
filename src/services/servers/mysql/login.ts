import {
  CAPABILITIES,
  OFFERED,
  packet,
  PLUGIN,
  TLS_CAPABILITY,
  uint32,
  zeroEnded,
} from './packets.ts';

const AUTOCOMMIT = 2;
const UTF8MB4 = 45;
/** Passwords are not looked at, so nothing has to be secret. */
const SALT = Buffer.alloc(20, 'splitbrain');
/** Where the user's name begins: behind the header, capabilities, a size, the character set and 23 bytes of nothing. */
const USER_AT = 36;

/** What a client wants of its connection. */
export interface Login {
  readonly capabilities: number;
  readonly charset: number;
  readonly database: string | null;
}

/** The server speaks first. */
export function greeting(version: string, connection: number): Buffer {
  return packet(
    0,
    Buffer.from([10]),
    zeroEnded(version),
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
    zeroEnded(PLUGIN),
  );
}

export function readLogin(one: Buffer): Login {
  const capabilities = one.readUInt32LE(4);
  const passwordAt = one.indexOf(0, USER_AT) + 1;
  const databaseAt = passwordAt + 1 + one[passwordAt]!;
  const hasDatabase = (capabilities & CAPABILITIES.withDatabase) !== 0;
  const database = hasDatabase
    ? one.toString('utf8', databaseAt, one.indexOf(0, databaseAt))
    : null;
  return { capabilities, charset: one[12]!, database: database === '' ? null : database };
}

/** The same wishes, of a user who may do everything. */
export function loginPacket({ capabilities, charset, database }: Login): Buffer {
  const { protocol41, secureConnection, pluginAuth, withDatabase } = CAPABILITIES;
  const wanted =
    (capabilities & OFFERED & ~withDatabase) |
    (protocol41 | secureConnection | pluginAuth) |
    (database === null ? 0 : withDatabase);
  return packet(
    1,
    uint32(wanted),
    uint32(0x100_0000),
    Buffer.from([charset]),
    Buffer.alloc(23),
    zeroEnded('root'),
    Buffer.alloc(1),
    database === null ? Buffer.alloc(0) : zeroEnded(database),
    zeroEnded(PLUGIN),
  );
}

// Dialogues are scripts for up to three clients. A step is a command of client `a`, or starts with
// `b:` or `c:`. Each step ends when its command has a reply or has blocked, so no reply depends on time.

import type { Sockets, TextSocket } from '../../services/servers/redis-sockets.ts';
import { encoded } from './redis-wire.ts';

const MAX_U64 = '18446744073709551615';
const MAX_I64 = '9223372036854775807';
const GROUP = 'XGROUP CREATE k g $ MKSTREAM';

const BLOCKING = [
  'b: BLPOP j k 0',
  'b: BRPOP k j 0',
  'b: BLMOVE k to LEFT RIGHT 0',
  'b: BRPOPLPUSH k to 0',
  'b: BLMPOP 0 2 j k LEFT COUNT 2',
  'b: BZPOPMIN j k 0',
  'b: BZPOPMAX k j 0',
  'b: BZMPOP 0 2 j k MIN COUNT 2',
  'b: XREAD BLOCK 0 STREAMS j k $ $',
  'XADD k 1-0 f v; b: XREAD BLOCK 0 COUNT 1 STREAMS k j $ 0',
  `${GROUP}; b: XREADGROUP GROUP g one BLOCK 0 STREAMS k >`,
  `${GROUP}; XGROUP CREATE j g $ MKSTREAM; b: XREADGROUP GROUP g one BLOCK 0 NOACK STREAMS j k > >`,
];
const FILL = ['RPUSH k 1 2 3', 'ZADD k 1 x 2 y', 'XADD k 5-0 f v'];
const CHANGES = [
  'DEL k',
  'PEXPIRE k 0',
  'FLUSHALL',
  'RENAME k away',
  'SET k text',
  'DEL k; HSET k f v',
  'XGROUP DESTROY k g',
  'XSETID k 3-0',
  'XGROUP SETID k g 0',
  ...FILL.flatMap((fill) => [
    `DEL k; ${fill}`,
    `SET j text; SET to text; ${fill}`,
    `${fill.replace(' k ', ' new ')}; RENAME new k`,
    `SELECT 1; ${fill}`,
    `MULTI; ${fill}; DEL k; EXEC`,
    `MULTI; ${fill}; DEL k; SET k text; EXEC`,
    `MULTI; ${fill}; ${fill.replace(' k ', ' j ')}; EXEC`,
  ]),
  'MULTI; XADD k 5-0 f v; XDEL k 5-0; EXEC',
  'MULTI; XADD k 5-0 f v; XADD k 6-0 f v; EXEC',
  `MULTI; DEL k; ${GROUP}; EXEC`,
];

const PENDING = `${GROUP}; XADD k 1-0 f v; XADD k 2-0 f v; XREADGROUP GROUP g one STREAMS k >`;
/** Leaves out the idle times. */
const COUNTS = `EVAL 'local all = redis.call("XPENDING", "k", "g", "-", "+", 9) for _, one in ipairs(all) do one[3] = 0 end return all' 0`;
const cjson = (...scripts: readonly string[]): string =>
  [...scripts.map((script) => `EVAL '${script}' 0`), 'SCRIPT FLUSH'].join('; ');
/** Leaves out the position that Lua adds to an error. */
const attempt = (call: string): string =>
  `local ok, value = pcall(function() return ${call} end) return ok and value or (value:gsub("^user_script:1: ", ""))`;

export const DIALOGUES: Readonly<Record<string, readonly string[]>> = {
  'a blocked client whose key changes': BLOCKING.flatMap((blocking) =>
    CHANGES.map((change) => `${blocking}; ${change}; EXISTS j k to`),
  ),
  'several blocked clients': [
    'b: BZPOPMIN k 0; c: BLPOP k 0; RPUSH k 1; ZADD k 1 x',
    'b: BLPOP k 0; c: BLPOP k 0; RPUSH k 1; RPUSH k 2',
    'b: BLMOVE k to LEFT LEFT 0; c: BLPOP to 0; RPUSH k 1',
    'b: BLMOVE k to LEFT LEFT 0; c: BLPOP k 0; SET to text; RPUSH k 1',
    `${GROUP}; b: XREAD BLOCK 0 STREAMS k $; c: XREADGROUP GROUP g one BLOCK 0 STREAMS k >; DEL k; XADD k 1-0 f v`,
    `${GROUP}; b: XREADGROUP GROUP g one BLOCK 0 STREAMS k >; c: XREADGROUP GROUP g two BLOCK 0 STREAMS k >; XINFO GROUPS k; XADD k 1-0 f v; XINFO GROUPS k`,
    `b: XREAD BLOCK 0 STREAMS k $; EVAL 'for n = 1, 1001 do redis.call("XADD", "k", n, "f", "") end' 0`,
  ],
  '64-bit numbers': [
    'XADD k 9007199254740993-0 f v; XADD k 9007199254740993-* f v; XADD k * f v; XADD k 9007199254740992-5 f v; XRANGE k (9007199254740993-0 9007199254740993; XDEL k 9007199254740992-0 9007199254740993-1; XTRIM k MINID 9007199254740993-1; XINFO STREAM k',
    `XADD k 9007199254740993-${MAX_U64} f v; XADD k * f v; XREVRANGE k (9007199254740994-0 -; XREAD STREAMS k 9007199254740993-${MAX_U64}`,
    `XADD k ${MAX_U64}-${MAX_U64} f v; XADD k * f v; XADD k 18446744073709551616 f v; XRANGE k - +; XRANGE k (${MAX_U64}-${MAX_U64} +; XRANGE k - (0-0; XREAD STREAMS k ${MAX_U64}-${MAX_U64}`,
    'XADD k 9-10 f v; XADD k 10-9 f v; XADD k 010-010 f v; XADD k 10-100 f v; XADD k 11-0 f v; XADD k 0-* f v; XRANGE k 9-9 10-99; XRANGE k (9 (11',
    `${GROUP}; XADD k ${MAX_I64}-1 f v; XADD k ${MAX_I64}-2 f v; XREADGROUP GROUP g one STREAMS k >; XACK k g ${MAX_I64}-1; XPENDING k g; XCLAIM k g two 0 ${MAX_I64}-2; XAUTOCLAIM k g one 0 (${MAX_I64}-1`,
    `XADD k 9007199254740993-0 f v; b: XREAD BLOCK ${MAX_I64.slice(1)} STREAMS k $; XADD k 9007199254740993-1 f v`,
    'SET k v PXAT 9007199254740993; PEXPIRETIME k; PEXPIREAT k 9007199254740992 LT; PEXPIRETIME k; PEXPIREAT k 9007199254740993 GT; RENAME k j; APPEND j v; PEXPIRETIME j; EXPIREAT j 9223372036854775; PEXPIRETIME j; GETEX j PXAT 9223372036854775001; PEXPIRETIME j',
    `INCRBY k 9007199254740993; DECRBY k -${MAX_I64}; HINCRBY j f ${MAX_I64}; HINCRBY j f -2; SADD s 9007199254740993 9007199254740992 -${MAX_I64}; SMEMBERS s`,
    `SCAN ${MAX_U64}; SCAN 18446744073709551616; SCAN -1; SCAN x`,
    `HSET k f v; HRANDFIELD k -9223372036854775808; HRANDFIELD k -${MAX_I64} WITHVALUES; HRANDFIELD k ${MAX_I64}; SRANDMEMBER none -${MAX_I64}`,
    'BLPOP k 1e300; BLPOP k inf; b: BLPOP k 1e15; RPUSH k 1',
    `${PENDING}; XAUTOCLAIM k g two 0 0 COUNT ${MAX_I64}; XAUTOCLAIM k g two 0 0 COUNT 8000000000000000; XAUTOCLAIM k g two 0 0 COUNT x`,
  ],
  'stream options and consumer groups': [
    'XADD k 1-0 f v; XSETID k 5-0 ENTRIESADDED 7 MAXDELETEDID 4-0; XINFO STREAM k; XSETID k 6-0 ENTRIESADDED 0; XSETID k 6-0 ENTRIESADDED -1; XSETID k 6-0 MAXDELETEDID 7-0; XSETID k 6-0 ENTRIESADDED; XSETID k 0-1',
    'XADD k MAXLEN 1 NOMKSTREAM 1-0 f v; XADD k LIMIT 5 MAXLEN ~ 1 1-0 f v; XADD k LIMIT 5 2-0 f v; XTRIM k MAXLEN 1 MINID 1; XTRIM k MAXLEN ~ 1 LIMIT -1; XTRIM k LIMIT 0; XTRIM k MAXLEN ~ 0; XRANGE k - + COUNT 1 COUNT 2',
    `EVAL 'for n = 1, 350 do redis.call("XADD", "k", n, "f", "") end' 0; XTRIM k MAXLEN 320; XTRIM k MAXLEN ~ 260; XTRIM k MINID ~ 120; XTRIM k MAXLEN ~ 0 LIMIT 150`,
    `${PENDING}; XDEL k 1-0; XREADGROUP GROUP g one STREAMS k 0; ${COUNTS}`,
    `${PENDING}; XGROUP SETID k g - ENTRIESREAD 0; XINFO GROUPS k; XREADGROUP GROUP g two COUNT 1 STREAMS k >; ${COUNTS}; XGROUP SETID k g 0 ENTRIESREAD -2; XGROUP SETID k g 0 MKSTREAM; XGROUP DESTROY k g more`,
    `${PENDING}; XACK k g 1-0; XCLAIM k g two 0 1-0 FORCE; XCLAIM k g two 0 2-0 RETRYCOUNT -1; XCLAIM k g two 0 LASTID 9-0; ${COUNTS}; XINFO GROUPS k`,
    `${GROUP}; XADD k 1-0 f v; XREADGROUP GROUP g one STREAMS k none > >; XPENDING k g`,
    `${GROUP}; XADD k 1-0 f v; XADD k 2-0 f v; XADD k 3-0 f v; XREADGROUP GROUP g one COUNT 1 STREAMS k >; XDEL k 2-0; XINFO GROUPS k; XTRIM k MAXLEN 1; XINFO GROUPS k`,
    'XREAD COUNT 1 STREAMS k; XREADGROUP GROUP g one STREAMS k j >; XREAD NOACK STREAMS k 0; XREAD GROUP g one STREAMS k 0; XREAD COUNT 1 STREAMS',
    `${PENDING}; b: WATCH k; XACK k g 1-0; b: MULTI; b: EXEC; b: WATCH k; XDEL k 1-0; b: MULTI; b: EXEC`,
    'SADD k x y; SINTERCARD 1 k LIMIT; SINTERCARD 1 k LIMIT 2 LIMIT 1; SINTERCARD 1 k LIMIT x',
  ],
  scripts: [
    `${GROUP}; EVAL 'return redis.pcall("xread", "BLOCK", 0, "STREAMS", "k", "$")' 0; EVAL 'return redis.pcall("XREADGROUP", "GROUP", "g", "block", "BLOCK", 1, "STREAMS", "k", ">")' 0; EVAL 'return redis.pcall("XREAD", "STREAMS", "block", "$")' 0; EVAL 'return redis.pcall()' 0`,
    cjson(
      'return cjson.encode_max_depth(1)',
      attempt('cjson.encode({1})'),
      attempt('cjson.encode({{}})'),
    ),
    cjson(attempt('cjson.encode({{}})'), attempt('cjson.encode_max_depth(0)')),
    cjson(
      'return cjson.decode_max_depth(1)',
      attempt('cjson.decode("[1]")'),
      attempt('cjson.decode("[1, [2]]")'),
    ),
    cjson(
      'return {cjson.encode_sparse_array(true)}',
      'return cjson.encode({[20] = 1})',
      'return {cjson.encode_sparse_array("off", 0)}',
      'return cjson.encode({[12] = 1})',
    ),
    cjson(
      'return cjson.encode_invalid_numbers("null")',
      'return cjson.encode({1 / 0})',
      'cjson.encode_invalid_numbers(true) return cjson.encode(-1 / 0)',
      attempt('cjson.encode_invalid_numbers("maybe")'),
    ),
    cjson(
      'return cjson.decode("0x10")',
      'return cjson.decode_invalid_numbers(false)',
      attempt('cjson.decode("0x10")'),
    ),
    cjson(
      'cjson.encode_number_precision(3) return cjson.encode(1234.5)',
      attempt('cjson.encode_number_precision(15)'),
      'cjson.encode_keep_buffer(false) return {cjson.encode_keep_buffer(), 1}',
    ),
  ],
};

/** Has one row for each dialogue, in the order of `DIALOGUES`. */
export const RECORDING = 'redis-7.0.15-dialogues';

const END = '$3\r\nend\r\n';

/** Runs dialogues on three connections. A fourth tells when a client has blocked. */
export class DialogueRunner {
  readonly #sockets: Sockets;
  readonly #control: TextSocket;
  readonly #clients: ReadonlyMap<string, TextSocket>;
  readonly #ids = new Map<TextSocket, string>();

  private constructor(sockets: Sockets, control: TextSocket, clients: Map<string, TextSocket>) {
    this.#sockets = sockets;
    this.#control = control;
    this.#clients = clients;
  }

  static async connect(sockets: Sockets): Promise<DialogueRunner> {
    const clients = new Map<string, TextSocket>();
    for (const name of ['a', 'b', 'c']) clients.set(name, await sockets.open());
    return new DialogueRunner(sockets, await sockets.open(), clients);
  }

  /** Returns the bytes that each client has received. Clients that are still blocked get an error. */
  async run(dialogue: string): Promise<readonly string[]> {
    const clients = [...this.#clients.values()];
    await this.#call(this.#control, 'FLUSHALL');
    for (const client of clients) {
      this.#ids.set(client, (await this.#call(client, 'CLIENT', 'ID')).slice(1, -2));
      await this.#call(client, 'RESET');
    }
    for (const step of dialogue.split('; ')) await this.#runStep(step);
    const texts: string[] = [];
    for (const client of clients) {
      await this.#call(this.#control, 'CLIENT', 'UNBLOCK', this.#ids.get(client)!, 'ERROR');
      texts.push(await this.#call(client));
    }
    return texts;
  }

  async #runStep(step: string): Promise<void> {
    const [, name = 'a', command] = /^(?:([bc]): )?(.*)/.exec(step)!;
    const client = this.#clients.get(name)!;
    const { length } = client.text;
    client.write(encoded(command!.match(/'.*'|\S+/g)!.map((arg) => arg.replace(/^'|'$/g, ''))));
    do await this.#sockets.wait();
    while (client.text.length === length && !(await this.#isBlocked(client)));
  }

  async #isBlocked(client: TextSocket): Promise<boolean> {
    const info = await this.#call(this.#control, 'CLIENT', 'LIST', 'ID', this.#ids.get(client)!);
    return info.includes(' flags=b');
  }

  /** Sends a command if one is given, and takes all that the socket has received. */
  async #call(socket: TextSocket, ...command: readonly string[]): Promise<string> {
    socket.write((command.length > 0 ? encoded(command) : '') + encoded(['ECHO', 'end']));
    while (!socket.text.endsWith(END)) await this.#sockets.wait();
    const text = socket.text.slice(0, -END.length);
    socket.text = '';
    return text;
  }
}

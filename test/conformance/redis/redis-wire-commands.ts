import type { RandomStream } from '../../../src/sim/engine/random.ts';

type Draw = (r: ArgumentGenerator) => readonly string[];

/** Generates random command arguments, occasionally of the wrong type. */
class ArgumentGenerator {
  readonly #stream: RandomStream;

  constructor(stream: RandomStream) {
    this.#stream = stream;
  }

  of(...words: readonly string[]): string {
    return this.#stream.pick(words);
  }

  maybe(...words: readonly string[]): readonly string[] {
    return this.#stream.below(3) === 0 ? words : [];
  }

  some(draw: () => string, max = 3): readonly string[] {
    return Array.from({ length: this.#stream.between(1, max) }, draw);
  }

  /**
   * Picks one of a few keys per type, so that commands interact, and occasionally a key of another
   * type.
   */
  key(type: string): string {
    const kind = this.#stream.below(12) === 0 ? this.of('s', 'h', 'l', 'u', 'z', 'x') : type;
    return `${kind}${this.#stream.below(3)}`;
  }

  readonly word = (): string =>
    this.of(
      'a',
      'b',
      'c',
      'd',
      'E',
      '1',
      '2',
      '10',
      '-3',
      '2.5',
      '',
      'é',
      '\x00\xff\r\n',
      'x'.repeat(60),
    );

  readonly integer = (): string =>
    this.of('0', '1', '2', '3', '-1', '-2', '5', '10', '9223372036854775807', 'x', '1.5');

  readonly number = (): string =>
    this.of(
      '0',
      '1',
      '2',
      '3',
      '-1',
      '0.1',
      '0.2',
      '2.5',
      '1e3',
      'inf',
      '-inf',
      '3.0',
      'x',
      '1e-5',
    );

  readonly id = (): string => this.of('1-1', '1-2', '2-0', '3-5', '5', '7-1', '0-0', '9-9', 'x');

  score(): string {
    return this.of('-inf', '+inf', '0', '1', '(1', '2', '2.5', '(3', '10', 'x');
  }

  lexical(): string {
    return this.of('-', '+', '[a', '(a', '[b', '(c', '[x', 'a');
  }
}

const strings: readonly Draw[] = [
  (r) => ['SET', r.key('s'), r.word(), ...r.maybe(r.of('NX', 'XX', 'KEEPTTL', 'GET'))],
  (r) => ['GET', r.key('s')],
  (r) => ['MGET', ...r.some(() => r.key('s'))],
  (r) => ['MSET', r.key('s'), r.word(), r.key('s'), r.word()],
  (r) => ['MSETNX', r.key('s'), r.word(), r.key('s'), r.word()],
  (r) => ['APPEND', r.key('s'), r.word()],
  (r) => ['STRLEN', r.key('s')],
  (r) => ['GETRANGE', r.key('s'), r.integer(), r.integer()],
  (r) => ['SETRANGE', r.key('s'), r.of('0', '1', '5', '-1', 'x'), r.word()],
  (r) => ['INCRBYFLOAT', r.key('s'), r.number()],
  (r) => ['INCRBY', r.key('s'), r.integer()],
  (r) => ['SETBIT', r.key('s'), r.of('0', '7', '9', '-1'), r.of('0', '1', '2')],
  (r) => ['GETBIT', r.key('s'), r.of('0', '7', '9', '100')],
  (r) => ['GETSET', r.key('s'), r.word()],
];

const hashes: readonly Draw[] = [
  (r) => ['HSET', r.key('h'), r.word(), r.word(), ...r.maybe(r.word(), r.word())],
  (r) => ['HSET', r.key('h'), r.word(), r.word(), ...r.maybe(r.word())],
  (r) => ['HMSET', r.key('h'), r.word(), r.word()],
  (r) => ['HSETNX', r.key('h'), r.word(), r.word()],
  (r) => ['HGET', r.key('h'), r.word()],
  (r) => ['HMGET', r.key('h'), ...r.some(r.word)],
  (r) => ['HGETALL', r.key('h')],
  (r) => [r.of('HKEYS', 'HVALS', 'HLEN'), r.key('h')],
  (r) => [r.of('HEXISTS', 'HSTRLEN'), r.key('h'), r.word()],
  (r) => ['HDEL', r.key('h'), ...r.some(r.word)],
  (r) => ['HINCRBY', r.key('h'), r.word(), r.integer()],
  (r) => ['HINCRBYFLOAT', r.key('h'), r.word(), r.number()],
  (r) => ['HRANDFIELD', r.key('h'), '100', ...r.maybe('WITHVALUES')],
  (r) => ['HSCAN', r.key('h'), '0', ...r.maybe('MATCH', r.of('*', 'a*', '[a-c]', '?'))],
];

const lists: readonly Draw[] = [
  (r) => [r.of('LPUSH', 'RPUSH', 'LPUSHX', 'RPUSHX'), r.key('l'), ...r.some(r.word)],
  (r) => [r.of('LPOP', 'RPOP'), r.key('l'), ...r.maybe(r.integer())],
  (r) => ['LRANGE', r.key('l'), r.integer(), r.integer()],
  (r) => ['LTRIM', r.key('l'), r.integer(), r.integer()],
  (r) => ['LINDEX', r.key('l'), r.integer()],
  (r) => ['LSET', r.key('l'), r.integer(), r.word()],
  (r) => ['LREM', r.key('l'), r.integer(), r.word()],
  (r) => ['LINSERT', r.key('l'), r.of('BEFORE', 'after', 'x'), r.word(), r.word()],
  (r) => ['LPOS', r.key('l'), r.word(), ...r.maybe(r.of('RANK', 'COUNT', 'MAXLEN'), r.integer())],
  (r) => ['LMOVE', r.key('l'), r.key('l'), r.of('LEFT', 'RIGHT'), r.of('LEFT', 'RIGHT', 'x')],
  (r) => ['RPOPLPUSH', r.key('l'), r.key('l')],
  (r) => [
    'LMPOP',
    '2',
    r.key('l'),
    r.key('l'),
    r.of('LEFT', 'RIGHT'),
    ...r.maybe('COUNT', r.integer()),
  ],
  (r) => [r.of('BLPOP', 'BRPOP'), r.key('l'), r.key('l'), '0.001'],
  (r) => ['BLMOVE', r.key('l'), r.key('l'), 'LEFT', 'RIGHT', '0.001'],
  (r) => ['BRPOPLPUSH', r.key('l'), r.key('l'), r.of('0.001', '-1', 'x')],
  (r) => ['BLMPOP', '0.001', '1', r.key('l'), 'LEFT'],
];

const sets: readonly Draw[] = [
  (r) => ['SADD', r.key('u'), ...r.some(r.word)],
  (r) => ['SREM', r.key('u'), ...r.some(r.word)],
  (r) => [r.of('SMEMBERS', 'SCARD'), r.key('u')],
  (r) => ['SISMEMBER', r.key('u'), r.word()],
  (r) => ['SMISMEMBER', r.key('u'), ...r.some(r.word)],
  (r) => [r.of('SINTER', 'SUNION', 'SDIFF'), ...r.some(() => r.key('u'))],
  (r) => [
    r.of('SINTERSTORE', 'SUNIONSTORE', 'SDIFFSTORE'),
    r.key('u'),
    ...r.some(() => r.key('u')),
  ],
  (r) => [
    'SINTERCARD',
    r.of('1', '2', '0', '9'),
    r.key('u'),
    r.key('u'),
    ...r.maybe('LIMIT', r.integer()),
  ],
  (r) => ['SMOVE', r.key('u'), r.key('u'), r.word()],
  (r) => ['SRANDMEMBER', r.key('u'), '100'],
  (r) => ['SPOP', r.key('u'), '100'],
  (r) => ['SSCAN', r.key('u'), '0'],
];

const sortedSets: readonly Draw[] = [
  // Lexicographic ranges are only defined when all scores are equal.
  (r) => ['ZADD', r.key('y'), '0', r.word(), '0', r.word()],
  (r) => [
    'ZADD',
    r.key('z'),
    ...r.maybe(r.of('NX', 'XX', 'CH', 'INCR', 'GT')),
    r.number(),
    r.word(),
  ],
  (r) => ['ZADD', r.key('z'), r.number(), r.word(), r.number(), r.word()],
  (r) => [
    'ZRANGE',
    r.key('z'),
    r.integer(),
    r.integer(),
    ...r.maybe('REV'),
    ...r.maybe('WITHSCORES'),
  ],
  (r) => [
    'ZRANGE',
    r.key('z'),
    r.score(),
    r.score(),
    'BYSCORE',
    ...r.maybe('REV'),
    ...r.maybe('LIMIT', r.integer(), r.integer()),
    ...r.maybe('WITHSCORES'),
  ],
  (r) => ['ZRANGE', r.key('y'), r.lexical(), r.lexical(), 'BYLEX', ...r.maybe('WITHSCORES')],
  (r) => ['ZREVRANGE', r.key('z'), r.integer(), r.integer(), ...r.maybe('WITHSCORES')],
  (r) => [
    r.of('ZRANGEBYSCORE', 'ZREVRANGEBYSCORE'),
    r.key('z'),
    r.score(),
    r.score(),
    ...r.maybe('WITHSCORES'),
    ...r.maybe('LIMIT', r.integer(), r.integer()),
  ],
  (r) => [r.of('ZRANGEBYLEX', 'ZREVRANGEBYLEX', 'ZLEXCOUNT'), r.key('y'), r.lexical(), r.lexical()],
  (r) => ['ZCOUNT', r.key('z'), r.score(), r.score()],
  (r) => [r.of('ZRANK', 'ZREVRANK', 'ZSCORE', 'ZREM'), r.key('z'), r.word()],
  (r) => ['ZMSCORE', r.key('z'), ...r.some(r.word)],
  (r) => ['ZINCRBY', r.key('z'), r.number(), r.word()],
  (r) => [r.of('ZPOPMIN', 'ZPOPMAX'), r.key('z'), ...r.maybe(r.integer())],
  (r) => [r.of('BZPOPMIN', 'BZPOPMAX'), r.key('z'), r.key('z'), '0.001'],
  (r) => ['ZMPOP', '1', r.key('z'), r.of('MIN', 'MAX'), ...r.maybe('COUNT', r.integer())],
  (r) => ['BZMPOP', '0.001', '1', r.key('z'), r.of('MIN', 'MAX')],
  (r) => ['ZREMRANGEBYSCORE', r.key('z'), r.score(), r.score()],
  (r) => ['ZREMRANGEBYRANK', r.key('z'), r.integer(), r.integer()],
  (r) => ['ZREMRANGEBYLEX', r.key('y'), r.lexical(), r.lexical()],
  (r) => ['ZRANDMEMBER', r.key('z'), '100', ...r.maybe('WITHSCORES')],
  (r) => ['ZSCAN', r.key('z'), '0'],
  (r) => [
    r.of('ZUNION', 'ZINTER'),
    '2',
    r.key('z'),
    r.of(r.key('z'), r.key('u')),
    ...r.maybe('WEIGHTS', '2', '0.5'),
    ...r.maybe('AGGREGATE', r.of('MIN', 'max', 'x')),
    ...r.maybe('WITHSCORES'),
  ],
  (r) => ['ZDIFF', '2', r.key('z'), r.key('z'), ...r.maybe('WITHSCORES')],
  (r) => [
    r.of('ZUNIONSTORE', 'ZINTERSTORE', 'ZDIFFSTORE'),
    r.key('z'),
    '2',
    r.key('z'),
    r.key('u'),
  ],
  (r) => ['ZRANGESTORE', r.key('z'), r.key('z'), r.integer(), r.integer(), ...r.maybe('REV')],
];

const streams: readonly Draw[] = [
  (r) => ['XADD', r.key('x'), ...r.maybe('MAXLEN', r.integer()), r.id(), r.word(), r.word()],
  (r) => [
    'XADD',
    r.key('x'),
    ...r.maybe('NOMKSTREAM'),
    r.id(),
    r.word(),
    r.word(),
    ...r.maybe(r.word()),
  ],
  (r) => ['XADD', r.key('x'), r.of('1-*', '3-*', '8-*'), r.word(), r.word()],
  (r) => ['XLEN', r.key('x')],
  (r) => [
    'XRANGE',
    r.key('x'),
    r.of('-', '(1-1', '2', 'x'),
    r.of('+', '(7-1', '3'),
    ...r.maybe('COUNT', r.integer()),
  ],
  (r) => [
    'XREVRANGE',
    r.key('x'),
    r.of('+', '7'),
    r.of('-', '2'),
    ...r.maybe('COUNT', r.integer()),
  ],
  (r) => [
    'XREAD',
    ...r.maybe('COUNT', r.integer()),
    'STREAMS',
    r.key('x'),
    r.key('x'),
    r.id(),
    r.of('0', '$', '>'),
  ],
  (r) => ['XREAD', 'BLOCK', '1', 'STREAMS', r.key('x'), r.of('$', '0')],
  (r) => ['XDEL', r.key('x'), ...r.some(r.id)],
  (r) => ['XTRIM', r.key('x'), r.of('MAXLEN', 'MINID'), ...r.maybe(r.of('=', '~')), r.integer()],
  (r) => ['XSETID', r.key('x'), r.id()],
  (r) => [
    'XGROUP',
    'CREATE',
    r.key('x'),
    r.of('g', 'f'),
    r.of('0', '$', '2'),
    ...r.maybe('MKSTREAM'),
  ],
  (r) => ['XGROUP', 'SETID', r.key('x'), r.of('g', 'f'), r.of('0', '$')],
  (r) => ['XGROUP', 'DESTROY', r.key('x'), r.of('g', 'f')],
  (r) => [
    'XGROUP',
    r.of('CREATECONSUMER', 'DELCONSUMER'),
    r.key('x'),
    r.of('g', 'f'),
    r.of('me', 'you'),
  ],
  (r) => [
    'XREADGROUP',
    'GROUP',
    r.of('g', 'f'),
    r.of('me', 'you'),
    ...r.maybe('COUNT', r.integer()),
    ...r.maybe('NOACK'),
    'STREAMS',
    r.key('x'),
    r.of('>', '>', '0', '$'),
  ],
  (r) => ['XACK', r.key('x'), r.of('g', 'f'), ...r.some(r.id)],
  (r) => ['XPENDING', r.key('x'), r.of('g', 'f')],
  (r) => [
    'XCLAIM',
    r.key('x'),
    r.of('g', 'f'),
    r.of('me', 'you'),
    '0',
    r.id(),
    r.id(),
    ...r.maybe(r.of('JUSTID', 'FORCE')),
  ],
  (r) => [
    'XAUTOCLAIM',
    r.key('x'),
    r.of('g', 'f'),
    r.of('me', 'you'),
    '0',
    r.of('-', '0', '2'),
    ...r.maybe('COUNT', '1'),
    ...r.maybe('JUSTID'),
  ],
  (r) => ['XINFO', 'GROUPS', r.key('x')],
];

const anyKey = (r: ArgumentGenerator): string => r.key(r.of('s', 'h', 'l', 'u', 'z', 'x'));
const LUA = [
  "return redis.call('TYPE', KEYS[1])",
  "return {1, 2.9, 'a', false, 'b'}",
  "return redis.call('LRANGE', KEYS[1], 0, -1)",
  "return redis.pcall('INCR', KEYS[1])",
  "return redis.call('HGETALL', KEYS[1])",
  'return cjson.encode({ARGV[1], {a=1}, 0.1, true})',
  'return cjson.decode(\'[1,null,{"a":[2,"\\\\u00e9"]}]\')[3].a[2]',
  "return string.format('%5.2f|%-4s|%03d|%x', 3.14159, 'ab', 7, 255)",
  "return {string.gsub('hello world', 'o(.?)', '<%1>')}",
  "return tostring(1e15) .. ' ' .. 10/3 .. ' ' .. 2^53 .. ' ' .. tostring(100)",
  "return cmsgpack.pack({1, 'a', {b=2.5}, -70000, true})",
  "local t = cmsgpack.unpack(cmsgpack.pack({1, 'a', {b=2}})); return t[3].b",
  "return redis.error_reply('MY failure')",
  "return redis.status_reply('FINE')",
  'return nil',
  'return true',
  'math.randomseed(7); return {math.random(1000000), math.random(5, 9)}',
  'local s = 0; for i = 10, 1, -3 do s = s + i end; return s',
  "local t = {3, 1, 2}; table.sort(t, function(a, b) return a > b end); return table.concat(t, ',')",
  "return {('x'):rep(3), #ARGV, select('#', unpack(ARGV))}",
  "return string.match('key:12:z', '(%a+):(%d+)')",
];

const others: readonly Draw[] = [
  (r) => [r.of('TYPE', 'EXISTS', 'DEL', 'TTL', 'PERSIST', 'TOUCH'), anyKey(r)],
  (r) => ['EXPIRE', anyKey(r), r.of('1000', '5000', '-1', 'x')],
  (r) => [r.of('RENAME', 'RENAMENX'), anyKey(r), anyKey(r)],
  (r) => ['KEYS', r.of('*', 's*', '?1', '[hl]*', '[^s]?')],
  () => ['DBSIZE'],
  (r) => ['SCAN', '0', 'COUNT', '1000', ...r.maybe('TYPE', r.of('hash', 'string', 'zset'))],
  (r) => ['SELECT', r.of('0', '0', '0', '1', '99', 'x')],
  () => ['MULTI'],
  () => ['EXEC'],
  () => ['EXEC'],
  () => ['DISCARD'],
  (r) => ['WATCH', anyKey(r)],
  (r) => ['EVAL', r.of(...LUA), '1', anyKey(r), ...r.some(r.word)],
  (r) => [r.of('PUBLISH', 'ECHO', 'PING', 'GET', 'nosuch'), ...r.some(r.word)],
];

const GROUPS = [strings, hashes, lists, sets, sortedSets, streams, others];

/** Generates a deterministic list of random commands. */
export function generateCommands(
  stream: RandomStream,
  count: number,
): readonly (readonly string[])[] {
  const words = new ArgumentGenerator(stream);
  return Array.from({ length: count }, () => stream.pick(stream.pick(GROUPS))(words));
}

import { describe, expect, it } from 'vitest';

import { RedisStore } from '../../src/redis/store.ts';
import { OneRedis } from './one-redis.ts';

const notModelled = (feature: string) => ({
  error: `ERR ${feature} is not simulated by splitbrain`,
});

function reply(...command: readonly string[]): unknown {
  return new RedisStore().execute(command, 1_000_000);
}

describe('features that only real Redis has', () => {
  it.each([
    ['GEOADD k 1 2 a', 'GEOADD'],
    ['multi', 'MULTI'],
    ['SCRIPT exists a', 'SCRIPT EXISTS'],
    ['SCRIPT LOAD toString', 'Lua source on a server that runs only built-in named scripts'],
    ['EVAL __proto__ 0', 'Lua source on a server that runs only built-in named scripts'],
  ])('%s is reported as not simulated', (line, feature) => {
    expect(reply(...line.split(' '))).toEqual(notModelled(feature));
  });

  it.each([
    ['SUBSCRIBE a b', 'SUBSCRIBE with more than one channel'],
    ['UNSUBSCRIBE a b', 'UNSUBSCRIBE with more than one channel'],
    ['UNSUBSCRIBE', 'UNSUBSCRIBE from all channels'],
  ])('%s is reported as not simulated by the node', (line, feature) => {
    expect(new OneRedis().send(line)).toEqual(notModelled(feature));
  });
});

describe('requests that real Redis also rejects', () => {
  it.each(['constructor', '__proto__', 'toString', 'hasOwnProperty'])(
    '%s is an unknown command, although every object has that property',
    (word) => {
      const error = `ERR unknown command '${word}', with args beginning with: `;
      expect(reply(word)).toEqual({ error });
    },
  );

  it('echoes at most 128 bytes of the name and of the arguments', () => {
    expect(reply('é'.repeat(100), 'a'.repeat(100), 'b'.repeat(100), 'c')).toEqual({
      error: `ERR unknown command '${'é'.repeat(64)}', with args beginning with: '${'a'.repeat(100)}' '${'b'.repeat(25)}' `,
    });
  });

  it('replaces line breaks in an error, and truncates arguments at NUL', () => {
    expect(reply('a\r\nb', 'c\0d')).toEqual({
      error: "ERR unknown command 'a  b', with args beginning with: 'c' ",
    });
  });

  it.each([
    ['abc', 'ERR value is not an integer or out of range'],
    ['1.5', 'ERR value is not an integer or out of range'],
    ['-1', "ERR Number of keys can't be negative"],
    ['3', "ERR Number of keys can't be greater than number of args"],
  ])('EVAL with %s keys', (count, error) => {
    expect(reply('EVAL', 'release', count, 'k', 'v')).toEqual({ error });
  });

  it.each(['PING a b', 'TIME x', 'LPOP k 1 2', 'GETDEL', 'SCRIPT'])(
    '%s fails the arity check',
    (line) => {
      const [commandName] = line.toLowerCase().split(' ');
      const error = `ERR wrong number of arguments for '${commandName}' command`;
      expect(reply(...line.split(' '))).toEqual({ error });
    },
  );

  it.each([
    ['release 0', 'ERR Lua redis lib command arguments must be strings or integers'],
    ['acquire-all 0 v 100', 'ERR Wrong number of args calling Redis command from script'],
    ['fence 1 f abc', "ERR user_script:1: bad argument #2 to 'max' (number expected, got nil)"],
  ])('EVAL %s fails inside the script', (line, error) => {
    const store = new RedisStore();
    expect(store.execute(['EVAL', ...line.split(' ')], 1_000_000)).toEqual({ error });
    expect(store.entries()).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';

import { RangeSet } from '../../../src/search/campaign/ranges.ts';
import {
  parseSeeds,
  parseShard,
  parseSeedLines,
  shardSeeds,
  type SeedList,
} from '../../../src/search/campaign/seeds.ts';
import { matchMessage } from '../../message.ts';

const all = (seeds: SeedList): string[] =>
  Array.from({ length: seeds.count }, (_, position) => seeds.at(position));

describe('seeds', () => {
  it('are parsed from a count, an inclusive range, or the lines of a file', () => {
    expect(all(parseSeeds('3'))).toEqual(['1', '2', '3']);
    expect(all(parseSeeds('17..19'))).toEqual(['17', '18', '19']);
    expect(all(parseSeedLines('# mine\n a \n\n18446744073709551616\n', 's.txt'))).toEqual([
      'a',
      '18446744073709551616',
    ]);
  });

  it('stay exact beyond 2^53', () => {
    expect(all(parseSeeds('0xffffffffffffffff..18446744073709551616'))).toEqual([
      '18446744073709551615',
      '18446744073709551616',
    ]);
  });

  it.each([
    ['9..3', matchMessage('3..9')],
    ['0', matchMessage()],
    ['many', matchMessage(500, '17..40')],
    ['1..', matchMessage()],
  ])('%s is rejected with the expected format', (text, message) => {
    expect(() => parseSeeds(text)).toThrow(message);
  });

  it('are split into disjoint shards that cover all of them', () => {
    const seeds = parseSeeds('11..113');
    const shards = [1, 2, 3, 4, 5, 6, 7].map((index) => all(shardSeeds(seeds, { index, of: 7 })));
    expect(shards.flat()).toEqual(all(seeds));
  });

  it('cannot be split into more shards than there are seeds', () => {
    expect(() => shardSeeds(parseSeeds('2'), { index: 1, of: 3 })).toThrow(matchMessage(3));
  });

  it('take their shard from the environment of an Indexed Job', () => {
    const env = { JOB_COMPLETION_INDEX: '2', SPLITBRAIN_SHARDS: '8' };
    expect(parseShard('env', env)).toEqual({ index: 3, of: 8 });
    expect(() => parseShard('env', {})).toThrow('JOB_COMPLETION_INDEX');
    expect(() => parseShard('9/8', {})).toThrow(matchMessage(1));
  });
});

describe('a range set', () => {
  it('merges ranges in any order and finds the gaps', () => {
    const done = new RangeSet();
    for (const [from, to] of [
      [10, 12],
      [0, 3],
      [12, 20],
      [3, 5],
    ] as const)
      done.add(from, to);
    expect(done.ranges).toEqual([
      [0, 5],
      [10, 20],
    ]);
    expect(done.findGap(0, 100, 30)).toEqual([5, 10]);
    expect(done.findGap(10, 4, 30)).toEqual([20, 24]);
    expect(done.findGap(20, 100, 30)).toEqual([20, 30]);
    expect(done.findGap(30, 1, 30)).toBeNull();
  });
});

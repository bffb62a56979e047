import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';

import { FAMILY_KEYWORDS } from '../../src/search/keywords/family-keywords.ts';
import { formatScreenful } from '../../src/cli/search/list-scenarios.ts';
import { ScenarioSearch, type Searchable } from '../../src/search/keywords/search-scenarios.ts';
import { SEARCH_TERMS } from '../../src/search/keywords/search-terms.ts';
import { matchMessage } from '../message.ts';

const FOLDER = fileURLToPath(new URL('../../scenarios', import.meta.url));
const FAMILIES = readdirSync(FOLDER).filter((name) => !name.includes('.'));
/**
 * Parses only the descriptive keys at the top of each file, because the rest is long and is not
 * searched.
 */
const bundled = FAMILIES.flatMap((family) =>
  readdirSync(join(FOLDER, family)).map((file): Searchable => {
    const text = readFileSync(join(FOLDER, family, file), 'utf8');
    const head = parse(text.split(/^(?=topology:|config:|network:)/m)[0]!) as Partial<Searchable>;
    const { title = '', claim = '', tags = [], protocol = '' } = head;
    return { name: `${family}/${file.replace('.yaml', '')}`, title, claim, tags, protocol };
  }),
);
const search = new ScenarioSearch(bundled);
const found = (query: string): string[] => search.find(query).map(({ name }) => name);

describe('scenario search', () => {
  it('ranks the most relevant scenario first', () => {
    expect(found('lock after redis restart')[0]).toBe('redlock/redis-planned-restart');
    expect(found('stale read')[0]).toContain('stale');
    expect(found('circuit breaker')[0]).toMatch(/^load\/cascade/);
  });

  it('matches inflected forms, and words that occur only in the claim', () => {
    expect(found('restarting')).toEqual(found('restart'));
    expect(found('systemctl')).toEqual(['redlock/redis-planned-restart']);
    expect(found('append-only')).toContain('redlock/redis-planned-restart');
  });

  it.each([
    ['羊群效应', 'zookeeper/zk-herd'],
    ['缓存雪崩', 'load/avalanche-collapse'],
    ['缓存预热', 'load/warmed-cache'],
    ['数据一致性（Ｃ侧）', 'replication/three-consistency-levels-strong'],
    ['flow control', 'load/overload-rate-limited'],
    ['Read/Write Splitting', 'load/read-replicas'],
    ['熔断', 'load/cascade-with-breaker'],
    ['Redis重启后的锁', 'redlock/redis-planned-restart'],
  ])('%s finds %s', (query, name) => {
    expect(found(query).slice(0, 3)).toContain(name);
  });

  it('分布式锁 finds all three lock services and nothing else', () => {
    const families = new Set(found('分布式锁').map((name) => name.split('/')[0]));
    expect(families).toEqual(new Set(['redlock', 'zookeeper', 'etcd']));
  });

  it('names only scenarios and families that exist', () => {
    const prefixes = Object.values(SEARCH_TERMS)
      .flat()
      .filter((query) => query.includes('/'));
    expect(
      prefixes.filter((prefix) => !bundled.some(({ name }) => name.startsWith(prefix))),
    ).toEqual([]);
    expect(new Set(Object.keys(FAMILY_KEYWORDS))).toEqual(new Set(FAMILIES));
  });

  it("suggests similar terms in the query's language if nothing matches", () => {
    expect(found('restrat')).toEqual([]);
    expect(search.words('restrat')).toContain('restart');
    expect(search.words('击穿')).toContain('穿透');
    expect(search.words('击穿')).not.toContain('选举');
  });
});

describe('a list of search results', () => {
  const listed = Array.from({ length: 40 }, (_, index) => ({
    name: `mine/number-${index}`,
    claim: '',
    tags: [],
    protocol: 'raft',
    file: '',
    title: 'A title that is longer than half a line of a usual terminal, as many are',
    declaredViolated: ['linearizable', 'liveness'],
  }));

  it('fits the terminal, wraps between words and counts the omitted results', () => {
    const lines = formatScreenful(listed, 80, 24);
    expect(lines.length).toBeLessThan(24);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
    expect(lines.join(' ').replaceAll(/ +/g, ' ')).toContain('as many are [violates linearizable');
    const shown = lines.filter((line) => line.startsWith('mine/')).length;
    expect(lines.at(-1)).toEqual(matchMessage('--json', 40 - shown));
  });

  it('omits the count if all results fit', () => {
    expect(formatScreenful(listed.slice(0, 1), Infinity, 24)).toHaveLength(1);
  });
});

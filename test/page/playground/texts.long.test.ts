import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { anomaly } from '../../../src/checker/verdict/fact.ts';
import { collectPlayground } from '../../../src/cli/report/playground-data.ts';
import { describeCompletion } from '../../../src/history/index.ts';
import { SWITCHES } from '../../../src/page/playground/settings.ts';
import { CATALOGUE } from '../../../src/page/texts/catalogue.ts';
import { PLACEHOLDER, setLanguage, translate } from '../../../src/page/texts/translate.ts';
import { fact, phrase } from '../../../src/util/index.ts';
import { listEnglishWords } from './english-words.ts';
import { act, openBundled } from './random-actions.ts';
import { findSourceTexts } from './source-texts.ts';

const ENTRIES = CATALOGUE.flatMap((part) => Object.entries(part));
const KEYS = ENTRIES.map(([english]) => english);
const PLAYGROUND = collectPlayground([]);
const { required, known } = findSourceTexts();
/** Products, and settings or commands that a reader would type. */
const NAMES_IN_TITLES = [
  ...['etcd', 'Percolator', 'Seata', 'czxid'],
  ...['appendfsync always', 'appendfsync everysec', 'systemctl restart redis'],
];

beforeAll(() => setLanguage('zh'));
afterAll(() => setLanguage('en'));

function listUntranslated(texts: readonly string[], names: readonly string[] = []): string[] {
  return texts.filter(
    (text) => translate(text) === text || listEnglishWords(translate(text), names).length > 0,
  );
}

describe('the Chinese catalogue', () => {
  it('has every text of the source', () => {
    expect([...required.keys()]).toEqual(
      expect.arrayContaining(['Next', 'pause {0}', 'Stale read', 'becomes leader in term {0}']),
    );
    expect([...required].filter(([text]) => !KEYS.includes(text))).toEqual([]);
  });

  it('has no unused text', () => {
    const titles = new Set(PLAYGROUND.scenarios.map(({ title }) => title));
    expect(KEYS.filter((key) => !known.has(key) && !titles.has(key))).toEqual([]);
  });

  it('has each key once', () => {
    expect(KEYS.filter((key, index) => KEYS.indexOf(key) !== index)).toEqual([]);
  });

  it('keeps the placeholders of each key', () => {
    const list = (text: string): string => [...new Set(text.match(PLACEHOLDER))].sort().join();
    expect(ENTRIES.filter(([english, chinese]) => list(english) !== list(chinese))).toEqual([]);
  });

  it('has the title of every bundled scenario', () => {
    const titles = PLAYGROUND.scenarios.filter(({ isOwn }) => !isOwn).map(({ title }) => title);
    expect(titles.length).toBeGreaterThan(700);
    expect(listUntranslated(titles, NAMES_IN_TITLES)).toEqual([]);
  });

  it('has the names of the settings', () => {
    const names = Object.values(SWITCHES).flatMap(({ config }) => Object.keys(config));
    expect(listUntranslated(names)).toEqual([]);
  });
});

it.for([
  ['playground-2pc', 'transfer', 'x', { to: 'y' }],
  ['playground-2pc', 'transfer', 'x', { to: 'x', amount: 1 }],
  ['playground-2pc', 'transfer', 'x', { to: 'y', amount: -1 }],
  ['playground-2pc', 'order', 'x', { cost: 1 }],
  ['playground-2pc', 'audit', 'x', [{}]],
  ['playground-raft', 'cas', 'x', 1],
  ['playground-raft', 'add', 'x', undefined],
  ['zk-queue', 'increment', 'a/b', undefined],
  ['zk-queue', 'increment', '..', undefined],
] as const)('says in Chinese why %s rejects %s %s %j', ([name, f, key, value]) => {
  const send = () =>
    act(openBundled(name), 0, (edit) => edit.request({ client: 'c1', do: f, key, value }));
  const isChinese = ({ cause }): boolean =>
    listUntranslated([cause], [f, 'to amount price cost key']).length === 0;
  expect(send).toThrow(expect.toSatisfy(isChinese));
});

describe('translate', () => {
  const write = { f: 'write', key: 'holder', status: 'ok' } as const;
  const failed = { f: 'increment', key: 'x', status: 'fail' } as const;

  it.each([
    ['leader 成为任期 2 的领导者', fact`${'leader'} ${fact`becomes leader in term ${2}`}`],
    [
      'c1 写 holder = "no leader"：成功',
      describeCompletion('c1', { ...write, input: 'no leader' }),
    ],
    [
      'c1 写 holder = "你 好 {0}"：成功',
      describeCompletion('c1', { ...write, input: '你 好 {0}' }),
    ],
    ['c1 递增 x：失败（锁已丢失）', describeCompletion('c1', { ...failed, error: 'lock lost' })],
    ['c1 递增 x：失败（bad {0}）', describeCompletion('c1', { ...failed, error: 'bad {0}' })],
    [
      'c1 从 x 向 y 转账 3：成功',
      describeCompletion('c1', {
        f: 'transfer',
        key: 'x',
        input: { to: 'y', amount: 3 },
        status: 'ok',
      }),
    ],
    ['暂停 n1、n2', fact`pause ${['n1', 'n2']}`],
    ['暂停领导者', fact`pause ${phrase('leader')}`],
    ['过期读：c1 取出 1', anomaly('stale read', fact`${'c1'} removed ${1}`)],
  ])('translates the templates of %s, and no value', (chinese, text) => {
    expect(translate(text)).toBe(chinese);
  });

  it.each(['', 'constructor', 'Confirm', 'n1 becomes leader in term 2'])(
    'leaves the string "%s" as it is',
    (english) => {
      expect(translate(english)).toBe(english);
    },
  );
});

it('finds the English words in a Chinese text', () => {
  const text = 'store 向 n1 sends AppendEntries（term=1），5 ms 后 Failed';
  expect(listEnglishWords(text, ['store'])).toEqual(['sends', 'Failed']);
});

import { factText } from '../../../../src/util/index.ts';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { collectPlayground } from '../../../../src/cli/report/playground-data.ts';
import { listStarters } from '../../../../src/report/page/playground/lesson/starters.ts';
import { SWITCHES } from '../../../../src/report/page/playground/settings.ts';
import { PAGE_TEXTS, RUN_TEXTS } from '../../../../src/report/page/texts/catalogue.ts';
import { setLanguage, translate } from '../../../../src/report/page/texts/translate.ts';
import { PLACEHOLDER } from '../../../../src/report/page/texts/translator.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { formatMark } from '../../../../src/scenario/monitors/key-events.ts';
import { listEnglishWords } from './english-words.ts';

const PAGE = join(import.meta.dirname, '../../../../src/report/page');
const ENTRIES = [...PAGE_TEXTS, ...RUN_TEXTS].flatMap((part) => Object.entries(part));
const KEYS = ENTRIES.map(([english]) => english);
/** The fields of marks that hold words. Any other field gets a number. */
const WORD_FIELDS = { outcome: 'commit', reason: 'B was never reached', via: 'call' };

beforeAll(() => setLanguage('zh'));
afterAll(() => setLanguage('en'));

function listUntranslated(texts: readonly string[]): string[] {
  return texts.filter(
    (text) => translate(text) === text || listEnglishWords(translate(text), []).length > 0,
  );
}

describe('the Chinese catalogue', () => {
  it('has every literal that the page passes to t()', () => {
    const literals = readdirSync(PAGE, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(join(PAGE, file), 'utf8'))
      .flatMap((source) => [...source.matchAll(/\bt\(\s*(['"`])((?:\\.|[^\\])*?)\1/g)])
      .map((match) => match[2]!.replaceAll(/\\(.)/g, '$1'));
    expect(literals).toContain('Next');
    expect(literals.filter((literal) => !KEYS.includes(literal))).toEqual([]);
  });

  it('has each key once', () => {
    expect(KEYS.filter((key, index) => KEYS.indexOf(key) !== index)).toEqual([]);
  });

  it('keeps the placeholders of each key', () => {
    const list = (text: string): string => [...new Set(text.match(PLACEHOLDER))].sort().join();
    expect(ENTRIES.filter(([english, chinese]) => list(english) !== list(chinese))).toEqual([]);
  });

  it.each(Object.keys(PROTOCOLS))('has the marks of %s', (protocol) => {
    const { markTexts = {} } = PROTOCOLS[protocol]!;
    const sentences = Object.entries(markTexts).flatMap(([mark, [general, template = '']]) => {
      const numbers = [...template.matchAll(PLACEHOLDER)].map(([, field]) => [field, 7]);
      const detail = { ...Object.fromEntries(numbers), ...WORD_FIELDS };
      return [`n1 never ${general}`, factText(formatMark('n1', mark, detail, {}, markTexts))];
    });
    expect(listUntranslated(sentences)).toEqual([]);
  });

  it('has the titles of the lessons and starters', () => {
    const { guides, scenarios } = collectPlayground([]);
    const used = guides.en.flatMap(({ claims }) => claims).flatMap((claim) => claim.scenarios);
    const titles = [...used, ...listStarters().keys()].map(
      (wanted) => scenarios.find(({ name }) => name.endsWith(`/${wanted}`))!.title,
    );
    expect(listUntranslated(titles)).toEqual([]);
  });

  it('has the names of the settings', () => {
    const names = Object.values(SWITCHES).flatMap(({ config }) => Object.keys(config));
    expect(listUntranslated(names)).toEqual([]);
  });
});

describe('translate', () => {
  it.each([
    ['leader becomes leader in term 2', 'leader 成为任期 2 的领导者'],
    ['c1 write holder "no leader": ok', 'c1 写 holder = "no leader"：成功'],
    ['c1 write x "你 好 {key}": ok', 'c1 写 x = "你 好 {key}"：成功'],
    ['c1 increment x: failed (lock lost)', 'c1 递增 x：失败（锁已丢失）'],
    ['No node becomes leader.', '没有任何节点成为领导者。'],
    ['Gateway restarts', 'Gateway 重启'],
  ])('translates the prose of %s, and nothing else', (english, chinese) => {
    expect(translate(english)).toBe(chinese);
  });

  it.each([
    '',
    'constructor',
    'Confirm',
    'Raft in action',
    'c1 increment x: failed (gremlins)',
    'My own server restarts',
    `n1 ${'commits index 1, and with it index 2; log terms 1 and '.repeat(35)}?`,
    'no node '.repeat(240),
  ])('leaves the unknown sentence %# as it is', (english) => {
    expect(translate(english)).toBe(english);
  });
});

it('finds the English words in a Chinese text', () => {
  const text = 'store 向 n1 sends AppendEntries（term=1），5 ms 后 Failed';
  expect(listEnglishWords(text, ['store'])).toEqual(['sends', 'Failed']);
});

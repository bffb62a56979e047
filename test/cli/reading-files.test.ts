import { Buffer } from 'node:buffer';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  CampaignState,
  readTally,
  type CampaignHeader,
} from '../../src/search/campaign/campaign-state.ts';
import { emptyTally } from '../../src/search/campaign/tally.ts';
import { loadScenario, readText } from '../../src/cli/inputs/find-scenarios.ts';
import { matchMessage } from '../message.ts';

describe('an input file', () => {
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'reading-'));
  });
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });
  const writeTemporary = (name: string, content: string | Buffer): string => {
    const file = join(folder, name);
    writeFileSync(file, content);
    return file;
  };

  it.each([
    ['a byte-order mark', (text: string) => `\ufeff${text}`],
    ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['carriage returns and newlines', (text: string) => text.replaceAll('\n', '\r\n')],
    ['carriage returns alone', (text: string) => text.replaceAll('\n', '\r')],
  ])('gives the same scenario with %s', (_, save) => {
    const plain = 'scenarios/raft/default-faults.yaml';
    const saved = writeTemporary('saved.yaml', save(readFileSync(plain, 'utf8')));
    const serializeScenario = (file: string): string =>
      JSON.stringify({ ...loadScenario(file), file: '' });
    expect(serializeScenario(saved)).toBe(serializeScenario(plain));
  });

  it('is rejected with a line number if it is not UTF-8', () => {
    const file = writeTemporary('latin1.yaml', Buffer.from('name: a\ntitle: caf\xe9\n', 'latin1'));
    expect(() => readText(file)).toThrow(matchMessage('latin1.yaml:2', '"title: caf"'));
  });

  it('is accepted as a campaign state file after being saved as UTF-16', () => {
    const header: CampaignHeader = {
      format: 'splitbrain-campaign/1',
      splitbrain: '0',
      digest: 'd',
      scenarios: ['a'],
      seeds: '1..9',
      shard: null,
    };
    const file = join(folder, 'state');
    const ledger = new CampaignState(file, header, false);
    ledger.open();
    ledger.add(0, 3, { ...emptyTally(), runs: 3 });
    ledger.flush();
    writeFileSync(file, Buffer.from(`\ufeff${readFileSync(file, 'utf8')}`, 'utf16le'));
    expect(new CampaignState(file, header, true).tally.runs).toBe(3);
    expect(readTally(file)?.runs).toBe(3);
  });
});

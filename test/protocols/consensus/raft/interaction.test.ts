import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { InteractionScript } from './interaction-script.ts';

const FOLDER = new URL('./interaction/', import.meta.url);

describe('interaction scripts produce the expected output', () => {
  it.each(readdirSync(FOLDER))('%s', async (file) => {
    const url = new URL(file, FOLDER);
    const text = readFileSync(url, 'utf8');
    const { transcript: said, violations } = new InteractionScript().play(text);
    expect(violations).toEqual([]);
    await expect(said).toMatchFileSnapshot(fileURLToPath(url));
  });
});

import { describe, expect, it } from 'vitest';

import { PLAIN } from '../../src/report/text/format.ts';
import {
  createCommands,
  createMessage,
  createSection,
  formatScreen,
} from '../../src/report/text/screen.ts';

const repeat = (text: string): string[] => Array.from({ length: 100 }, () => text);

describe('formatScreen', () => {
  const command = 'c'.repeat(250);
  const sections = [
    createMessage('m'.repeat(10_000), PLAIN),
    createSection('proof', repeat('reason')),
    createSection('steps', [...repeat('step'), { lines: ['decisive'], rank: -1 }]),
    createSection('faults', repeat('fault')),
    createSection('details', ['detail']),
    createCommands([command]),
  ];

  it('keeps a part of each essential section, and counts the rows of a long command', () => {
    const lines = formatScreen(sections, PLAIN, false);
    expect(lines).toHaveLength(36);
    expect(lines).toEqual(expect.arrayContaining(['decisive', 'fault', command]));
    expect(lines.join()).toMatch(/mmm.*-v/);
    expect(lines).not.toContain('detail');
  });

  it('leaves nothing out with -v', () => {
    const lines = formatScreen(sections, PLAIN, true);
    expect(lines.filter((line) => line === 'reason')).toHaveLength(100);
    expect(lines).toContain('detail');
  });
});

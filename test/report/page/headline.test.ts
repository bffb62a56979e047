import { describe, expect, it } from 'vitest';

import { headlineOf } from '../../../src/report/page/model/headline.ts';
import { matchMessage } from '../../message.ts';
import { collected } from './collected-run.ts';

describe('the headline', () => {
  const { head } = collected('raft/showcase').data;
  const broken = head.properties[head.told]!;

  it('is what went wrong, and a violation that was declared wears no tick', () => {
    expect(headlineOf(head)).toMatchObject({
      mood: 'shown',
      sign: '✗',
      sentence: matchMessage('Stale read', 'c2', 'x = 1', 'c1', 'x := 2'),
    });
  });

  it('tells an unexpected violation from a declared one', () => {
    expect(headlineOf({ ...head, outcome: 'failed' })).toMatchObject({
      mood: 'broken',
      badge: 'violated',
    });
  });

  it('is what the scenario shows when nothing was violated', () => {
    const quiet = { ...head, told: -1, properties: [{ ...broken, verdict: 'holds' as const }] };
    expect(headlineOf(quiet)).toMatchObject({ mood: 'holds', sign: '✓', sentence: head.title });
    expect(headlineOf({ ...quiet, title: '' }).sentence).toBe('linearizable holds.');
  });

  it('says so when a declared weakness did not show', () => {
    const absent = { ...broken, verdict: 'holds' as const, declared: 'violated' as const };
    const told = { ...head, outcome: 'failed' as const, told: 0, properties: [absent] };
    expect(headlineOf(told).sentence).toEqual(matchMessage('linearizable', 'violated', 'holds'));
  });

  it('begins with a capital, but leaves the names of nodes and faults alone', () => {
    const say = (sentence: string): string =>
      headlineOf({ ...head, told: 0, properties: [{ ...broken, sentence }] }).sentence;
    expect(say('the resource took a late write.')).toBe('The resource took a late write.');
    expect(say("c1's write is lost.")).toBe("c1's write is lost.");
    expect(say('cut had no effect.')).toBe('cut had no effect.');
  });
});

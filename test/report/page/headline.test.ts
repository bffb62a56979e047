import { describe, expect, it } from 'vitest';

import { headlineOf, type Headline } from '../../../src/report/page/model/headline.ts';
import { matchMessage } from '../../message.ts';
import { collected } from './collected-run.ts';

type ExpectedHeadline = Partial<Headline>;

describe('the headline', () => {
  const { head } = collected('raft/showcase').data;
  const broken = head.properties[head.told]!;

  it('states the violation, and an expected failure has no check mark', () => {
    expect(headlineOf(head)).toMatchObject({
      mood: 'shown',
      sign: '✗',
      sentence: matchMessage('Stale read', 'c2', 'x = 1', 'c1', 'x := 2'),
    } satisfies ExpectedHeadline);
  });

  it('distinguishes an unexpected violation from an expected one', () => {
    expect(headlineOf({ ...head, outcome: 'failed' })).toMatchObject({
      mood: 'broken',
      badge: 'violated',
    } satisfies ExpectedHeadline);
  });

  it("is the scenario's title if nothing was violated", () => {
    const quiet = { ...head, told: -1, properties: [{ ...broken, verdict: 'holds' as const }] };
    expect(headlineOf(quiet)).toMatchObject({
      mood: 'holds',
      sign: '✓',
      sentence: head.title,
    } satisfies ExpectedHeadline);
    expect(headlineOf({ ...quiet, title: '' }).sentence).toBe('linearizable passed.');
  });

  it('reports an expected failure that did not occur', () => {
    const absent = { ...broken, verdict: 'holds' as const, declared: 'violated' as const };
    const told = { ...head, outcome: 'failed' as const, told: 0, properties: [absent] };
    expect(headlineOf(told).sentence).toEqual(matchMessage('linearizable', 'fail', 'passed'));
  });

  it('is capitalized unless it starts with the name of a node or fault', () => {
    const say = (sentence: string): string =>
      headlineOf({ ...head, told: 0, properties: [{ ...broken, sentence }] }).sentence;
    expect(say('the resource took a late write.')).toBe('The resource took a late write.');
    expect(say("c1's write is lost.")).toBe("c1's write is lost.");
    expect(say('cut had no effect.')).toBe('cut had no effect.');
  });
});

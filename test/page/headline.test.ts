import { describe, expect, it } from 'vitest';

import { buildHeadline, type Headline } from '../../src/page/model/headline.ts';
import { matchMessage } from '../message.ts';
import { collectScenario } from './collected-run.ts';

type ExpectedHeadline = Partial<Headline>;

describe('the headline', () => {
  const { head } = collectScenario('raft/showcase').data;
  const broken = head.properties[head.told]!;

  it('states the violation, and an expected failure has no check mark', () => {
    expect(buildHeadline(head)).toMatchObject({
      status: 'shown',
      sign: '✗',
      summary: matchMessage('Stale read', 'c2', 'x = 10', 'c1', 'x := 20'),
    } satisfies ExpectedHeadline);
  });

  it('distinguishes an unexpected violation from an expected one', () => {
    expect(buildHeadline({ ...head, outcome: 'failed' })).toMatchObject({
      status: 'broken',
      badge: 'violated',
    } satisfies ExpectedHeadline);
  });

  it("is the scenario's title if nothing was violated", () => {
    const quiet = { ...head, told: -1, properties: [{ ...broken, verdict: 'holds' as const }] };
    expect(buildHeadline(quiet)).toMatchObject({
      status: 'holds',
      sign: '✓',
      summary: head.title,
    } satisfies ExpectedHeadline);
    expect(buildHeadline({ ...quiet, title: '' }).summary).toBe('linearizable passed.');
  });

  it('reports an expected failure that did not occur', () => {
    const absent = { ...broken, verdict: 'holds' as const, declared: 'violated' as const };
    const unexpectedPass = { ...head, outcome: 'failed' as const, told: 0, properties: [absent] };
    expect(buildHeadline(unexpectedPass).summary).toEqual(
      matchMessage('linearizable', 'fail', 'passed'),
    );
  });

  it('is capitalized unless it starts with the name of a node or fault', () => {
    const getSummary = (sentence: string): string =>
      buildHeadline({ ...head, told: 0, properties: [{ ...broken, sentence }] }).summary;
    // Not product wording: the test's own input.
    expect(getSummary('the resource took a late write.')).toBe('The resource took a late write.');
    expect(getSummary("c1's write is lost.")).toBe("c1's write is lost.");
    expect(getSummary('cut had no effect.')).toBe('cut had no effect.');
  });
});

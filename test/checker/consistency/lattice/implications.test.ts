import { expect, it } from 'vitest';

import { applyImplications } from '../../../../src/checker/consistency/lattice/implications.ts';
import { VerdictWords } from '../../../../src/checker/consistency/lattice/verdict-words.ts';
import { parseHistory } from '../../../../src/history/formats/read-history.ts';

const { history } = parseHistory('{"process":1,"type":"invoke","f":"read"}\n', { file: 'x.jsonl' });

const words = new VerdictWords(history, 'register');

it('a pass propagates to weaker models even if the intermediate ones were not requested', () => {
  const asked = [
    words.holds('linearizable', 'search'),
    words.inconclusive('read-your-writes', 'search', 'the budget ended'),
  ].map((verdict) => [verdict.consistency, verdict] as const);
  const verdicts = applyImplications(new Map(asked), words);
  expect(verdicts.get('read-your-writes')!.verdict).toBe('holds');
});

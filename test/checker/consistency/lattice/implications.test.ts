import { expect, it } from 'vitest';

import { applyImplications } from '../../../../src/checker/consistency/lattice/implications.ts';
import { VerdictFactory } from '../../../../src/checker/consistency/lattice/verdict-factory.ts';
import { parseHistory } from '../../../../src/history/formats/read-history.ts';

const { history } = parseHistory('{"process":1,"type":"invoke","f":"read"}\n', { file: 'x.jsonl' });

const factory = new VerdictFactory(history, 'register');

it('a pass propagates to weaker models even if the intermediate ones were not requested', () => {
  const requested = [
    factory.holds('linearizable', 'search'),
    factory.inconclusive('read-your-writes', 'search', 'the budget ended'),
  ].map((verdict) => [verdict.consistency, verdict] as const);
  const verdicts = applyImplications(new Map(requested), factory);
  expect(verdicts.get('read-your-writes')!.verdict).toBe('holds');
});

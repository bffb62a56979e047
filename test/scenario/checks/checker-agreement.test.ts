import { describe, expect, it } from 'vitest';

import { checkAgreement } from '../../../src/scenario/checks/checker-agreement.ts';
import { matchMessage } from '../../message.ts';

const proved = {
  verdict: 'proved',
  sentence: '7 answers proved',
} as const;
const refuted = {
  verdict: 'refuted',
  sentence: 'read x = 9 refuted',
} as const;
const open = { verdict: 'open', sentence: 'a read does not fit' } as const;

describe('cross-checking the witness and the history checker', () => {
  it.each([
    [proved, 'holds'],
    [refuted, 'violated'],
  ] as const)('witness %j does not contradict the verdict %s', (witness, verdict) => {
    expect(checkAgreement(witness, { verdict })).toMatchObject({ verdict: 'holds' });
  });

  it('reports a checker bug if the witness proves a history that the checker rejects', () => {
    const checker = { verdict: 'violated', sentence: 'stale read', operations: [3] } as const;
    expect(checkAgreement(proved, checker)).toMatchObject({
      verdict: 'violated',
      sentence: matchMessage(proved.sentence),
      operations: [3],
    });
  });

  it('reports a checker bug if the witness refutes a history that the checker accepts', () => {
    expect(checkAgreement(refuted, { verdict: 'holds' })).toMatchObject({
      verdict: 'violated',
      sentence: expect.stringContaining(refuted.sentence) as string,
    });
  });

  it.each([
    [null, { verdict: 'holds' }],
    // The log's order is only one of many, so a response that does not fit it refutes nothing.
    [open, { verdict: 'holds' }],
    [open, { verdict: 'violated' }],
    [proved, null],
    [proved, { verdict: 'vacuous' }],
    [refuted, { verdict: 'inconclusive' }],
  ] as const)('omits the property for %j and %j, because one has no verdict', (a, b) => {
    expect(checkAgreement(a, b)).toBeNull();
  });
});

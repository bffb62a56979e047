import { describe, expect, it } from 'vitest';

import { parseExpectation } from '../../../src/search/corpus/entry.ts';
import { CORPUS_FORMAT } from '../../../src/upgrade/index.ts';
import { recordExpectation } from '../../../src/search/corpus/record.ts';
import { withoutFixed } from '../../../src/search/corpus/update.ts';
import { verifyEntry } from '../../../src/search/corpus/verify.ts';
import { matchMessage } from '../../message.ts';
import { toySubject } from '../toy-subject.ts';

const FAULT = 'faults: [{ id: f1, at: 20ms, for: 30ms, kind: isolate, target: n2 }]';
const createSubject = (...lines: readonly string[]) => toySubject([FAULT, ...lines]);
const pinned = recordExpectation(createSubject('bug: stale'), '3', 'violated', '0.1.0');
const verify: typeof verifyEntry = (subject, entry, options) =>
  verifyEntry(subject, entry, { ...options, effort: 0.005 });

describe('a corpus entry', () => {
  it('survives a JSON round trip', () => {
    expect(parseExpectation(JSON.stringify(pinned), 'x.expect.json')).toEqual(pinned);
    expect(pinned).toMatchObject({
      format: CORPUS_FORMAT,
      property: 'linearizable',
      seed: '3',
      faults: [{ id: 'f1', targets: ['n2'] }],
    });
  });

  it('still fails if the code is unchanged', () => {
    expect(verify(createSubject('bug: stale'), pinned)).toMatchObject({
      status: 'still failing',
      asExpected: true,
    });
    const expectedToPass = { ...pinned, expected: 'holds' as const };
    expect(verify(createSubject('bug: stale'), expectedToPass).asExpected).toBe(false);
  });

  it('is fixed when the same faults hit the same nodes and nothing is violated', () => {
    const expectedToPass = { ...pinned, expected: 'holds' as const };
    expect(verify(createSubject(), expectedToPass)).toMatchObject({
      status: 'fixed',
      asExpected: true,
    });
    expect(verify(createSubject(), pinned).asExpected).toBe(false);
  });

  it('is stale if its faults no longer hit the same nodes', () => {
    const other = toySubject([FAULT.replace('target: n2', 'target: n3')]);
    expect(verify(other, pinned)).toMatchObject({ status: 'stale', asExpected: false });
    expect(verify(other, pinned).sentence).toEqual(matchMessage('f1', 'n3', 'n2'));
    expect(verify(toySubject(), pinned).sentence).toEqual(matchMessage('f1'));
  });

  it('is reported as changed if another property fails', () => {
    expect(verify(createSubject('bug: counts'), pinned)).toMatchObject({
      status: 'changed',
      asExpected: false,
    });
  });

  it('is fixed although the bug of another entry remains', () => {
    const subject = createSubject('bug: counts');
    const open = [recordExpectation(subject, '3', 'violated', '0.1.0')];
    expect(verify(subject, pinned, { open }).status).toBe('fixed');
  });

  it('names a violation that is gone, and stops accepting it', () => {
    const [stale] = pinned.violations!;
    const crash = { ...stale!, property: 'no-exceptions', place: { function: 'load' } };
    const both = { ...pinned, violations: [stale!, crash] };
    const verdict = verify(createSubject('bug: stale'), both);
    expect(verdict).toMatchObject({ asExpected: false, remaining: [stale], gone: [crash] });
    expect(withoutFixed(both, verdict)).toMatchObject({
      expected: 'violated',
      violations: [stale],
    });
  });

  it('is not fixed by declaring its violation', () => {
    const subject = createSubject('properties: { linearizable: violated }');
    expect(verify(subject, pinned).status).toBe('not checked');
  });

  it('cannot be created from a passing run', () => {
    expect(() => recordExpectation(createSubject(), '3', 'holds', '0.1.0')).toThrow(
      'has no violation',
    );
  });

  it.each([
    ['{', matchMessage('corpus add')],
    [
      JSON.stringify({ ...pinned, format: 'splitbrain-corpus/4' }),
      matchMessage('"splitbrain-corpus/4"', 'splitbrain-corpus/3'),
    ],
    [JSON.stringify({ ...pinned, seed: 17 }), matchMessage('x.expect.json:')],
  ])('is rejected if its file is invalid or has another version: %#', (text, message) => {
    expect(() => parseExpectation(text, 'x.expect.json')).toThrow(message);
  });
});

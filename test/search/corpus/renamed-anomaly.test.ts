import { readFileSync } from 'node:fs';

import { describe, expect, it } from 'vitest';

import { isKnown } from '../../../src/search/campaign/known-failure.ts';
import { withCurrentNames } from '../../../src/search/corpus/current-names.ts';
import { recordExpectation } from '../../../src/search/corpus/record.ts';
import { SavedBug } from '../../../src/search/corpus/saved-bug.ts';
import { verifyEntry } from '../../../src/search/corpus/verify.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { omit } from '../../../src/util/index.ts';

const FILE = 'scenarios/raft/leader-read-local.yaml';
const subject = readSubject(readFileSync(FILE, 'utf8'), FILE);
const current = recordExpectation(subject, '1', 'violated', '0.2.0');
const [violation] = current.violations;
const signature = `${violation.property}: an earlier name [read]`;
const renamed = { ...current, signature, violations: [{ ...violation, kind: 'an earlier name' }] };

describe.each([
  ['violations', renamed],
  ['only a signature', { ...omit(renamed, 'otherViolations'), violations: null }],
])('an entry with %s, whose anomaly has another name now', (_, entry) => {
  it('is still failing', () => {
    expect(verifyEntry(subject, entry)).toMatchObject({
      status: 'still failing',
      asExpected: true,
    });
  });

  it('is known by the name of its saved run, and by no other', () => {
    const accepts = ({ signature, violations }, failure) =>
      isKnown([{ signature, violations: violations ?? undefined }], violation.scenario, failure);
    const failure = { ...violation, signature: current.signature };
    const other = { ...violation, kind: 'another', signature: `${violation.property}: another` };
    const migrated = withCurrentNames(entry, subject);
    expect(accepts(entry, failure)).toBe(false);
    expect([accepts(migrated, failure), accepts(migrated, other)]).toEqual([true, false]);
  });

  it("keeps its name for a user's protocol, whose code may have another bug now", () => {
    const own = { ...subject, document: { ...subject.document, protocol: 'own' } };
    expect(withCurrentNames(entry, own)).toBe(entry);
  });
});

it.each([
  ['an anomaly', { property: 'sequential', place: {} }, [true, true]],
  [
    'a failure of a route',
    { property: 'requests-atomic', place: { route: 'GET /' } },
    [true, false],
  ],
  ['an exception', { property: 'no-exceptions', place: { service: 'api' } }, [false, false]],
  ['an assertion', { property: 'assertion', place: {}, assertionSite: '' }, [false, false]],
])('a signature stands for %s of another name: in its own run, and in others', (_, failure, is) => {
  const { property } = failure;
  const bug = new SavedBug(
    { expected: 'violated', violations: null, property, signature: `${property}: a` },
    [],
  );
  const now = { ...failure, kind: 'b', signature: `${property}: b` };
  expect([true, false].map((isSavedRun) => bug.isShownBy(now, false, isSavedRun))).toEqual(is);
  expect(bug.isShownBy({ ...now, property: 'other' }, false, true)).toBe(false);
});

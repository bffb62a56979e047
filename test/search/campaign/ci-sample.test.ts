import { expect, it } from 'vitest';

import {
  CI_VERIFICATION,
  DEFAULT_PLAN,
  SeedRunner,
} from '../../../src/search/campaign/seed-runner.ts';
import { readSubject, type Subject } from '../../../src/search/documents/document.ts';
import { extendProtocol } from '../../../src/scenario/extend/extend-protocol.ts';
import { toySubject } from '../toy-subject.ts';

const raft = readSubject('protocol: raft\nduration: 10ms\nliveness: none\n', 'short.yaml');

function countRepeated(subject: Subject, seeds: number): number {
  const runner = new SeedRunner(subject, { ...DEFAULT_PLAN, ...CI_VERIFICATION });
  const runs = Array.from({ length: seeds }, (_, index) => runner.run(String(index + 1)));
  expect(runs.map(({ outcome }) => outcome)).not.toContain('failed');
  return runs.filter(({ verified }) => verified).length;
}

it("CI repeats a sample of a built-in protocol's seeds", () => {
  expect(countRepeated(raft, 1)).toBe(1);
  expect(countRepeated(raft, 21)).toBe(2);
});

it('CI repeats every seed of a custom protocol and of a changed rule', () => {
  const changed = extendProtocol('raft', {
    name: 'changed',
    subclass: (Raft) =>
      class extends Raft {
        mayCommitByCounting() {
          return true;
        }
      },
  });
  const document = { ...raft.document, protocol: 'changed' };
  expect(countRepeated({ ...raft, document, protocols: { changed } }, 3)).toBe(3);
  expect(countRepeated(toySubject(), 3)).toBe(3);
});

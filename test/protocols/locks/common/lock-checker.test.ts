import { describe, expect, it } from 'vitest';

import { LockChecker } from '../../../../src/protocols/locks/common/lock-checker.ts';

/** Creates a checker with a manual clock. `found` lists the reported invariants in order. */
function createChecker(checkBelief = true) {
  const found: string[] = [];
  let nowUs = 0;
  const endsUs = new Map<string, number>();
  /** Makes the service end a grant. */
  const ends = (id: string, us: number): void => {
    endsUs.set(id, us);
  };
  const judge = new LockChecker(
    () => nowUs,
    (id) => `c${id}`,
    ({ invariant }) => found.push(invariant),
    checkBelief,
    ({ id }) => endsUs.get(id) ?? null,
  );
  const grant = (client: number, token: number | null = null, isValid = true): string => {
    const id = `grant ${client}`;
    judge.granted({ id, key: 'x', client, token }, isValid);
    return id;
  };
  const write = (grantId: string, value: number): void => {
    judge.resourceApplied({ type: 'ResourceWrite', key: 'x', value, token: null, grant: grantId });
  };
  const at = (us: number): void => {
    nowUs = us;
  };
  return { judge, found, grant, write, at, ends };
}

/** Returns a read grant that is downgraded from the write grant `writer`. */
const readerFrom = (writer: string) => ({
  id: 'read 1',
  key: 'x',
  client: 1,
  token: null,
  shared: true,
  continues: writer,
});

describe('the lock checker', () => {
  it('accepts consecutive holders', () => {
    const { judge, found, grant, write } = createChecker();
    for (const client of [1, 2]) {
      const id = grant(client, client);
      judge.resourceRead('x', id);
      write(id, client);
      judge.beliefEnded(id);
    }
    expect(found).toEqual([]);
  });

  it.each([
    [0, []],
    [1, ['mutual-exclusion-effect', 'no-lost-update']],
  ])(
    'judges a write that is applied again after a restart with the value %d',
    (value, expected) => {
      const { judge, found, grant, write } = createChecker();
      const id = grant(1, 1);
      judge.resourceRead('x', id);
      write(id, 1);
      judge.resourceRecovered(new Map(value === 0 ? [] : [['x', { value }]]));
      write(id, 1);
      expect(found).toEqual(expected);
    },
  );

  it("allows a downgrade, and reports another client's write before the read lock ends", () => {
    const { judge, found, grant, write } = createChecker();
    const writer = grant(1);
    write(writer, 1);
    judge.granted(readerFrom(writer));
    judge.beliefEnded(writer);
    expect(found).toEqual([]);
    const next = grant(2);
    write(next, 2);
    judge.beliefEnded('read 1');
    expect(found).toEqual(['mutual-exclusion-belief', 'downgrade-keeps-the-write']);
  });

  it('does not report a downgrade violation if the service had ended the read lock', () => {
    const { judge, found, grant, write, ends } = createChecker(false);
    const writer = grant(1);
    write(writer, 1);
    judge.granted(readerFrom(writer));
    judge.beliefEnded(writer);
    write(grant(2), 2);
    ends('read 1', 0);
    judge.beliefEnded('read 1');
    expect(found).toEqual([]);
  });

  it('reports two concurrent holders unless belief checks are off', () => {
    const { found, grant } = createChecker();
    grant(1);
    grant(2);
    expect(found).toEqual(['mutual-exclusion-belief']);
    const blind = createChecker(false);
    blind.grant(1);
    blind.grant(2);
    expect(blind.found).toEqual([]);
  });

  it('measures how long a client outlived its grant', () => {
    const { judge, found, grant, at, ends } = createChecker();
    const id = grant(1);
    at(9_000);
    ends(id, 2_000);
    judge.beliefEnded(id);
    expect(found).toEqual(['belief-within-grant']);
    expect(judge.metrics.overrunUs).toBe(7_000);
  });

  it('checks a belief that is still held at the end of the run', () => {
    const { judge, found, grant, at, ends } = createChecker();
    const ended = grant(1);
    grant(2);
    at(9_000);
    ends(ended, 2_000);
    judge.ended();
    expect(found).toEqual(['mutual-exclusion-belief', 'belief-within-grant']);
    expect(judge.metrics.overrunUs).toBe(7_000);
    expect(judge.timeline.holds).toMatchObject([
      { client: 1, beliefEndUs: null, grantEndUs: 2_000 },
      { client: 2, beliefEndUs: null, grantEndUs: null },
    ]);
  });

  it("reports a write during another client's critical section, and the lost update", () => {
    const { judge, found, grant, write } = createChecker(false);
    const first = grant(1);
    judge.resourceRead('x', first);
    const second = grant(2);
    judge.resourceRead('x', second);
    write(second, 1);
    write(first, 1);
    expect(found).toEqual(['mutual-exclusion-effect', 'no-lost-update']);
  });

  it('requires increasing tokens only for grants that are valid when the client receives them', () => {
    const { found, grant } = createChecker(false);
    grant(1, 7);
    grant(2, 5, false);
    expect(found).toEqual([]);
    grant(3, 7);
    expect(found).toEqual(['token-monotone']);
  });
});

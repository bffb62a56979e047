import { expect, it } from 'vitest';

import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import type { Consistency } from '../../../src/checker/consistency/lattice/consistency.ts';
import { parseHistory, writeJsonl } from '../../../src/history/index.ts';
import { expectOfSample, listSeeds } from '../../support/seeds.ts';
import {
  hasSnapshots,
  inClient,
  inNoOrder,
  inRealTime,
  isCausal,
  isSerial,
} from './brute-force.ts';
import { generate, separateTimes, type Generated, type Kind } from './generate.ts';
import { writeLayouts } from './layouts.ts';

const SEEDS = listSeeds(24);
const KINDS: readonly Kind[] = ['registers', 'register transactions', 'list transactions'];

/** Omits a real-time level if it depends on whether a client's touching operations are ordered. */
function decide(
  operations: readonly Generated[],
  kind: Kind,
  hasTies: boolean,
): Partial<Record<Consistency, boolean>> {
  const separate = separateTimes(operations);
  const withTies = (a: Generated, b: Generated): boolean =>
    hasTies
      ? inRealTime(operations[separate.indexOf(a)]!, operations[separate.indexOf(b)]!)
      : inRealTime(a, b);
  const isStrict = isSerial(separate, withTies);
  const isCertain = isStrict === isSerial(separate, (a, b) => withTies(a, b) || inClient(a, b));
  const sequential = isSerial(separate, inClient);
  if (kind === 'registers')
    return {
      ...(isCertain && { linearizable: isStrict }),
      sequential,
      'weak-causal': isCausal(separate),
    };
  return {
    ...(isCertain && { 'strict-serializable': isStrict }),
    'strong-session-serializable': sequential,
    serializable: isSerial(separate, inNoOrder),
    'strong-session-snapshot-isolation': hasSnapshots(separate, inClient),
    'snapshot-isolation': hasSnapshots(separate, inNoOrder),
  };
}

it.each(KINDS)(
  '%s get the verdict of the brute force in every layout',
  async (kind) => {
    const seen = new Map<string, Set<string>>();
    const wrong: string[] = [];
    let [total, undecided] = [0, 0];
    for (const seed of SEEDS) {
      const operations = await generate(kind, seed);
      const answers = [false, true].map((hasTies) => decide(operations, kind, hasTies));
      for (const { layout, text, options, hasTies, isPartial } of writeLayouts(
        operations,
        kind,
        seed,
      )) {
        const expected = answers[Number(hasTies)]!;
        const { history } = parseHistory(text, options);
        const rewritten =
          layout === 'rows' || isPartial ? [parseHistory(writeJsonl(history)).history] : [];
        const only = Object.keys(expected) as Consistency[];
        for (const { consistency, verdict } of [history, ...rewritten].flatMap(
          (read) => checkAll(read, { only }).verdicts,
        )) {
          total++;
          for (const name of [layout, consistency])
            seen.set(name, (seen.get(name) ?? new Set<string>()).add(verdict));
          if (verdict !== 'holds' && verdict !== 'violated') undecided += isPartial ? 0 : 1;
          else if ((verdict === 'holds') !== expected[consistency])
            wrong.push(`seed ${seed}, ${layout}: ${consistency} ${verdict}\n${text}`);
        }
      }
    }
    expect(wrong.slice(0, 3)).toEqual([]);
    // In a history of a few operations, another reading sometimes gives another verdict.
    expectOfSample(undecided / total).toBeLessThan(0.03);
    for (const [name, verdicts] of seen)
      expectOfSample([...verdicts], name).toEqual(expect.arrayContaining(['holds', 'violated']));
  },
  600_000,
);

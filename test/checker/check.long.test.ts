import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { generateHistory } from '../../src/bench/checker/generate-history.ts';
import type { GeneratedHistory } from '../../src/bench/checker/generate-history.ts';
import {
  listCheckerBenchCases,
  runCheckerBench,
} from '../../src/bench/checker/run-checker-bench.ts';
import { matchMessage } from '../message.ts';
import { verifiedRegister, verifyVerdict } from './oracle/verify-verdict.ts';
import { parseHistory } from '../../src/history/formats/read-history.ts';
import { op, recorded } from './golden/op.ts';

const generated = (more: Partial<GeneratedHistory>) =>
  generateHistory({
    kind: 'register',
    operations: 3_000,
    clients: 10,
    keys: 1,
    crashedPerMille: 0,
    staleRead: false,
    seed: 1,
    ...more,
  });

describe('algorithm selection', () => {
  it('uses the zone check for distinct values, and a search for repeated values or cas', () => {
    expect(check(generated({}), { model: 'register' }).procedure).toEqual(
      matchMessage('zone check', 1),
    );
    expect(check(generated({ kind: 'cas' }), { model: 'cas-register' }).procedure).toEqual(
      matchMessage('search', 1),
    );
    const write = (from: number) => op(1, 'write', from, from + 1, { input: 5 });
    expect(check(recorded([write(0), write(2)]), { model: 'register' }).procedure).toEqual(
      matchMessage('search', 1),
    );
  });
});

describe('an independent verifier checks certificates', () => {
  it.each([
    ['zones', generated({ operations: 400, crashedPerMille: 20 }), 'register'],
    ['zones, many keys', generated({ operations: 400, keys: 7 }), 'register'],
    ['search', generated({ operations: 400, kind: 'cas' }), 'cas-register'],
    ['zones, violated', generated({ operations: 400, staleRead: true }), 'register'],
    [
      'search, violated',
      generated({ operations: 400, kind: 'cas', staleRead: true }),
      'cas-register',
    ],
  ] as const)('%s', (_, history, model) => {
    const verdict = check(history, { model, witness: true });
    const verified = verifyVerdict(history, verdict, verifiedRegister(history.dialect));
    expect(verified).toMatchObject({ accepted: true });
  });
});

describe('the search budget', () => {
  const history = generated({ kind: 'cas', operations: 2_000, clients: 20 });
  it('reports the proven prefix and the exhausted resource deterministically', () => {
    const once = check(history, { model: 'cas-register', budget: { configurations: 900 } });
    expect(once.verdict).toBe('inconclusive');
    expect(once.inconclusive).toMatchObject({ resource: 'configurations', operations: 2_000 });
    expect(once.inconclusive!.provenOperations).toBeGreaterThan(0);
    expect(once.explanation).toEqual(matchMessage(2000));
    expect(check(history, { model: 'cas-register', budget: { configurations: 900 } })).toEqual(
      once,
    );
    const bytes = check(history, { model: 'cas-register', budget: { bytes: 10_000 } });
    expect(bytes.inconclusive).toMatchObject({ resource: 'bytes' });
  });

  it('also stops the search within a single completion', () => {
    // Each subset of the pending adds has its own even sum, so all must be tried for an odd result.
    const lines = Array.from({ length: 40 }, (_, process) =>
      JSON.stringify({ process, type: 'invoke', f: 'add', value: 2 ** (process + 1) }),
    );
    lines.push(JSON.stringify({ process: 40, type: 'invoke', f: 'read' }));
    lines.push(JSON.stringify({ process: 40, type: 'ok', f: 'read', value: 1_001 }));
    const many = parseHistory(lines.join('\n')).history;
    const { verdict, inconclusive } = check(many, {
      model: 'counter',
      budget: { configurations: 100_000 },
    });
    expect(verdict).toBe('inconclusive');
    expect(inconclusive).toMatchObject({ resource: 'configurations' });
    expect(inconclusive!.configurations).toBeGreaterThan(100);
  });
});

describe('the checker benchmark', () => {
  it('finds exactly the violations that its generator planted', () => {
    const small = listCheckerBenchCases().map(({ name, generated: options }) => ({
      name,
      generated: { ...options, operations: 2_000 },
    }));
    let clock = 0;
    for (const result of runCheckerBench(small, () => clock++)) {
      expect([result.name, result.verdict]).toEqual([
        result.name,
        result.name.endsWith('-ok') ? 'holds' : 'violated',
      ]);
      expect(result.operations).toBe(2_000);
      expect(result.seconds).toBe(1);
    }
  });
});

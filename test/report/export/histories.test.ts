import { parseEDNString } from 'edn-data';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { check } from '../../../src/checker/check.ts';
import type { History } from '../../../src/history/history.ts';
import { parseHistory, type ReadOptions } from '../../../src/history/formats/read-history.ts';
import type { RecordedRun } from '../../../src/report/trace/recorded-run.ts';
import { matchMessage } from '../../message.ts';
import { recorded } from '../trace/recorded.ts';
import { BUSY, exportRun, HOSTILE, HOSTILE_STALE, STALE, toyRun } from './export-text.ts';

const OURS = { nilRead: 'value', casFail: 'compare-if-reported' } as const;

const RUNS: readonly (readonly [string, () => RecordedRun, boolean])[] = [
  ['a stale read', () => toyRun(...STALE), false],
  ['unknown outcomes of many clients', () => toyRun(...BUSY), true],
  ['hostile values', () => toyRun(...HOSTILE_STALE), false],
  ['a Raft run with several keys', () => recorded('raft/default-faults'), true],
  ['compare-and-set', () => recorded('raft/leader-killed'), true],
];

const verdictOf = (history: History): string =>
  check(history, { consistency: 'linearizable', model: 'kv', initial: null }).verdict;

/** Extracts the fields of each operation that a checker uses. */
function extractOperations(history: History, tupled: boolean): unknown[] {
  return history.operations().map(({ process, f, key, input, output, status, error }) => ({
    process,
    f,
    key: tupled ? key : undefined,
    input: input ?? null,
    // The response to a write repeats the request's value, as in Jepsen's clients.
    output: status === 'ok' && f === 'read' ? (output ?? null) : undefined,
    status,
    error,
  }));
}

describe.each(RUNS)('the history of %s', (_, makeRun, holds) => {
  const run = makeRun();
  const { history } = run.result;
  const tupled = history.columns.keys.length > 1;
  const read = (format: string, options: ReadOptions): History =>
    parseHistory(exportRun(run, format).text, options).history;

  it('round-trips through EDN with the same verdict', () => {
    const again = read('edn', { dialect: OURS, independent: tupled });
    expect(extractOperations(again, tupled)).toEqual(extractOperations(history, tupled));
    expect(again.columns.invoke).toEqual(history.columns.invoke);
    expect(again.columns.complete).toEqual(history.columns.complete);
    expect([verdictOf(history), verdictOf(again)]).toEqual(
      holds ? ['holds', 'holds'] : ['violated', 'violated'],
    );
  });

  it('is valid EDN for an independent parser, with faults as nemesis operations', () => {
    const { text } = exportRun(run, 'edn');
    const maps = text
      .split('\n')
      .filter((line) => line.startsWith('{'))
      .map(
        (line) =>
          parseEDNString(line, { mapAs: 'object', keywordAs: 'string' }) as Record<string, unknown>,
      );
    expect(maps.map((map) => map['index'])).toEqual(maps.map((__, index) => index));
    const nemesis = maps.filter(({ process }) => process === 'nemesis');
    const begun = run.result.faults.filter(({ startUs }) => startUs !== null).length;
    expect(nemesis.filter(({ f }) => String(f).startsWith('start-'))).toHaveLength(begun);
    for (const { process, type } of maps)
      if (process !== 'nemesis') expect(['invoke', 'ok', 'fail', 'info']).toContain(type);
    expectNoLifeAfterInfo(maps);
  });

  it("round-trips through Porcupine's structs with the same verdict", () => {
    const again = read('porcupine', {});
    expect(extractOperations(again, true)).toEqual(extractOperations(history, true));
    expect(again.columns.invokeTimeUs).toEqual(history.columns.invokeTimeUs);
    expect(verdictOf(again)).toBe(verdictOf(history));
  });
});

function expectNoLifeAfterInfo(maps: readonly Record<string, unknown>[]): void {
  const dead = new Set<unknown>();
  for (const { process, type } of maps) {
    expect(dead).not.toContain(process);
    if (type === 'info' && process !== 'nemesis') dead.add(process);
  }
}

/**
 * The JSON schema of Porcupine v1's Go structs: an int64 is an integer, and `interface{}` is any
 * value.
 */
const int64 = z.string().regex(/^-?\d{1,19}$/);
const PORCUPINE = z.strictObject({
  operations: z.array(
    z.strictObject({
      ClientId: int64,
      Input: z.strictObject({
        f: z.string(),
        key: z.unknown().optional(),
        value: z.unknown().optional(),
      }),
      Call: int64,
      Output: z.strictObject({
        status: z.enum(['ok', 'fail', 'info']),
        value: z.unknown().optional(),
        error: z.string().optional(),
      }),
      Return: int64,
      Metadata: z.strictObject({
        process: z.unknown(),
        client: z.string(),
        callUs: z.unknown(),
        returnUs: z.unknown(),
      }),
    }),
  ),
  annotations: z.array(
    z.strictObject({
      Tag: z.string(),
      Start: int64,
      End: int64,
      Description: z.string(),
      Details: z.string(),
      BackgroundColor: z.string().regex(/^#[0-9A-F]{6}$/),
    }),
  ),
});

describe("Porcupine's structs", () => {
  // JSON.parse would round an int64, so the digits are compared as text.
  const structsOf = (run: RecordedRun) =>
    PORCUPINE.parse(
      JSON.parse(
        exportRun(run, 'porcupine').text.replace(
          /"(ClientId|Call|Return|Start|End)":(\d+)/g,
          '"$1":"$2"',
        ),
      ),
    );

  it('have exactly the fields of the Go struct, and an unknown outcome never returns', () => {
    const { operations, annotations } = structsOf(toyRun(...BUSY));
    expect(operations.some(({ Output }) => Output.status === 'info')).toBe(true);
    for (const { Output, Call, Return } of operations) {
      if (Output.status === 'info') expect(Return).toBe('9223372036854775807');
      else expect(BigInt(Return)).toBeGreaterThan(BigInt(Call));
    }
    expect(annotations.map(({ Description }) => Description)).toEqual(['f1: isolate', 'f2: kill']);
    for (const { Start, End } of annotations)
      expect(BigInt(End)).toBeGreaterThanOrEqual(BigInt(Start));
  });

  it('can be read from a bare list of operations, as a Go program writes it', () => {
    const text = JSON.stringify([
      { ClientId: 0, Input: { f: 'write', value: 1 }, Call: 0, Output: {}, Return: 10 },
      { ClientId: 1, Input: { f: 'read' }, Call: 10, Output: { value: null }, Return: 20 },
    ]);
    const { history, format } = parseHistory(text);
    expect(format).toBe('porcupine-json');
    // A call at the same time as a return is ordered first, so the two operations overlap.
    expect(history.columns.invoke[1]).toBeLessThan(history.columns.complete[0]!);
    expect(check(history, { model: 'register' }).verdict).toBe('holds');
  });

  it.each([
    ['[{"ClientId": 0, "Call": 5, "Return": 4}]', matchMessage(0, '"Call"', 5, '"Return"', 4)],
    ['[{"ClientId": 0, "Call": 1, "Return": 4, "Input": 7}]', matchMessage(0, 'Input', 7)],
    ['{"operations": 3}', matchMessage()],
    ['{"operations": [', matchMessage()],
  ])('rejects %s and reports the location', (text, said) => {
    expect(() => parseHistory(text, { file: 'ops.json' })).toThrow(said);
  });
});

it('preserve special characters in values', () => {
  const run = toyRun(...HOSTILE_STALE);
  for (const format of ['edn', 'porcupine']) {
    const { history } = parseHistory(exportRun(run, format).text);
    expect(history.operation(1).input).toBe(HOSTILE);
  }
});

import fc from 'fast-check';
import type { Operation } from '../../../src/history/history.ts';

/** One generated event of a history. Its time is in nanoseconds since 1970. */
export interface DrawnEvent {
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  readonly value: unknown;
  readonly error?: string;
  readonly timeNs: bigint;
}

const START_NS = 1_766_020_000_123_456_789n;

const text = fc.string({ unit: 'grapheme', maxLength: 5 });
const value = fc.oneof(
  fc.integer({ min: -5, max: 1_000_000 }),
  fc.constantFrom(null, true, false, 1.5, '', 'nil', ':ok', 'a"b\\c\n\t', 9007199254740993n),
  text,
  fc.array(fc.oneof(fc.integer(), text), { maxLength: 3 }),
);

/**
 * Generates histories of a few clients. A client continues under a new process number after an
 * `info`.
 */
export const events: fc.Arbitrary<DrawnEvent[]> = fc
  .array(
    fc.record({
      client: fc.nat(3),
      f: fc.constantFrom('write', 'read', 'cas', 'put-it'),
      value,
      end: fc.constantFrom('ok', 'ok', 'fail', 'info', 'info with error'),
      afterNs: fc.integer({ min: 1, max: 400 }),
    }),
    { minLength: 1, maxLength: 25 },
  )
  .map((steps) => {
    const numbers = [0, 1, 2, 3];
    const open = new Map<number, string>();
    const drawn: DrawnEvent[] = [];
    let timeNs = START_NS;
    for (const { client, f, value: drawnValue, end, afterNs } of steps) {
      timeNs += BigInt(afterNs);
      const process = numbers[client]!;
      const asked = open.get(process);
      if (asked === undefined) {
        open.set(process, f);
        drawn.push({ process, type: 'invoke', f, value: drawnValue, timeNs });
        continue;
      }
      open.delete(process);
      const type = end.split(' ')[0] as 'ok' | 'fail' | 'info';
      const error = end.endsWith('error') ? { error: 'timeout' } : {};
      drawn.push({ process, type, f: asked, value: drawnValue, timeNs, ...error });
      if (type === 'info') numbers[client] = process + numbers.length;
    }
    return drawn;
  });

function json(data: unknown): string {
  if (typeof data === 'bigint') return String(data);
  if (Array.isArray(data)) return `[${data.map(json).join(',')}]`;
  if (typeof data !== 'object' || data === null) return JSON.stringify(data);
  const fields = Object.entries(data).filter(([, field]) => field !== undefined);
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${json(field)}`).join(',')}}`;
}

function edn(data: unknown): string {
  if (data === null) return 'nil';
  return Array.isArray(data) ? `[${data.map(edn).join(' ')}]` : json(data);
}

const jsonEvent = ({ timeNs, ...event }: DrawnEvent): string => json({ ...event, time: timeNs });
const ednEvent = ({ process, type, f, value: data, error, timeNs }: DrawnEvent): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${edn(data)}, :time ${timeNs}` +
  `${error === undefined ? '' : `, :error :${error}`}}`;
const textLine = ({ process, type, f, value: data, error }: DrawnEvent): string =>
  [process, `:${type}`, `:${f}`, edn(data), ...(error === undefined ? [] : [`:${error}`])].join(
    '\t',
  );

function porcupine(drawn: readonly DrawnEvent[]): string[] {
  return drawn.flatMap((asked, index) => {
    if (asked.type !== 'invoke') return [];
    const told = drawn.slice(index).find((e) => e.process === asked.process && e.type !== 'invoke');
    const output =
      told === undefined
        ? { status: 'info' }
        : { status: told.type, value: told.value, error: told.error };
    const isUnknown = told === undefined || told.type === 'info';
    return json({
      ClientId: asked.process,
      Input: { f: asked.f, value: asked.value },
      Call: asked.timeNs,
      Output: output,
      Return: isUnknown ? 9223372036854775807n : told.timeNs,
    });
  });
}

/** A writer for each supported file layout, and whether that layout includes times. */
export const WRITERS: readonly [
  name: string,
  write: (drawn: readonly DrawnEvent[]) => string,
  hasTimes: boolean,
][] = [
  ['JSON lines', (e) => e.map(jsonEvent).join('\n'), true],
  ['JSON lines with commas', (e) => e.map((one) => `${jsonEvent(one)},\n`).join(''), true],
  ['a JSON array', (e) => `[${e.map(jsonEvent).join(', ')}]`, true],
  ['a JSON array over lines', (e) => `[\n  ${e.map(jsonEvent).join(',\n  ')},\n]\n`, true],
  ['JSON in an object', (e) => `{"seed": [1], "history": [${e.map(jsonEvent).join()}]}`, true],
  [
    'JSON spread over lines',
    (e) => e.map((one) => jsonEvent(one).replace('{', '{\n ')).join('\n'),
    true,
  ],
  ['Markdown', (e) => `\`\`\`json\n${e.map(jsonEvent).join('\n')}\n\`\`\`\n`, true],
  ['an EDN vector', (e) => `[${e.map(ednEvent).join('\n')}]`, true],
  ['an EDN list', (e) => `(${e.map(ednEvent).join(' ; next\n')})`, true],
  ['EDN maps', (e) => e.map(ednEvent).join('\n'), true],
  ['EDN records', (e) => `[${e.map((one) => `#jepsen.history.Op${ednEvent(one)}`).join()}]`, true],
  ['history.txt', (e) => e.map(textLine).join('\n'), false],
  [
    'jepsen.log',
    (e) =>
      '2024-03-01 10:00:01,100{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n' +
      e
        .map(
          (one) =>
            `2024-03-01 10:00:01,200{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${textLine(one)}\n`,
        )
        .join(''),
    false,
  ],
  [
    "jepsen's console",
    (e) =>
      e
        .map(
          (one) =>
            `INFO [2019-04-01 11:25:23,719] jepsen worker 8 - jepsen.util ${textLine(one)}\n`,
        )
        .join(''),
    false,
  ],
  [
    'Porcupine operations',
    (e) => `{"operations":[${porcupine(e).join(',\n')}],"annotations":[]}`,
    false,
  ],
  ['Porcupine operations as lines', (e) => porcupine(e).join('\n'), false],
];

/** Returns the operations that reading these events should produce. */
export function expectedOperations(
  drawn: readonly DrawnEvent[],
  hasTimes: boolean,
): Partial<Operation>[] {
  const operations: (Partial<Operation> & { process: number })[] = [];
  const positions = drawn.filter(({ type }) => type !== 'info');
  for (const event of drawn) {
    const { process, type, f, value: data, error, timeNs } = event;
    const us = Number(timeNs / 1000n) + Number(timeNs % 1000n) / 1000;
    const position = positions.indexOf(event);
    if (type === 'invoke')
      operations.push({
        process,
        f,
        input: data,
        output: undefined,
        status: 'info',
        error: null,
        invoke: position,
        complete: Infinity,
        ...(hasTimes ? { invokeTimeUs: us, completeTimeUs: NaN } : {}),
      });
    else
      Object.assign(
        operations.findLast((operation) => operation.process === process)!,
        {
          output: data,
          status: type,
          error: error ?? null,
          complete: position < 0 ? Infinity : position,
          ...(hasTimes ? { completeTimeUs: us } : {}),
        },
      );
  }
  return operations;
}

import { runScenario, type World } from '../../scenario/index.ts';
import { Kind } from '../../sim/index.ts';
import { describeRow } from '../text/describe-row.ts';
import { isOurs } from '../text/node-fields.ts';
import { programData, type PlainData } from '../../protocols/index.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { formatNumber } from '../text/format.ts';
import type { ExportOptions } from './exporter.ts';

/** Each state contains every server, so a longer trace quickly grows to gigabytes. */
const MAX_STATES = 5_000;
const FORMAT = 'https://apalache-mc.org/docs/adr/015adr-trace.html';
const VARS = ['event', 'nowUs', 'action', 'status', 'role', 'state', 'inFlight'] as const;

/**
 * Writes the global state after every event in Apalache's Informal Trace Format. A server's state
 * consists of the public fields of its program. Integers are written as `#bigint`, as Quint does.
 * The run is executed again to inspect the programs.
 */
export function* exportItf(run: RecordedRun, options: ExportOptions): Generator<string> {
  const { scenario, seed, hash, events } = run.result;
  const meta = {
    format: 'ITF',
    'format-description': FORMAT,
    source: scenario.name,
    description: `splitbrain: ${scenario.name}, seed ${seed}, trace ${hash}, ${events} events`,
  };
  yield `{"#meta":${JSON.stringify(meta)},"vars":${JSON.stringify(VARS)},"states":[`;
  const states = globalStates(run, selectEvents(run, options));
  for (const [index, state] of states.entries())
    yield `${index === 0 ? '\n' : ',\n'}{"#meta":{"index":${index}},${state}}`;
  yield '\n]}\n';
}

/**
 * Returns the first and last event to export: all of them, or the window that ends at the focused
 * row or starts at event 1.
 */
function selectEvents(
  { result: { events, trace } }: RecordedRun,
  { max, row, note }: ExportOptions,
): readonly [number, number] {
  const count = max ?? MAX_STATES;
  if (events <= count) return [1, events];
  const last = row < 0 ? count : Math.max(count, trace.row(row).event);
  note(
    `itf: exported events ${formatNumber(last - count + 1)} to ${formatNumber(last)} of ${formatNumber(events)}; raise --max for more`,
  );
  return [last - count + 1, last];
}

/**
 * Returns the JSON fields of each state. The text of a server is reused if the event did not affect
 * it.
 */
function globalStates(run: RecordedRun, [first, last]: readonly [number, number]): string[] {
  const { scenario, seed, schedule } = run.result;
  const states: string[] = [];
  runScenario(scenario, {
    seed,
    schedule,
    trace: 'events',
    untilEvent: last,
    prepare: (world) => {
      observeEvents(world, run, first, (state) => states.push(state));
    },
  });
  return states;
}

function observeEvents(
  world: World,
  run: RecordedRun,
  fromEvent: number,
  take: (state: string) => void,
): void {
  const { simulation, servers } = world;
  const { trace, hosts } = simulation;
  const roles = servers.map(() => 'down');
  const texts = servers.map(() => JSON.stringify(EMPTY_TUPLE));
  let [seen, inFlight] = [0, 0];
  const observer = simulation.observer ?? {};
  const onEvent = observer.onEvent?.bind(observer);
  observer.onEvent = (event) => {
    const first = seen;
    for (; seen < trace.rows; seen += 1) {
      const { kind, node } = trace.row(seen);
      if (kind === Kind.SEND || kind === Kind.DUPLICATE) inFlight += 1;
      if (kind === Kind.DELIVER || kind === Kind.DROP) inFlight -= 1;
      if (node < 0 || node >= servers.length) continue;
      const { program, status } = hosts[node]!;
      const down = program === null || status === 'down';
      roles[node] = down ? 'down' : world.scenario.subject.view.role(program);
      texts[node] = JSON.stringify(toItfValue(programData(program)));
    }
    onEvent?.(event);
    if (event < fromEvent) return;
    const statuses = hosts.map(({ name, status }) => [name, status]);
    const named = (values: readonly string[]): string =>
      JSON.stringify(values.map((value, node) => [hosts[node]!.name, value]));
    const stateMap = texts.map((text, node) => `[${JSON.stringify(hosts[node]!.name)},${text}]`);
    take(
      [
        `"event":${bigint(event)}`,
        `"nowUs":${bigint(simulation.elapsedUs)}`,
        `"action":${JSON.stringify(describeRow(run.result.trace.row(first), run.names, { namesNodes: isOurs(run.result.scenario) }).trim())}`,
        `"status":{"#map":${JSON.stringify(statuses)}}`,
        `"role":{"#map":${named(roles)}}`,
        `"state":{"#map":[${stateMap.join(',')}]}`,
        `"inFlight":${bigint(inFlight)}`,
      ].join(','),
    );
  };
  simulation.observer = observer;
}

function bigint(value: number): string {
  return `{"#bigint":"${value}"}`;
}

/** ITF has no null and Quint rejects one, so the empty tuple represents a missing value. */
const EMPTY_TUPLE = { '#tup': [] };

/** Converts plain data to ITF. Non-integer numbers become strings, because ITF has none. */
function toItfValue(value: PlainData): unknown {
  if (value === null) return EMPTY_TUPLE;
  if (typeof value === 'number')
    return Number.isInteger(value) ? { '#bigint': String(value) } : String(value);
  if (typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map((item: PlainData) => toItfValue(item));
  const fields = Object.entries(value as Readonly<Record<string, PlainData>>);
  return { '#map': fields.map(([name, field]) => [name, toItfValue(field)]) };
}

import { runBareLoop } from './bare-loop.ts';
import { runPingNodes, type NodeStyle } from './ping-nodes.ts';
import type { PingRun } from './ping-workload.ts';
import { processorSeconds } from '../../util/cpu-time.ts';

/** Named figures of one benchmark; ratios compare drivers that took turns in this process. */
export type Metrics = Record<string, number>;

const CHANNELS = 10;
/** In these the compiler gets to know the drivers. */
const WARM_UP_ROUNDS = 3;
const ROUNDS = 25;

type Drivers = Readonly<Record<string, (run: PingRun) => unknown>>;

const traceOff = (run: PingRun): unknown => runPingNodes(run, 'callbacks', 'off');

/**
 * `bench engine`: delivered messages per second of processor time for each driver, and its ratio to the one that it is compared
 * with; medians of many short rounds, in which drivers take turns. `messages`: of one driver in one round. Styles come after the
 * bare loop, for a program has one: the compiler makes slower code of what serves several.
 */
export async function benchEngine(messages: number): Promise<Metrics> {
  const engine = await ratesOf(messages, {
    bare: runBareLoop,
    traceOff,
    traceOn: (run) => runPingNodes(run, 'callbacks', 'events'),
  });
  const styles = await ratesOf(messages, {
    traceOff,
    tasks: style('tasks'),
    async: style('async'),
  });
  return {
    bareMessagesPerSecond: median(engine['bare']!),
    messagesPerSecondTraceOff: median(engine['traceOff']!),
    messagesPerSecondTraceOn: median(engine['traceOn']!),
    ratioTraceOff: ratio(engine, 'traceOff', 'bare'),
    ratioTraceOn: ratio(engine, 'traceOn', 'bare'),
    ratioTasks: ratio(styles, 'tasks', 'traceOff'),
    ratioAsync: ratio(styles, 'async', 'traceOff'),
  };
}

/** By driver: messages a second, round by round. */
async function ratesOf(messages: number, drivers: Drivers): Promise<Record<string, number[]>> {
  const rates: Record<string, number[]> = {};
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round += 1)
    for (const [name, driver] of Object.entries(drivers)) {
      const begin = processorSeconds();
      await driver({ seed: `bench-${round}`, channels: CHANNELS, messages });
      const perSecond = messages / (processorSeconds() - begin);
      if (round >= 0) (rates[name] ??= []).push(perSecond);
    }
  return rates;
}

function ratio(rates: Readonly<Record<string, number[]>>, name: string, base: string): number {
  return median(rates[name]!.map((rate, round) => rate / rates[base]![round]!));
}

function style(name: NodeStyle): (run: PingRun) => unknown {
  return (run) => runPingNodes(run, name, 'off');
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)]!;
}

import { PROTOCOLS, runScenario, type RunResult } from '../../scenario/index.ts';
import { compileDocument, type ScenarioDocument } from '../../search/index.ts';
import type { LockScheme } from './scheme.ts';

/** A time bound derived from a scheme's parameters, and the measured value. */
export interface LockBound {
  readonly scheme: LockScheme;
  /** A description of the bounded quantity. */
  readonly what: string;
  /** The formula of the bound, as text. */
  readonly rule: string;
  readonly boundUs: number;
  /** The maximum over all runs. */
  readonly measuredUs: number;
}

/**
 * Runs per bound. Each crashes the holder at a different point in the service's tick or keepalive
 * period.
 */
const RUNS = 8;

function crashMs(scheme: LockScheme, run: number): number {
  return Math.floor((scheme.periodUs * run) / RUNS / 1_000);
}

export function runHolderCrashes(scheme: LockScheme): RunResult[] {
  return Array.from({ length: RUNS }, (_, run) =>
    runDocument(crashDocument(scheme, crashMs(scheme, run)), run),
  );
}

/** Measures the time from a holder's crash to the next grant. */
export function measureNextGrantBound(scheme: LockScheme): LockBound {
  let measuredUs = 0;
  for (const result of runHolderCrashes(scheme)) {
    const [held, next] = result.world.lockTimeline()!.holds;
    const crashUs = result.faults.find(({ id }) => id === 'dies')!.startUs!;
    if (held === undefined || next === undefined || next.fromUs < crashUs)
      throw new Error(`${scheme.id}: no client acquired the lock after the holder crashed`);
    measuredUs = Math.max(measuredUs, next.fromUs - crashUs);
  }
  return {
    scheme,
    what: "next grant after a holder's crash",
    rule: scheme.nextGrantRule,
    boundUs: scheme.nextGrantUs,
    measuredUs,
  };
}

function runDocument(document: ScenarioDocument, run: number): RunResult {
  const scenario = compileDocument({ document, file: 'bound.yaml', protocols: PROTOCOLS });
  return runScenario(scenario, { seed: String(run + 1) });
}

function crashDocument(scheme: LockScheme, afterMs: number): ScenarioDocument {
  return {
    name: `${scheme.id}-holder-crash`,
    title: `${scheme.title}: the holder crashes`,
    protocol: scheme.protocol,
    topology: { servers: [...scheme.servers, 'store'], clients: 2 },
    config: { ...scheme.config, holds: { c1: '9s' }, hold: '100ms' },
    network: scheme.network,
    disk: { sync: ['1ms', '2ms'] },
    duration: '30s',
    liveness: 'none',
    script: [
      { id: 'a', at: '2s', client: 'c1', do: 'increment', key: 'x' },
      { id: 'b', at: '3s', client: 'c2', do: 'increment', key: 'x' },
    ],
    faults: [
      {
        id: 'dies',
        when: { mark: 'acquired', node: 'c1' },
        after: `${1 + afterMs}ms`,
        kind: 'kill',
        target: 'c1',
      },
    ],
  };
}

import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { expect } from 'vitest';

import type { Simulation } from '../../../../src/sim/engine/simulation.ts';
import { hashProject } from '../project-files.ts';
import { serviceWorld } from '../service-world.ts';

export interface ProjectOptions {
  /** Additional project files, by path. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** Linked as the project's `node_modules`. */
  readonly packages?: string;
  readonly seed?: string;
  readonly untilMs?: number;
  /** Called before the run, to schedule faults. */
  readonly prepare?: (simulation: Simulation) => void;
}

export interface ProjectRun {
  /** `<node> <line>` for each line printed. */
  readonly lines: readonly string[];
  readonly crashes: readonly string[];
  /** The rejected features. */
  readonly rejected: readonly string[];
  readonly messages: readonly string[];
  readonly notes: readonly string[];
  readonly hash: string;
}

/** Runs each CommonJS source as the service of that name, and asserts that no real file changes. */
export async function runProject(
  sources: Readonly<Record<string, string>>,
  { files = {}, packages, seed = '1', untilMs = 3_000, prepare }: ProjectOptions = {},
): Promise<ProjectRun> {
  const project = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-isolation-')));
  const home = process.cwd();
  try {
    const entries = Object.entries(sources).map(([name, text]) => [`${name}.cjs`, text] as const);
    for (const [path, text] of [...entries, ...Object.entries(files)]) {
      mkdirSync(dirname(join(project, path)), { recursive: true });
      writeFileSync(join(project, path), text);
    }
    if (packages !== undefined) symlinkSync(packages, join(project, 'node_modules'));
    const before = hashProject(project);
    process.chdir(project);
    const services = Object.keys(sources).map(
      (name) => [name, { entry: join(project, `${name}.cjs`), env: { NAME: name } }] as const,
    );
    const { simulation, log } = serviceWorld({
      project,
      readable: packages === undefined ? [] : [packages],
      seed,
      trace: 'full',
      services: Object.fromEntries(services),
    });
    prepare?.(simulation);
    await simulation.runAsync({ untilUs: untilMs * 1_000 });
    expect(hashProject(project)).toEqual(before);
    const { unsupported, notes } = simulation.limits;
    return {
      lines: log.map((line) => line.replace(/^\S+ /, '')),
      crashes: simulation.failures.map(({ error }) => error.message),
      rejected: unsupported.map(({ feature }) => feature),
      messages: unsupported.map(({ message }) => message),
      notes: notes.map(({ message }) => message),
      hash: simulation.trace.hash(),
    };
  } finally {
    process.chdir(home);
    rmSync(project, { recursive: true, force: true });
  }
}

/** Stops the first service at 0.5 s and starts it again at 1 s. */
export function restartBy(cause: 'process-kill' | 'power-loss') {
  return (simulation: Simulation): void => {
    simulation.control(500_000, 'stop', () => {
      simulation.hosts[0]!.crash(cause);
    });
    simulation.start(0, 1_000_000);
  };
}

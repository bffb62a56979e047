// Keeps the result of jobs between commands. A stale result could make a run pass, so an entry is
// used only if the definitions, the files and the responses of the databases are all as before.

import { isDeepStrictEqual } from 'node:util';
import { deserialize, serialize } from 'node:v8';

import type { ProgramSource } from '../runtime/index.ts';
import { CacheEntry, identifyFile } from '../servers/index.ts';
import { isInspectorOpen, recordInput, type MountRequest, type RunNote } from '../../sim/index.ts';
import { maskSecrets, packagePath, RUNS_FROM_SOURCE, workerPath } from '../../util/index.ts';
import { runtime } from './service-runtime.ts';
import {
  adoptJobInputs,
  areInputsUnchanged,
  collectJobInputs,
  type JobInputs,
} from './job-inputs.ts';
import type { PlannedService } from './plan.ts';
import type { StoredState } from './server-states.ts';

/** The result of jobs that changed no volume, as plain data. */
export interface StoredJobs {
  readonly endUs: number;
  readonly states: ReadonlyMap<string, StoredState>;
  readonly volumePaths: ReadonlyMap<string, string>;
  readonly notes: readonly RunNote[];
}

/** Everything that decides what a node does, other than files. */
interface NodeDefinition {
  readonly settings: object;
  readonly mounts?: readonly MountRequest[];
}

/** The parts of a simulation that jobs depend on. */
interface JobSetup {
  /** The jobs and their servers. */
  readonly services: readonly PlannedService[];
  readonly nodes: readonly string[];
  readonly builders: Readonly<Record<string, object>>;
  readonly programs: readonly ProgramSource[];
  readonly epochMs: number;
}

/** These notes mean that the jobs used something that nothing records. @own The kinds of note */
const HOST_NOTES: readonly string[] = ['native-add-on', 'host-value'];

const definitions = new WeakMap<object, NodeDefinition>();

/** Jobs are cached only if the builders of all their nodes have a definition. */
export function registerDefinition<Builder extends object>(
  builder: Builder,
  definition: NodeDefinition,
): Builder {
  definitions.set(builder, definition);
  return builder;
}

/** The cached result of one simulation's jobs. */
export class JobCache {
  readonly #entry: CacheEntry<{ readonly inputs: JobInputs; readonly result: StoredJobs }>;

  private constructor(key: string) {
    this.#entry = new CacheEntry('jobs', key);
  }

  /** Returns null if the jobs have to run. */
  static open({ services, nodes, builders, programs, epochMs }: JobSetup): JobCache | null {
    const { isCoverageEnabled, listProjectFolders } = runtime.loaded;
    // No build identifies the code of splitbrain when it runs from source.
    if (RUNS_FROM_SOURCE || isCoverageEnabled() || isInspectorOpen()) return null;
    const used = services.flatMap((one) =>
      one.nodes.map((node) => definitions.get(builders[node]!)),
    );
    if (!used.every((definition) => definition !== undefined)) return null;
    // Otherwise, checking an entry would start one compiler for each program.
    runtime.loaded.precompilePrograms(programs);
    // A source outside the project is mounted without a lookup.
    for (const mount of used.flatMap(({ mounts = [] }) => mounts))
      if (mount.kind === 'bind') recordInput('type', mount.source);
    const key = [
      [packagePath('package.json'), workerPath('pool'), process.execPath].map(identifyFile),
      [process.versions, process.execArgv, process.env['NODE_OPTIONS'], process.cwd()],
      listProjectFolders(process.cwd(), programs),
      nodes,
      epochMs,
      services.map((service) => ({ ...service, origin: null })),
      used,
    ];
    return new JobCache(
      JSON.stringify(key, (_name, value: unknown) =>
        value instanceof Map || value instanceof Set ? [...(value as Iterable<unknown>)] : value,
      ),
    );
  }

  /** @param restore Applies a result whose files are unchanged, or returns null if it cannot. */
  read<Restored>(restore: (result: StoredJobs) => Restored | null): Restored | null {
    const stored = this.#entry.read();
    try {
      if (stored === null || !areInputsUnchanged(stored.inputs)) return null;
      const restored = restore(stored.result);
      if (restored !== null) adoptJobInputs(stored.inputs);
      return restored;
    } catch {
      return null; // The jobs then run, and report a compiler or a database that fails.
    }
  }

  /** @param listed The directories that the jobs have listed. */
  write(result: StoredJobs, listed: ReadonlySet<string>): void {
    if (result.notes.some(({ kind }) => HOST_NOTES.includes(kind))) return;
    try {
      if (hasSecret(result) || !survivesCopy(result)) return;
      const inputs = collectJobInputs(listed);
      if (inputs !== null) this.#entry.write({ inputs, result });
    } catch {
      // A record cannot be copied, or a compiled file exists only on a simulated disk.
    }
  }
}

/** An instance of a class would lose its methods. */
function survivesCopy({ states }: StoredJobs): boolean {
  return [...states.values()].every(
    (state) => !('disk' in state) || isDeepStrictEqual(deserialize(serialize(state)), state),
  );
}

function hasSecret(value: unknown): boolean {
  if (typeof value === 'string') return maskSecrets(value) !== value;
  if (typeof value !== 'object' || value === null) return false;
  if (ArrayBuffer.isView(value)) return hasSecret(new TextDecoder().decode(value as Uint8Array));
  const parts =
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value);
  return parts.some(hasSecret);
}

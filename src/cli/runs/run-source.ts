// Finds the scenario that a run came from. In memory, its path is relative to the working directory.

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

import { findOrigin, formatScenarioArgument, projectPath } from '../../report/index.ts';
import type { RunOrigin, RunSource } from '../../scenario/index.ts';
import {
  BUNDLED,
  readSubject,
  toSnapshot,
  type Snapshot,
  type Subject,
} from '../../search/index.ts';
import { listAncestors, OutputError, ScenarioError } from '../../util/index.ts';
import { readExpectation } from '../inputs/corpus-files.ts';
import { isBundled, readSource } from '../inputs/find-scenarios.ts';
import { MODULE_ARGUMENT } from '../inputs/module-argument.ts';
import { getModuleScenario } from '../inputs/user-code.ts';
import { CommandError } from '../io/exit-codes.ts';

type Generation = Pick<RunSource, 'swarm' | 'strategy'>;

/** A shrunk file or a corpus entry passes on its own origin. Any other scenario is the source. */
export function findRunOrigin(subject: Subject, generation: Generation = {}): RunOrigin {
  const holder = findOrigin(subject.file).file!;
  const expectFile = holder.replace(/\.yaml$/, '.expect.json');
  const isEntry = expectFile !== holder && existsSync(expectFile);
  const { source, original }: Partial<RunOrigin> | ReturnType<typeof readExpectation> =
    subject.document.origin ?? (isEntry ? readExpectation({ expectFile }) : {});
  if (source === undefined) return { source: describeSource(subject, generation) };
  const located = locateSource(source, holder);
  return {
    source: { ...located, settings: source.settings ?? tryReadSettings(located) },
    original,
  };
}

/** @param subject Its document must be that of its file, which may be a derived copy. */
export function describeSource({ document, file }: Subject, generation: Generation): RunSource {
  const { file: named, overrides, swarm, strategy } = { ...generation, ...findOrigin(file) };
  // A run folder has the name of a bundled scenario in place of its path.
  const bundled = resolve(BUNDLED, `${named!}.yaml`);
  const path = existsSync(bundled) ? bundled : named!;
  const source: RunSource = {
    scenario: document.name,
    [isBundled(path) ? 'bundled' : 'file']: formatScenarioArgument(document.name, path),
    ...(overrides.length > 0 && { set: [...overrides] }),
    ...(swarm === true && { swarm }),
    ...(strategy !== undefined && { strategy }),
  };
  return { ...source, settings: named === file ? toSnapshot(document) : tryReadSettings(source) };
}

/** Looks for the source from the folder of the file that stores it, upwards. */
export function locateSource(source: RunSource, holder: string): RunSource {
  const { file } = source;
  if (file === undefined) return source;
  const candidates = [...listAncestors(dirname(resolve(holder))), process.cwd()]
    .map((folder) => resolve(folder, file))
    .filter((path) => path !== resolve(holder));
  const isRelative = file.startsWith('../');
  const found = (isRelative ? candidates.slice(0, 1) : candidates).find((path) =>
    existsSync(MODULE_ARGUMENT.exec(path)?.[1] ?? path),
  );
  return {
    ...source,
    file: projectPath(found ?? (isRelative && !existsSync(file) ? candidates[0]! : file)),
  };
}

/**
 * Returns the current keys of a source, or undefined if it has no file. A module must be loaded.
 * @throws CommandError or ScenarioError if it cannot be read.
 */
export function readSettings({ scenario, file, bundled }: RunSource): Snapshot | undefined {
  const path = bundled === undefined ? file : resolve(BUNDLED, `${bundled}.yaml`);
  if (path === undefined) return undefined;
  const [, module, selected = scenario] = MODULE_ARGUMENT.exec(path) ?? [];
  // A module may have gained other scenarios since.
  const text = module === undefined ? readSource(path) : getModuleScenario(`${module}:${selected}`);
  if (text === null) throw new CommandError(`the scenario ${scenario} was not found in ${module!}`);
  return toSnapshot(readSubject(text, path).document);
}

function tryReadSettings(source: RunSource): Snapshot | undefined {
  try {
    return readSettings(source);
  } catch (error) {
    // `corpus verify` reports it.
    if (
      error instanceof CommandError ||
      error instanceof OutputError ||
      error instanceof ScenarioError
    )
      return undefined;
    throw error;
  }
}

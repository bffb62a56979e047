import { getProtocolFile } from '../model/registry.ts';
import type { RunResult } from './run-result.ts';
import { isFromSimulation } from '../model/subject.ts';
import { describeSecretChange, fingerprintSecrets } from './secret-changes.ts';

/**
 * `node`, `platform`, `arch`, the version of each database engine under its name, and the
 * fingerprint of each secret under `$NAME`. A corpus entry adds `shell`.
 */
export type RunEnvironment = Readonly<Record<string, string>>;

const LABELS: RunEnvironment = { node: 'Node.js', arch: 'processor' };

/**
 * Returns what a trace depends on besides its seed, its code and splitbrain. That is nothing for a
 * built-in protocol.
 */
export function getRunEnvironment({
  scenario: { subject },
  world,
}: Pick<RunResult, 'scenario' | 'world'>): RunEnvironment | undefined {
  const isBuiltIn = !isFromSimulation(subject) && getProtocolFile(subject.name) === null;
  if (isBuiltIn) return undefined;
  const { version: node, platform, arch } = process;
  const { engineVersions } = world.simulation.limits;
  return { node, platform, arch, ...engineVersions, ...fingerprintSecrets(subject) };
}

/** Returns, for example, `Node.js v22.1.0, processor x64`. */
export function formatEnvironment(environment: RunEnvironment): string {
  return Object.entries(environment)
    .filter(([key]) => !key.startsWith('$') && key !== 'shell')
    .map(([key, value]) => `${LABELS[key] ?? key} ${value}`)
    .join(', ');
}

/** Returns a sentence that names what differs, or null if all recorded values still hold. */
export function describeEnvironmentChange(
  recorded: RunEnvironment = {},
  current: RunEnvironment = {},
): string | null {
  const subtract = (one: RunEnvironment, other: RunEnvironment): string =>
    formatEnvironment(
      Object.fromEntries(Object.entries(one).filter(([key, value]) => other[key] !== value)),
    );
  const [before, now] = [subtract(recorded, current), subtract(current, recorded)];
  const secrets = describeSecretChange(recorded, current);
  if (before === '' || now === '') return secrets;
  const host = `It was recorded with ${before}, but this host has ${now}, which can change a run.`;
  return secrets === null ? host : `${secrets} ${host}`;
}

import type { Capacity } from '../../sim/capacity/capacity.ts';
import type { LinkProfile } from '../../sim/network/link.ts';
import type { DiskOptions } from '../../sim/storage/disk-array.ts';
import { compileSettings } from '../compile/settings.ts';
import type { NemesisEntry } from '../compile/nemesis-entry.ts';
import type { Scenario } from '../scenario.ts';
import type { ScenarioFile } from './schema.ts';

/** As `network:` in a scenario file (`{ latency: '5ms', loss: '1%' }`), or in numbers (`{ lossPpm: 10_000 }`). */
export type NetworkSetting = Partial<LinkProfile> | NonNullable<ScenarioFile['network']>;
/** As `disk:` in a scenario file (`{ sync: '2ms', torn: '1%' }`), or in numbers (`{ tornPpm: 10_000 }`). */
export type DiskSetting = Partial<DiskOptions> | NonNullable<ScenarioFile['disk']>;

export interface Settings {
  readonly network?: NetworkSetting | undefined;
  readonly disk?: DiskSetting | undefined;
  readonly capacity?: Readonly<Record<string, Capacity>> | undefined;
  readonly ties?: Scenario['ties'] | undefined;
  /** Faults that are drawn from the seed. */
  readonly faults?: NemesisEntry | undefined;
}

export interface ResolvedSettings {
  readonly network?: LinkProfile;
  readonly links?: Scenario['links'];
  readonly disk?: DiskOptions;
}

/**
 * Checks the settings that `simulate()` and `simTest()` share, and converts both notations of `network`
 * and `disk` to the numeric one.
 * @throws ScenarioError or TypeError that names the setting.
 */
export function resolveSettings(
  where: string,
  settings: Settings,
  nodes: readonly string[],
): ResolvedSettings {
  const { network, disk, capacity, ties, faults } = settings;
  // Most runs set none of these, and so need not load the schema.
  const isDefault = [network, disk, capacity, ties, faults].every((value) => value === undefined);
  return isDefault ? {} : compileSettings(where, settings, nodes);
}

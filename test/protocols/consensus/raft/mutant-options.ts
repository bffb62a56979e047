import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import type { BugDefinition } from '../../../../src/protocols/kit/protocol.ts';
import type { Fault } from '../../../../src/sim/faults/fault.ts';
import type { CampaignOptions } from './campaign.ts';

/**
 * Converts a bug's setup to campaign options, compiling its faults from the scenario file format.
 */
export function getMutantOptions({ id, setup = {} }: BugDefinition): CampaignOptions {
  const { servers = 5, config, nemesis, faults, unsynced = 'none' } = setup;
  return {
    bug: id,
    servers,
    unsynced,
    config: { attemptTimeout: '60ms', ...config },
    faults: faults === undefined ? (nemesis ?? 'default') : compileFaults(faults, servers),
  };
}

function compileFaults(faults: unknown, servers: number): readonly Fault[] {
  const file = {
    name: 'zoo',
    title: 'the faults of a bug',
    protocol: 'raft',
    topology: { servers, clients: 1 },
    duration: '10s',
    faults,
  };
  return compileScenario(JSON.stringify(file), 'zoo.yaml', PROTOCOLS).faults;
}

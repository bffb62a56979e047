import { parse } from 'yaml';

import type { BugSetup } from '../../src/protocols/kit/protocol.ts';
import { splitFaults } from '../../src/scenario/spec/split-faults.ts';

export type Document = Readonly<Record<string, unknown>>;

/** Reads a scenario with its profile under `nemesis`, so that it and the list of faults can be changed apart. */
export const parseScenario = (text: string): Document => splitFaults(parse(text), null as never);

/** Gives a scenario the servers, settings and faults that a planted bug needs. */
export function withSetup(base: Document, setup: BugSetup | undefined): Document {
  if (setup === undefined) return base;
  const { serverNames, config, nemesis, faults } = setup;
  const topology = base['topology'] as Document;
  return {
    ...base,
    topology: serverNames === undefined ? topology : { ...topology, servers: serverNames },
    config: { ...(base['config'] as Document | undefined), ...config },
    ...(nemesis === undefined ? {} : { nemesis }),
    ...(faults === undefined ? {} : { faults, nemesis: undefined }),
  };
}

import { readFileSync } from 'node:fs';

import { readSubject, type Subject } from '../../../../src/search/documents/document.ts';

const SCENARIOS: Readonly<Record<string, string>> = {
  'multi-paxos': 'multi-paxos/multi-paxos-default-faults',
  tiers: 'load/stampede',
};

/** Returns a bundled scenario for a shipped protocol. */
export function readDefaultScenario(protocol: string): Subject {
  const file = `scenarios/${SCENARIOS[protocol] ?? `defaults/${protocol}-defaults`}.yaml`;
  return readSubject(readFileSync(file, 'utf8'), file);
}

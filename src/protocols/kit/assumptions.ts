import { selectFaults, type NemesisKind } from '../../sim/index.ts';

interface AssumptionEntry {
  /** A noun phrase for the summary. */
  readonly untested: string;
  readonly kinds: readonly NemesisKind[];
}

/** Something that the code under test relies on. No random fault breaks it. */
export type Assumption =
  | 'keeps no state on disk'
  | 'servers do not crash'
  | 'does not call fsync'
  | 'fsync never fails'
  | 'writes whole sectors'
  | 'clocks are accurate'
  | 'processes do not pause'
  | 'clients do not crash'
  | 'a process has one caller'
  | 'messages arrive in order and once'
  | 'messages arrive in time'
  | 'requests are not duplicated'
  | 'pauses are shorter than leases'
  | 'clocks do not jump'
  | 'clocks do not stop'
  | 'no fault outlasts the run';

const ASSUMPTIONS: Readonly<Record<Assumption, AssumptionEntry>> = {
  'keeps no state on disk': {
    untested: 'restarts of servers and disk faults',
    kinds: selectFaults(['restarts', 'hits-servers'], ['needs-disk']),
  },
  'servers do not crash': {
    untested: 'crashes of servers and disk faults',
    kinds: selectFaults(['restarts', 'hits-servers', '!needs-offer'], ['needs-disk']),
  },
  'does not call fsync': {
    untested: 'power losses',
    kinds: selectFaults(['loses-unsynced-data'], ['blocks-fsync']),
  },
  'fsync never fails': { untested: 'errors of fsync', kinds: selectFaults(['fails-fsync']) },
  'writes whole sectors': { untested: 'appends that are torn within a sector', kinds: [] },
  'clocks are accurate': {
    untested: 'clocks that jump, drift or stop',
    kinds: selectFaults(['changes-clock']),
  },
  'processes do not pause': {
    untested: 'process pauses',
    kinds: selectFaults(['pauses']),
  },
  'clients do not crash': {
    untested: 'crashes of clients',
    kinds: selectFaults(['restarts', 'hits-clients']),
  },
  'a process has one caller': { untested: 'concurrent calls of withLock in a process', kinds: [] },
  'messages arrive in order and once': {
    untested: 'reordered and duplicated messages',
    kinds: selectFaults(['duplicates-messages'], ['reorders-messages']),
  },
  'messages arrive in time': { untested: 'delays beyond the bounds of the settings', kinds: [] },
  'requests are not duplicated': {
    untested: 'duplicated requests',
    kinds: selectFaults(['duplicates-messages', 'hits-clients']),
  },
  'pauses are shorter than leases': {
    untested: 'pauses of clients that outlast a lease',
    kinds: selectFaults(['pauses', 'hits-clients', 'long']),
  },
  'clocks do not jump': {
    untested: 'jumps of the clocks of servers',
    kinds: selectFaults(['jumps-clock', 'hits-servers']),
  },
  'clocks do not stop': { untested: 'clocks that stop', kinds: selectFaults(['freezes-clock']) },
  'no fault outlasts the run': { untested: 'timeouts that are longer than the run', kinds: [] },
};

/** These change the clients, links or disks of an adapter, besides its faults. */
const ONLY_FOR_ADAPTERS: readonly Assumption[] = [
  'writes whole sectors',
  'a process has one caller',
  'messages arrive in order and once',
];
/** These refer to the durations under `config`. */
const ONLY_FOR_SCENARIOS: readonly Assumption[] = [
  'messages arrive in time',
  'no fault outlasts the run',
];
const NAMES = Object.keys(ASSUMPTIONS) as Assumption[];

export const ADAPTER_ASSUMPTIONS: Assumption[] = NAMES.filter(
  (name) => !ONLY_FOR_SCENARIOS.includes(name),
);
export const SCENARIO_ASSUMPTIONS: Assumption[] = NAMES.filter(
  (name) => !ONLY_FOR_ADAPTERS.includes(name),
);

export function listExcludedFaults(assumptions: readonly Assumption[]): NemesisKind[] {
  return assumptions.flatMap((assumption) => ASSUMPTIONS[assumption].kinds);
}

export function describeUntested(assumption: Assumption): string {
  return `The assumption "${assumption}" leaves out ${ASSUMPTIONS[assumption].untested}.`;
}

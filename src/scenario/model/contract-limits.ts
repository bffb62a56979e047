// The features that cannot be combined with a contract, and why. Any other feature of a Node.js
// process works with an adapter too. docs/reference/adapters/log.md has the same list.

const OWN_CLIENTS = "the history must contain every operation, so only the contract's clients run";
const NO_BASELINE =
  'it repeats the requests of a run without faults, but the suite draws new clients, operations and servers for each seed';
const NO_PLANTED_BUGS = 'a planted bug replaces `nodes`, which do not run beside a contract';

export const CONTRACT_LIMITS = {
  client: { reason: OWN_CLIENTS, fix: 'move its requests to the adapter, `setup` or `invariants`' },
  learned: { reason: OWN_CLIENTS, fix: 'run the learned clients in a second simulation' },
  nodes: {
    reason: 'the suite chooses the nodes, and runs only Node.js programs and simulated servers',
    fix: "list them under `services`, or start them in the adapter's `server`",
  },
  bugs: { reason: NO_PLANTED_BUGS, fix: 'select a bug in your code with `adapter.env`' },
  mutants: {
    reason: NO_PLANTED_BUGS,
    fix: 'select a bug in your code with `adapter.env`, and use `splitbrain fuzz`',
  },
  expectedStatuses: {
    reason: 'the adapter decides whether an operation succeeded',
    fix: 'handle the status in the adapter',
  },
  'no-hung-requests': {
    reason: 'a contract allows any operation to time out',
    fix: 'rely on `liveness`, which requires new operations to succeed',
  },
  checks: { reason: NO_BASELINE, fix: 'run these checks in a second simulation with a `client`' },
  'faults: auto': { reason: NO_BASELINE, fix: 'use the profile `default`' },
  '--strategy experiments': { reason: NO_BASELINE, fix: 'remove the option' },
  '--changed': { reason: NO_BASELINE, fix: 'remove the option' },
  explore: {
    reason: 'the states of Node.js processes cannot be compared',
    fix: 'use `splitbrain fuzz`',
  },
} as const;

type ContractLimit = keyof typeof CONTRACT_LIMITS;

export function isContractLimit(name: string): name is ContractLimit {
  return Object.hasOwn(CONTRACT_LIMITS, name);
}

/** Returns the problem and its fix, for `Problems.add`. */
export function explainContractLimit(name: ContractLimit): [problem: string, fix: string] {
  const { reason, fix } = CONTRACT_LIMITS[name];
  return [`\`${name}\` does not apply with \`adapter\`: ${reason}`, fix];
}

/** Returns the error message of a command. */
export function formatContractLimit(
  name: ContractLimit,
  simulation: string,
  fix: string = CONTRACT_LIMITS[name].fix,
): string {
  const [problem] = explainContractLimit(name);
  return `${simulation}: ${problem}. To continue, ${fix}`;
}

import { existsSync } from 'node:fs';
import { z } from 'zod';

import { ADMIN_KINDS, MIN_VOTERS } from '../../sim/index.ts';
import { ADAPTER_ASSUMPTIONS } from '../../protocols/index.ts';
import { CONTRACTS } from '../adapters/catalogue.ts';
import { GO_BUILD } from '../adapters/maelstrom/program-file.ts';
import { WORKLOADS } from '../adapters/maelstrom/protocol.ts';
import type { AdapterOptions } from '../adapters/options.ts';
import { lifecycleShape } from '../spec/lifecycle-schema.ts';
import { PARSE_OPTIONS, type Problems } from '../../scenario/spec/problems.ts';
import { listKeysAt } from '../../scenario/spec/schema-keys.ts';
import { count, duration } from '../../scenario/spec/schema-values.ts';
import { scenarioSchema, type WrittenScenario } from '../../scenario/spec/schema.ts';
import { resolveEntry } from './services.ts';
import { explainContractLimit, isContractLimit } from '../../scenario/model/contract-limits.ts';

/** The options of `simulation()` that give it a generated workload. */
export interface WorkloadOptions {
  /** Runs your own log, store, lock or transactions under a standard suite. */
  readonly adapter?: AdapterOptions;
  /** With `adapter`: the operations to generate, as in a scenario file. */
  readonly workload?: Partial<NonNullable<WrittenScenario['workload']>>;
}

const schema = z.object({
  adapter: z.strictObject({
    contract: z.enum(Object.keys(CONTRACTS)),
    entry: z.custom(
      (entry) => typeof entry === 'string' || entry instanceof URL,
      "expected the adapter's file, such as './adapter.js'",
    ),
    timeout: duration.refine(
      (text) => parseFloat(text) > 0,
      'expected a time above 0, such as 300ms',
    ),
    assumes: z.array(z.enum(ADAPTER_ASSUMPTIONS)).optional(),
    servers: count.max(64).optional(),
    quorum: z.enum(['majority', 'all']).optional(),
    admin: z.array(z.enum(ADMIN_KINDS)).optional(),
    restart: lifecycleShape.restart,
    maxIntervals: z.int().min(0).optional(),
    exclusive: z.boolean().optional(),
    renews: z.boolean().optional(),
    finalWrite: z.string().optional(),
    sessions: z.enum(['sticky', 'roaming']).optional(),
    isolation: z.enum(['none', 'snapshot', 'strict-serializable']).optional(),
    generateValue: z
      .custom((value) => typeof value === 'function', 'expected a function')
      .optional(),
    maelstrom: z
      .strictObject({
        workload: z.string(),
        keepsState: z.boolean().optional(),
        faults: z.enum(['partitions', 'all']).optional(),
      })
      .optional(),
    env: z.record(z.string(), z.string()).optional(),
  }),
  workload: scenarioSchema.shape.workload.unwrap().partial().optional(),
  clients: count.max(512).optional(),
});

/** The options of `adapter` that only one contract has. */
const OWN_OPTIONS = [
  ['isolation', 'transactions'],
  ['generateValue', 'store'],
  ['finalWrite', 'store'],
  ['sessions', 'store'],
  ['maelstrom', 'store'],
  ['exclusive', 'lock'],
  ['renews', 'lock'],
] as const;

/** @throws ScenarioError that lists every problem of `adapter` and the options around it. */
export function checkAdapterOptions(options: WorkloadOptions, problems: Problems): void {
  const issues = schema.safeParse(options, PARSE_OPTIONS).error?.issues ?? [];
  problems.advise(
    ['adapter'],
    'a workload needs one function for each operation: add adapter: { contract, entry, timeout }',
  );
  problems.addSchemaIssues(issues, (path) => listKeysAt(path, schema));
  for (const [key, value] of Object.entries(options))
    if (
      options.adapter !== undefined &&
      value !== undefined &&
      key !== 'checks' &&
      isContractLimit(key)
    )
      problems.add([key], ...explainContractLimit(key));
  problems.throwIfAny();
  checkContractOptions(options, problems);
  const file = resolveEntry(options.adapter!.entry);
  if (!existsSync(file))
    problems.add(
      ['adapter', 'entry'],
      `file not found: ${file}`,
      file.endsWith('.wasm')
        ? `install Go, and run \`${GO_BUILD}\` in the node's folder`
        : "write its path from the working directory, or new URL('./adapter.js', import.meta.url)",
    );
  problems.throwIfAny();
}

function checkContractOptions(options: WorkloadOptions, problems: Problems): void {
  const adapter = options.adapter!;
  for (const [key, contract] of OWN_OPTIONS)
    if (adapter[key] !== undefined && adapter.contract !== contract)
      problems.add(['adapter', key], `it applies only to the contract "${contract}"`, 'remove it');
  if (adapter.maelstrom !== undefined) checkMaelstromOptions(options, problems);
  if (adapter.admin !== undefined) checkAdminOptions(adapter, problems);
  if (adapter.contract !== 'transactions') return;
  if (adapter.isolation === undefined)
    problems.add(
      ['adapter', 'isolation'],
      'the contract "transactions" needs `isolation`',
      "add isolation: 'none' for a saga or TCC, or else 'snapshot' or 'strict-serializable'",
    );
  for (const key of ['model', 'consistency'])
    if (key in options)
      problems.add(
        [key],
        'the contract "transactions" has its own model',
        'use `adapter.isolation`',
      );
}

function checkAdminOptions(adapter: AdapterOptions, problems: Problems): void {
  const { admin = [], contract, servers = Infinity, assumes = [], maelstrom } = adapter;
  const add = (problem: string, fix: string): void => {
    problems.add(['adapter', 'admin'], problem, fix);
  };
  if (contract !== 'log' && contract !== 'store')
    add('it applies only to the contracts "log" and "store"', 'remove it');
  if (admin.length === 0 || new Set(admin).size < admin.length)
    add('it must name each offered operation once', `choose from ${ADMIN_KINDS.join(', ')}`);
  if (admin.includes('add-member') !== admin.includes('remove-member'))
    add(
      'only a removed server can be added, and each one must return',
      "offer both 'add-member' and 'remove-member'",
    );
  if (admin.includes('remove-member') && servers <= MIN_VOTERS)
    add(`a removal must leave ${MIN_VOTERS} voters`, 'raise `adapter.servers`');
  if (admin.includes('transfer-leadership') && servers === 1)
    add('a transfer needs a second server', 'raise `adapter.servers`');
  if (admin.includes('graceful-shutdown') && assumes.includes('keeps no state on disk'))
    add(
      "a server restarts after 'graceful-shutdown', which the assumption 'keeps no state on disk' rules out",
      "if it saves its state when it shuts down, assume 'servers do not crash' instead",
    );
  if (maelstrom === undefined) return;
  if (admin.includes('graceful-shutdown') && maelstrom.keepsState !== true)
    add(
      "a node restarts after 'graceful-shutdown', so it must keep its state",
      'set `maelstrom.keepsState`',
    );
  if (maelstrom.workload !== 'lin-kv' && admin.some((kind) => kind !== 'graceful-shutdown'))
    add(
      `Maelstrom's ${maelstrom.workload} has no leader or voters`,
      "offer only 'graceful-shutdown'",
    );
}

function checkMaelstromOptions(options: WorkloadOptions, problems: Problems): void {
  const adapter = options.adapter!;
  const { workload: name } = adapter.maelstrom!;
  if (!Object.hasOwn(WORKLOADS, name)) {
    const fix = `use ${Object.keys(WORKLOADS).join(', ')}, or test this node with Maelstrom`;
    problems.add(['adapter', 'maelstrom', 'workload'], `"${name}" is not supported`, fix);
    return;
  }
  const refuse = (path: readonly string[], owner: object, keys: readonly string[]): void => {
    for (const [key, value] of Object.entries(owner))
      if (keys.includes(key) && value !== undefined)
        problems.add([...path, key], `it does not apply to Maelstrom's ${name}`, 'remove it');
  };
  const { workload = {} } = options;
  const { mix = {} } = workload;
  const strays = Object.keys(mix).filter((f) => !Object.hasOwn(WORKLOADS[name].mix, f));
  refuse(['workload', 'mix'], mix, strays);
  refuse(['workload'], workload, ['keyNames']);
  refuse(['adapter'], adapter, ['generateValue', 'sessions']);
  refuse([], options, ['model', 'services', 'compose']);
  if (name === 'lin-kv') return;
  // There is one collection or counter, and one client for each node.
  refuse([], options, ['clients']);
  refuse(['workload'], workload, ['keys', 'values']);
}

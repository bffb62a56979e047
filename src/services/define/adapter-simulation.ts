// Joins the processes of services with the workload, faults and checks of a protocol.

import { selectFaults } from '../../sim/index.ts';
import type { Consistency, Model, ModelName } from '../../checker/index.ts';
import {
  ConfigError,
  configOption,
  defineProtocol,
  type ClientContext,
  type ProtocolDefinition,
  type ServerContext,
} from '../../protocols/index.ts';
import { addPublicNames, omit, omitUndefined } from '../../util/index.ts';
import { AdapterNode, throwAdapterMistake } from '../adapters/adapter-node.ts';
import { withAdminChecks } from '../adapters/admin.ts';
import { describeUntested, listExcludedFaults } from '../../protocols/index.ts';
import { CONTRACTS } from '../adapters/catalogue.ts';
import type { AdapterConfig, AdapterOperation, Contract } from '../adapters/contract.ts';
import { AdapterExits } from '../adapters/exits.ts';
import { createIdleState } from '../adapters/idle-state.ts';
import type { AdapterSettings } from '../adapters/options.ts';
import { createMajorityRule, UNTESTED_QUORUM, withConvergence } from '../adapters/replication.ts';
import { listFinalWrites } from '../adapters/store/store-workload.ts';
import { compileSpec } from '../../scenario/compile/compile.ts';
import { checkNodeNames, expandNames } from '../../scenario/compile/node-names.ts';
import { findAgreement } from '../../scenario/model/consistency-levels.ts';
import { createBuilders, listNodeNames } from '../../scenario/model/node-source.ts';
import { SUITE_TAG } from '../../scenario/model/scenario.ts';
import { toRunSubject, type RunSubject } from '../../scenario/model/subject.ts';
import { isSqlServer } from '../lifecycle/server-states.ts';
import { createServiceWatchdog, runtime } from '../lifecycle/service-runtime.ts';
import type { Problems } from '../../scenario/spec/problems.ts';
import type { ScenarioFile } from '../../scenario/spec/schema.ts';
import type { ServiceOptions } from '../spec/service-options.ts';
import type { WrittenSpec } from '../../scenario/spec/spec-schema.ts';
import { splitFaults } from '../../scenario/spec/split-faults.ts';
import { fitFailover, getClusterTimeUs } from '../../scenario/compile/failover-times.ts';
import { parseDurationUs, writeDuration } from '../../scenario/spec/units.ts';
import type { WorkloadOptions } from './adapter-options.ts';
import { recordBranches } from '../campaign/record-branches.ts';
import { compileServiceHosts } from './hosts.ts';
import { createSupervision } from './services-subject.ts';
import { createContractServices, resolveEntry, type ContractServices } from './services.ts';
import type { CampaignSubject } from '../../search/campaign/campaign-subject.ts';
import { ADAPTER_SEARCH, ADAPTER_ADVICE, STICKY_SESSIONS } from '../adapters/search-and-advice.ts';
import { AdapterRuns } from '../adapters/adapter-runs.ts';
import { findChoices } from '../adapters/choices.ts';
import { listProgramVariables } from './service-variables.ts';
import type { CheckedSubject } from '../../scenario/checks/service-checks.ts';
import { NODE_TALLIES } from '../campaign/tallies.ts';
import { getRules, type RuleSet } from '../checks/rule-monitor.ts';
import { listInvariantDefinitions } from '../invariants/parse-checks.ts';
import { withProcessChecks } from './process-checks.ts';
import { PROCESS_CHECKS } from './service-checks.ts';

interface Definition extends WorkloadOptions, RuleSet, ServiceOptions {
  readonly name: string;
  readonly title?: string | undefined;
  readonly model?: ModelName | Model | null;
  readonly consistency?: readonly Consistency[];
  readonly notes?: readonly string[];
  readonly shellNames?: readonly string[];
}

interface Parts {
  readonly definition: Definition;
  readonly settings: AdapterSettings;
  readonly contract: Contract;
  readonly services: ContractServices;
}

/** Many libraries need peers, so a suite tries fewer servers only on request. */
const MIN_SERVERS = 3;
const DEFAULT_CLIENTS = 3;
/** The keys that a suite would vary. It keeps what the user sets under them. */
const VARIED = ['network', 'disk', 'ties', 'duration', 'liveness', 'workload'] as const;

/** The part of `simulation()` for an `adapter`, whose options have been checked. */
export function createAdapterSimulation(
  definition: Definition,
  spec: WrittenSpec,
  problems: Problems,
): { protocol: ProtocolDefinition; scenario: ScenarioFile } {
  const adapter = definition.adapter!;
  const services = createContractServices(definition, definition.notes);
  runtime.startLoading();
  const { mix } = definition.workload ?? {};
  const settings: AdapterSettings = {
    ...adapter,
    entry: resolveEntry(adapter.entry),
    serviceNodes: listNodeNames(services.nodes).filter(
      (name) => !services.plan?.setupNodes.includes(name),
    ),
    programNodes: [...(services.watched?.programs ?? [])],
    model: definition.model,
    workload: definition.workload ?? {},
    operations: mix && Object.keys(mix),
    hasOwnBound:
      (typeof spec.liveness === 'object' ? spec.liveness.within : spec.liveness) !== undefined,
  };
  const contract = withAdminChecks(CONTRACTS[adapter.contract].create(settings), settings);
  const parts = { definition, settings, contract, services };
  const scenario = createDocument(parts, splitFaults(spec, problems) as Partial<ScenarioFile>);
  // A suite skips the liveness phase of a run that the system need not survive.
  const invariants = listInvariantDefinitions({ ...services, name: definition.name }, scenario).map(
    (one) => (spec.liveness === 'none' ? one : { ...one, from: 'healed' as const }),
  );
  const checked = withProcessChecks(createSubject(parts), { ...definition, ...services });
  const subject = { ...checked, invariants: [...invariants, ...checked.invariants] };
  checkPropertyNames(subject, problems);
  checkNodeNames(scenario, problems);
  const { servers, clients } = compileSpec(scenario, subject, problems);
  addPublicNames([scenario.name, ...servers, ...clients]);
  return { protocol: subject, scenario };
}

function checkPropertyNames({ invariants }: RunSubject, problems: Problems): void {
  for (const [name, { length }] of Map.groupBy(invariants, (one) => one.name))
    if (length > 1)
      problems.add(
        [],
        `"${name}" is the name of a built-in check`,
        'rename your rule or invariant',
      );
}

function createDocument(
  { definition, settings, contract, services }: Parts,
  written: Partial<ScenarioFile>,
): ScenarioFile {
  // A bound alone must not pin the servers to heal.
  const { liveness = 'none' } = written;
  const isBound = typeof liveness === 'string' && liveness !== 'none';
  const spec = isBound ? { ...written, liveness: { within: liveness } } : written;
  const { name, title = name, clients = contract.fixedClients, workload = {} } = definition;
  const named = listNodeNames(services.nodes);
  const count = contract.startServer === undefined ? 0 : (settings.servers ?? MIN_SERVERS);
  // The suite still varies the weights of the operations.
  const own = {
    ...spec,
    ...(contract.fixedNetwork && { network: { ...contract.fixedNetwork, ...spec.network } }),
    workload: { ...contract.fixedWorkload, ...omit(workload, 'mix') },
  };
  const pinned = [
    ...VARIED.flatMap((key) => {
      const value = own[key];
      if (value === undefined) return [];
      return typeof value === 'object'
        ? Object.keys(value).map((inner) => `${key}.${inner}`)
        : [key];
    }),
    ...Object.keys(typeof spec.nemesis === 'object' ? spec.nemesis : {}).map(
      (key) => `nemesis.${key}`,
    ),
    ...(settings.servers === undefined ? [] : ['topology.servers']),
    ...(clients === undefined ? [] : ['topology.clients']),
  ];
  const isOrdered = settings.assumes?.includes('messages arrive in order and once') === true;
  return {
    name,
    title,
    protocol: name,
    tags: [SUITE_TAG],
    ...(pinned.length > 0 && { pinned }),
    topology: {
      servers:
        contract.serverNames?.slice() ??
        (named.length === 0 ? count : [...named, ...expandNames(count, 'n')]),
      clients: (clients as number | undefined) ?? DEFAULT_CLIENTS,
    },
    duration: writeDuration(
      fitFailover(
        contract.durationInTimeouts * parseDurationUs(settings.timeout),
        getClusterTimeUs(services.clusters ?? [], 'failoverUs'),
      ),
    ),
    ...(spec.faults === undefined && { nemesis: 'default' }),
    ...omit(own, 'workload'),
    ...(isOrdered && { network: { fifo: true, ...own.network } }),
    ...(settings.assumes?.includes('writes whole sectors') === true && {
      disk: { tornAt: 'sector', ...own.disk },
    }),
    workload: {
      ...contract.fixedWorkload,
      keys: workload.keyNames?.length ?? contract.fixedWorkload?.keys ?? 2,
      ...workload,
      mix: workload.mix ?? contract.mix,
    },
  };
}

function createSubject(parts: Parts): CheckedSubject & CampaignSubject {
  const { definition, settings, services } = parts;
  const { plan, clusters = [], httpMocks = [] } = services;
  const subject = toRunSubject(createProtocol(parts));
  const isStore = settings.contract === 'store';
  return {
    ...omit(subject, 'definition'),
    contract: {
      name: settings.contract,
      suites: CONTRACTS[settings.contract].suites,
      choices: parts.contract.choices ?? CONTRACTS[settings.contract].choices,
    },
    serviceChecks: PROCESS_CHECKS,
    findChoices,
    agreement: findAgreement(definition.consistency ?? ['linearizable']),
    valueRules: parts.contract.valueRules,
    admin: settings.admin && {
      offers: settings.admin,
      writes: listFinalWrites(settings),
      services: listNodeNames(services.nodes),
      getTimeoutUs: (config) => (config as AdapterConfig).timeoutUs,
    },
    throwMistake: throwAdapterMistake,
    createExitRules: (simulation, options) => new AdapterExits(simulation, settings, options),
    isOpaque: true,
    // The servers of a lock are services, which report no leader.
    isLeaderless: subject.lockTimeline !== undefined,
    searchSettings: { ...ADAPTER_SEARCH, mayReportLeaders: isStore },
    advice: { ...ADAPTER_ADVICE, ...(isStore && { movedClient: STICKY_SESSIONS }) },
    tallies: { ...NODE_TALLIES, countsSkips: true, recordBranches },
    createRuns: () => new AdapterRuns(),
    serviceNodes: settings.programNodes,
    setupNodes: plan?.setupNodes ?? [],
    hasCalendar: true,
    variables: [...listProgramVariables(settings), ...(services.variables ?? [])],
    shellNames: definition.shellNames,
    httpMocks,
    clusters,
    ...(plan !== undefined && {
      supervise: createSupervision(plan, { name: definition.name, nodes: services.nodes }),
    }),
  };
}

function createProtocol({ definition, settings, contract, services }: Parts): ProtocolDefinition {
  const { name, model, consistency } = definition;
  const { assumes = [], quorum = contract.quorum, programNodes, serviceNodes } = settings;
  const builders = createBuilders(services.nodes);
  const programs = [...(services.programs ?? []), { entry: settings.entry }];
  const hosts = compileServiceHosts(definition.hosts ?? {}, definition.services ?? {});
  const startNode = (
    context: ServerContext<AdapterConfig, unknown> | ClientContext<AdapterConfig>,
  ): AdapterNode => {
    const { env } = context;
    runtime.loaded.declarePrograms(env, programs);
    const { hostTable } = runtime.loaded.getMachines(env).tcp;
    hostTable.entries = hosts;
    if ('complete' in context) hostTable.clients.add(env.id);
    const own = context.servers
      .map((id) => env.nameOf(id))
      .filter((server) => !Object.hasOwn(builders, server));
    const servers = [own, programNodes, serviceNodes].find(({ length }) => length > 0)!;
    const node = new AdapterNode(settings, contract, context, servers);
    for (const assumption of assumes) node.note(describeUntested(assumption), { isDetail: true });
    if (quorum !== 'majority' && servers.length >= MIN_SERVERS) node.note(UNTESTED_QUORUM);
    if (context.monitor) getRules(context.monitor).onStart(env, env.name, node.program);
    return node;
  };
  const minServers =
    contract.startServer === undefined ? 1 : Math.min(settings.servers ?? Infinity, MIN_SERVERS);
  const usesDisks =
    contract.startServer !== undefined ||
    !Object.values(definition.services ?? {}).every(isSqlServer);
  const protocol = defineProtocol({
    name,
    ...omit(
      contract,
      'mix',
      'choices',
      'quorum',
      'readsMustAgree',
      'fixedWorkload',
      'fixedNetwork',
      'fixedClients',
      'serverNames',
      'valueRules',
      'createExports',
      'durationInTimeouts',
      'startServer',
      'startClient',
    ),
    config: {
      options: {
        timeout: configOption.duration(
          settings.timeout,
          'The time to which faults and retries are scaled.',
        ),
      },
    },
    nodes: {
      createServer: (context) => {
        if (!Object.hasOwn(builders, context.env.name)) return startNode(context);
        runtime.loaded.declarePrograms(context.env, programs);
        const { name: node } = context.env;
        const service = services.plan?.services.find(({ nodes }) => nodes.includes(node));
        if (programNodes.includes(node) && service?.restart !== 'no')
          AdapterExits.watchService(context.env);
        const program = builders[node]!(context.env, context.record!);
        if (context.monitor) getRules(context.monitor).onStart(context.env, node, program);
        return program;
      },
      createClient: (context) => {
        runtime.loaded.declarePrograms(context.env, programs);
        // No operation reaches the process of `setup` or the invariants.
        return services.startClient(context.env, () => startNode(context)) as AdapterNode;
      },
      createWatchdog: () => createServiceWatchdog(programs),
    },
    workload: {
      ...contract.workload,
      createFinalWrite: (context): AdapterOperation | null => {
        const write = contract.workload.createFinalWrite!(context);
        return write && { ...write, final: context.position };
      },
    },
    checks: {
      ...contract.checks,
      ...omitUndefined({ model }),
      ...(consistency && {
        consistency: () =>
          contract.readsMustAgree === true ? withConvergence(consistency) : consistency,
      }),
    },
    liveness: {
      ...contract.liveness,
      idleState: createIdleState(settings),
      ...(quorum === 'majority' && {
        quorumCore: createMajorityRule(
          settings,
          listNodeNames(services.nodes),
          contract.startServer !== undefined,
        ),
      }),
    },
    search: {
      ...contract.search,
      campaign: {
        variants: [],
        focuses: [],
        timeoutUs: ({ timeoutUs }: AdapterConfig) => timeoutUs,
        ...contract.search?.campaign,
      },
      fatalFaults: (config) => [
        ...listExcludedFaults(assumes),
        ...(usesDisks ? [] : selectFaults(['needs-disk'])),
        ...(contract.search?.fatalFaults?.(config) ?? []),
      ],
      hasIndependentServers: () =>
        contract.startServer === undefined &&
        programNodes.length === 0 &&
        services.clusters?.length === 0,
      requiredNodes: contract.serverNames ?? Object.keys(builders),
    },
  });
  return {
    ...protocol,
    parseConfig: (input, servers) => {
      if (contract.startServer !== undefined && servers - serviceNodes.length < minServers)
        throw new ConfigError(
          '',
          `${name} needs at least ${minServers} servers`,
          'set `adapter.servers` to allow fewer',
        );
      return protocol.parseConfig(input, servers);
    },
  };
}

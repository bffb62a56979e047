// Overview: This folder compiles a scenario that has passed the schema into a `Scenario`: it
// resolves names, applies defaults and converts durations to microseconds. compile.ts drives one
// compiler for each section. They add errors to a shared `Problems` list instead of throwing, so
// the user sees every error with its line at once. The write-*.ts files convert compiled values
// back to the notation.

import { ANY_NAME, type ProtocolDefinition } from '../../protocols/index.ts';
import { getFaultDefinition, type Fault } from '../../sim/index.ts';
import { reportTriggerCycles } from './trigger-cycles.ts';
import { compileBug } from './bug.ts';
import { compileCapacity } from './capacity.ts';
import { compileConfig } from './config.ts';
import { FaultCompiler } from './faults.ts';
import { compileChecks, listCheckNames } from './checks.ts';
import { compileIdle, compileLiveness, compileProgress, compileQuorumCommits } from './liveness.ts';
import { StartConditionCompiler } from './start-condition.ts';
import { checkAdminWeights } from './admin-faults.ts';
import { checkAutoProfile, compileNemesis } from './nemesis.ts';
import { compileNetwork } from './links.ts';
import { compileDisk } from './network.ts';
import { compileRegions } from './regions.ts';
import { withDefaultChecks } from '../model/resilience-checks.ts';
import { hasAnyFault, resolveDefaultProfile, splitFaults } from '../spec/split-faults.ts';
import { listProtocolRoles } from './protocol-roles.ts';
import { compileRequire } from './require.ts';
import { checkWorkloadValues, compileWorkload, getKeyNames } from './workload.ts';
import type { Names } from './target.ts';
import { completeDocument, findProtocol, needsProtocol, openDraft } from './complete-document.ts';
import { checkNodeNames, checkRoleNames, expandNames } from './node-names.ts';
import { checkRandomFaultCount } from './random-fault-count.ts';
import { repairDocument } from './repair-document.ts';
import { listWrittenTimeouts } from './outlasting-faults.ts';
import { isBasedOnBuiltIn, PROTOCOLS } from '../model/registry.ts';
import { grantNeeds, isAcceptedBySuite } from '../model/variant-risks.ts';
import { listOmittedFaults, MAY_FAIL } from '../model/risks.ts';
import type { Draft } from '../spec/spelling/draft.ts';
import { suggest, type Path } from '../../util/index.ts';
import { PARSE_OPTIONS, type Problems } from '../spec/problems.ts';
import { DECLARABLE_PROPERTIES, resolvePropertyName } from '../model/property-names.ts';
import { computeRecoveryBound, createRecoveryContext } from './recovery-bound.ts';
import {
  MAX_DURATION_FACTOR,
  SUITE_TAG,
  type Declared,
  type Scenario,
  type ScriptStep,
  type SuiteChoices,
} from '../model/scenario.ts';
import {
  scenarioSchema,
  type ScenarioFile,
  type StepEntry,
  type WrittenScenario,
} from '../spec/schema.ts';
import { listKeysAt } from '../spec/schema-keys.ts';
import { parseDurationUs } from '../spec/units.ts';
import {
  omitSetupNodes,
  toRunSubject,
  type RunSubject,
  type Protocols,
  listLinkedNodes,
} from '../model/subject.ts';
import type { ScenarioSource } from '../spec/scenario-source.ts';
import { checkStartDate } from './fault-requirements.ts';
import { listMetricDefinitions, listMetricNames } from '../metrics/metric-definitions.ts';

const DEFAULT_MAX_EVENTS = 1_000_000;
/** Matches a simulation module: `queue.sim.js`, or `queue.sim.js:two-workers`. */
const PROGRAM = /\.[cm]?[jt]sx?(?::[^/]*)?$/;

/**
 * Parses and validates the YAML text of a scenario.
 * @param file The name of the file, for error messages.
 * @param hasLines False if the text was generated, so errors cannot refer to lines of `file`.
 * @throws ScenarioError with every problem and its position.
 *
 * @example
 * const scenario = compileScenario(readFileSync('raft.yaml', 'utf8'), 'raft.yaml', PROTOCOLS);
 */
export function compileScenario(
  text: string,
  file: string,
  protocols: Readonly<Record<string, ProtocolDefinition>>,
  hasLines?: boolean,
): Scenario {
  return compileSource(text, file, protocols, hasLines).scenario;
}

/**
 * Compiles a document that a search derived from {@link compileSource}'s result. It gets no
 * defaults, which would put back what the search has removed.
 * @throws ScenarioError as {@link compileScenario} does.
 */
export function compileStoredDocument(
  document: ScenarioFile,
  file: string,
  protocols: Protocols,
): Scenario {
  const { draft, problems } = openDraft(document, file);
  return compileDraft(draft, findProtocol(draft, protocols, problems), file, problems).scenario;
}

interface CompiledSource {
  /** The stored form. */
  readonly document: ScenarioFile;
  readonly scenario: Scenario;
}

/**
 * Validates and compiles the text or the data of a scenario.
 * @throws ScenarioError as {@link compileScenario} does.
 */
export function compileSource(
  source: ScenarioSource,
  file: string,
  protocols: Protocols,
  hasLines: boolean = typeof source === 'string' && !PROGRAM.test(file),
): CompiledSource {
  const { draft, problems } = openDraft(source, file, hasLines);
  const subject = completeDocument(draft, file, protocols, problems);
  return compileDraft(draft, subject, file, problems, true);
}

/** @param known Null if the protocol is unknown, in which case the rest is checked against Raft. */
function compileDraft(
  draft: Draft,
  known: RunSubject | null,
  file: string,
  problems: Problems,
  isSource = false,
): CompiledSource {
  const parsed = scenarioSchema.safeParse(draft.value, PARSE_OPTIONS);
  if (known === null) problems.ignore((path, key) => needsProtocol(draft, path, key));
  problems.addSchemaIssues(parsed.error?.issues ?? [], listKeysAt);
  const valid =
    parsed.success && known !== null
      ? parsed.data
      : repairDocument(draft.value, problems, known !== null);
  if (valid === null) problems.throwIfAny();
  const subject = known ?? toRunSubject(PROTOCOLS['raft']!);
  const store = (written: WrittenScenario): ScenarioFile => {
    const stored = toStoredForm(written, subject, problems);
    // A shrunk run keeps the checks with which it was found.
    const getsChecks = isSource && subject.planner !== undefined && stored.origin === undefined;
    return getsChecks && hasAnyFault(stored) ? withDefaultChecks(stored) : stored;
  };
  const checked = store(valid!);
  checkNodeNames(checked, problems);
  const scenario = { ...compileSpec(checked, subject, problems), file };
  // The parsed copy has its keys in the order of the schema; the document keeps the user's order.
  return { document: store(draft.value as WrittenScenario), scenario };
}

function toStoredForm(
  written: WrittenScenario,
  subject: RunSubject,
  problems: Problems,
): ScenarioFile {
  const stored = splitFaults(written, problems);
  // Under `nemesis`, a profile is named literally.
  if (written.nemesis !== undefined || subject.defaultProfile === undefined) return stored;
  return resolveDefaultProfile(stored, subject.defaultProfile);
}

/**
 * Compiles a run that has passed the schema. Every entry point ends here.
 * @throws ScenarioError with everything that `problems` has collected.
 */
export function compileSpec(
  document: ScenarioFile,
  subject: RunSubject,
  problems: Problems,
): Scenario {
  const scenario = new Compilation(document, subject, problems).compile();
  checkRandomFaultCount(scenario, problems);
  problems.throwIfAny();
  return scenario;
}

class Compilation {
  readonly #file: ScenarioFile;
  readonly #subject: RunSubject;
  readonly #problems: Problems;

  constructor(file: ScenarioFile, subject: RunSubject, problems: Problems) {
    this.#file = file;
    this.#subject = subject;
    this.#problems = problems;
  }

  compile(): Scenario {
    const file = this.#file;
    const subject = this.#subject;
    const servers = expandNames(file.topology.servers, 'n');
    const clients = expandNames(file.topology.clients, 'c');
    const durationUs = parseDurationUs(file.duration);
    checkAutoProfile(file.nemesis, subject, this.#problems);
    if (durationUs === 0 && (file.workload ?? file.nemesis) !== undefined)
      this.#problems.add(
        ['duration'],
        'the duration is 0, so the workload and random faults cannot start',
        'set the length of the fault phase, such as 5s',
      );
    const maxDurationUs =
      file.workload?.minSuccesses !== undefined ? MAX_DURATION_FACTOR * durationUs : durationUs;
    const maxEvents = file.maxEvents ?? DEFAULT_MAX_EVENTS;
    const script = file.script ?? [];
    const stepIds = script.map((step, index) => step.id ?? `op${index + 1}`);
    const entries = file.faults ?? [];
    const targets = omitSetupNodes(subject, servers);
    const loaded = file.capacity === undefined ? [] : servers;
    const keyNames = getKeyNames(file.workload);
    const config = compileConfig(file, subject, { servers: targets, clients }, this.#problems);
    const granted = this.#grantSuite(config, servers.length);
    const assumes = [...this.#compileAssumptions(subject), ...granted.assumes];
    const roles = listProtocolRoles(subject, config, targets);
    checkRoleNames(targets, roles, this.#problems);
    const regions = compileRegions(file.network ?? {}, { servers, clients }, roles, this.#problems);
    const known: Names = {
      roles,
      regions,
      servers: targets,
      clients,
      setupNodes: servers.filter((name) => !targets.includes(name)),
      serviceNodes: subject.serviceNodes,
      httpMocks: subject.httpMocks,
      admin: subject.admin,
      contract: subject.contract,
      clusters: subject.clusters,
      linked: listLinkedNodes(subject, targets, clients),
      faultIds: entries.map((fault) => fault.id),
      lastingFaultIds: entries
        .filter((fault) => fault.for === undefined && fault.until === undefined)
        .filter(({ kind }) => getFaultDefinition(kind).endsItself !== true)
        .map((fault) => fault.id),
      // Self-driven clients have no script, so triggers refer to their operations by name.
      stepIds: subject.selfDriven ? ANY_NAME : stepIds,
      marks:
        subject.marks === ANY_NAME
          ? ANY_NAME
          : [...subject.marks, ...(subject.onDemandMarks ?? [])],
      messageTypes: subject.messageTypes,
      figures: listMetricNames(subject, loaded, keyNames),
      metricUnits: new Map(
        listMetricDefinitions(subject, loaded, keyNames).map(({ name, unit }) => [name, unit]),
      ),
      maxEvents,
      endUs: entries
        .filter(({ kind }) => kind === 'extend-duration')
        .reduce((us, { extendBy = '0us' }) => us + parseDurationUs(extendBy), maxDurationUs),
    };
    checkAdminWeights(file.nemesis, subject, this.#problems);
    const moments = new StartConditionCompiler(known, this.#problems);
    const compiler = new FaultCompiler(known, this.#problems, moments);
    const faults = entries.map((entry, index) => compiler.fault(entry, ['faults', index]));
    const steps = script.map((step, index): ScriptStep => {
      const path = ['script', index];
      this.#checkNode(step.client, [...path, 'client'], clients, 'client');
      return {
        id: stepIds[index]!,
        start: moments.compile(step, path, stepIds[index]!),
        client: step.client,
        f: step.do,
        key: step.key ?? 'x',
        value: step.value ?? null,
        ...(step.choices && {
          choices: this.#compileChoices(step.choices, [...path, 'choices'], subject, servers),
        }),
      };
    });
    checkStartDate(file.startDate, faults, subject.hasCalendar, this.#problems);
    reportTriggerCycles(faults, steps, this.#problems);
    this.#checkIds(stepIds, faults);
    this.#checkOperations(subject, config);
    checkWorkloadValues(file.workload, subject, this.#problems);
    const { network, links } = compileNetwork(
      file.network ?? {},
      [...servers, ...clients],
      regions,
      this.#problems,
    );
    const disk = compileDisk(file.disk ?? {}, this.#problems);
    const profiles = [network, ...links.map(({ profile }) => profile)];
    const context = createRecoveryContext(file, servers.length, clients, profiles, disk);
    const recovery = computeRecoveryBound(subject, config, context);
    return {
      name: file.name,
      title: file.title,
      claim: file.claim?.trim() ?? '',
      source: file.source?.trim() ?? '',
      tags: file.tags ?? [],
      ...(file.suiteLevel !== undefined && { suiteLevel: file.suiteLevel }),
      baseline: file.baseline,
      ...(file.runToEnd !== undefined && { runsToEnd: file.runToEnd }),
      ...(file.edited === true && { isEdited: true }),
      ...(file.origin !== undefined && { isShrunk: true }),
      file: null,
      defaultSeed: file.seed ?? '1',
      protocol: subject.definition ?? subject,
      subject,
      bug: compileBug(file, subject, this.#problems),
      config,
      servers,
      clients,
      network,
      links,
      disk,
      ...(file.capacity === undefined
        ? {}
        : { capacity: compileCapacity(file.capacity, known, subject, this.#problems) }),
      ...(file.startDate !== undefined && { startDateMs: Date.parse(file.startDate) }),
      clocks: Object.entries(file.clocks ?? {}).map(([node, clock]) => {
        this.#checkNode(node, ['clocks', node], [...servers, ...clients]);
        return {
          node,
          offsetUs: clock.offset === undefined ? 0 : parseDurationUs(clock.offset),
          driftPpm: clock.driftPpm ?? 0,
        };
      }),
      ties: file.ties ?? 'fifo',
      durationUs,
      ...compileLiveness(file.liveness, subject, config, servers, recovery, this.#problems),
      ...compileProgress(file, subject, this.#problems),
      recovery,
      recoveryContext: context,
      mayLose: context.mayLose,
      quorumCommitsUs: compileQuorumCommits(
        file.liveness,
        subject,
        config,
        profiles,
        disk,
        this.#problems,
      ),
      idleUs: compileIdle(file, subject, profiles, this.#problems),
      maxEvents,
      workload: compileWorkload(file.workload, clients, durationUs, this.#problems),
      script: steps,
      faults,
      mayMiss: new Set(entries.filter((fault) => fault.mayMiss).map((fault) => fault.id)),
      nemesis: compileNemesis(
        file.nemesis,
        clients,
        durationUs,
        config === null ? [] : listOmittedFaults(subject, config, servers.length, assumes),
        this.#problems,
        subject.contract !== undefined,
        file.assumes !== undefined,
      ),
      ...compileChecks(file, subject, clients, this.#problems),
      requireOkDuringFaults: this.#compileOkDuringFaults(subject),
      required: compileRequire(file.require ?? {}, known, this.#problems, file.liveness !== 'none'),
      ...this.#compileDeclarations(subject, granted.mayFail),
      assumes,
      writtenTimeouts: listWrittenTimeouts(file.config),
      warnings: this.#problems.warnings,
    };
  }

  #compileOkDuringFaults(subject: RunSubject): readonly string[] {
    const required = this.#file.require?.okDuringFaults ?? [];
    for (const [index, f] of required.entries())
      this.#checkOperation(f, ['require', 'okDuringFaults', index], subject);
    return required;
  }

  /** A suite that runs as it is written has the default settings as its variant. */
  #grantSuite(config: unknown, serverCount: number): ReturnType<typeof grantNeeds> {
    const { tags = [], pinned, suiteLevel, config: written = {} } = this.#file;
    const { campaign } = this.#subject;
    const isSuite = tags.includes(SUITE_TAG) && pinned === undefined && config !== null;
    const risks = isSuite ? (this.#subject.listRisks?.(config, serverCount) ?? []) : [];
    const hints = campaign?.select?.({ isSuite, suiteLevel, config: written, operations: [] });
    return grantNeeds(risks, (risk) =>
      isAcceptedBySuite(risk, hints ?? campaign, (key) => Object.hasOwn(written, key)),
    );
  }

  #compileAssumptions({ planner, contract }: RunSubject): Scenario['assumes'] {
    const { assumes = [] } = this.#file;
    if (assumes.length > 0 && (planner ?? contract) !== undefined)
      this.#problems.add(
        ['assumes'],
        'only the scenario of a protocol has `assumes`',
        contract === undefined ? 'choose the faults under `faults`' : 'write `adapter.assumes`',
      );
    return assumes;
  }

  #compileDeclarations(
    subject: RunSubject,
    granted: readonly string[],
  ): Pick<Scenario, 'declared' | 'mayFail'> {
    const invariants = subject.invariants.map((invariant) => invariant.name);
    const known = [...DECLARABLE_PROPERTIES, ...invariants, ...listCheckNames(this.#file)];
    const declared: Record<string, Declared> = {};
    const mayFail: string[] = [];
    for (const [written, verdict] of Object.entries(this.#file.properties ?? {})) {
      const name = invariants.includes(written) ? written : resolvePropertyName(written);
      const problem = !known.includes(name)
        ? {
            message: `unknown property "${written}"`,
            fix: suggest(written, known),
          }
        : Object.hasOwn(declared, name) || mayFail.includes(name)
          ? {
              message: `"${written}" is declared twice`,
              fix: `keep one line for ${name}`,
            }
          : null;
      if (problem !== null)
        this.#problems.add(['properties'], problem.message, problem.fix, written);
      if (verdict === MAY_FAIL && !isBasedOnBuiltIn(subject))
        this.#problems.add(
          ['properties'],
          `\`${MAY_FAIL}\` accepts what the settings of a built-in protocol explain`,
          'write `violated`, or save the failure with `corpus add` and use `--known`',
          written,
        );
      // An edited run expects no violation, but a declaration also switches its check on.
      const isEdited = this.#file.edited === true;
      if (verdict !== MAY_FAIL) declared[name] = isEdited ? 'holds' : verdict;
      else if (!isEdited) mayFail.push(name);
    }
    return { declared, mayFail: [...mayFail, ...granted.filter((name) => !(name in declared))] };
  }

  #checkIds(stepIds: readonly string[], faults: readonly Fault[]): void {
    const seen = new Set<string>();
    const check = (id: string, path: Path): void => {
      if (seen.has(id))
        this.#problems.add(path, `the id "${id}" is used twice`, 'rename one', 'id');
      seen.add(id);
    };
    for (const [index, fault] of faults.entries()) check(fault.id, ['faults', index]);
    for (const [index, id] of stepIds.entries()) check(id, ['script', index]);
  }

  #compileChoices(
    written: NonNullable<StepEntry['choices']>,
    path: Path,
    { contract }: RunSubject,
    servers: readonly string[],
  ): SuiteChoices {
    if (contract === undefined)
      this.#problems.add(path, 'only a simulation with an `adapter` has choices', 'remove it');
    else
      for (const key of Object.keys(written).filter((one) => !contract.choices.includes(one)))
        this.#problems.add(
          [...path, key],
          `the contract "${contract.name}" does not make this choice`,
          `use only ${contract.choices.join(' and ')}`,
        );
    const { hold, ...choices } = written;
    if (choices.server !== undefined)
      this.#checkNode(choices.server, [...path, 'server'], servers, 'server');
    return { ...choices, ...(hold !== undefined && { holdUs: parseDurationUs(hold) }) };
  }

  #checkNode(name: string, path: Path, known: readonly string[], noun = 'node'): void {
    if (!known.includes(name))
      this.#problems.add(path, `unknown ${noun} "${name}"`, suggest(name, known));
  }

  /**
   * Checks that the protocol supports each operation, key and value of the script and the workload.
   */
  #checkOperations(subject: RunSubject, config: unknown): void {
    const { script = [], workload } = this.#file;
    const check = (f: string, path: Path, key?: string): void => {
      this.#checkOperation(f, path, subject, key);
      const invalid = config === null ? null : (subject.validateOperation?.(config, f) ?? null);
      if (invalid !== null) this.#problems.add(path, invalid.reason, invalid.fix, key);
    };
    for (const [index, step] of script.entries()) {
      check(step.do, ['script', index, 'do']);
      const invalid = subject.validateKey?.(step.key ?? '') ?? null;
      if (invalid !== null)
        this.#problems.add(['script', index, 'key'], invalid.reason, invalid.fix);
      if (!subject.operations.includes(step.do)) continue;
      const invalidValue = subject.validateValue?.(step.do, step.key ?? 'x', step.value) ?? null;
      if (invalidValue === null) continue;
      const { path, reason, fix, key } = invalidValue;
      this.#problems[invalidValue.ignored === true ? 'warn' : 'add'](
        ['script', index, 'value', ...path],
        reason,
        fix,
        key,
      );
    }
    for (const f of Object.keys(workload?.mix ?? {})) check(f, ['workload', 'mix'], f);
  }

  #checkOperation(f: string, path: Path, subject: RunSubject, key?: string): void {
    // Clients that start their own operations may record any name.
    if (subject.selfDriven && path[0] === 'require') return;
    if (subject.selfDriven && subject.definition === undefined)
      this.#problems.add(
        path,
        `the clients of ${subject.name} start their own operations`,
        `remove \`${path[0]!}\`, or give the simulation an \`adapter\` with one function for each operation`,
        key,
      );
    else if (!subject.operations.includes(f))
      this.#problems.add(
        path,
        `${subject.name} has no operation "${f}"`,
        suggest(f, subject.operations),
        key,
      );
  }
}

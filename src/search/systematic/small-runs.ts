// The runs into which the search injects faults: a scenario's script, or the small runs of its
// protocol with their settings.

import { isSameJson } from '../../history/index.ts';
import { ConfigError, type ConfigInput, type SmallRun } from '../../protocols/index.ts';
import {
  EXPECTATIONS_MET,
  expandNames,
  type FaultEntry,
  type Scenario,
  type BaseRunId,
  type StepEntry,
  type RunSubject,
  toRunSubject,
} from '../../scenario/index.ts';
import { RandomStream, selectFaults } from '../../sim/index.ts';
import { omit, ScenarioError } from '../../util/index.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
  findRunSubject,
} from '../documents/document.ts';
import { isSuite, selectHints, withoutSuiteTag } from '../documents/suite.ts';
import { isPinned, restorePins } from '../strategies/pins.ts';
import { listOfferedFaults } from '../strategies/swarm-admin.ts';
import { PROTOCOL_KINDS } from '../strategies/swarm-faults.ts';
import { adjustLivenessBound, drawLiveness } from '../strategies/swarm-liveness.ts';
import { findAcceptedSize } from '../strategies/swarm.ts';
import { addsRisk, withVariantAssumptions } from '../strategies/variant-assumptions.ts';
import { createFaultMenu, type FaultMenu, type FaultWishes } from './fault-menu.ts';
import { drawNoise } from './noise.ts';
import { coverPairs, type Row } from './pairwise.ts';
import type { UnnamedFault } from './schedule.ts';
import { deriveSmallRuns } from './workload-runs.ts';

/** A small run with its settings and seed, before the search adds faults. */
export interface BaseRun extends BaseRunId {
  readonly title: string;
  /** False for a small run that replaces a workload. */
  readonly isOwnScript: boolean;
  readonly document: ScenarioDocument;
  readonly scenario: Scenario;
  readonly menu: FaultMenu;
  readonly noise: readonly UnnamedFault[];
}

/** Null stands for the scenario's own script. */
type Script = SmallRun | null;

/** The final writes cost more than the rest of a small run, so most samples only read. */
const FULL_CHECK_PPM = 250_000;
const DURATION = /\d[mu]?s$/;
const QUORUM_CORE_PPM = 250_000;

export class SmallRuns {
  /** The names of the protocol's small runs that do not fit the scenario's own settings. */
  readonly omitted: string[] = [];
  readonly scripts: readonly Script[];
  readonly #subject: Subject;
  readonly #protocol: RunSubject;
  readonly #original: Scenario;
  readonly #isVaried: boolean;
  readonly #groups: readonly (readonly ConfigInput[])[];
  #rows: readonly Row[] | null = null;

  constructor(subject: Subject, swarm: boolean) {
    const { document, protocols } = subject;
    this.#subject = subject;
    this.#protocol = toRunSubject(protocols[document.protocol]!);
    this.#original = compileDocument(subject);
    this.#isVaried = swarm || isSuite(document);
    const {
      variants = [],
      suiteVariants = [],
      smallRunVariants,
    } = selectHints(document, this.#protocol) ?? {};
    this.#groups = this.#isVaried ? (smallRunVariants ?? [...variants, ...suiteVariants]) : [];
    this.scripts = this.#selectScripts();
  }

  #selectScripts(): readonly Script[] {
    const { workload, script = [] } = this.#subject.document;
    if (workload === undefined || script.length > 0) return [null];
    const named = listNamedRuns(this.#subject);
    const fitting = named.filter(
      (run) => (run.faults === undefined || this.#allowsAnyFault()) && this.#tryCompile(run, []),
    );
    this.omitted.push(...named.filter((run) => !fitting.includes(run)).map(({ name }) => name));
    return fitting.length > 0 ? fitting : deriveSmallRuns(this.#subject);
  }

  /** Each script with the scenario's settings, and then each pair of settings with some script. */
  #listRows(): readonly Row[] {
    const sizes = [this.scripts.length, ...this.#groups.map(({ length }) => length)];
    const isValid = ([script, ...values]: Row): boolean =>
      (script === undefined ? this.scripts : [this.scripts[script] ?? null]).some(
        (one) => this.#fitSettings(one, values) !== null,
      );
    this.#rows ??= [
      ...this.scripts.map((_, index) => [index]),
      ...coverPairs(sizes, isValid).filter(([, ...values]) =>
        values.some((value, group) => Object.keys(this.#groups[group]![value!] ?? {}).length > 0),
      ),
    ];
    return this.#rows;
  }

  /**
   * The number of runs whose faults are enumerated. In them, a power loss takes every unsynced write,
   * as any disk may. If the scenario states another outcome, each script runs with that one too.
   */
  get count(): number {
    const { unsynced = 'none' } = this.#subject.document.disk ?? {};
    return this.#listRows().length + (unsynced === 'none' ? 0 : this.scripts.length);
  }

  /** Returns null if there is no run with this number. */
  find({ seed, mode, number }: BaseRunId): BaseRun | null {
    const isSampled = mode !== 'systematic';
    const stream = isSampled ? new RandomStream(seed, 'campaign/small-runs/settings') : null;
    if (!isSampled && number > this.count) return null;
    const rows = isSampled ? [] : this.#listRows();
    const [index = Infinity, ...planned] = rows[number - 1] ?? [number - 1 - rows.length];
    const script = this.scripts[index];
    if (script === undefined) return null;
    const values = stream === null ? planned : this.#drawValues(script, stream);
    let document = this.#createDocument(script, values, stream)!;
    if (number <= rows.length)
      document = { ...document, disk: { ...document.disk, unsynced: 'none' } };
    const scenario = compileDocument(withDocument(this.#subject, document));
    const menu = createFaultMenu(scenario, this.#readWishes(), isSampled);
    const title = script?.name ?? (document.script === undefined ? 'the simulation' : 'the script');
    const noise = mode === 'noisy' ? drawNoise(scenario, menu, stream!) : [];
    return {
      seed,
      mode,
      number,
      title,
      isOwnScript: script === null,
      document,
      scenario,
      menu,
      noise,
    };
  }

  #drawValues(script: Script, stream: RandomStream): Row {
    return this.#groups.reduce<Row>((values, group) => {
      const drawn = [...values, stream.below(group.length)];
      return this.#fitSettings(script, drawn) === null ? [...values, undefined] : drawn;
    }, []);
  }

  /** Returns null if the chosen fragments contradict each other, the script or a kept setting. */
  #fitSettings(script: Script, values: Row): { config: ConfigInput; servers: number } | null {
    const { document } = this.#subject;
    const own = document.config ?? {};
    const kept = Object.entries(own).filter(
      ([key]) => !this.#isVaried || isSuite(document) || isPinned(document, 'config', key),
    );
    const needed = script?.config ?? {};
    // Another timeout changes only the length of a small run, not what it is about.
    const contradicts = ([key, value]: [string, unknown]): boolean =>
      key in needed && !isSameJson(needed[key], value) && !DURATION.test(String(value));
    if (kept.some(contradicts)) return null;
    const chosen = new Map([...Object.entries(needed), ...kept]);
    for (const [group, value] of values.entries())
      for (const [key, setting] of Object.entries(this.#groups[group]![value!] ?? {})) {
        if (chosen.has(key) && !isSameJson(chosen.get(key), setting)) return null;
        chosen.set(key, setting);
      }
    const config = { ...own, ...Object.fromEntries(chosen) };
    const ownSize = expandNames(document.topology.servers, 'n').length;
    const isFree = script !== null && this.#canResize('servers');
    const servers = isFree
      ? findAcceptedSize(this.#protocol, config, script.topology.servers)
      : findAcceptedSize(this.#protocol, config, ownSize, ownSize);
    if (servers === undefined) return null;
    const parsed = this.#protocol.parseConfig(config, servers);
    const isSupported = ((script ?? document).script ?? []).every(
      (step) => (this.#protocol.validateOperation?.(parsed, step['do'] as string) ?? null) === null,
    );
    const isUnsafe = addsRisk({ ...own, ...needed }, config, servers, document, this.#protocol);
    return isSupported && !isUnsafe ? { config, servers } : null;
  }

  #canResize(side: 'servers' | 'clients'): boolean {
    const { document } = this.#subject;
    return (
      this.#isVaried &&
      typeof document.topology[side] === 'number' &&
      !isPinned(document, 'topology', side) &&
      !namesNodes(document)
    );
  }

  #tryCompile(script: Script, values: Row): boolean {
    try {
      const document = this.#createDocument(script, values, null);
      if (document !== null) compileDocument(withDocument(this.#subject, document));
      return document !== null;
    } catch (error) {
      if (error instanceof ScenarioError || error instanceof ConfigError) return false;
      throw error;
    }
  }

  /** @param stream Present for a sample, which also varies the disks and the checks. */
  #createDocument(
    script: Script,
    values: Row,
    stream: RandomStream | null,
  ): ScenarioDocument | null {
    const { document: original } = this.#subject;
    const settings = this.#fitSettings(script, values);
    if (settings === null) return null;
    // `require` describes the run as it was written, unless the scenario declares that it must hold.
    const isRequired = script === null && this.#original.declared[EXPECTATIONS_MET] !== undefined;
    let document: ScenarioDocument = {
      ...(isRequired ? original : omit(original, 'require')),
      ...(Object.keys(settings.config).length > 0 && { config: settings.config }),
      ...(script !== null && this.#applyScript(script, settings.servers, stream)),
    };
    if (this.#isVaried) {
      const wantsCore = script !== null && stream?.chance(QUORUM_CORE_PPM) === true;
      document = omit(restorePins(document, original), 'nemesis');
      document = { ...document, ...drawLiveness(document, this.#protocol, wantsCore) };
      document = { ...document, ...adjustLivenessBound(document, this.#protocol) };
    }
    document = withVariantAssumptions(restorePins(document, original), original, this.#protocol);
    document = withoutSuiteTag(document);
    const scene = (script?.faults ?? []).map((one, index) => ({ id: `scene${index + 1}`, ...one }));
    return {
      ...omit(document, 'nemesis', 'workload', 'pinned', 'claim'),
      // An added fault may keep one of these from acting.
      faults: [...(original.faults ?? []), ...(scene as FaultEntry[])].map((one) => ({
        ...one,
        mayMiss: true,
      })),
    };
  }

  #applyScript(
    run: SmallRun,
    servers: number,
    stream: RandomStream | null,
  ): Partial<ScenarioDocument> {
    const { topology, network, disk, liveness, properties } = this.#subject.document;
    const stated = typeof liveness === 'string' ? { within: liveness } : liveness;
    const isFull =
      stated?.maxMessageChain !== undefined || (stream?.chance(FULL_CHECK_PPM) ?? true);
    return {
      title: `A small run: ${run.name}`,
      script: run.script as StepEntry[],
      duration: run.duration,
      ...(run.properties && { properties: { ...properties, ...run.properties } }),
      liveness: liveness === 'none' ? liveness : { check: isFull ? 'full' : 'reads', ...stated },
      topology: {
        ...topology,
        ...(this.#canResize('servers') && { servers }),
        ...(this.#canResize('clients') && { clients: run.topology.clients }),
      },
      ...(this.#isVaried && {
        network: { ...network, latency: ['1ms', '2ms'] },
        disk: {
          ...(stream !== null && { unsynced: stream.pick(['none', 'prefix', 'subset'] as const) }),
          ...disk,
          sync: '1ms',
        },
      }),
    };
  }

  /** A simulation of nodes stores the profile `default` as `nodes`. */
  #allowsAnyFault(): boolean {
    const { nemesis } = this.#subject.document;
    const profile = (typeof nemesis === 'string' ? nemesis : nemesis?.profile) ?? 'default';
    return this.#original.nemesis?.hasOwnWeights !== true && ['default', 'nodes'].includes(profile);
  }

  #readWishes(): FaultWishes {
    const { nemesis: written } = this.#subject.document;
    const from = typeof written === 'object' ? written.from : undefined;
    const { nemesis, subject } = this.#original;
    const hasOwnWeights = nemesis?.hasOwnWeights === true;
    const excluded = selectFaults(
      // The clients of a simulation of nodes hold what its rules count, so they stay up.
      ...(subject.selfDriven ? [['restarts', 'hits-clients'] as const] : []),
      // No lease survives this, and only a protocol with a suite says whether it has any.
      ...(subject.campaign === undefined ? [['freezes-clock'] as const] : []),
    );
    const kinds = [
      ...PROTOCOL_KINDS,
      ...selectFaults(['resets-connections']),
      ...listOfferedFaults(subject.admin?.offers),
    ].filter((kind) => !excluded.includes(kind));
    return {
      weights: this.#allowsAnyFault()
        ? Object.fromEntries(kinds.map((kind) => [kind, 1]))
        : (nemesis?.profile.weights ?? {}),
      hasOwnWeights,
      fromUs: from === undefined ? 0 : nemesis!.fromUs,
      untilUs: nemesis?.untilUs ?? Infinity,
    };
  }
}

function namesNodes({ faults = [], clocks, network }: ScenarioDocument): boolean {
  return (
    faults.length > 0 || clocks !== undefined || (network?.links ?? network?.regions) !== undefined
  );
}

/** Returns the small runs of the protocol, unless the scenario insists on what they would replace. */
export function listNamedRuns(subject: Subject): readonly SmallRun[] {
  const { document } = subject;
  const { pinned = [], faults = [] } = document;
  if (faults.length > 0 || pinned.some((key) => key.split('.')[0] === 'workload')) return [];
  return selectHints(document, findRunSubject(subject))?.smallRuns ?? [];
}

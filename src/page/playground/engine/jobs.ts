// The work that the playground does in a web worker. Inputs and results are plain data.

import type { BugDefinition, OperationRequest } from '../../../protocols/index.ts';
import {
  BUILT_IN_DESCRIPTIONS,
  compileSource,
  PROTOCOLS,
  runScenario,
  toRunSubject,
  type FaultEntry,
  type Scenario,
} from '../../../scenario/index.ts';
import {
  findFailure,
  listTimerLimits,
  withExplicitFaults,
  withoutSuiteTag,
  writeScenario,
  type ScenarioDocument,
} from '../../../search/index.ts';
import { RandomStream } from '../../../sim/index.ts';
import { fact, factText, omit, ScenarioError } from '../../../util/index.ts';
import { collectRun } from '../../../report/html/collect-run.ts';
import { MAX_PLAYGROUND_EVENTS as MAX_EVENTS } from '../../../report/html/playground-document.ts';
import { RunProbe } from '../../../report/html/run-probe.ts';
import { formatReplayCommand } from '../../../report/replay-command.ts';
import { formatNumber } from '../../../report/text/format.ts';
import { LIVE_JOBS } from '../../live/run-again.ts';
import { packRun, type PackedRun } from './pack-run.ts';
import { listMarks, type DescribedMark } from './list-marks.ts';
import { listSettings, type Setting } from '../settings.ts';

/** The text of a listed scenario with its name, or a scenario that the reader has changed. */
export type Source =
  | { readonly name: string; readonly text: string }
  | { readonly document: ScenarioDocument };

/** The facts about a scenario that the page needs besides its run. */
export interface Setup {
  readonly document: ScenarioDocument;
  /** The same run as a basis for actions: it has explicit faults, and is marked as edited. */
  readonly editable: ScenarioDocument;
  readonly durationUs: number;
  /** An example of each operation that the clients can perform. */
  readonly requests: readonly OperationRequest[];
  readonly bugs: readonly Pick<BugDefinition, 'id' | 'mutation' | 'needs'>[];
  readonly settings: readonly Setting[];
  /** The statement of each property, by its displayed name. */
  readonly statements: Readonly<Record<string, string>>;
  readonly marks: readonly DescribedMark[];
  /** The faults that the first action adds, so that the protocol runs by itself. */
  readonly timerLimits: readonly FaultEntry[];
}

const TOO_LONG = fact`This run exceeds the playground's limit of ${formatNumber(MAX_EVENTS)} events. Shorten it, or use the report command.`;
const EXAMPLE_VALUES: Readonly<Record<string, unknown>> = {
  write: 2,
  cas: [1, 2],
  add: 1,
  append: 'a',
};

const LEVEL_STATEMENTS = {
  sequential: "One order of all operations respects each client's order, but not always real time.",
  'weak-causal': 'No client sees a write without the writes that led to it.',
};

export const JOBS = {
  ...LIVE_JOBS,

  run(source: Source): { readonly setup: Setup; readonly run: PackedRun } {
    if ('document' in source) checkRequests(source.document);
    // The command line compiles the saved file in the same way, which gives the same hash.
    const { document, scenario } =
      'text' in source
        ? compileSource(source.text, source.name, PROTOCOLS)
        : compileSource(source.document, 'scenario', PROTOCOLS);
    const probe = new RunProbe({ recordsTimers: true });
    const seed = scenario.defaultSeed;
    const result = runScenario(scenario, {
      seed,
      trace: 'full',
      prepare: probe.attach,
      judgeBug: true,
      ...(scenario.maxEvents > MAX_EVENTS && { untilEvent: MAX_EVENTS }),
    });
    if (result.events >= MAX_EVENTS) throw new RangeError(factText(TOO_LONG), { cause: TOO_LONG });
    const file = 'text' in source ? source.name : `${document.name}.yaml`;
    const data = collectRun(result, probe, {
      reproduce: formatReplayCommand({ target: file, seed }, result.hash),
    });
    const editable = markEdited(withExplicitFaults(document, result.schedule));
    return {
      setup: {
        document,
        editable,
        settings: listValidSettings(editable, scenario),
        statements: listStatements(scenario),
        marks: listMarks(result.world, data, probe.marks),
        timerLimits: listTimerLimits(scenario),
        durationUs: scenario.durationUs,
        requests: listRequests(scenario),
        bugs: scenario.subject.bugs.map(({ id, mutation, needs }) => ({ id, mutation, needs })),
      },
      run: packRun(data),
    };
  },

  format: (document: ScenarioDocument): string => writeScenario(document),
  search: findFailure,
};

/** Keeps every check and the claim. The baseline now differs in more than one setting. */
function markEdited(document: ScenarioDocument): ScenarioDocument {
  const name = `${document.name.replace(/-edited$/, '')}-edited`;
  return { ...omit(withoutSuiteTag(document), 'baseline'), name, edited: true };
}

/** The compiler finds these problems too, but its message is about a file, and only in English. */
function checkRequests({ protocol, script }: ScenarioDocument): void {
  const last = Array.isArray(script) ? script.at(-1) : undefined;
  if (
    last?.id === undefined ||
    !/^request-\d+$/.test(last.id) ||
    !Object.hasOwn(PROTOCOLS, protocol)
  )
    return;
  const subject = toRunSubject(PROTOCOLS[protocol]!);
  const { key = 'x', value } = last;
  const problem = subject.validateKey?.(key) ?? subject.validateValue?.(last.do, key, value);
  if (problem?.text !== undefined && !('ignored' in problem))
    throw new RangeError(problem.reason, { cause: problem.text });
}

/** Leaves out the values that the rest of the scenario rules out. */
function listValidSettings(document: ScenarioDocument, { servers }: Scenario): Setting[] {
  const isValid = (changed: ScenarioDocument): boolean => {
    try {
      compileSource(changed, 'scenario', PROTOCOLS);
      return true;
    } catch (error) {
      if (error instanceof ScenarioError) return false;
      throw error;
    }
  };
  return listSettings(document, servers)
    .map((setting) => ({
      ...setting,
      choices: new Map([...setting.choices].filter(([, changed]) => isValid(changed))),
    }))
    .filter(({ choices, current }) => [...choices.keys()].some((value) => value !== current));
}

function listStatements({ subject }: Scenario): Record<string, string> {
  const own = subject.invariants.map(({ name, statement }) => [name, statement] as const);
  return Object.fromEntries([
    ...Object.entries({ ...BUILT_IN_DESCRIPTIONS, ...LEVEL_STATEMENTS }),
    ...own,
  ]);
}

function listRequests({ subject, config, script, workload }: Scenario): OperationRequest[] {
  const stream = new RandomStream('1', 'playground/requests/examples');
  return subject.operations
    .filter((f) => (subject.validateOperation?.(config, f) ?? null) === null)
    .map((f) => {
      const key = script.find((step) => step.f === f)?.key ?? workload?.keyNames?.[0] ?? 'x';
      return {
        f,
        key,
        value: subject.generateValue?.(f, key, [key, 'y'], stream) ?? EXAMPLE_VALUES[f] ?? null,
      };
    });
}

import {
  findModel,
  formatClient,
  mayBeQueue,
  readValues,
  type CheckAllOptions,
} from '../../checker/index.ts';
import { assignLanes, NEVER, type History } from '../../history/index.ts';
import { isStoreModel } from '../../scenario/index.ts';
import {
  formatHistoryVerdict,
  getHistoryLabel,
  getHistoryOutcome,
  type HistoryVerdict,
} from '../text/history-verdict.ts';
import { factText, omit } from '../../util/index.ts';
import { collectOperations } from './operation-data.ts';
import { collectOrders, listOmissions, collectModel } from './order-data.ts';
import type { NodeData, PropertyData, RunData } from './report-data.ts';
import { collectTransactions } from './transaction-data.ts';
import { createValueList } from './value-list.ts';

/** The options of the checker that say what the operations mean. */
export type HistoryQuery = Pick<
  CheckAllOptions,
  'model' | 'independent' | 'initial' | 'unknownInitial' | 'nilRead' | 'casFail'
>;

/** The pairs of a history that has been read must not be divided again. */
const AS_READ = { independent: false };

/** A summary also names the options of the library, but a report comes from the command line. */
const LIBRARY_HINT = / \(in the library: [^)]*\)/;

/** The result of `check` for one file. */
interface CheckedHistory {
  readonly name: string;
  readonly path: string;
  readonly query: HistoryQuery;
  readonly verdicts: readonly HistoryVerdict[];
  /** Those of the verdicts that affect the outcome. */
  readonly deciding: readonly HistoryVerdict[];
  readonly reproduce: string;
}

/**
 * Builds report data for a standalone history. Each process becomes a lane, and there are no
 * messages.
 */
export function collectHistory(recorded: History, checked: CheckedHistory): RunData {
  const { name, path, query, verdicts, deciding, reproduce } = checked;
  const history = applyQuery(recorded, query);
  const main =
    deciding.find((one) => getHistoryOutcome(one) === 'failed') ??
    deciding.find((one) => getHistoryOutcome(one) === 'inconclusive') ??
    deciding[0] ??
    verdicts[0]!;
  const outcome = getHistoryOutcome(main);
  const whyNoModel = explainUnreplayable(query);
  const isReplayable = whyNoModel === undefined;
  const model = isReplayable && findModel(main.model) !== undefined ? main.model : null;
  // An order would claim what the check has left open.
  const ordered = main.consistency === 'linearizable' && outcome !== 'inconclusive' ? model : null;
  const { nodes, nodeOf } = layOutClients(history);
  const operations = collectOperations(
    history,
    null,
    (_, index) => nodeOf[index]!,
    new Map(),
    isStoreModel(model),
  );
  const times = operations.flatMap(({ invokeUs, completeUs }) => completeUs ?? invokeUs ?? []);
  const eventLabels = times.length === 0 ? labelEvents(history) : undefined;
  const empty = createEmptyRun();
  return {
    ...empty,
    head: {
      ...empty.head,
      scenario: name,
      outcome,
      // Without times, the diagram places operations by the positions of their events.
      virtualUs: eventLabels?.length ?? times.reduce((last, us) => Math.max(last, us), 0),
      ...(eventLabels && { eventLabels }),
      nodes,
      text: verdicts.flatMap((verdict) => formatHistoryVerdict(path, verdict)),
      reproduce,
      properties: verdicts.map(toProperty),
      told: outcome === 'passed' ? -1 : verdicts.indexOf(main),
      ...collectOrders(history, ordered, main.core, AS_READ),
      operations,
      model: collectModel(history, model),
      ...(!isReplayable && { whyNoModel }),
      transactions: isReplayable
        ? collectTransactions(history, { ...query, ...AS_READ }, verdicts)
        : null,
      left: listOmissions(history, ordered),
    },
  };
}

function explainUnreplayable({ model, unknownInitial }: HistoryQuery): string | undefined {
  if (typeof model === 'object') return 'The page cannot run a custom model';
  return unknownInitial === true
    ? 'The page cannot replay operations from an unknown initial value'
    : undefined;
}

/** Returns the history as the checker reads it. */
function applyQuery(recorded: History, query: HistoryQuery): History {
  const { model, independent } = query;
  const isAsRecorded = typeof model === 'object' && independent === undefined;
  const read = isAsRecorded
    ? recorded
    : readValues(recorded, independent, !mayBeQueue(model)).history;
  return read.withDialect(omit(query, 'model', 'independent', 'unknownInitial'));
}

function toProperty(result: HistoryVerdict): PropertyData {
  const { consistency, model, vacuous, summary, reasons = [], core, procedure } = result;
  const label = getHistoryLabel(result);
  const context = 'context' in result ? result.context : [];
  return {
    name: consistency === 'invariant' ? model : consistency,
    verdict: label === 'not judged' ? 'inconclusive' : label,
    ...(result.verdict === 'not judged' && { notJudged: result.reason ?? '' }),
    declared: 'holds',
    sentence: vacuous === undefined ? summary.replace(LIBRARY_HINT, '') : `${vacuous}.`,
    because: reasons.map((reason) => factText(reason)),
    operations: [...core, ...context].sort((a, b) => a - b),
    event: null,
    procedure,
  };
}

/** Names each invocation and completion by its line, and by its time as the file has it. */
function labelEvents({ columns }: History): string[] {
  const { invoke, complete, invokeLine, completeLine, writtenTimes } = columns;
  const labels: string[] = [];
  const add = (position: number, line: number, time: unknown): void => {
    const place = line > 0 ? `line ${line}` : `event ${position}`;
    if (position !== NEVER)
      labels[position] = writtenTimes === undefined ? place : `${place}: ${String(time)}`;
  };
  for (const [index, position] of invoke.entries()) {
    add(position, invokeLine[index]!, writtenTimes?.[2 * index]);
    add(complete[index]!, completeLine[index]!, writtenTimes?.[2 * index + 1]);
  }
  return Array.from(labels, (label: string | undefined) => label ?? '');
}

/** Returns a run in which nothing happened. */
export function createEmptyRun(): RunData {
  const none = createValueList([]);
  return {
    head: {
      scenario: '',
      title: '',
      claim: '',
      source: '',
      protocol: '',
      bug: null,
      seed: '',
      hash: '',
      outcome: 'inconclusive',
      events: 0,
      virtualUs: 0,
      healUs: null,
      nodes: [],
      text: [],
      reproduce: '',
      properties: [],
      told: -1,
      culprit: null,
      violationRow: -1,
      faults: [],
      operations: [],
      clocks: [],
      model: null,
      orders: [],
      transactions: null,
      schedule: { yaml: '', shrunk: null, command: '' },
      messages: { sent: 0, delivered: 0, lost: 0 },
      looks: [],
      places: [],
      left: [],
      rowsInRun: 0,
    },
    rows: {
      event: new Int32Array(0),
      timeUs: new Float64Array(0),
      kind: new Uint8Array(0),
      node: new Int16Array(0),
      peer: new Int16Array(0),
      a: new Int32Array(0),
      cause: new Int32Array(0),
      payload: new Int32Array(0),
      place: new Int32Array(0),
      draws: new Int32Array(0),
    },
    payloads: none,
    states: {
      row: new Int32Array(0),
      node: new Int16Array(0),
      look: new Int32Array(0),
      deltas: none,
    },
  };
}

/** Gives a client as many lanes as it has operations open at once. Unknown clients share theirs. */
function layOutClients({ columns }: History): { nodes: NodeData[]; nodeOf: Int32Array } {
  const counts = new Int32Array(columns.processes.length);
  for (const p of columns.process) counts[p]! += 1;
  const lacksClients = columns.gaps?.some(({ missing }) => missing === 'clients') ?? false;
  const processes = [...columns.processes, '?'];
  const process = columns.process.map((p) => (lacksClients && counts[p] === 1 ? counts.length : p));
  const lanes = assignLanes({ ...columns, process, processes });
  const widths = new Int32Array(processes.length);
  process.forEach((p, index) => (widths[p] = Math.max(widths[p]!, lanes[index]! + 1)));
  const nodes: NodeData[] = [];
  const firstNodes = processes.map((name, p) => {
    for (let lane = 0; lane < widths[p]!; lane++)
      nodes.push({ name: formatClient({ process: name }), kind: 'client' });
    return nodes.length - widths[p]!;
  });
  return { nodes, nodeOf: process.map((p, index) => firstNodes[p]! + lanes[index]!) };
}

import { assignLanes, type History } from '../../history/index.ts';
import { isStoreModel } from '../../scenario/index.ts';
import { PLAIN, getVerdictSign, wrap } from '../text/format.ts';
import { formatOperations } from '../text/operation-lines.ts';
import { formatCommand } from '../replay-command.ts';
import { formatVerdict } from '../text/verdict-text.ts';
import { collectOperations } from './operation-data.ts';
import { collectOrders, listOmissions, collectModel } from './order-data.ts';
import type { NodeData, RunData } from './report-data.ts';
import { collectTransactions } from './transaction-data.ts';
import { createValueList } from './value-list.ts';

/** The result of checking a history. */
export interface HistoryVerdict {
  /** The sequential model that the operations were checked against, or null for transactions. */
  readonly model: string | null;
  readonly consistency: string;
  readonly verdict: 'holds' | 'violated' | 'inconclusive' | 'not judged';
  readonly core: readonly number[];
  readonly summary: string;
  readonly because: readonly string[];
  readonly procedure: string;
}

const WIDTH = 100;
const MAX_OPERATIONS = 8;

/**
 * Builds report data for a standalone history. Each process becomes a lane, and there are no
 * messages.
 */
export function collectHistory(
  history: History,
  name: string,
  result: HistoryVerdict,
  path: string = name,
): RunData {
  const { nodes, nodeOf } = layOutClients(history);
  const operations = collectOperations(
    history,
    null,
    (_, index) => nodeOf[index]!,
    new Map(),
    isStoreModel(result.model),
  );
  const { model, core } = result;
  const { orders, culprit } = collectOrders(history, model, core);
  const none = createValueList([]);
  const times = operations.flatMap(({ completeUs }) => (completeUs === null ? [] : [completeUs]));
  // Without times, the diagram places operations by the positions of their events.
  const virtualUs =
    times.length === 0 ? 2 * history.length : times.reduce((last, us) => Math.max(last, us), 0);
  const verdict = result.verdict === 'not judged' ? 'inconclusive' : result.verdict;
  return {
    head: {
      scenario: name,
      title: '',
      claim: '',
      source: '',
      protocol: '',
      bug: null,
      seed: '',
      hash: '',
      outcome: verdict === 'holds' ? 'passed' : verdict === 'violated' ? 'failed' : 'inconclusive',
      events: 0,
      virtualUs,
      healUs: null,
      nodes,
      text: formatHistorySummary(history, name, result, core),
      reproduce: formatCommand('check', { target: path }, { model: model ?? undefined }),
      properties: [
        {
          name: result.consistency,
          verdict,
          declared: 'holds',
          sentence: result.summary,
          because: result.because,
          operations: core,
          event: null,
          procedure: result.procedure,
        },
      ],
      told: verdict === 'holds' ? -1 : 0,
      culprit,
      violationRow: -1,
      faults: [],
      operations,
      clocks: [],
      model: collectModel(history, model),
      orders,
      transactions: collectTransactions(history),
      schedule: { yaml: '', shrunk: null, command: '' },
      messages: { sent: 0, delivered: 0, lost: 0 },
      looks: [],
      places: [],
      left: listOmissions(history, model),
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
      nodes.push({ name: String(name), kind: 'client' });
    return nodes.length - widths[p]!;
  });
  return { nodes, nodeOf: process.map((p, index) => firstNodes[p]! + lanes[index]!) };
}

function formatHistorySummary(
  history: History,
  name: string,
  { verdict, consistency, summary, because }: HistoryVerdict,
  core: readonly number[],
): string[] {
  const head = `${getVerdictSign(PLAIN, verdict)} ${name} › ${consistency} ${verdict === 'not judged' ? 'not checked' : formatVerdict(verdict)}   ${history.length} operations`;
  if (verdict === 'holds') return [head];
  const shown = core.slice(0, MAX_OPERATIONS).map((index) => history.operation(index));
  const rows = shown.length === 0 ? [] : ['', ...formatOperations(shown, [])];
  return [
    head,
    '',
    ...wrap(`  ${summary}`, WIDTH, '  '),
    ...rows,
    '',
    ...because.flatMap((line) => wrap(`- ${line}`, WIDTH - 4, '  ').map((part) => `    ${part}`)),
  ];
}

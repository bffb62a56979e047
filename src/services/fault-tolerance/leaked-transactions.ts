// Finds statements that ran inside another request's transaction. Attributing calls to requests is
// slow, and a library can mislead it. A leak therefore needs two kinds of evidence: the order of the
// calls, which every run records, and their attribution, for which a suspicious run is repeated.

import { because, fact } from '../../checker/index.ts';
import type { NodeActivity } from '../runtime/index.ts';
import { getRoute } from '../wire/index.ts';
import { CallLog, type Call, type Simulation, isSqlStatement } from '../../sim/index.ts';
import { nameService, ServiceActivity } from '../activity/service-activity.ts';
import type { Finding } from './finding.ts';
import { formatTime, getServiceName, hasSucceeded } from './service-state.ts';

/** A moment at which a service sent or read a message. */
interface Step {
  readonly call: Call;
  readonly stage: 'read' | 'received' | 'sent' | 'answered';
}

export function mayHaveLeakedTransaction(simulation: Simulation): boolean {
  return listServices(simulation).some((service) => listSuspects(service).length > 0);
}

/** The run needs a call log with sites. */
export function findLeakedTransactions(simulation: Simulation): Finding[] {
  return listServices(simulation).flatMap((service) =>
    listSuspects(service)
      .filter(isInForeignTransaction)
      .map((statement) => createFinding(service, statement)),
  );
}

/** Whether a statement belongs to another request than the `BEGIN` of its transaction does. */
export function isInForeignTransaction(statement: Call): boolean {
  if (!isInsideTransaction(statement)) return false;
  const { parent, transaction } = statement;
  const begin = transaction!.calls[0]!;
  if (parent !== null && begin.parent !== null) return parent !== begin.parent;
  // The jobs of a worker have no request, so only a second `BEGIN` tells two of them apart.
  return statement === transaction!.nestedBegin || (parent?.read?.event ?? 0) > begin.sent.event;
}

function listServices(simulation: Simulation): NodeActivity[] {
  return [...ServiceActivity.find(simulation)!.services.values()];
}

function isInsideTransaction(call: Call): boolean {
  const { transaction, answered, effect } = call;
  if (transaction === null || answered === null || !isSqlStatement(call)) return false;
  const begin = transaction.calls[0]!;
  if (call === begin || !hasSucceeded(begin)) return false;
  return call === transaction.nestedBegin || (call !== transaction.end && effect !== 'none');
}

/** Returns the statements whose timing does not fit one request that works through its transaction. */
function listSuspects(service: NodeActivity): Call[] {
  const { originUs } = service.machine.host.simulation;
  const suspects = new Set<Call>();
  const serving = new Set<Call>();
  /** For each `BEGIN`, the requests that can have sent it. */
  const openers = new Map<Call, readonly Call[]>();
  let lastInput: Step | undefined;
  for (const step of listSteps(service)) {
    const { call, stage } = step;
    if (stage === 'read' || stage === 'received') {
      lastInput = step;
      if (stage === 'read' && call.expectsResponse) serving.add(call);
    } else if (stage === 'answered') {
      serving.delete(call);
      // The statement completed a request, although its transaction continues.
      if (lastInput?.stage === 'received') suspects.add(lastInput.call);
    } else if (call.transaction !== null) {
      const begin = call.transaction.calls[0]!;
      if (call === begin) openers.set(begin, [...serving]);
      const isOrphaned = serving.size > 0 && !openers.get(begin)?.some((one) => serving.has(one));
      if (isOrphaned || lastInput?.stage === 'read' || call === call.transaction.nestedBegin)
        suspects.add(call);
    }
  }
  // Migrations often nest transactions, and they run during the set-up.
  return [...suspects].filter((call) => isInsideTransaction(call) && call.sent.atUs > originUs);
}

function listSteps({ machine: { host } }: NodeActivity): Step[] {
  const { calls } = CallLog.of(host.simulation);
  const outgoing = calls.filter(({ from }) => from === host.id);
  if (!outgoing.some(isInsideTransaction)) return [];
  const incoming = calls.filter(({ to, routine }) => to === host.id && routine === null);
  const toSteps = (own: readonly Call[], stage: Step['stage']): Step[] =>
    own.filter((call) => call[stage] !== null).map((call) => ({ call, stage }));
  // Within one event, the input comes first.
  return [
    ...toSteps(incoming, 'read'),
    ...toSteps(outgoing, 'received'),
    ...toSteps(outgoing, 'sent'),
    ...toSteps(incoming, 'answered'),
  ].sort((a, b) => a.call[a.stage]!.event - b.call[b.stage]!.event);
}

function createFinding(service: NodeActivity, statement: Call): Finding {
  const { name, simulation } = service.machine.host;
  const server = simulation.nameOf(statement.to);
  const opener = statement.transaction!.calls[0]!.parent;
  const describe = ({ text, site, sent, parent }: Call): string =>
    `${text}${site === null ? '' : ` (${site})`} at ${formatTime(simulation, sent)}${parent === null ? '' : ` for ${parent.text}`}`;
  return {
    anomaly: {
      ...fact`${name} ran a statement on ${server} inside a transaction that another request had opened`,
      kind: `${getServiceName(service)} leaked transaction`,
    },
    reasons: [
      because('opened', fact`It sent ${describe(statement.transaction!.calls[0]!)}.`),
      because('inherited', fact`On the same connection, it then sent ${describe(statement)}.`),
      because(
        'fix',
        fact`Give each transaction its own connection, and commit or roll back before you release it.`,
      ),
    ],
    identity: {
      kind: 'leaked transaction',
      place: {
        ...(opener !== null && { route: getRoute(opener) }),
        service: getServiceName(service),
        peer: nameService(simulation, statement.to),
      },
    },
    nodes: [name, server],
    calls: [statement.transaction!.calls[0]!, statement],
    event: (statement.transaction!.end?.received ?? statement.received ?? statement.answered!)
      .event,
  };
}

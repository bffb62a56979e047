// Chooses the steps of a failure: what the reruns found it to need, and then the recorded work that
// connects those parts.

import { Kind, type DiskChange } from '../../sim/index.ts';
import {
  findWorkStart,
  getShape,
  hasEffect,
  hasUserLines,
  isContinuation,
  isImplied,
  isNotable,
  type Action,
} from './actions.ts';
import { listNearCauses, MAX_WITNESS } from './citations.ts';
import type { EarlySend, UnfinishedWrite } from './early-send.ts';
import type { FaultEffects } from './fault-effects.ts';
import type { Candidate, Need, Needs, OperationCandidate } from './find-needs.ts';
import { isAbout, type Focus } from './subject.ts';
import type { Transfer } from './transfers.ts';

export interface Findings {
  /** The actions before the violation, without the suite's own polling. */
  readonly actions: readonly Action[];
  readonly transfers: readonly Transfer[];
  /** The messages that the user's code on the clients sends while the suite polls. */
  readonly background: readonly Transfer[];
  readonly operations: readonly OperationCandidate[];
  /** The faults that may matter, the most relevant first. */
  readonly faults: ReadonlyMap<Candidate, FaultEffects>;
  readonly needs: Needs;
  /** The departure from the correct code, and the actions that the violation mentions. */
  readonly cited: readonly Action[];
  /** The history indexes of the operations that the violation mentions. */
  readonly witness: readonly number[];
  /** See {@link listAnswers}. */
  readonly answers: ReadonlySet<Action>;
  readonly isOpaque: boolean;
  /** The crashes that no fault caused. */
  readonly exits: readonly Action[];
  readonly unfinished: readonly UnfinishedWrite[];
  readonly earlySend: EarlySend | undefined;
}

export interface Selection {
  /** Each of these is a step. The most telling one is first. */
  readonly essential: readonly Action[];
  /** These fill the remaining room, in this order. */
  readonly context: readonly Action[];
  readonly required: ReadonlySet<Action>;
}

/** A run that is not shrunk has enough faults to fill every step. */
const MAX_UNTESTED_FAULTS = 5;
/** The other faults of a long script give way to what the violation mentions. */
const MAX_LEADING_FAULTS = 3;
/** Enough for one write to reach the disk through a temporary file. */
const MAX_CONTINUATIONS = 8;
const MAX_WRITES = 3;
const MAX_HITS = 3;
/** Enough for two rounds of messages between a request and its reply. */
const MAX_ANSWER_ACTIONS = 6;
/** Figure 8 of the Raft paper needs four leaders. */
const MAX_ELECTIONS = 4;
/** A type of message that recurs this often after the last fault is part of a loop. */
const MIN_REPEATS = 5;
const RESTRUCTURING: readonly DiskChange[] = ['rename', 'remove', 'truncate'];

export function selectActions(findings: Findings, focus: Focus): Selection {
  const { actions, transfers, operations, needs, cited, earlySend, unfinished } = findings;
  const having = <One extends Candidate>(need: Need, candidates: readonly One[]): One[] =>
    candidates.filter((one) => needs.get(one) === need).reverse();
  const byOperation = (index: number): Action[] =>
    actions.filter((action) => action.operations.has(index));
  const allFaults = [...findings.faults];
  const faults = allFaults
    .filter(([span], rank) => needs.has(span) || rank < MAX_UNTESTED_FAULTS)
    .map(([, effects]) => effects);
  const starts = faults.flatMap(({ start }) => start ?? []);
  const outages = [
    ...faults.flatMap(({ crashes }) => crashes),
    ...findings.exits.slice(-2),
  ].flatMap((crash) => listOutage(crash, actions));
  const restarts = outages.filter(({ trigger }) => trigger.kind === Kind.START);
  const required = [
    ...allFaults.flatMap(([span, { start, messages }]) =>
      needs.get(span) === 'required' ? (start ?? messages[0]![1]) : [],
    ),
    ...having('required', transfers).flatMap(({ receipts }) => receipts.slice(0, 1)),
    ...having('required', operations).flatMap(({ index }) => byOperation(index).slice(0, 1)),
  ];
  const shownOperations = [
    ...findings.witness,
    ...[...having('required', operations), ...having('involved', operations)].map(
      ({ index }) => index,
    ),
  ];
  const work = [...new Set(shownOperations)].map(byOperation);
  const requests = work.flatMap(listRequests);
  const hits = faults.flatMap(({ messages }) => messages);
  const servers = new Set(requests.map(({ trigger }) => trigger.node));
  const firstHits = faults.flatMap(({ messages }) => listFirstHits(messages, servers));
  const involved = having('involved', transfers).flatMap(listEnds);
  const essential = [
    ...cited.slice(0, 1),
    ...(earlySend === undefined ? [] : [earlySend.transfer.send, earlySend.action]),
    ...starts,
    ...outages,
    ...cited.flatMap((one) =>
      (one.trigger.kind === Kind.DELIVER ? [one, one.cause ?? []] : [one]).flat(),
    ),
    ...(findings.isOpaque ? listExpiry(actions, cited, focus) : []),
    ...having('required', transfers).flatMap(listEnds),
    ...required,
    ...requests,
    ...firstHits.flatMap(([{ send }, effect]) => [effect, send]),
    ...hits.flatMap(([{ send }, effect]) =>
      firstHits.some(([one]) => one.send === send) ? effect : [],
    ),
    ...faults.flatMap(({ connect }) => connect ?? []),
    ...unfinished.slice(0, 1).map(({ action }) => action),
    // An adapter has no marks, and no single message of a quorum is required.
    ...(findings.isOpaque ? [...findings.answers, ...involved] : []),
  ];
  const repeated = focus.last === undefined ? [...transfers, ...findings.background] : [];
  const loops = listLoops(repeated, outages, faults);
  const inPast = new Set([...actions, ...loops]);
  const isEssential = new Set(essential);
  const context = [
    ...hits.flatMap(([{ send }, effect]) => (isEssential.has(send) ? effect : [])),
    ...essential.flatMap(({ cause }) => cause ?? []),
    ...listNearCauses(focus.last),
    ...restarts.flatMap((restart) => listWritesBefore(restart, actions)),
    ...involved,
    ...listElections(actions, focus),
    ...findings.answers,
    ...loops,
    ...work.flatMap((own) => thinShapes(own.filter(isNotable))),
    ...thinShapes(actions.filter((one) => isNotable(one) && isAbout(one, focus))).reverse(),
    ...transfers.flatMap(({ send, receipts }) => (requests.includes(send) ? receipts : [])),
    ...work.flatMap((own) => thinShapes(own.filter(isOpen(transfers, needs)))),
  ].filter((action) => inPast.has(action) && !isImplied(action));
  const complete = createCompletion(actions);
  const whole = essential.flatMap(complete);
  // The marks of a protocol say more than the messages and syncs between them.
  const outline = findings.isOpaque
    ? []
    : [
        ...cited.slice(0, 1),
        ...starts.slice(0, MAX_LEADING_FAULTS),
        ...cited,
        ...required,
        ...listElections(actions, focus).filter(({ row }) => starts.some((one) => one.row < row)),
        ...starts,
        ...outages,
        ...findings.witness.slice(-MAX_WITNESS).flatMap(byOperation).filter(isResult).reverse(),
        ...whole.filter(isNotable),
      ];
  return {
    essential: [...new Set([...outline, ...whole])],
    context: [...new Set(context.flatMap(complete))],
    required: new Set(required),
  };
}

/** Returns the last actions on the way to the results of some operations. */
export function listAnswers(
  actions: readonly Action[],
  operations: readonly number[],
): Set<Action> {
  const results = actions.filter(
    (action) => operations.some((index) => action.operations.has(index)) && isResult(action),
  );
  const answers = new Set<Action>();
  for (const result of results.reverse()) {
    let link: Action | undefined = result;
    const [index = -1] = result.operations;
    for (
      let left = MAX_ANSWER_ACTIONS;
      left > 0 && link?.operations.has(index) === true;
      link = link.cause
    ) {
      answers.add(link);
      if (!isContinuation(link)) left -= 1;
    }
  }
  return answers;
}

function isResult(action: Action): boolean {
  return hasEffect(action, ({ kind }) => kind === Kind.COMPLETE);
}

/** Lists a crash, unless its fault already says it, and the next start of its node. */
function listOutage(crash: Action, actions: readonly Action[]): Action[] {
  const restart = actions.find(
    ({ row, trigger }) =>
      row > crash.row && trigger.kind === Kind.START && trigger.node === crash.trigger.node,
  );
  return [isImplied(crash) ? [] : crash, restart ?? []].flat();
}

/** No rerun can omit a timer, so the last expiry of a lock between the cited grants is added. */
function listExpiry(actions: readonly Action[], cited: readonly Action[], focus: Focus): Action[] {
  if (focus.subject?.kind !== 'lock') return [];
  const firstRow = Math.min(...cited.map(({ row }) => row));
  return actions
    .filter(({ row, trigger }) => row > firstRow && trigger.kind === Kind.TIMER)
    .filter((one) => one.operations.size === 0 && isNotable(one) && isAbout(one, focus))
    .slice(-1);
}

function listEnds({ receipts, send }: Transfer): Action[] {
  return [...receipts, send];
}

/** Returns a test for the actions whose message no rerun has shown to be dispensable. */
function isOpen(transfers: readonly Transfer[], needs: Needs): (action: Action) => boolean {
  const spare = new Set(
    transfers.flatMap((one) => (needs.get(one) === 'none' ? one.receipts : [])),
  );
  return (action) => !spare.has(action) && action.trigger.kind !== Kind.DROP;
}

/** Lists how the user's code sent and took the requests of an operation, and answered its last. */
function listRequests(own: readonly Action[]): Action[] {
  const client = own[0]?.trigger.node;
  const isOfClient = (action: Action | undefined): boolean =>
    action?.trigger.node === client && action?.trigger.kind !== Kind.DROP;
  const isOfServer = (action: Action | undefined): action is Action =>
    action !== undefined && action.trigger.node !== client && action.trigger.kind !== Kind.DROP;
  const requests = own.filter((action) => isOfServer(action) && isOfClient(action.cause));
  const replies = own.filter(isOfClient).map(({ cause }) => cause);
  const shown = thinShapes(requests);
  const senders = shown.map(({ cause }) => cause!).filter(hasUserLines);
  return [...replies.filter(isOfServer).slice(-1), ...shown, ...senders];
}

/** Lists the first message of each type that a fault hit. Those of `servers` have priority. */
function listFirstHits(
  messages: FaultEffects['messages'],
  servers: ReadonlySet<number>,
): FaultEffects['messages'] {
  const isOfServers = ([{ channel }]: readonly [Transfer, Action]): number =>
    Number(servers.has(channel.from));
  const types = Map.groupBy(
    messages.toSorted((a, b) => isOfServers(b) - isOfServers(a)),
    ([{ channel, send }]) => `${channel.type} ${getShape(send)}`,
  );
  return [...types.values()].slice(0, MAX_HITS).map(([first]) => first!);
}

/** Commands to a server look alike, so the line that sent one tells it apart. */
function getExchangeShape(action: Action): string {
  const { cause } = action;
  return getShape(action) + (cause !== undefined && hasUserLines(cause) ? getShape(cause) : '');
}

/** Keeps the first and the last action of each shape, because retries and polling repeat it. */
function thinShapes(actions: readonly Action[]): Action[] {
  const groups = [...Map.groupBy(actions, getExchangeShape).values()];
  const kept = new Set(groups.flatMap((alike) => [alike[0]!, alike.at(-1)!]));
  return actions.filter((action) => kept.has(action));
}

/** Lists the latest changes to the files from which a node recovers, and the latest compaction. */
function listWritesBefore(restart: Action, actions: readonly Action[]): Action[] {
  const listChanges = ({ code }: Action): DiskChange[] =>
    code.flatMap(({ act }) => (act.kind === 'change' && act.change !== 'sync' ? act.change : []));
  const writers = actions.filter(
    (action) =>
      action.row < restart.row &&
      action.trigger.node === restart.trigger.node &&
      listChanges(action).length > 0,
  );
  const compactions = writers.filter((action) =>
    listChanges(action).some((change) => RESTRUCTURING.includes(change)),
  );
  return [...compactions.slice(-1), ...writers.slice(-MAX_WRITES).reverse()];
}

/** Lists the latest changes of leader, which decide who serves a log or a key. */
function listElections(actions: readonly Action[], { subject }: Focus): Action[] {
  if (subject?.kind === 'lock' || subject?.kind === 'transaction') return [];
  return actions
    .filter(({ marks }) =>
      marks.some(({ name, detail }) => (name === 'role' ? detail['to'] : name) === 'leader'),
    )
    .slice(-MAX_ELECTIONS)
    .reverse();
}

/** If something was left undone, lists the last round of what the nodes kept doing instead. */
function listLoops(
  transfers: readonly Transfer[],
  outages: readonly Action[],
  faults: readonly FaultEffects[],
): Action[] {
  const disturbances = [...outages, ...faults.flatMap(({ start }) => start ?? [])];
  const quietRow = Math.max(-1, ...disturbances.map(({ row }) => row));
  const receipts = transfers.flatMap(({ row, receipts: own }) => (row > quietRow ? own : []));
  return [
    ...Map.groupBy(receipts, (one) => `${one.trigger.node} ${getExchangeShape(one)}`).values(),
  ]
    .filter((alike) => alike.length >= MIN_REPEATS)
    .flatMap((alike) => [
      alike.at(-1)!,
      ...alike
        .slice(-1)
        .map(({ cause }) => cause!)
        .filter(hasUserLines),
    ]);
}

/** Returns a function that adds to an action the rest of its node's work, across waits for the disk. */
function createCompletion(actions: readonly Action[]): (action: Action) => Action[] {
  const continuations = Map.groupBy(actions.filter(isContinuation), findWorkStart);
  return (action) => {
    const start = findWorkStart(action);
    const work = [start, ...(continuations.get(start) ?? [])];
    // A group commit continues for as long as writes keep arriving.
    const position = work.indexOf(action);
    const from = Math.max(0, position - MAX_CONTINUATIONS);
    return [action, ...work.slice(from, position + MAX_CONTINUATIONS + 1)];
  };
}

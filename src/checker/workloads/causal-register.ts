import type { Operation } from '../../history/index.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded } from '../verdict/untested.ts';
import { ClientPast } from './client-past.ts';
import { describeCycle, createFinding, listIndices } from './finding.ts';
import { groupByValue, toIdentity } from './identity.ts';
import { OrderGraph } from './order-graph.ts';
import { formatCount, formatId, formatList, formatValue } from './format.ts';
import {
  isFailed,
  isOk,
  precedes,
  type Finding,
  type WorkloadResult,
  type Workload,
} from './workload.ts';

/** The version that an operation wrote or read. `write` is undefined for the initial value. */
interface Observation {
  readonly op: Operation;
  readonly write: Operation | undefined;
}

const valueOf = (op: Operation): unknown => (op.f === 'write' ? op.input : op.output);

/**
 * Clients write distinct values to a register and read in between; `read-init` comes first. The
 * writes must have one order that respects real time, and a client that has written or read a value
 * never reads an older one.
 */
export const causalRegister: Workload = {
  name: 'causal-register',
  needsClients: true,
  functions: ['read-init', 'read', 'write'],
  initial: { expected: 'the value before the first write', accepts: () => true },
  check(operations, options): WorkloadResult {
    const attempts = operations.filter(({ f }) => f === 'write');
    const writes = attempts.filter((op) => !isFailed(op));
    const writers = groupByValue(writes, valueOf);
    const hasNoResult = ({ output }: Operation): boolean =>
      output === undefined || (output === null && options.nilRead === 'unknown');
    const reads = operations.filter((op) => op.f !== 'write' && isOk(op) && !hasNoResult(op));
    const initial = toIdentity(
      options.initial ?? (reads[0]?.f === 'read-init' ? reads[0].output : 0),
    );
    const graph = new OrderGraph<readonly [Operation, Operation]>(writes);
    graph.requireRealTime();
    const known = new ClientPast<Observation>(options.precedesInClient);
    const findings: Finding[] = [];
    let ambiguous: Operation | undefined;
    let isWriteSeen = false;
    for (const op of operations) {
      const past = known.listBefore(op).filter(({ write }) => write !== undefined);
      // A write with an unknown outcome follows what its client had seen, but nothing follows it.
      if (op.f === 'write' && op.status === 'info')
        for (const before of past) graph.require(before.write!, op, [before.op, op]);
      if (!isOk(op) || (op.f !== 'write' && hasNoResult(op))) continue;
      const id = toIdentity(valueOf(op));
      const sources =
        op.f === 'write' ? [op] : (writers.get(id) ?? []).filter((write) => !precedes(op, write));
      const isInitial = op.f !== 'write' && (id === initial || op.output === null);
      // The initial value defaults to 0, but a history may also write 0. That is ambiguous only if
      // --initial was given.
      const mayBeBoth = isInitial && options.initial !== undefined;
      if (sources.length + (mayBeBoth ? 1 : 0) > 1) ambiguous ??= op;
      else if (sources.length === 0 && !isInitial) findings.push(reportUnexpected(op));
      else {
        const [write] = sources;
        isWriteSeen ||= write !== undefined;
        const newer = past.find((before) => write === undefined || precedes(write, before.write!));
        if (newer !== undefined) {
          findings.push(reportNonMonotonicRead(newer.op, op));
          continue;
        }
        for (const before of past)
          if (before.write !== write) graph.require(before.write!, write!, [before.op, op]);
        known.add({ op, write });
      }
    }
    for (const cycle of graph.findCycles()) {
      const shown = cycle.flatMap(({ from, reason }) =>
        typeof reason === 'symbol' ? [from] : [from, ...reason],
      );
      const values = cycle.map(({ from }) => from.input);
      findings.push(
        createFinding(
          'went back',
          listIndices(shown),
          fact`No order of the writes of ${formatList(values)} lets every client see them monotonically.`,
          describeCycle(
            cycle,
            (a, b, [first, second]) =>
              fact`One client saw ${formatValue(a.input)} in ${formatId(first)} and then ${formatValue(b.input)} in ${formatId(second)}.`,
          ),
        ),
      );
    }
    return {
      procedure: `tracking each client's version over ${formatCount(reads.length, 'read')}`,
      findings,
      notes: [],
      undecided:
        ambiguous !== undefined
          ? `${formatId(ambiguous)} read ${formatValue(ambiguous.output)}, which the register held more than once; this workload needs a distinct value for every write`
          : reads.length === 0
            ? 'no read succeeded'
            : undefined,
      untested: isWriteSeen ? undefined : noWriteSucceeded(attempts.length),
    };
  },
};

function reportUnexpected(read: Operation): Finding {
  return createFinding(
    'unexpected',
    [read.index],
    fact`${formatId(read)} read ${formatValue(read.output)}, but no operation had written that value by then.`,
  );
}

function reportNonMonotonicRead(before: Operation, read: Operation): Finding {
  return createFinding(
    'went back',
    [before.index, read.index],
    fact`${formatId(read)} read ${formatValue(valueOf(read))}, although the same client had ${before.f === 'write' ? 'written' : 'read'} the newer ${formatValue(valueOf(before))} in ${formatId(before)}.`,
  );
}

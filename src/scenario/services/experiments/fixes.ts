// Names the usual fix for the patterns that the calls of a failure show.

import { isWriteAccess, type Call } from '../../../sim/index.ts';
import { REQUESTS_ATOMIC, type Experiment, type Race } from '../../model/experiment.ts';
import type { Finding } from './finding.ts';
import { mayWrite } from './plan-experiments.ts';
import { findRoot } from './recording.ts';

export function suggestFix(experiment: Experiment, finding: Finding): string | null {
  return experiment.check === REQUESTS_ATOMIC
    ? suggestForWrite(finding)
    : suggestForRace(experiment, finding);
}

function suggestForRace({ replicas }: Race, { outcome, call, samples }: Finding): string | null {
  const request = outcome.calls.find(({ connection }) => connection === outcome.connections[0]);
  const own = outcome.calls.filter((one) => one !== request && findRoot(one) === request);
  const read = call ?? own.find((one) => one.effect === 'read');
  const caveat =
    replicas === 2 ? ' A lock in the memory of one replica does not stop the other.' : '';
  if (read === undefined || read.protocol === 'http')
    return `Check and change the state in one step: without an \`await\` between them, in one SQL statement, or under a lock.${caveat}`;
  const later = own.slice(own.indexOf(read) + 1).filter(mayWrite);
  if (!samples[0]!.isWrite && later.some(({ to }) => to !== read.to))
    return "The read caches a value that the write has already replaced. Put the row's version into the key, or set the key only if the version is still current.";
  const modes = later
    .flatMap(({ data }) =>
      data.filter(
        (one) => isWriteAccess(one) && read.data.some(({ table }) => table === one.table),
      ),
    )
    .map(({ mode }) => mode);
  if (mayWrite(read) || modes.length === 0) return null;
  if (read.protocol === 'redis')
    return `Use one atomic command, such as INCR or SET NX, or a Lua script.${caveat}`;
  if (modes[0] === 'insert')
    return `Add a unique constraint and handle its error. If the check counts rows, lock their parent row or use SERIALIZABLE.${caveat}`;
  const lock = read.protocol === 'mongodb' ? '' : ', or take a row lock with SELECT ... FOR UPDATE';
  return `Use a conditional update that repeats the check and computes the value in the database${lock}.${caveat}`;
}

function suggestForWrite({
  outcome,
  references: [done],
  call,
  difference,
  samples: [sample],
}: Finding): string | null {
  const { effect } = difference!;
  if (effect === 'repeated')
    return 'Send an idempotency key that is the same in each attempt. If the route of the mock has no effect, list it in `safeToRepeat`.';
  if (effect === 'lost')
    return 'Respond only after the write has succeeded, and pass its error on.';
  const listWrites = (calls: readonly Call[]): Call[] =>
    calls.filter((one) => mayWrite(one) && one.site !== null);
  const count = (calls: readonly Call[]): number =>
    calls.filter(({ pattern }) => pattern === call?.pattern).length;
  if (outcome.responses[0]!.isSuccess && count(outcome.calls) > count(done!.calls))
    return 'The write was repeated. Store the id of the message or the idempotency key in the same transaction as the write.';
  const servers = new Set(listWrites(done!.calls).map(({ to }) => to));
  return servers.size + Number(sample!.commitCount > 0) > 1
    ? 'Use an outbox: store the pending work in the same transaction as the first write, and let a worker retry it until it is done.'
    : 'Put the writes into one transaction.';
}

import type { IndexedRow, RunRecord } from './run-record.ts';
import { CRASH_CAUSES, type Call, isSqlStatement } from '../../sim/index.ts';

const MAX_LOST_RESPONSE_LENGTH = 20;

const ENDINGS = { reset: 'was reset', closed: 'was closed', timeout: 'timed out' } as const;

/** Whether the end of the call's text matters as much as its start. */
export function isQuery(call: Call): boolean {
  return isSqlStatement(call) || (call.protocol === 'mongodb' && call.data.length > 0);
}

/** Describes how a call's connection ended: `the connection was reset`. */
export function describeEnding(run: RunRecord, call: Call): string {
  const { ended, isAbandoned, from } = call;
  if (!isAbandoned) return `the connection ${ENDINGS[ended!]}`;
  if (run.isEndedByExit(call)) return `${run.nameOf(from)} went down`;
  return ended === 'closed' ? `${run.nameOf(from)} gave up` : `the connection ${ENDINGS[ended!]}`;
}

/** Returns the response, or what happened in its place. It is empty if none was expected. */
export function describeResult(run: RunRecord, call: Call): string {
  const { response, received, delivered, ended, expectsResponse } = call;
  if (!expectsResponse) return delivered === null ? 'never arrived' : '';
  if (received !== null) return response?.text ?? '';
  const what =
    response !== null
      ? `response${response.text.length > MAX_LOST_RESPONSE_LENGTH ? '' : ` "${response.text}"`} lost`
      : delivered === null
        ? 'never arrived'
        : 'no response';
  if (ended !== null) return `${what}: ${describeEnding(run, call)}`;
  const waitedUs = run.simulation.nowUs - call.sent.atUs;
  return `${what}, still waiting after ${(waitedUs / 1_000_000).toFixed(1)} s`;
}

/** Describes how a process ended, in the past tense and without its name: `exited with code 1`. */
export function describeExit(run: RunRecord, { node, event, a: cause }: IndexedRow): string {
  const error =
    run.result.failures.find((failure) => failure.node === node && failure.event === event)
      ?.error ??
    run.activity.services.get(node)?.exits.find((exit) => exit.event === event)?.toleratedError;
  if (error !== undefined) return `crashed (${error.name}: ${error.message.split('\n')[0]!})`;
  if (CRASH_CAUSES[cause] === 'power-loss') return 'lost power';
  if (CRASH_CAUSES[cause] === 'process-kill') return 'was killed';
  const activity = run.activity.services.get(node) ?? run.activity.clients.get(node);
  const { signal, code } = activity?.exitStatuses.get(event) ?? {};
  if (signal !== undefined) return `was ended by ${signal}`;
  return code === undefined ? 'exited' : `exited with code ${code}`;
}

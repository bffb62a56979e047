import { listRecordingNodes, getClientName } from '../run/client-names.ts';
import { because, fact, type Fact } from '../../checker/index.ts';
import { describeRequest, type History } from '../../history/index.ts';
import type { ViolationSubject } from '../../protocols/index.ts';
import type { World } from '../run/world.ts';
import { formatDuration } from '../spec/units.ts';
import { findStoryteller } from './service-checks.ts';

/** The `kind` of a reason that says what a client is waiting for. */
export const CLIENT_WAIT = 'client waits';

const MAX_CLIENTS = 3;
const MAX_VALUE_LENGTH = 40;

/** Says what the clients that were not served in time did last. The longest wait comes first. */
export function explainWaits(
  { scenario, monitor }: World,
  history: History,
  clients: readonly string[],
  operationName?: string,
): { reasons: Fact[]; subject: ViolationSubject | undefined } {
  if (findStoryteller(scenario) !== undefined) return { reasons: [], subject: undefined };
  const names = listRecordingNodes(scenario);
  const latest = new Map(
    history
      .operations()
      .filter(({ f }) => f === (operationName ?? f))
      .map((one) => [getClientName(one.process, names), one]),
  );
  const waits = [...latest]
    .filter(([client]) => clients.includes(client))
    .sort(([, a], [, b]) => a.index - b.index)
    .slice(0, MAX_CLIENTS)
    .map(([client, operation]) => {
      const node = scenario.servers.length + scenario.clients.indexOf(client);
      const specific = monitor === null ? null : scenario.subject.describeWait?.(monitor, node);
      const { template, parameters, words } =
        specific ??
        fact`The last request of ${client} was ${describeRequest(operation, MAX_VALUE_LENGTH)}, at ${formatDuration(operation.invokeTimeUs)}.`;
      return {
        reason: because(CLIENT_WAIT, { template, parameters, ...(words && { words }) }),
        subject: specific?.subject,
        index: operation.index,
      };
    });
  const indexes = waits.map(({ index }) => index);
  return {
    reasons: waits.map(({ reason }) => reason),
    subject: waits[0] && (waits[0].subject ?? { kind: 'operations', indexes }),
  };
}

import { dependsOnSessions } from '../../../checker/index.ts';
import { IncarnationEnv } from '../../../sim/index.ts';
import { CHECKED_LEVELS } from '../../../scenario/model/consistency-levels.ts';
import { LINEARIZABLE } from '../../../scenario/model/property-names.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { AdapterSettings } from '../options.ts';
import type { SessionScope } from '../retries.ts';

const UNTESTED_MOVES =
  "A client has a separate session with each server. If the store keeps its level for a client that changes servers, set `adapter.sessions` to 'roaming'.";

/** An embedded store has no code on the client that could carry a session to another server. */
export function chooseSessionScope(
  node: AdapterNode,
  { sessions }: AdapterSettings,
  isEmbedded: boolean,
): SessionScope {
  const levels = IncarnationEnv.hostOf(node.env).simulation.context.get(CHECKED_LEVELS)!;
  if (levels.includes(LINEARIZABLE) || !levels.some(dependsOnSessions)) return 'roaming';
  const scope = sessions ?? (isEmbedded ? 'redirected' : 'roaming');
  if (scope !== 'roaming' && node.context.servers.length > 1) node.note(UNTESTED_MOVES);
  return scope;
}

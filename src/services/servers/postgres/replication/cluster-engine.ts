import { runPhase, workerUrl } from '../../../../util/index.ts';
import { HostThread } from '../../../threads/index.ts';
import { ServerEngine } from '../../steps/server-engine.ts';
import type { ClusterCall, MemberCall, MemberResult } from './physical/calls.ts';

/** The real servers of one cluster. `begin` and `save` apply to the cluster as a whole. */
export class ClusterEngine extends ServerEngine {
  readonly #thread: HostThread;

  constructor(programs: string, schema: string, dateMs: number) {
    const thread = new HostThread(workerUrl('postgres-cluster'));
    const start: ClusterCall = { call: 'start', programs, schema, dateMs };
    super(
      thread,
      runPhase('initializing PostgreSQL', () => thread.call<string>(start)),
    );
    this.#thread = thread;
  }

  callMember(call: Omit<MemberCall, 'call'>): MemberResult {
    return this.#thread.call<MemberResult>({ call: 'member', ...call } satisfies ClusterCall);
  }

  discard(member: number): void {
    this.#thread.call({ call: 'discard', member } satisfies ClusterCall);
  }
}

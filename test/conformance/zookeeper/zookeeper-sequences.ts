import type { Operation } from '../../../src/protocols/locks/zookeeper/server/txn.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';

/** One action of one of the two clients. */
export type Step = { readonly client: 0 | 1 } & (
  | { readonly does: 'single'; readonly operation: Operation }
  | { readonly does: 'multi'; readonly ops: readonly Operation[] }
  | {
      readonly does: 'read';
      readonly type: 'Exists' | 'GetData' | 'GetChildren';
      readonly path: string;
      readonly watch: boolean;
    }
  /** Opens a session. */
  | { readonly does: 'open' }
  /** Closes the session explicitly. */
  | { readonly does: 'close' }
  /** Drops the connection but keeps the session. */
  | { readonly does: 'drop' }
  /** Resumes the session on a new connection and re-registers the watches. */
  | { readonly does: 'resume' }
  /** Drops the connection and waits until the session has expired. */
  | { readonly does: 'expire' }
);

export const SEQUENCES = 600;
export const TICK_MS = 500;
export const TIMEOUT_MS = 4_000;

const NAMES = ['a', 'b', 'a/c'];

/**
 * Returns a deterministic random sequence. Each has its own root path, so sequences can share a
 * server.
 */
export function sequence(index: number): readonly Step[] {
  const stream = new RandomStream('conformance', `zookeeper/${index}`);
  const root = `/s${index}`;
  const made: Operation = {
    op: 'create',
    path: root,
    ephemeral: false,
    sequential: false,
    data: null,
  };
  const steps: Step[] = [
    { client: 0, does: 'open' },
    { client: 1, does: 'open' },
    { client: 0, does: 'single', operation: made },
  ];
  const act = (count: number, clients: readonly (0 | 1)[]): void => {
    for (let step = 0; step < count; step += 1)
      steps.push(action(stream, stream.pick(clients), root));
  };
  act(9, [0, 1]);
  // Drop the connection, close the session or let it expire, and then continue.
  const variant = index % 3;
  if (variant === 0) {
    steps.push({ client: 1, does: 'drop' });
    act(4, [0]);
    steps.push({ client: 1, does: 'resume' });
  } else if (variant === 1) steps.push({ client: 1, does: 'close' }, { client: 1, does: 'open' });
  else {
    steps.push({ client: 1, does: 'expire' }, { client: 1, does: 'resume' });
    steps.push({ client: 1, does: 'open' });
  }
  act(8, [0, 1]);
  return steps;
}

function action(stream: RandomStream, client: 0 | 1, root: string): Step {
  const path = `${root}/${stream.pick(NAMES)}`;
  const target = stream.pick([path, path, path, root]);
  const watch = stream.below(3) > 0;
  switch (stream.below(10)) {
    case 0:
      return { client, does: 'read', type: 'Exists', path: target, watch };
    case 1:
      return { client, does: 'read', type: 'GetData', path: target, watch };
    case 2:
    case 3:
      return { client, does: 'read', type: 'GetChildren', path: target, watch };
    case 4: {
      const ops = Array.from({ length: 1 + stream.below(4) }, () => operation(stream, root, true));
      return { client, does: 'multi', ops };
    }
    default:
      return { client, does: 'single', operation: operation(stream, root, false) };
  }
}

function operation(stream: RandomStream, root: string, inMulti: boolean): Operation {
  const path = `${root}/${stream.pick(NAMES)}`;
  const version = stream.pick([-1, -1, 0, 1, 2]);
  const data = stream.pick([null, '', 'x', 'häuser']);
  const ephemeral = stream.below(3) === 0;
  switch (stream.below(inMulti ? 6 : 5)) {
    case 0:
    case 1:
      return { op: 'create', path, ephemeral, sequential: false, data };
    case 2:
      return { op: 'create', path: `${path}-`, ephemeral, sequential: true, data };
    case 3:
      return { op: 'setData', path, data, version };
    case 4:
      return { op: 'delete', path: stream.pick([path, path, path, '/']), version };
    default:
      return { op: 'check', path, version };
  }
}

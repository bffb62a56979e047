/** The kinds of step that the explorer can take. */
export type ActionKind =
  /** `arg` is the message's sequence number. */
  | 'deliver'
  | 'duplicate'
  | 'drop'
  /** `arg` is the client's index. */
  | 'request'
  /** `arg` is the node. For a timer, it also holds the index of the timer's name. */
  | 'timer'
  | 'wake'
  | 'sync'
  | 'restart'
  | 'kill'
  | 'power-loss';

const KINDS: readonly ActionKind[] = [
  'deliver',
  'duplicate',
  'drop',
  'request',
  'timer',
  'wake',
  'sync',
  'restart',
  'kill',
  'power-loss',
];
const KIND_BITS = 4;
const NODE_BITS = 6;

/** A step packed into one integer, because the explorer stores millions of paths. */
export type Action = number;

export function action(kind: ActionKind, arg: number): Action {
  return (arg << KIND_BITS) | KINDS.indexOf(kind);
}

export function timerAction(node: number, timer: number): Action {
  return action('timer', (timer << NODE_BITS) | node);
}

export function getActionKind(step: Action): ActionKind {
  return KINDS[step & ((1 << KIND_BITS) - 1)]!;
}

export function getActionArg(step: Action): number {
  return step >>> KIND_BITS;
}

/** Unpacks the node and timer index of a timer step. */
export function unpackTimer(step: Action): readonly [node: number, timer: number] {
  const arg = getActionArg(step);
  return [arg & ((1 << NODE_BITS) - 1), arg >>> NODE_BITS];
}

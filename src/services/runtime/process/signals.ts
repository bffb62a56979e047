import { constants } from 'node:os';

/** Windows lacks these signals, which services send to themselves and to their workers. */
export const LINUX_SIGNALS: Partial<typeof constants.signals> = {
  SIGUSR1: 10,
  SIGUSR2: 12,
  SIGPIPE: 13,
  SIGALRM: 14,
};

export const SIGNALS: typeof constants.signals = { ...LINUX_SIGNALS, ...constants.signals };

/** A `newListener` listener of `process`, because libuv cannot install a handler for these signals. */
export function rejectUncatchableSignal(name: string | symbol): void {
  if (name !== 'SIGKILL' && name !== 'SIGSTOP') return;
  const details = { errno: -22, code: 'EINVAL', syscall: 'uv_signal_start' };
  throw Object.assign(new Error('uv_signal_start EINVAL'), details);
}

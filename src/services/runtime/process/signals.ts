import { constants } from 'node:os';

/** Windows lacks these signals, which services send to themselves and to their workers. */
export const LINUX_SIGNALS: Partial<typeof constants.signals> = {
  SIGUSR1: 10,
  SIGUSR2: 12,
  SIGPIPE: 13,
  SIGALRM: 14,
};

export const SIGNALS: typeof constants.signals = { ...LINUX_SIGNALS, ...constants.signals };

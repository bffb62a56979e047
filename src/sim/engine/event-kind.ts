/**
 * The kinds of trace rows. Kinds below `FIRST_INNER_KIND` are events, which the loop dispatches and
 * counts. The others occur within an event.
 */

/** A node boots, either for the first time or after a crash. */
export const START = 1;
/**
 * A message is delivered. `peer` is the sender, and `a` is the call number (0 for one-way, negative
 * for a response).
 */
export const DELIVER = 2;
/** A named timer fires. `a` is the timer's id on its node. */
export const TIMER = 3;
/** A task finishes sleeping, or its call times out. `a` is the task's id. */
export const WAKE = 4;
/** A disk sync completes. `a` is the token. */
export const SYNCED = 5;
/**
 * An action outside the nodes runs, such as a fault, a script step or the workload. `peer` is -1.
 */
export const CONTROL = 6;
/**
 * A resumed node receives its next buffered event. The trace records the kind of that event
 * instead.
 */
export const HANDOVER = 7;
/** An unclogged link delivers its next held message. The trace records the delivery instead. */
export const RELEASE = 8;
/**
 * A process has used `a` microseconds of CPU time, and now performs a side effect or becomes idle.
 */
export const BUSY = 9;
/** The service time of a queued message ends. The trace records the delivery instead. */
export const SERVED = 10;

/** An asynchronous file system call runs and completes. The payload is the name of the call. */
export const FILE = 13;
/**
 * The kernel notifies a process about a socket. `a` is the connection number or the listening port.
 */
export const SOCKET = 14;
/** A TCP retransmission or keep-alive timer fires. */
export const TCP_TIMER = 15;

/** Kinds from this value on are rows within an event, not events themselves. */
export const FIRST_INNER_KIND = 16;
export const SEND = 16;
/** A message is dropped. `a` is an index into {@link DROP_REASONS}. */
export const DROP = 17;
export const MARK = 18;
export const CRASH = 19;
export const PAUSE = 20;
export const RESUME = 21;
export const FAULT_START = 22;
export const FAULT_END = 23;
export const INVOKE = 24;
export const COMPLETE = 25;
export const DUPLICATE = 26;
export const CLOCK = 27;
export const POWER_LOSS = 28;
/**
 * In a `POWER_LOSS` row, `a` is the number of lost writes or one of these: the disk was wiped, or
 * restored from a backup.
 */
export const DISK_LOST = -1;
export const DISK_RESTORED = -2;

/** A simulated Node.js process prints a line. */
export const PRINT = 29;

/** A simulated Node.js process modifies a file. The payload describes the change. */
export const FILE_CHANGE = 30;

export const KIND_NAMES: Readonly<Record<number, string>> = {
  [START]: 'start',
  [DELIVER]: 'deliver',
  [TIMER]: 'timer',
  [WAKE]: 'wake',
  [SYNCED]: 'synced',
  [CONTROL]: 'control',
  [SEND]: 'send',
  [DROP]: 'drop',
  [BUSY]: 'busy',
  [MARK]: 'mark',
  [CRASH]: 'crash',
  [PAUSE]: 'pause',
  [RESUME]: 'resume',
  [FAULT_START]: 'fault-start',
  [FAULT_END]: 'fault-end',
  [INVOKE]: 'invoke',
  [COMPLETE]: 'complete',
  [DUPLICATE]: 'duplicate',
  [CLOCK]: 'clock',
  [POWER_LOSS]: 'power-loss',
  [FILE]: 'file',
  [SOCKET]: 'socket',
  [TCP_TIMER]: 'tcp-timer',
  [PRINT]: 'print',
  [FILE_CHANGE]: 'file-change',
};

/** The reasons for dropping a message, indexed by the `a` of a `DROP` row. */
export const DROP_REASONS = [
  'loss',
  'burst loss',
  'partition',
  'rule',
  'queue full',
  'node down',
  'corrupt',
  'unknown call',
  'server full',
  'waited too long',
] as const;
export type DropReason = (typeof DROP_REASONS)[number];

import * as Kind from '../../sim/engine/event-kind.ts';
import type { TraceRow } from '../../sim/engine/trace.ts';

const SIGNALS: readonly unknown[] = ['tcp-syn', 'tcp-syn-ack', 'tcp-ack', 'tcp-fin'];

/** How two kernels carry what services say, and how a program goes on: true, and no part of why something happened. */
export function isPlumbing({ kind, payload }: Pick<TraceRow, 'kind' | 'payload'>): boolean {
  if (kind === Kind.SOCKET || kind === Kind.FILE || kind === Kind.TCP_TIMER) return true;
  if (kind !== Kind.SEND && kind !== Kind.DELIVER) return false;
  return SIGNALS.includes((payload as { readonly type?: unknown } | null | undefined)?.type);
}

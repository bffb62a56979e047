import type { Unfit } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';

const READ_FIRST = ['cas', 'append', 'add'];

/** Registers that are only read and written need no consensus; what looks first and then writes does (Herlihy 1991). */
export function unfit({ writes, clock }: StoreConfig, operation: string): Unfit | null {
  if (writes !== 'quorum' || clock !== 'asked' || !READ_FIRST.includes(operation)) return null;
  return {
    reason: `copies that are asked for versions can only be read and written: nobody decides between two that ${operation} at once`,
    fix: 'use read, write and delete, or writes: primary',
  };
}

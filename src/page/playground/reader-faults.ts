import type { FaultEntry } from '../../scenario/index.ts';
import type { OpenScenario } from './engine/open-scenario.ts';

/** Whether an action added this fault. The id tells, because it survives in files and links. */
export function isReaderFault({ id = '' }: { readonly id?: string | undefined }): boolean {
  return /^(?:kill|pause|cut|remaining|restart|drop|delay|timeout)-\d+$/.test(id);
}

function isOpenEnded(fault: FaultEntry): boolean {
  return (
    isReaderFault(fault) && fault.kind !== 'fire-timer' && !('until' in fault || 'for' in fault)
  );
}

/** Returns the last time before the simulator would end a fault of the reader, or Infinity. */
export function findHorizonUs({ document, durationUs }: OpenScenario): number {
  return document.edited === true && document.faults?.some(isOpenEnded) === true
    ? durationUs - 1
    : Infinity;
}

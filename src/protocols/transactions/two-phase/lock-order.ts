import type { Message } from '../../../sim/index.ts';
import type { OperationRequest, WitnessVerdict } from '../../kit/protocol.ts';

/**
 * Orders the operations by the moments at which they held all their locks, which under two-phase
 * locking is a serial order (Eswaran et al. 1976). The history checker verifies it, and searches only
 * if it is wrong. With many concurrent transfers, that search could exceed any budget.
 */
export class LockOrder {
  #nextPosition = 0;
  /** By transaction id, and by the reply to a read. */
  readonly #lockPoints = new Map<string | Message, number>();
  readonly #operationsByRequest = new Map<string, OperationRequest>();
  readonly #positions = new Map<OperationRequest, number>();

  onRequest(request: string, operation: OperationRequest): void {
    this.#operationsByRequest.set(request, operation);
  }

  /** The last call for a transaction counts. */
  onLocked(owner: string | Message): void {
    this.#lockPoints.set(owner, this.#nextPosition++);
  }

  onCommit(gid: string, request: string): void {
    const operation = this.#operationsByRequest.get(request);
    if (operation !== undefined) this.onEffect(operation, gid);
  }

  onEffect(operation: OperationRequest, owner: string | Message): void {
    this.#positions.set(operation, this.#lockPoints.get(owner) ?? NaN);
  }

  toWitness(): WitnessVerdict {
    return { verdict: 'open', sentence: '', positions: this.#positions };
  }
}

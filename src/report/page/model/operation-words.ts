import { outcomeText, requestText } from '../../../history/formats/operation-text.ts';
import type { OperationData } from '../../html/report-data.ts';

/** `#3 c2: read x ok -> 1`. */
export function operationText(operation: OperationData, names: readonly string[]): string {
  const who = names[operation.node] ?? String(operation.process);
  return `#${operation.index} ${who}: ${requestText(operation)} ${outcomeText(operation)}`;
}

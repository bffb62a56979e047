import { HistoryError, type SourcePlace } from '../history-error.ts';
import type { PorcupineRequest } from './porcupine-operation.ts';

/** The parts of etcd's robustness model (tests/robustness/model/types.go) that say what was read and written. */
interface EtcdOperation {
  readonly Type?: string;
  readonly Range?: { readonly Start?: string; readonly End?: string; readonly Revision?: number };
  readonly Put?: { readonly Key: string; readonly Value?: EtcdValue; readonly LeaseID?: number };
  readonly Delete?: { readonly Key: string };
}
interface EtcdValue {
  readonly Value?: string;
  /** Of values of 20 bytes and more. */
  readonly Hash?: number;
}
interface EtcdResult {
  readonly KVs?: readonly { readonly Key: string; readonly Value?: EtcdValue }[] | null;
}
interface EtcdRequest extends EtcdOperation {
  readonly Txn?: {
    readonly Conditions?: readonly unknown[] | null;
    readonly OperationsOnSuccess?: readonly EtcdOperation[] | null;
    readonly OperationsOnFailure?: readonly EtcdOperation[] | null;
  };
}
interface EtcdResponse {
  readonly Error?: string;
  readonly Persisted?: boolean;
  readonly Txn?: { readonly Failure?: boolean; readonly Results?: readonly EtcdResult[] | null };
  readonly Range?: EtcdResult;
}

type Micro = readonly ['r' | 'w', string, unknown];

const TYPES: readonly unknown[] = [
  'range',
  'txn',
  'leaseGrant',
  'leaseRevoke',
  'defragment',
  'compact',
];

/** Whether an operation's input is a request of etcd's robustness tests. */
export function isEtcdRequest(input: unknown): boolean {
  return TYPES.includes((input as { Type?: unknown } | null)?.Type) && !('f' in (input as object));
}

/**
 * What such an operation read and wrote, as one transaction; null for what touches no value, and for reads of an old revision,
 * which may be stale. Conditions on revisions are not judged, only what followed from them.
 * @throws HistoryError for keys with a lease: they vanish without a request.
 */
export function etcdTransaction(
  input: unknown,
  output: unknown,
  place: SourcePlace,
): PorcupineRequest | null {
  const request = input as EtcdRequest;
  const response = (output ?? {}) as EtcdResponse;
  const unknown = (response.Error ?? '') !== '' || response.Persisted === true;
  const [operations, results] =
    request.Type === 'range'
      ? [[{ Type: 'range-operation', Range: request.Range! }], [response.Range ?? {}]]
      : request.Type === 'txn'
        ? [
            (response.Txn?.Failure === true
              ? request.Txn?.OperationsOnFailure
              : request.Txn?.OperationsOnSuccess) ?? [],
            response.Txn?.Results ?? [],
          ]
        : [[], []];
  if (operations.length === 0 || (request.Type === 'range' && (request.Range?.Revision ?? 0) > 0))
    return null;
  const asked: Micro[] = [];
  const answered: Micro[] = [];
  for (const [index, operation] of operations.entries()) {
    const { Range, Put, Delete } = operation;
    if (operation.Type === 'put-operation') {
      if ((Put!.LeaseID ?? 0) !== 0)
        throw new HistoryError(
          place,
          `a lease on the key ${JSON.stringify(Put!.Key)}`,
          'keys without leases',
          'Record the run with a traffic that uses none: when a lease ends, its keys vanish without a request.',
        );
      asked.push(['w', Put!.Key, textOf(Put!.Value)]);
      answered.push(asked.at(-1)!);
    } else if (operation.Type === 'delete-operation') {
      asked.push(['w', Delete!.Key, null]);
      answered.push(asked.at(-1)!);
    } else {
      const found = results[index]?.KVs ?? [];
      const isOne = (Range?.End ?? '') === '';
      if (isOne) asked.push(['r', Range!.Start!, null]);
      if (isOne) answered.push(['r', Range!.Start!, textOf(found[0]?.Value)]);
      // Of a range only what was found says something: a key that is missing has no name.
      else for (const { Key, Value } of found) answered.push(['r', Key, textOf(Value)]);
    }
  }
  return {
    f: 'txn',
    key: undefined,
    input: asked,
    output: unknown ? undefined : answered,
    status: unknown ? 'info' : 'ok',
    error: unknown ? response.Error || undefined : undefined,
  };
}

function textOf(value: EtcdValue | undefined): string | null {
  if (value === undefined) return null;
  return value.Hash === undefined || value.Hash === 0 ? (value.Value ?? '') : `#${value.Hash}`;
}

import { HistoryError, type SourcePlace } from '../history-error.ts';
import type { PorcupineOperation, PorcupineRequest } from './porcupine-operation.ts';
import type { Fields } from './timed-operation.ts';

/**
 * The fields of etcd's robustness model (tests/robustness/model/types.go) that describe reads and
 * writes.
 */
interface EtcdOperation {
  readonly Type?: string;
  readonly Range?: {
    readonly Start?: string;
    readonly End?: string;
    readonly Revision?: number;
    readonly Limit?: number;
  };
  readonly Put?: { readonly Key: string; readonly Value?: EtcdValue; readonly LeaseID?: number };
  readonly Delete?: { readonly Key: string };
}
interface EtcdValue {
  readonly Value?: string;
  /** A hash that replaces a value of 20 bytes or more. */
  readonly Hash?: number;
}
interface EtcdResult {
  readonly KVs?:
    | readonly { readonly Key: string; readonly Value?: EtcdValue; readonly ModRevision?: number }[]
    | null;
  readonly Deleted?: number;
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
  readonly Revision?: number;
  readonly Txn?: { readonly Failure?: boolean; readonly Results?: readonly EtcdResult[] | null };
  readonly Range?: EtcdResult;
}

/** An `absent` step stands for reads of null, of every key that its function accepts. */
type Micro = readonly ['r' | 'w', string, unknown] | readonly ['absent', (key: string) => boolean];

const TYPES: readonly unknown[] = [
  'range',
  'txn',
  'leaseGrant',
  'leaseRevoke',
  'defragment',
  'compact',
];

/** Whether an operation's input is a request from etcd's robustness tests. */
export function isEtcdRequest(input: unknown): boolean {
  return TYPES.includes((input as { Type?: unknown } | null)?.Type) && !('f' in (input as object));
}

/** Returns the parts of a request and its response that {@link convertEtcdRequest} leaves out. */
export function listUncheckedEtcdFields(input: unknown, output: unknown): Fields {
  const { Txn, Range, Revision } = (output ?? {}) as EtcdResponse;
  const results = Txn?.Results ?? [Range ?? {}];
  return {
    Conditions: (input as EtcdRequest).Txn?.Conditions,
    Revision,
    ModRevision: results.find(({ KVs }) => KVs?.[0] !== undefined)?.KVs![0]!.ModRevision,
    Deleted: results.find(({ Deleted = 0 }) => Deleted > 0)?.Deleted,
  };
}

/**
 * Converts an etcd request and its response to a transaction. Returns null for a request that
 * touches no value, and for a read of an old revision, which may be stale. Revision conditions are
 * not checked, only the branch that ran.
 * @throws HistoryError for a key with a lease, because it can expire without a request.
 */
export function convertEtcdRequest(
  input: unknown,
  output: unknown,
  position: SourcePlace,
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
  const requested: Micro[] = [];
  const returned: Micro[] = [];
  for (const [index, operation] of operations.entries()) {
    const { Range, Put, Delete } = operation;
    if (operation.Type === 'put-operation') {
      if ((Put!.LeaseID ?? 0) !== 0)
        throw new HistoryError(
          position,
          `the key ${JSON.stringify(Put!.Key)} has a lease`,
          'keys without leases',
          'Record the run with traffic that uses no leases. An expired lease deletes its keys without a request, which cannot be checked.',
        );
      requested.push(['w', Put!.Key, formatEtcdValue(Put!.Value)]);
      returned.push(requested.at(-1)!);
    } else if (operation.Type === 'delete-operation') {
      requested.push(['w', Delete!.Key, null]);
      returned.push(requested.at(-1)!);
    } else {
      const found = results[index]?.KVs ?? [];
      const isOne = (Range?.End ?? '') === '';
      if (isOne) requested.push(['r', Range!.Start!, null]);
      if (isOne) returned.push(['r', Range!.Start!, formatEtcdValue(found[0]?.Value)]);
      else {
        for (const { Key, Value } of found) returned.push(['r', Key, formatEtcdValue(Value)]);
        const { Start = '', End = '', Limit = 0 } = Range!;
        const end = Limit > 0 && found.length >= Limit ? found.at(-1)!.Key : End;
        const keys = new Set(found.map(({ Key }) => Key));
        // In etcd, an end of "\0" means all keys from the start.
        returned.push([
          'absent',
          (key) => key >= Start && (end === '\0' || key < end) && !keys.has(key),
        ]);
      }
    }
  }
  return {
    f: 'txn',
    key: undefined,
    input: requested,
    output: unknown ? undefined : returned,
    status: unknown ? 'info' : 'ok',
    error: unknown ? response.Error || undefined : undefined,
  };
}

/** Finishes the conversion, once it is known which keys a range read could have returned. */
export function completeEtcdOperations(
  operations: readonly PorcupineOperation[],
): PorcupineOperation[] {
  const steps = operations.flatMap(({ input }) => input as Micro[]);
  const written = [...new Set(steps.flatMap(([kind, key]) => (kind === 'w' ? [key] : [])))];
  const expand = (step: Micro): Micro[] =>
    step[0] === 'absent' ? written.filter(step[1]).map((key) => ['r', key, null]) : [step];
  return simplifySingleKeyTransactions(
    operations.map((operation) => ({
      ...operation,
      output: (operation.output as Micro[] | undefined)?.flatMap(expand),
    })),
  );
}

/**
 * Converts etcd transactions to plain `put` and `get` operations if every one has a single
 * micro-operation.
 */
function simplifySingleKeyTransactions(
  operations: readonly PorcupineOperation[],
): PorcupineOperation[] {
  const microsOf = (value: unknown): readonly (readonly unknown[])[] =>
    Array.isArray(value) ? (value as readonly (readonly unknown[])[]) : [];
  const isSingle = ({ f, input, output }: PorcupineOperation): boolean =>
    f === 'txn' && microsOf(input).length === 1 && microsOf(output).length <= 1;
  if (!operations.every(isSingle)) return [...operations];
  return operations.map((operation): PorcupineOperation => {
    const [kind, key, value] = microsOf(operation.input)[0]!;
    const found = microsOf(operation.output)[0]?.[2];
    return kind === 'w'
      ? { ...operation, f: 'put', key, input: value, output: undefined }
      : { ...operation, f: 'get', key, input: undefined, output: found };
  });
}

function formatEtcdValue(value: EtcdValue | undefined): string | null {
  if (value === undefined) return null;
  return value.Hash === undefined || value.Hash === 0 ? (value.Value ?? '') : `#${value.Hash}`;
}

// The few methods of shared classes that would reach the host. During a run, each is replaced by
// one that serves the active process.

import { AsyncResource } from 'node:async_hooks';
import { Blob } from 'node:buffer';
import type { RecordableHistogram } from 'node:perf_hooks';
import { inspect } from 'node:util';

import type { Replacements } from '../../../util/index.ts';
import { createNodeError } from '../../node-internals/index.ts';
import { findActiveProcess, type ActiveProcess } from './active-process.ts';
import { serviceGlobal } from './service-global.ts';
import { getHiddenClasses } from '../members/hidden-classes.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;
type Replacement = (
  process: ActiveProcess,
  args: unknown[],
  callHost: () => unknown,
  self: unknown,
) => unknown;

/** Uninitialized memory holds whatever the host or another process has left there. */
const allocateZeros: Replacement = (_process, _args, callHost) => (callHost() as Buffer).fill(0);

const createObjectURL: Replacement = ({ objectUrls, createUuid }, [blob]) => {
  if (!(blob instanceof Blob)) throw createNodeError('ERR_INVALID_ARG_TYPE', 'obj', 'Blob', blob);
  const url = `blob:nodedata:${createUuid()}`;
  objectUrls.set(url, blob);
  return url;
};

const revokeObjectURL: Replacement = ({ objectUrls }, args, callHost) => {
  objectUrls.delete(String(args[0]));
  return callHost();
};

const exportPrivateKey: Replacement = ({ boundary }, [options], callHost) => {
  if ((options as { cipher?: unknown } | undefined)?.cipher != null)
    noteHostRandomness(boundary, 'the export of a key with a passphrase');
  return callHost();
};

/** When each histogram's `recordDelta` was last called. */
const lastDeltasUs = new WeakMap<object, number>();

const recordDelta: Replacement = ({ clocks: { monotonicUs } }, _args, _callHost, self) => {
  const histogram = self as RecordableHistogram;
  const lastUs = lastDeltasUs.get(histogram);
  if (lastUs !== undefined) histogram.record(Math.max(1, (monotonicUs - lastUs) * 1_000));
  lastDeltasUs.set(histogram, monotonicUs);
};

const resetHistogram: Replacement = (_process, _args, callHost, self) => {
  lastDeltasUs.delete(self as object);
  return callHost();
};

const readAsyncId: Replacement = ({ toAsyncId }, _args, callHost) =>
  toAsyncId(callHost() as number);

/** The host's method reads the time of the event from a private field. */
const inspectEvent: Replacement = (_process, _args, callHost, self) => {
  const text = callHost();
  const time = String((self as Event).timeStamp);
  return typeof text === 'string' ? text.replace(/(?<=timeStamp: )\S+/, time) : text;
};

export function noteHostRandomness(boundary: ActiveProcess['boundary'], operation: string): void {
  boundary.note(
    'host-randomness',
    `${boundary.node} uses ${operation}, which takes randomness from the host. A run that depends on the result may not be reproducible.`,
  );
}

function listReplacements(): (readonly [owner: object, key: PropertyKey, Replacement])[] {
  const { PrivateKeyObject, RecordableHistogram } = getHiddenClasses();
  return [
    [serviceGlobal.Buffer, 'allocUnsafe', allocateZeros],
    [serviceGlobal.Buffer, 'allocUnsafeSlow', allocateZeros],
    [serviceGlobal.URL, 'createObjectURL', createObjectURL],
    [serviceGlobal.URL, 'revokeObjectURL', revokeObjectURL],
    [PrivateKeyObject.prototype, 'export', exportPrivateKey],
    [RecordableHistogram.prototype, 'recordDelta', recordDelta],
    [Reflect.getPrototypeOf(RecordableHistogram.prototype)!, 'reset', resetHistogram],
    [AsyncResource.prototype, 'asyncId', readAsyncId],
    [AsyncResource.prototype, 'triggerAsyncId', readAsyncId],
    [serviceGlobal.Event.prototype, inspect.custom, inspectEvent],
  ];
}

function wrap(original: Method, replacement: Replacement): Method {
  const apply = (_: Method, self: unknown, args: unknown[]): unknown => {
    const process = findActiveProcess();
    const callHost = (): unknown => Reflect.apply(original, self, args);
    return process === undefined ? callHost() : replacement(process, args, callHost, self);
  };
  return new Proxy(original, { apply });
}

/** Created once, because packages hold references to these functions across runs. */
let methods: readonly (readonly [owner: object, key: PropertyKey, Method])[] | undefined;

export function redirectSharedMethods(replacements: Replacements): void {
  methods ??= listReplacements().map(([owner, key, replacement]) => [
    owner,
    key,
    wrap(Reflect.get(owner, key) as Method, replacement),
  ]);
  for (const method of methods) replacements.setValue(...method);
}

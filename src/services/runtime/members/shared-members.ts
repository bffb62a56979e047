// A process uses the host's own classes and namespaces, such as `Array` and `Readable`, and it can
// name any global of the host. During a run, their unlisted members refuse the code of a service.

import { captureCallerFrames, type Callee } from '../../../sim/index.ts';
import type { Replacements } from '../../../util/index.ts';
import type { Boundary } from '../isolation/boundary.ts';
import { findActiveProcess } from '../isolation/active-process.ts';
import { isServiceScript } from '../modules/service-script.ts';
import { CATALOGUE } from './catalogue.ts';
import { findOwner, isPublic } from './member-lists.ts';
import { isPartOfNode } from './pristine-node.ts';
import { findRefusals, type Refusal } from './refuse-members.ts';
import { prepareStub, readStub } from './stubs.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;

interface Guard extends Refusal {
  readonly property: PropertyDescriptor;
}

/** These frames only pass a call on, as `promisify` does. */
const FORWARDING = /^node:internal\/(?:util|timers|process\/task_queues)$/;

let guards: readonly Guard[] | undefined;
let unlistedGlobals: readonly Refusal[] | undefined;

/** Returns the function that refuses the member, if the code of a service is using it. */
function findReject(callee: Callee, { feature, advice }: Refusal): (() => never) | null {
  const process = findActiveProcess();
  if (process === undefined) return null;
  const caller = captureCallerFrames(callee, 5).find(
    (frame) => frame.getLineNumber() !== null && !FORWARDING.test(frame.getFileName() ?? ''),
  );
  const isService =
    caller === undefined || caller.isEval() || isServiceScript(caller.getFileName());
  return isService ? () => process.boundary.reject(feature, advice) : null;
}

/** @param isExtensible Whether polyfills may have added the member, which then stays usable. */
function guardMember(refusal: Refusal, isExtensible: boolean): PropertyDescriptor {
  const { hostOwner, key } = refusal;
  const host = Reflect.getOwnPropertyDescriptor(hostOwner, key)!;
  const check = (callee: Callee): void => {
    const reject = findReject(callee, refusal);
    if (reject !== null && (!isExtensible || isPartOfNode(refusal))) reject();
  };
  const wrap = (original: Method): Method => {
    const apply = (target: Method, self: unknown, args: unknown[]): unknown => {
      check(apply);
      return Reflect.apply(target, self, args);
    };
    const construct = (target: Method, args: unknown[], newTarget: Method): object => {
      check(construct);
      return Reflect.construct(target, args, newTarget) as object;
    };
    return new Proxy(original, { apply, construct: construct as never });
  };
  if (typeof host.value === 'function') return { ...host, value: wrap(host.value as Method) };
  return createAccessor(host, key, (self, read, callee) => {
    check(callee);
    return read(self);
  });
}

/** A global that is not part of Node.js belongs to the host's program, so a service lacks it. */
function guardGlobal(refusal: Refusal): PropertyDescriptor {
  const host = Reflect.getOwnPropertyDescriptor(refusal.hostOwner, refusal.key)!;
  return createAccessor(host, refusal.key, (self, read, callee) => {
    const reject = findReject(callee, refusal);
    if (reject === null) return read(self);
    return isPartOfNode(refusal) ? readStub(refusal.createStub(reject)) : undefined;
  });
}

function createAccessor(
  host: PropertyDescriptor,
  key: PropertyKey,
  intercept: (self: unknown, read: (self: unknown) => unknown, callee: Callee) => unknown,
): PropertyDescriptor {
  const read = (self: unknown): unknown => (host.get ? host.get.call(self) : host.value);
  function get(this: unknown): unknown {
    return intercept(this, read, get);
  }
  function set(this: object, value: unknown): void {
    if (host.set) host.set.call(this, value);
    else
      Reflect.defineProperty(this, key, {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      });
  }
  return { get, set };
}

function listSharedGuards(): Guard[] {
  return Object.entries(CATALOGUE).flatMap(([root, lists]) => {
    const isGlobal = root === 'globalThis';
    // An object with pure members is the host's, or is copied from it.
    const paths = Object.keys(lists).filter((path) =>
      path === '' ? SHARED_MODULES.includes(root) : isGlobal || lists[path]!.pure !== undefined,
    );
    return findRefusals(root, paths).map((refusal) => ({
      ...refusal,
      property: guardMember(refusal, isGlobal),
    }));
  });
}

/** These modules are functions, so processes share them instead of copying them. */
const SHARED_MODULES: readonly string[] = ['assert', 'events', 'stream'];

export function guardSharedMembers(replacements: Replacements): void {
  guards ??= listSharedGuards();
  unlistedGlobals ??= findRefusals('globalThis', ['']).filter(isPublic);
  for (const { hostOwner, key, property } of guards) replacements.define(hostOwner, key, property);
  // A test may have changed or removed its globals since the last run.
  for (const refusal of unlistedGlobals)
    if (Object.hasOwn(refusal.hostOwner, refusal.key))
      replacements.define(refusal.hostOwner, refusal.key, guardGlobal(refusal));
}

/** Refuses the unlisted members of a new `vm` context, which has the language's own objects. */
export function refuseInContext(global: object, boundary: Boundary): void {
  for (const refusal of [...(guards ?? []), ...(unlistedGlobals ?? [])]) {
    const { root, path, key, isOnPrototype, feature, advice } = refusal;
    if (root !== 'globalThis') continue;
    const owner = findOwner(global, isOnPrototype ? `${path}.prototype` : path);
    if (owner !== undefined && Object.hasOwn(owner, key) && isPartOfNode(refusal))
      Reflect.defineProperty(
        owner,
        key,
        prepareStub(owner, key)(() => boundary.reject(feature, advice)),
      );
  }
}

/** Whether the host has this global because its Node.js is newer than the lists. */
export function isUnlistedGlobal(name: PropertyKey): boolean {
  return unlistedGlobals?.some((refusal) => refusal.key === name && isPartOfNode(refusal)) === true;
}

/** Reads such a global for the active process, through the process's own global object. */
export function readUnlistedGlobal(name: PropertyKey): unknown {
  const { createStub, feature, advice } = unlistedGlobals!.find(({ key }) => key === name)!;
  return readStub(createStub(() => findActiveProcess()!.boundary.reject(feature, advice)));
}

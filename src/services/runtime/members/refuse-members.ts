import { createRequire } from 'node:module';

import { AmbientGuard } from '../../../sim/index.ts';
import { withoutDeprecationWarnings } from '../../../sim/host/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { findActiveProcess } from '../isolation/active-process.ts';
import type { Boundary } from '../isolation/boundary.ts';
import { serviceGlobal } from '../isolation/service-global.ts';
import { UNLISTED } from './advice.ts';
import { CATALOGUE } from './catalogue.ts';
import { getHiddenClasses } from './hidden-classes.ts';
import {
  findOwner,
  isPublic,
  listMembers,
  splitNames,
  type Member,
  type Members,
} from './member-lists.ts';
import { isPartOfNode } from './pristine-node.ts';
import { prepareStub, readStub } from './stubs.ts';

/** A member of the running Node.js that a process must not use. */
export interface Refusal extends Member {
  /** Creates the replacement. `reject` ends the run. */
  readonly createStub: (reject: () => never) => PropertyDescriptor;
  readonly root: string;
  /** The path of its owner in the module. */
  readonly path: string;
  /** The host's object or prototype that has it. */
  readonly hostOwner: object;
  /** For example `fs.Dir.prototype.read`. */
  readonly feature: string;
  readonly advice: string;
}

const hostRequire = createRequire(import.meta.url);
const refusalsByRoot = new Map<string, readonly Refusal[]>();

/** Returns the name under which a module's lists are kept, or null if the module is refused. */
export function findRoot(module: string): string | null {
  const root = module === 'sys' ? 'util' : module;
  return [root, root.split('/')[0]!].find((name) => Object.hasOwn(CATALOGUE, name)) ?? null;
}

/** Returns the host's version of what a part of the catalogue describes. */
export function loadHostRoot(root: string): object {
  if (root === 'hidden') return getHiddenClasses();
  if (['globalThis', 'navigator', 'undici'].includes(root)) return serviceGlobal;
  if (root === 'process') return serviceGlobal.process;
  return hostRequire(`node:${root}`) as object;
}

/** Compares the objects at these paths with their lists. */
export function findRefusals(root: string, paths: readonly string[], host?: object): Refusal[] {
  const inspect = (path: string): Refusal[] => {
    const owner = findOwner(host ?? loadHostRoot(root), path);
    if (owner === undefined) return [];
    const { simulated, pure, conditional, refused = {} }: Members = CATALOGUE[root]![path]!;
    const allowed = new Set([simulated, pure, conditional].flatMap(splitNames));
    const findAdvice = ({ name }: Member): string | undefined =>
      Object.entries(refused).find(([names]) => splitNames(names).includes(name))?.[1];
    const findHostOwner = ({ isOnPrototype }: Member): object =>
      isOnPrototype ? (owner as typeof Object).prototype : owner;
    // The determinism guard overrides some inherited methods, such as `write` of a socket.
    const isInherited = (member: Member): boolean =>
      member.key in Object(Reflect.getPrototypeOf(findHostOwner(member)));
    return listMembers(owner)
      .filter(
        (member) =>
          !allowed.has(member.name) && (findAdvice(member) !== undefined || !isInherited(member)),
      )
      .map((member) => {
        const hostOwner = findHostOwner(member);
        const advice = findAdvice(member) ?? UNLISTED;
        const feature = nameFeature(root, path, member);
        return {
          ...member,
          root,
          path,
          hostOwner,
          feature,
          advice,
          createStub: prepareStub(hostOwner, member.key),
        };
      });
  };
  return AmbientGuard.runUnguarded(() => withoutDeprecationWarnings(() => paths.flatMap(inspect)));
}

function nameFeature(root: string, path: string, { name }: Member): string {
  const isGlobal = ['globalThis', 'hidden', 'navigator', 'undici'].includes(root);
  const steps = [
    isGlobal ? '' : root,
    path.replaceAll('.__proto__', ''),
    name.replace('#', 'prototype.'),
  ];
  return steps
    .filter(Boolean)
    .join('.')
    .replace(/\.@(.+)/, '[Symbol($1)]');
}

/**
 * Replaces the refused and unlisted members of a process's module with ones that end the run.
 * `shared-members.ts` covers the objects in it that are the host's.
 */
export function refuseMembers(
  module: string,
  load: (root: string) => object,
  boundary: Boundary,
): void {
  const root = findRoot(module);
  // Loading the host's `domain` would patch `events` for all processes.
  if (root === null || root === 'domain') return;
  // The host takes long to load its own undici, which has the same source.
  const refusals = getOrCreate(refusalsByRoot, root, () =>
    findRefusals(root, Object.keys(CATALOGUE[root]!), root === 'undici' ? load(root) : undefined),
  );
  if (refusals.length === 0) return;
  const exports = load(root);
  if (root !== module) return;
  for (const refusal of refusals) {
    const { key, hostOwner, feature, advice } = refusal;
    const found = findOwner(exports, refusal.path) as { readonly prototype?: object } | undefined;
    const owner = refusal.isOnPrototype ? found?.prototype : found;
    if (owner === undefined || (owner === hostOwner && root !== 'undici')) continue;
    // All processes share the classes of `readline`.
    const reject = (): never => (findActiveProcess()?.boundary ?? boundary).reject(feature, advice);
    if (advice !== UNLISTED && hasOwnVersion(owner, refusal)) continue;
    const isDoubtful = advice === UNLISTED && root === 'process' && refusal.path === '';
    if (!isDoubtful) Reflect.defineProperty(owner, key, refusal.createStub(reject));
    else if (isPublic(refusal))
      Reflect.defineProperty(owner, key, createDoubtfulStub(refusal, reject));
  }
}

/** A module may refuse a member in its own way, such as only for the user's own code. */
function hasOwnVersion(owner: object, { key, hostOwner }: Refusal): boolean {
  const own = Reflect.getOwnPropertyDescriptor(owner, key);
  return (
    own?.value !== undefined &&
    own.value !== Reflect.getOwnPropertyDescriptor(hostOwner, key)!.value
  );
}

/** Test runners add members to `process`, which a service must not see. */
function createDoubtfulStub(refusal: Refusal, reject: () => never): PropertyDescriptor {
  const { key, createStub } = refusal;
  return {
    get: () => (isPartOfNode(refusal) ? readStub(createStub(reject)) : undefined),
    set(this: object, value: unknown) {
      Object.defineProperty(this, key, {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      });
    },
    configurable: true,
  };
}

import { execFileSync } from 'node:child_process';
import { builtinModules } from 'node:module';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { readLibraryFile } from '../../../../src/services/node-internals/library/node-library.ts';
import { replaceHostPrimordials } from '../../../../src/services/node-internals/library/primordials.ts';
import { CATALOGUE } from '../../../../src/services/runtime/members/catalogue.ts';
import { findOwner } from '../../../../src/services/runtime/members/member-lists.ts';
import { findRoot, loadHostRoot } from '../../../../src/services/runtime/members/refuse-members.ts';
import { AmbientGuard } from '../../../../src/sim/index.ts';
import { ON_RECENT_NODE } from '../../../support/skip.ts';
import { createProject } from '../modules/temporary-project.ts';
import { serviceWorld } from '../service-world.ts';
import { listCatalogue } from './list-catalogue.ts';

const REFUSED_MODULES = ['ffi', 'repl', 'test', 'test/reporters', 'trace_events', 'wasi'];

test('each module of this Node.js has lists, or is known to be refused', ON_RECENT_NODE, () => {
  const names = builtinModules.map((name) => name.replace('node:', ''));
  expect(names.filter((name) => findRoot(name) === null).sort()).toEqual(REFUSED_MODULES);
});

test('each member of this Node.js is on exactly one list', ON_RECENT_NODE, () => {
  const args = [
    '--no-warnings',
    join(import.meta.dirname, 'discover.mjs'),
    JSON.stringify(REFUSED_MODULES),
  ];
  const found: Record<string, Record<string, string[]>> = JSON.parse(
    execFileSync(process.execPath, args, { env: {}, encoding: 'utf8' }),
  );
  const refused = listCatalogue('refused').map(({ root, name }) => `${root}:${name}`);
  const discovered = Object.entries(found).flatMap(([root, paths]) =>
    Object.entries(paths)
      // A refused class has no instances.
      .filter(([path]) => !refused.includes(`${root}:${path}`))
      .flatMap(([path, names]) => [
        `${root}:${path}`,
        ...names.map((name) => `${root}:${path}:${name}`),
      ]),
  );
  const owners = Object.entries(CATALOGUE).flatMap(([root, lists]) =>
    Object.keys(lists).map((path) => `${root}:${path}`),
  );
  const listed = listCatalogue('simulated', 'pure', 'refused').map(({ label }) => label);
  expect([...owners, ...listed].sort()).toEqual(discovered.sort());
});

/** Returns the function behind a member, whether it is a method or a getter. */
function findFunction(root: object, path: string, name: string) {
  const object = findOwner(root, path) as { prototype?: object };
  const owner = name.startsWith('#') ? object.prototype! : object;
  const bare = name.replace('#', '');
  const key = bare.startsWith('@') ? (Symbol[bare.slice(1)] ?? Symbol.for(bare.slice(1))) : bare;
  if (!name.startsWith('#') && !path.endsWith('__proto__')) return owner[key];
  for (let one = owner; one !== null; one = Object.getPrototypeOf(one)) {
    const property = Object.getOwnPropertyDescriptor(one, key);
    if (property !== undefined) return property.get ?? property.value;
  }
}

/** Runs `work` as the code of a service. */
async function inService(
  work: (load: (root: string) => object, call: (work: unknown) => unknown) => void,
) {
  const project = createProject({
    'app.cjs': `module.exports = { global: globalThis, require, call: (work) => work() };`,
  });
  const entry = join(project, 'app.cjs');
  const main = (_, open) => {
    const { global, require, call } = open(entry);
    work((root) => {
      if (root === 'hidden') return loadHostRoot(root);
      return ['globalThis', 'navigator', 'undici'].includes(root)
        ? global
        : require(`node:${root}`);
    }, call);
  };
  const { simulation } = serviceWorld({ project, guard: true, services: { app: { entry, main } } });
  await simulation.runAsync({ untilUs: 1 });
  for (const { error } of simulation.failures) throw error;
  return simulation.limits.unsupported.map(({ feature }) => feature);
}

/** Each instance has its own version of these methods, or the class has been changed for good. */
const SHADOWED =
  /^(?:globalThis:(?:Crypto|SubtleCrypto|Blob)|crypto:(?:Sign|ECDH|DiffieHellman\w*)):#/;

test("a simulated member is not the host's", ON_RECENT_NODE, async () => {
  AmbientGuard.prepare();
  // Loading `domain` would change the host, and `localStorage` warns.
  const members = listCatalogue('simulated').filter(
    ({ root, name, label }) =>
      root !== 'domain' && name !== 'localStorage' && !SHADOWED.test(label),
  );
  const hosts = members.map(({ root, path, name }) => findFunction(loadHostRoot(root), path, name));
  let same: string[] = ['not run'];
  await inService((load) => {
    same = members
      .filter(
        ({ root, path, name }, at) =>
          Object(hosts[at]) === hosts[at] && findFunction(load(root), path, name) === hosts[at],
      )
      .map(({ label }) => label);
  });
  expect(same).toEqual([]);
  expect(members.length).toBeGreaterThan(1_000);
});

test('a refused member ends the run with its name', ON_RECENT_NODE, async () => {
  const members = listCatalogue('refused');
  const codes: unknown[] = [];
  const features = await inService((load, call) => {
    for (const { root, path, name } of members)
      try {
        const member = findFunction(load(root), path, name);
        call(typeof member === 'function' ? member : member.push);
      } catch (error) {
        codes.push(error.code ?? error);
      }
  });
  expect(codes).toEqual(members.map(() => 'ERR_NOT_SIMULATED'));
  expect(features.map((feature) => feature.split('.').at(-1))).toEqual(
    members.map(({ name }) => name.replace('#', '')),
  );
});

/** The simulated members of the language that are wrapped only to isolate processes or to yield. */
const HARMLESS = /^(?:Object|Reflect|AtomicsLoad$)/;

test('the library has no primordial for a member of the language that is simulated', () => {
  const source = readLibraryFile('internal/per_context/primordials');
  const primordials = {};
  new Function('exports', 'primordials', source)({}, primordials);
  const capitalize = (name: string) => name[0]!.toUpperCase() + name.slice(1);
  const names = listCatalogue('simulated')
    .filter(({ root, path }) => root === 'globalThis' && path !== '')
    .map(
      ({ path, name }) =>
        path + (name[0] === '#' ? `Prototype${capitalize(name.slice(1))}` : capitalize(name)),
    );
  const ambient = [
    ...names,
    'Date',
    'WeakRef',
    'SafeWeakRef',
    'FinalizationRegistry',
    'SafeFinalizationRegistry',
  ].filter((name) => name in primordials && !HARMLESS.test(name));
  expect(ambient).toEqual(expect.arrayContaining(['DateNow', 'MathRandom', 'AtomicsWaitAsync']));
  expect(Object.keys(replaceHostPrimordials(primordials))).toEqual(expect.arrayContaining(ambient));
});

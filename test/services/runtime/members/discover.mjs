// Prints every member of the running Node.js as JSON: { root: { path: names } }. It runs in a new
// process, which no test runner has added to.

import { builtinModules, createRequire } from 'node:module';

import { getHiddenClasses } from '../../../../src/services/runtime/members/hidden-classes.ts';
import { listMembers } from '../../../../src/services/runtime/members/member-lists.ts';

const require = createRequire(import.meta.url);
const UNDICI = [
  'Headers',
  'Request',
  'Response',
  'FormData',
  'WebSocket',
  'CloseEvent',
  'ErrorEvent',
];
/** Globals whose members are listed with their module. */
const FROM_MODULES =
  /^(?:process|console|crypto|global|globalThis|[pP]erformance\w*|[nN]avigator|\w+Storage|(?:set|clear)[A-Z]\w+|MessageChannel|MessagePort|BroadcastChannel|\w*[cC]ompressionStream)$/;
/** Objects that hold the state of a process, and no API of their own. */
const STATE =
  /^(?:_.*|std(?:in|out|err)|env|globalAgent|allowedNodeEnvironmentFlags|colors|styles|features|console|JSTag)$/;
const [refusedModules] = process.argv.slice(2).map((text) => JSON.parse(text));

const modules = builtinModules
  .map((name) => name.replace('node:', ''))
  .filter((name) => !refusedModules.includes(name))
  .sort(
    (one, other) =>
      one.startsWith('_') - other.startsWith('_') || (one === 'sys') - (other === 'sys'),
  );
// `domain` patches `events` and `process` when it loads.
modules.push(...modules.splice(modules.indexOf('domain'), 1));

const found = {};
const seen = new Set();
const visited = [];

function hasFunctions(object) {
  return Reflect.ownKeys(object).some((key) => {
    const { value, get } = Reflect.getOwnPropertyDescriptor(object, key);
    return get !== undefined || typeof value === 'function';
  });
}

function visit(root, path, object, shouldEnter = () => true) {
  seen.add(object).add(object.prototype);
  const members = listMembers(object);
  (found[root] ??= {})[path] = members.map(({ name }) => name);
  visited.push([root, path, object]);
  if (path.endsWith('__proto__')) return;
  for (const { name, key, isOnPrototype } of members) {
    if (isOnPrototype || STATE.test(name) || typeof key === 'symbol' || !shouldEnter(name))
      continue;
    const value = object[key];
    if (Object(value) !== value || seen.has(value) || Array.isArray(value)) continue;
    const isApi =
      typeof value === 'function'
        ? (/^[A-Z]/.test(name) && 'prototype' in value) ||
          listMembers(value).some(
            ({ key }) => typeof key === 'string' && key !== 'withoutStackTrace',
          )
        : hasFunctions(value) ||
          Object.getPrototypeOf(value)?.constructor?.name.match(/^(?!Object$)./);
    if (isApi) visit(root, path === '' ? name : `${path}.${name}`, value);
  }
}

visit('globalThis', '', globalThis, (name) => !FROM_MODULES.test(name) && !UNDICI.includes(name));
for (const name of UNDICI) visit('undici', name, globalThis[name]);
visit('navigator', 'Navigator', Navigator);
for (const [name, type] of Object.entries(getHiddenClasses())) visit('hidden', name, type);
// The module that defines a class must come before those that only export it again.
for (const name of [
  'console',
  'process',
  'events',
  'stream',
  'net',
  'util',
  'timers',
  'http',
].concat(modules)) {
  if (name === 'domain') visitAncestors();
  const exports = require(`node:${name}`);
  if (!seen.has(exports)) visit(name, '', exports, () => !name.startsWith('_'));
}

/** Visits the prototypes that nothing exports, such as that of all typed arrays. */
function visitAncestors() {
  for (const [root, path, object] of visited)
    for (const [step, parent] of [
      ['__proto__', Object.getPrototypeOf(object)],
      ['prototype.__proto__', object.prototype && Object.getPrototypeOf(object.prototype)],
    ])
      if (parent && !seen.has(parent)) visit(root, path === '' ? step : `${path}.${step}`, parent);
}

console.log(JSON.stringify(found));

// Reads and calls each member in members.json, with valid and invalid arguments. It prints one line
// for each: its name, its shape and errors, and a hash of its results. The test runs this file under
// Node.js and as a service.

import crypto from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

import { createReceiver, HIDDEN, listArguments } from './samples.mjs';

const require = createRequire(import.meta.url);
const { parse, stringify } = JSON;
const members = parse(readFileSync(new URL('members.json', import.meta.url), 'utf8'));

/** Modules whose functions use the network, files or other processes. Other programs test those. */
const IO =
  /^(?:_|child_process|cluster|console|dgram|dns|fs|http|inspector|module|net:(?!BlockList|SocketAddress)|zlib:ZipFile|tls:(?:Server|TLSSocket))/;
/** A call would end or disturb this program, or another one. */
const DISRUPTIVE = new RegExp(
  `^(?:process::(?:exit|reallyExit|abort|kill|chdir|dlopen|openStdin|(?:set|init)\\w*(?:id|groups)|\\w+CaptureCallback)|${[
    'os::setPriority',
    'tls::connect',
    'undici:WebSocket:.*',
    'globalThis::(?:fetch|WebSocket)',
    'v8::setFlagsFromString',
    'v8:promiseHooks:.*',
    'events::(?:init|setMaxListeners)',
    'stream::setDefaultHighWaterMark',
    'worker_threads:Worker:.*',
    'domain:.*',
    'globalThis:Error:prepareStackTrace',
    'vm:Script.__proto__:.*',
  ].join('|')})$`,
);

function loadRoot(root) {
  if (root === 'hidden') return HIDDEN;
  return ['globalThis', 'navigator', 'undici'].includes(root)
    ? globalThis
    : require(`node:${root}`);
}

const follow = (object, step) =>
  step === '__proto__' ? Object.getPrototypeOf(object) : object?.[step];
const toKey = (name) =>
  name.startsWith('@') ? (Symbol[name.slice(1)] ?? Symbol.for(name.slice(1))) : name;

function findProperty(object, key) {
  for (let owner = object; owner != null; owner = Object.getPrototypeOf(owner))
    if (Object.hasOwn(owner, key)) return Object.getOwnPropertyDescriptor(owner, key);
}

function show(value) {
  if (Error.isError(value)) return `${value.name}: ${value.message}`;
  try {
    return inspect(value, { depth: 2 });
  } catch {
    return typeof value;
  }
}

const nameError = (error) => (typeof error?.code === 'string' ? error.code : error?.name);

/** These promises always settle, but in real time. The others settle at once or never. */
const SLOW = /WebAssembly:|SubtleCrypto:|^zlib:|postMessageToThread/;
const slowPromises = [];

function attempt(work, label = '') {
  const outcome = { error: 'ok', text: '' };
  const fail = (error) => Object.assign(outcome, { error: nameError(error), text: show(error) });
  try {
    const value = work();
    if (value instanceof Promise) value.then((result) => (outcome.text = show(result)), fail);
    else outcome.text = show(value);
    if (SLOW.test(label)) slowPromises.push(value);
    outcome.type = value === null ? 'null' : typeof value;
  } catch (error) {
    fail(error);
  }
  return outcome;
}

function probe({ root, path, name }) {
  const label = `${root}:${path}:${name}`;
  const steps = path === '' ? [] : path.split('.');
  const object = steps.reduce(follow, loadRoot(root));
  const isOnPrototype = name.startsWith('#');
  const key = toKey(name.replace(/^#/, ''));
  const property = findProperty(isOnPrototype ? object?.prototype : object, key);
  if (property === undefined) return { label, shape: 'missing', outcomes: [] };
  const needsInstance = isOnPrototype || steps.at(-1) === '__proto__';
  const getReceiver = () => (needsInstance ? createReceiver(steps, loadRoot(root)) : object);
  const value = needsInstance ? property.value : attempt(() => object[key]).type && object[key];
  const shape = needsInstance && property.get ? 'accessor' : typeof value;
  if (IO.test(label) || DISRUPTIVE.test(label) || /^#?_/.test(name))
    return { label, shape, outcomes: [] };
  if (typeof value !== 'function') {
    const read = () => (needsInstance ? getReceiver()[key] : Object(value) === value || value);
    return { label, shape, outcomes: [attempt(read)] };
  }
  const isClass = /^[A-Z]/.test(name) && name !== 'UTC' && name !== 'Symbol' && name !== 'BigInt';
  const call = (args) => (isClass ? Reflect.construct(value, args) : getReceiver()[key](...args));
  const outcomes = listArguments(label, getReceiver).map((create) =>
    attempt(() => call(create()), label),
  );
  return { label, shape, outcomes };
}

// Some calls leave callbacks behind that throw.
process.on('uncaughtException', () => {}).on('unhandledRejection', () => {});
process.removeAllListeners('warning');
const results = members.map(probe);
process.removeAllListeners('exit');
const keepAlive = setInterval(() => {}, 1000);
await Promise.allSettled(slowPromises);
clearInterval(keepAlive);
await sleep(20);
const lines = results.map(({ label, shape, outcomes }) => {
  const hash = crypto.hash('md5', outcomes.map(({ text }) => text).join('\n'));
  const errors = outcomes.map(({ error, type }) => (error === 'ok' ? type : error));
  return stringify({
    label,
    shape,
    errors,
    isUsed: outcomes.some(({ error }) => error === 'ok'),
    hash,
  });
});
const { PORT } = process.env;
if (PORT === undefined) process.stdout.write(lines.join('\n'), () => process.exit(0));
else createServer((_, response) => response.end(lines.join('\n'))).listen(PORT);

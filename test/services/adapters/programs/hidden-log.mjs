// A log that n1 decides alone. PLACE selects where each server keeps it; only `disk` is correct.
// The test copies this file into a project that has the package `keeper`.
import assert from 'node:assert';
import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import util from 'node:util';

import keeper from 'keeper';

class Holder {}
const readClosure = (
  (kept) => () =>
    kept
)({});
const KEY = Symbol.for('logs');
const on = (owner, key = 'logs') => (owner[key] ??= {});

const PLACES = {
  disk: () => ({}),
  class: () => on(Holder),
  function: () => on(server),
  closure: readClosure,
  package: () => keeper.kept,
  globalThis: () => on(globalThis),
  'global of evaluated code': () => on(Function('return this')()),
  process: () => on(process),
  Math: () => on(Math),
  'node:fs': () => on(fs),
  'node:util': () => on(util),
  'node:events': () => on(EventEmitter),
  prototype: () => on(Map.prototype),
  'prototype, under a symbol': () => on(Set.prototype, KEY),
};

export function server({ name, servers, directory, send, apply, lead }) {
  const logs = PLACES[process.env.PLACE]();
  const file = `${directory}/log`;
  const log = (logs[name] ??= fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : []);
  assert.deepEqual(Object.keys(logs), [name]);
  const append = (command) => {
    log.push(command);
    if (process.env.PLACE === 'disk') fs.writeFileSync(file, JSON.stringify(log));
    apply(command);
  };
  for (const command of log) apply(command);
  if (name === 'n1') lead(1);
  return {
    receive: (_from, all) => all.slice(log.length).forEach(append),
    propose(command) {
      if (name !== 'n1') return false;
      append(command);
      for (const to of servers.slice(1)) send(to, log);
      return true;
    },
  };
}

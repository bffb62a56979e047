// Tells services from libraries and front ends.

import { join } from 'node:path';

import { readOrEmpty } from '../try-read.ts';
import type { Package } from '../packages.ts';
import { SERVER_CLIENTS } from './servers.ts';
import { listEntryFiles, listStartCommands } from './start-commands.ts';

const WEB_FRAMEWORKS: readonly string[] = [
  'express',
  'fastify',
  'koa',
  'hono',
  '@hapi/hapi',
  '@nestjs/core',
  'restify',
  'polka',
  'h3',
  'micro',
  '@adonisjs/core',
  '@feathersjs/feathers',
  '@apollo/server',
  'graphql-yoga',
  '@trpc/server',
  'socket.io',
];
const UI_FRAMEWORKS = ['react', 'next', 'vue', 'nuxt', 'svelte', '@angular/core', 'vite', 'expo'];
const SERVES = /\.listen\(|\bcreateServer\(/;
const ROLES =
  'api|server|app|web|backend|gateway|workers?|consumers?|scheduler|queue|cron|processor';
/** Scripts such as `start:worker`, `worker` and `api:dev`. */
export const ROLE_SCRIPT: RegExp = new RegExp(
  `^(?:(?:start|dev):(${ROLES})|(${ROLES})(?::(?:start|dev))?)(?::dev)?$`,
);

function dependsOn({ manifest }: Package, names: readonly string[]): boolean {
  return names.some((name) => Object.hasOwn(manifest.dependencies, name));
}

/** Whether a package is needed for its own code or for its tools. */
export function hasPackage({ manifest }: Package, ...names: readonly string[]): boolean {
  return names.some((name) => name in manifest.dependencies || name in manifest.devDependencies);
}

/** Whether a package looks like a service, and not like a library or a front end. */
export function isService(folder: string, pack: Package): boolean {
  const { scripts } = pack.manifest;
  const hasScript =
    listStartCommands(pack).length > 0 ||
    Object.keys(scripts).some((name) => ROLE_SCRIPT.test(name));
  const isWorker = Object.hasOwn(scripts, 'start') && dependsOn(pack, SERVER_CLIENTS);
  return (
    (hasScript && dependsOn(pack, [...WEB_FRAMEWORKS, 'next'])) ||
    isWorker ||
    listServerFiles(folder, pack).length > 0
  );
}

/** Whether a package has a user interface, and nothing that suggests a back end. */
export function isFrontEnd(folder: string, pack: Package): boolean {
  return (
    hasPackage(pack, ...UI_FRAMEWORKS) &&
    !dependsOn(pack, [...WEB_FRAMEWORKS, ...SERVER_CLIENTS, '@prisma/client', 'drizzle-orm']) &&
    listServerFiles(folder, pack).length === 0
  );
}

/** Whether `init` owes the user a simulation of this package, or the reason why there is none. */
export function mayBeService(folder: string, pack: Package): boolean {
  // A library has a `dev` script too, but rarely as the only package and with dependencies.
  const isStarted =
    Object.hasOwn(pack.manifest.scripts, 'start') ||
    (pack.folder === '.' &&
      listStartCommands(pack).length > 0 &&
      Object.keys(pack.manifest.dependencies).length > 0);
  return (
    isService(folder, pack) ||
    dependsOn(pack, WEB_FRAMEWORKS) ||
    (isStarted && !isFrontEnd(folder, pack))
  );
}

/** Lists the entry files of a package that open a port. */
export function listServerFiles(folder: string, pack: Package): string[] {
  const named = Object.values(pack.manifest.scripts).flatMap(
    (script) => /^(?:node|nodemon|tsx|ts-node) (?:.* )?(\S+\.[cm]?[jt]s)$/.exec(script)?.[1] ?? [],
  );
  const withScripts = named.flatMap((main) =>
    listEntryFiles(folder, { ...pack, manifest: { ...pack.manifest, main } }),
  );
  return [...new Set([...listEntryFiles(folder, pack), ...withScripts])].filter((file) =>
    SERVES.test(readOrEmpty(join(folder, pack.folder, file))),
  );
}

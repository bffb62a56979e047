// Finds the commands that the user has to run before a project can start.

import { existsSync, realpathSync } from 'node:fs';
import { join, posix } from 'node:path';

import type { Package } from '../packages.ts';
import type { Deployment } from './deployment.ts';
import { isFrontEnd, mayBeService } from './package-kinds.ts';
import {
  findBuildCommand,
  findInstalled,
  findOwner,
  inFolder,
  listMissingDependencies,
} from './package-state.ts';
import type { Start } from './start-commands.ts';

const LOCK_FILES = { 'pnpm-lock.yaml': 'pnpm', 'pnpm-workspace.yaml': 'pnpm', 'yarn.lock': 'yarn' };
/** An import of built code, or the pattern by which an ORM finds its built entities. */
const USES_OUTPUT =
  /(?:require\(|from )['"](?:\.\.?\/)+(dist|build)\b|entities:\s*\[\s*['"](?:\.\/)?(dist|build)\//;

/** Records a command that the user has to run first. */
function requireCommand(deployment: Deployment, problem: string, command: string): void {
  deployment.findings.skipped.push(`${problem}. Run \`${command}\` first.`);
  deployment.installs.add(command);
}

/** Reports that a program, or a file that its source refers to, has not been built. */
export function reportBuild(
  deployment: Deployment,
  name: string,
  folder: string,
  { build, processes }: Start,
): void {
  if (build !== undefined) {
    requireCommand(deployment, `${name} is not built: ${build.output} is missing`, build.command);
    return;
  }
  const command = findBuildCommand(deployment, folder);
  if (command === undefined) return;
  for (const { file, text } of deployment.sources.search(USES_OUTPUT, folder)) {
    const output = posix.join(folder, USES_OUTPUT.exec(text)!.slice(1).join(''));
    const isLoaded =
      processes.at(-1)?.split(' ')[0] === file || deployment.sources.isImported(file);
    if (isLoaded && !existsSync(join(deployment.folder, output)))
      requireCommand(deployment, `${file} loads files from ${output}, which is missing`, command);
  }
}

/** Reports the services whose dependencies are not installed, or not built. */
export function checkInstallations(deployment: Deployment): void {
  const { folder, packages, programs, installs } = deployment;
  const used =
    programs.length > 0
      ? programs.flatMap((program) => findOwner(deployment, program.folder) ?? [])
      : packages.filter((pack) => mayBeService(folder, pack) && !isFrontEnd(folder, pack));
  // A build needs the dependencies, so it comes after them.
  const builds = [...installs];
  installs.clear();
  for (const pack of new Set(used)) checkDependencies(deployment, pack);
  for (const pack of new Set(used)) checkPrismaClient(deployment, pack);
  for (const command of builds) installs.add(command);
}

function checkDependencies(deployment: Deployment, pack: Package): void {
  const [first, ...others] = listMissingDependencies(deployment, pack);
  if (first === undefined) return;
  const root = pack.isWorkspace ? '.' : pack.folder;
  if (existsSync(join(deployment.folder, root, '.pnp.cjs'))) {
    requireCommand(
      deployment,
      "Services cannot load packages through Yarn Plug'n'Play",
      inFolder(root, 'yarn config set nodeLinker node-modules && yarn install'),
    );
    return;
  }
  const [, manager = 'npm'] =
    Object.entries(LOCK_FILES).find(([file]) => existsSync(join(deployment.folder, root, file))) ??
    [];
  const names = others.length === 0 ? `${first} is` : `${first} and ${others.length} more are`;
  requireCommand(
    deployment,
    `The dependencies of ${posix.join(pack.folder, 'package.json')}: ${names} not installed`,
    inFolder(root, `${manager} install`),
  );
}

/** Prisma's client is generated code, which is not committed. */
function checkPrismaClient(deployment: Deployment, pack: Package): void {
  const { folder, sources } = deployment;
  const installed = findInstalled(join(folder, pack.folder), '@prisma/client');
  const [schema] = sources
    .search(/^generator \w+/m, pack.folder)
    .filter(({ file }) => file.endsWith('.prisma'));
  if (installed === undefined || schema === undefined) return;
  const [, output] = /"prisma-client[^}]*?\boutput\s*=\s*"(.*?)"/.exec(schema.text) ?? [];
  const generated =
    output === undefined
      ? join(realpathSync(installed), '../../.prisma/client/schema.prisma')
      : join(folder, posix.dirname(schema.file), output);
  if (!existsSync(generated))
    requireCommand(
      deployment,
      `The Prisma client of ${schema.file} is not generated`,
      inFolder(findOwner(deployment, schema.file)!.folder, 'npx prisma generate'),
    );
}

// Sets up a bug as a user's project: its files, its packages and this checkout's splitbrain.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { BENCHMARKS } from './bugs.mjs';

const digest = (value) =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 8);

/** Installs the packages once, with the transitive versions that were current at `before`. */
async function install(dependencies, { before, overrides }, schema, cache) {
  const folder = join(cache, digest([dependencies, before].concat(schema ?? [], overrides ?? [])));
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const draft = mkdtempSync(`${folder}-`);
  try {
    writeFileSync(
      join(draft, 'package.json'),
      JSON.stringify({ private: true, dependencies, overrides }),
    );
    const flags = [
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
      '--engine-strict=false',
      '--legacy-peer-deps',
    ];
    await promisify(execFile)('npm', [
      'install',
      '--prefix',
      draft,
      `--before=${before}`,
      ...flags,
    ]);
    if (schema !== null) await generatePrismaClient(schema, draft);
    // Another job may have installed the same packages in the meantime.
    if (!existsSync(folder)) renameSync(draft, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}

/** Generates the Prisma client beside the packages. */
async function generatePrismaClient(schema, packages) {
  writeFileSync(join(packages, 'schema.prisma'), schema);
  const cli = join(packages, 'node_modules', 'prisma', 'build', 'index.js');
  // `generate` does not use the schema engine, but downloads it unless a path is given.
  const env = { ...process.env, PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true', CHECKPOINT_DISABLE: '1' };
  await promisify(execFile)(process.execPath, [cli, 'generate'], { cwd: packages, env });
}

/** Returns the folder of the project for the `buggy` or `fixed` version of a bug. */
export async function prepareProject(bug, version, cache) {
  const schemaFile = join(BENCHMARKS, 'bugs', bug.name, 'schema.prisma');
  const schema = existsSync(schemaFile) ? readFileSync(schemaFile, 'utf8') : null;
  const packages = await install(bug[version], bug, schema, cache);
  // Checkouts share the packages, but each has its own projects.
  const project = join(packages, `${bug.name}-${digest(BENCHMARKS)}`);
  for (const folder of ['common', join('bugs', bug.name)])
    cpSync(join(BENCHMARKS, folder), join(project, folder), { recursive: true });
  writeFileSync(
    join(project, 'splitbrain.sim.js'),
    `export { default } from './bugs/${bug.name}/simulation.mjs';\n`,
  );
  writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
  const link = join(project, 'node_modules', 'splitbrain');
  if (!existsSync(link)) {
    mkdirSync(join(link, '..'), { recursive: true });
    symlinkSync(join(BENCHMARKS, '..'), link);
  }
  return project;
}

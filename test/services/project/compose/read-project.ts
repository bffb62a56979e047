import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { onTestFinished } from 'vitest';

import {
  readCompose,
  type ComposeInput,
} from '../../../../src/services/project/compose/read-compose.ts';
import type { Service } from '../../../../src/services/project/service.ts';

export type Files = Readonly<Record<string, string | Uint8Array>>;

const DEFAULT_FILES: Files = {
  Dockerfile: 'FROM node:22\nWORKDIR /app\nCOPY . .\nCMD ["node", "server.js"]\n',
  'package.json': '{ "scripts": { "start": "node server.js" } }',
  'server.js': '',
};

/** Writes a project with a Node.js image, and returns its directory. */
export function writeProject(files: Files): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'compose-')));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  for (const [name, content] of Object.entries({ ...DEFAULT_FILES, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Reads a project whose compose.yaml has this text. */
export function readProject(
  text: string | Uint8Array,
  files: Files = {},
  input: Partial<ComposeInput> = {},
) {
  const folder = writeProject({ 'compose.yaml': text, ...files });
  const project = readCompose({
    file: join(folder, 'compose.yaml'),
    postgres: 'pglite',
    ...input,
  });
  const get = (name: string): unknown => {
    const entry = project.services[name]!;
    return entry.kind === 'server' ? entry.options : entry.service;
  };
  return {
    ...project,
    folder,
    program: (name = 'api') => get(name) as Service,
    options: (name = 'db') => get(name) as Record<string, unknown>,
    /** Each problem as `file:line message`, without the directory. */
    problems: project.unsupported.map(
      ({ origin, message }) => `${origin.replace(/^.*compose-\w+\//, '')} ${message}`,
    ),
  };
}

/** Reads a file with the one service `api`, which is built from the default Dockerfile. */
export function readApi(keys: string, files: Files = {}, input: Partial<ComposeInput> = {}) {
  return readProject(`services:\n  api: { build: ., ${keys} }\n`, files, input);
}

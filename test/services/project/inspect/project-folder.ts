import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parse } from 'acorn';
import { onTestFinished } from 'vitest';

import type { ClientPlan } from '../../../../src/services/discovery/client-plan.ts';
import { describeClient } from '../../../../src/services/discovery/discover.ts';
import type { Findings } from '../../../../src/services/project/inspect/deployment/deployment.ts';
import {
  findSources,
  inspectProject,
} from '../../../../src/services/project/inspect/inspect-project.ts';
import { generatePart } from '../../../../src/cli/init/generate/learned-part.ts';
import { SimulationText } from '../../../../src/cli/init/simulation-text.ts';
import { generateSimulation } from '../../../../src/cli/init/generate/simulation-file.ts';

/** File contents by path. An object is written as JSON. */
export type Files = Readonly<Record<string, string | Uint8Array | object>>;

export const SERVER = "require('node:http').createServer().listen(3000);\n";
/** The smallest project that has a service. */
export const MINIMAL: Files = {
  'package.json': { name: 'demo', scripts: { start: 'node server.js' } },
  'server.js': SERVER,
};

export function writeFiles(folder: string, files: Files): void {
  for (const [name, content] of Object.entries(files)) {
    const isRaw = typeof content === 'string' || content instanceof Uint8Array;
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), isRaw ? content : JSON.stringify(content, null, 2));
  }
}

export function createProject(files: Files): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-init-')));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  writeFiles(folder, files);
  return folder;
}

const NO_CLIENT = {
  login: new Map(),
  credentials: { headers: {}, cookiesFrom: null },
  visit: { headers: {}, cookiesFrom: null },
  given: null,
  givenNames: [],
  shared: new Map(),
  sources: new Map(),
  steps: [],
};

/** Generates a project's simulation without requests. `code` is its text without comments, on one line. */
export function generate(files: Files) {
  return print(inspect(files), NO_CLIENT);
}

/** Like {@link generate}, with the client that `init` writes if the project does not start. */
export async function generateDescribed(files: Files) {
  const inspected = inspect(files);
  const { api, target } = inspected;
  const settings = {
    service: target.name,
    apis: [api!],
    checked: api,
    seedUsers: [],
    recordings: [],
  };
  const { plan } = await describeClient({ ...settings, variables: target.env });
  return print(inspected, plan);
}

function inspect(files: Files) {
  const findings: Findings = { found: [], guessed: [], skipped: [] };
  const sources = findSources(createProject(files), {})!;
  return { ...inspectProject(sources, findings)!, api: sources.api, findings };
}

function print({ findings, target, ...project }: ReturnType<typeof inspect>, plan: ClientPlan) {
  const { name, deployment } = project;
  const style = {
    name: 'learnedClient',
    index: 0,
    folder: deployment.folder,
    envFile: target.envFile,
  };
  const part = generatePart(style, plan, target.name);
  const text = new SimulationText('a.mjs', generateSimulation(name, deployment)).withPart(part, {});
  parse(text, { ecmaVersion: 'latest', sourceType: 'module' });
  const code = text
    .replace(/^ *\/\/.*\n/gm, '')
    .replace(/,\n *([)\]])|(?<=[([])\n */g, '$1')
    .replace(/,\n *\}/g, ' }')
    .replace(/\n+ */g, ' ');
  return { ...findings, text, code };
}

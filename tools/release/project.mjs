// A user's project in a temporary folder, in which steps install and run the packed file.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { ROOT } from './command.mjs';

const COMMAND_TIMEOUT_SECONDS = 2400;

/** The command line of this checkout, with whose results the steps compare. */
export const REFERENCE = 'node "$CHECKOUT/bin/splitbrain.js"';
export const ADAPTER_RUN = 'run raft --protocol simulation/log/simulation.mjs --seed 1';
export const SERVICE_RUN = 'run greeting.sim.mjs --seed 1';

/** The service reads a file and imports a dependency, which needs no registry. */
const FILES = {
  'package.json': JSON.stringify({
    name: 'shop',
    private: true,
    dependencies: { greeter: 'file:./greeter' },
  }),
  'greeter/package.json': JSON.stringify({ name: 'greeter', version: '1.0.0' }),
  'greeter/index.js': "module.exports = (name) => 'hello ' + name;",
  'name.txt': 'world',
  'server.mjs': `import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import greet from 'greeter';
const name = readFileSync(new URL('./name.txt', import.meta.url));
createServer((request, response) => response.end(greet(name))).listen(process.env.PORT);`,
  'greeting.sim.mjs': `import { simulation } from 'splitbrain';
export default simulation({
  name: 'greeting',
  services: { api: { entry: new URL('./server.mjs', import.meta.url) } },
  client: ({ http }) => http.get('api', '/'),
  duration: '1s',
});`,
};

/** All projects share the packed file, and the checkout's hashes for each command. */
let packed;
const referenceHashes = {};

class Project {
  /** Holds the project, and what must stay outside it. */
  parent = mkdtempSync(join(tmpdir(), 'splitbrain-release-'));
  folder = join(this.parent, 'my shop');
  env = {
    // `npm run` passes the checkout's settings on.
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_'))),
    CHECKOUT: ROOT,
    CI: undefined,
    GITHUB_ACTIONS: undefined,
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  };

  constructor(log) {
    this.log = log;
    for (const [file, text] of Object.entries(FILES)) this.write(file, text);
  }

  write(file, text) {
    mkdirSync(dirname(join(this.folder, file)), { recursive: true });
    writeFileSync(join(this.folder, file), text);
  }

  /** Runs a shell script, and throws unless it exits with `exitCode`. */
  async run(script, exitCode = 0) {
    appendFileSync(this.log, `$ ${script}\n`);
    // Under Wine, Node.js can use files as its standard streams, but not pipes.
    const redirected = `: >../stdin; exec <../stdin >../stdout 2>../stderr\n${script}`;
    const args = [String(COMMAND_TIMEOUT_SECONDS), 'sh', '-c', redirected];
    const child = spawn('timeout', args, { cwd: this.folder, env: this.env, stdio: 'ignore' });
    const [code] = await once(child, 'close');
    const [stdout, stderr] = ['stdout', 'stderr'].map((name) =>
      readFileSync(join(this.parent, name), 'utf8'),
    );
    appendFileSync(this.log, stdout + stderr);
    if (code !== exitCode) throw new Error(`\`${script}\` exited with ${code}, not ${exitCode}`);
    return { stdout, stderr };
  }

  async readJson(script, exitCode) {
    return JSON.parse((await this.run(script, exitCode)).stdout);
  }

  /** Packs the current build, and passes the file to `addCommand`. */
  async install(addCommand = 'npm install --offline --save-dev') {
    packed ??= this.readJson('npm pack --ignore-scripts --json "$CHECKOUT"').then(
      ([{ filename }]) => readFileSync(join(this.folder, filename)),
    );
    this.write('splitbrain.tgz', await packed);
    await this.run(`${addCommand} splitbrain@file:./splitbrain.tgz`);
  }

  /** Requires runs to pass with the hashes that the checkout gives, and returns their number. */
  async compareHashes(splitbrain, args) {
    const readHashes = async (program) =>
      (await this.readJson(`${program} ${args} --json --no-files`)).runs.map(({ hash }) => hash);
    const hashes = await readHashes(splitbrain);
    assert.ok(hashes[0], `\`${args}\` gave no trace hash`);
    referenceHashes[args] ??= await readHashes(REFERENCE);
    assert.deepEqual(hashes, referenceHashes[args], `\`${args}\` gave another trace hash`);
    return hashes.length;
  }
}

/** Returns a step that calls `check` with a new project. */
export function createProjectStep(name, check) {
  return {
    name,
    async run(log) {
      const project = new Project(log);
      try {
        return await check(project);
      } finally {
        rmSync(project.parent, { recursive: true, force: true });
      }
    },
  };
}

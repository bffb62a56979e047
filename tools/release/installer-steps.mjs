// Installs the package with each package manager. test/release/install.long.test.ts has npm's other ways.
import assert from 'node:assert/strict';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { ROOT } from './command.mjs';
import { ADAPTER_RUN, createProjectStep, SERVICE_RUN } from './project.mjs';

const PNPM = 'pnpm@12.32.0';
const YARN_1 = 'yarn@1.22.22';
const YARN_4 = '@yarnpkg/cli-dist@4.19.0';
const SUITE_RUN = 'run redlock --seed 17';
const GIT_URL = `"git+${pathToFileURL(ROOT)}#$(git -C "$CHECKOUT" rev-parse HEAD)"`;

/** Caches stay in the temporary folder, because they could hold another build of this version. */
async function installManager(project, spec) {
  await project.run(`npm install --ignore-scripts --prefix ../manager ${spec}`);
  Object.assign(project.env, {
    PATH: `${join(project.parent, 'manager/node_modules/.bin')}${delimiter}${project.env.PATH}`,
    XDG_CACHE_HOME: join(project.parent, 'cache'),
    XDG_DATA_HOME: join(project.parent, 'data'),
    YARN_ENABLE_NETWORK: 'false',
    YARN_ENABLE_TELEMETRY: 'false',
  });
  if (spec === YARN_1) project.write('.yarnrc', 'disable-self-update-check true\n');
}

async function checkProtocols(project, splitbrain) {
  await project.compareHashes(splitbrain, SUITE_RUN);
  await project.run(`${splitbrain} init --adapter log`);
  await project.compareHashes(splitbrain, ADAPTER_RUN);
}

async function checkPackedFile(project, addCommand, splitbrain) {
  await project.install(addCommand);
  await checkProtocols(project, splitbrain);
  await project.compareHashes(splitbrain, SERVICE_RUN);
}

const CHECKS = {
  npm: (project) => checkPackedFile(project, 'npm install --offline -D', 'npx --no -- splitbrain'),

  async pnpm(project) {
    await installManager(project, PNPM);
    await checkPackedFile(project, 'pnpm add --offline -D', 'pnpm exec splitbrain');
  },

  async 'yarn-1'(project) {
    await installManager(project, YARN_1);
    await checkPackedFile(project, 'yarn add --offline -D', 'yarn --silent splitbrain');
  },

  async 'yarn-4'(project) {
    await installManager(project, YARN_4);
    // If a printed command uses npx, it must fail instead of asking the registry.
    project.env.npm_config_offline = 'true';
    await project.install('yarn add -D');
    await checkProtocols(project, 'yarn splitbrain');
    // Workers need Yarn's loader too.
    await project.run(
      'yarn splitbrain fuzz raft --protocol simulation/log/simulation.mjs --seeds 2 --workers 2',
    );
    const fix = 'yarn config set nodeLinker node-modules && yarn install';
    const { stdout } = await project.run(`yarn splitbrain ${SERVICE_RUN} --json`, 2);
    assert.ok(stdout.includes(fix), "the refusal of Plug'n'Play does not give its fix");
    await project.run(JSON.parse(stdout).runs[0].reproduce, 2);
    await project.run(fix);
    await project.compareHashes('yarn splitbrain', SERVICE_RUN);
  },

  async 'pnpm-git'(project) {
    await installManager(project, PNPM);
    const { stdout } = await project.run(`pnpm add -D ${GIT_URL}`, 1);
    assert.match(stdout, /onlyBuiltDependencies/);
  },

  async 'yarn-1-git'(project) {
    await installManager(project, YARN_1);
    await project.run(`yarn add -D ${GIT_URL}`);
    const { stderr } = await project.run(`yarn --silent splitbrain ${SUITE_RUN}`, 70);
    assert.match(stderr, /npm pack/);
    await project.run(`npm pack ${GIT_URL} && yarn add --offline -D ./splitbrain-*.tgz`);
    await project.compareHashes('yarn --silent splitbrain', SUITE_RUN);
  },
};

export const INSTALLER_STEPS = Object.entries(CHECKS).map(([name, check]) =>
  createProjectStep(`installers/${name}`, check),
);

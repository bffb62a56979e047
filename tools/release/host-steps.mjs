// Runs the packed file with the builds of Node.js for Windows and Arm64.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';

import { NoBinaryError } from '../test/node-binaries.mjs';
import { ADAPTER_RUN, createProjectStep, REFERENCE, SERVICE_RUN } from './project.mjs';

const NODE_VERSION = '26.15.0';
const BIN = 'node_modules/splitbrain/bin/splitbrain.js';
const FAILING_SCENARIO = `name: votes-twice
title: A server votes twice in a term
protocol: raft
bug: double-vote
topology: { servers: 5, clients: 1 }
duration: 2s
workload: { mix: { write: 1 } }
faults: default
`;

function requireProgram(program, packages) {
  if (spawnSync(program, ['--version']).status !== 0)
    throw new NoBinaryError(`${program} is missing: run \`apt-get install ${packages}\``);
}

/** Returns the folder with Node.js for another host. npm has the official builds as packages. */
async function unpackNode(project, host) {
  await project.run(`cd .. && tar -xzf "$(npm pack --silent node-${host}@${NODE_VERSION})"`);
  return join(project.parent, 'package/bin');
}

async function compareProtocols(project, splitbrain) {
  await project.run(`${splitbrain} init --adapter log`);
  await project.compareHashes(splitbrain, ADAPTER_RUN);
  const suites = await project.compareHashes(splitbrain, 'run core --seed 17');
  return { notes: [`${suites} suites and an adapter have the same trace hashes as on this host`] };
}

async function checkCmd(project) {
  // The batch files that npm writes for a package do nothing in Wine's cmd, so this replaces npx.
  project.write('npx.cmd', '@node npx.mjs %*\r\n');
  project.write('npx.mjs', `process.argv.splice(2, 1); await import('./${BIN}');`);
  const runInCmd = (line, exitCode) => {
    project.write('line.bat', `@${line}\r\n`);
    return project.run('wine cmd /c line.bat', exitCode);
  };
  project.write('my scenario.yaml', FAILING_SCENARIO);
  const { stdout } = await runInCmd(
    'npx splitbrain fuzz "my scenario.yaml" --seeds 20 --bail --no-shrink',
    1,
  );
  const printed = /npx splitbrain replay .*my scenario.* --expect (\w+).*/.exec(stdout);
  assert.ok(printed, 'fuzz printed no command that replays the failure');
  const { runs } = JSON.parse((await runInCmd(`${printed[0]} --json`, 1)).stdout);
  assert.ok(runs[0].hash.startsWith(printed[1]), 'the printed command made another run');

  for (const shard of [1, 2])
    await project.run(
      `${REFERENCE} fuzz default-faults --seeds 1..4 --shard ${shard}/2 --no-state --json > shard-${shard}.json`,
    );
  assert.equal(
    JSON.parse((await runInCmd('npx splitbrain merge shard-*.json --json')).stdout).passed,
    4,
  );
}

async function checkWindows(project) {
  requireProgram('wine', 'wine wine64');
  const node = join(await unpackNode(project, 'win-x64'), 'node.exe');
  // V8 crashes on Wine 8's incomplete VirtualAlloc2. With the name changed, it uses VirtualAlloc.
  await project.run(`sed -i s/VirtualAlloc2/VirtualAllocX/ '${node}'`);
  Object.assign(project.env, {
    npm_config_offline: 'true',
    LANG: 'C.UTF-8',
    WINEDEBUG: '-all',
    // Otherwise Wine offers to download Mono and Gecko, and adds entries to the desktop's menu.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
    WINEPATH: `Z:${dirname(node).replaceAll('/', '\\')}`,
    WINEPREFIX: join(project.parent, 'wine'),
  });
  try {
    await project.run('wineboot --init && wine winecfg -v win10');
    await project.install();
    await checkCmd(project);
    await project.compareHashes(`wine node.exe ${BIN}`, SERVICE_RUN);
    return await compareProtocols(project, `wine node.exe ${BIN}`);
  } finally {
    // The server of this prefix writes to it until it exits.
    await project.run('wineserver --wait');
  }
}

async function checkArm64(project) {
  project.env.ARM_NODE = join(await unpackNode(project, 'linux-arm64'), 'node');
  requireProgram('qemu-aarch64', 'qemu-user libatomic1-arm64-cross libstdc++6-arm64-cross');
  await project.install();
  return compareProtocols(
    project,
    `qemu-aarch64 -cpu cortex-a72 -L /usr/aarch64-linux-gnu "$ARM_NODE" ${BIN}`,
  );
}

export const HOST_STEPS = Object.entries({ wine: checkWindows, arm64: checkArm64 }).map(
  ([name, check]) => createProjectStep(`hosts/${name}`, check),
);

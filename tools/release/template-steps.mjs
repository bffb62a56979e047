// Checks the CI templates of docs/guides/ci.md, and the repository's own workflows.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { installProgram } from '../test/node-binaries.mjs';
import { listFiles, PROGRAMS, ROOT, runLogged } from './command.mjs';
import { waitFor, withControlPlane } from './control-plane.mjs';
import { createProjectStep } from './project.mjs';

const JOB = 'docs/guides/kubernetes-campaign.yaml';
const WORKFLOWS = ['docs/guides/github-workflow.yml', '.github/workflows'];
/** The shards whose pods meet with a fault. */
const [EVICTED, OUT_OF_MEMORY, LOST] = [3, 6, 7];

async function findPendingPod(project, shard) {
  const selectors = `--field-selector status.phase=Pending -l batch.kubernetes.io/job-completion-index=${shard - 1}`;
  return (await waitFor(project, `kubectl get pods -o name ${selectors} | grep .`)).replace(
    'pod/',
    '',
  );
}

function setStatus(project, pod, status) {
  return project.run(
    `kubectl patch pod ${pod} --subresource status -p '${JSON.stringify({ status })}'`,
  );
}

function endPod(project, pod, exitCode) {
  return setStatus(project, pod, {
    phase: exitCode === 0 ? 'Succeeded' : 'Failed',
    containerStatuses: [{ name: 'splitbrain', state: { terminated: { exitCode } } }],
  });
}

async function evictPod(project, pod) {
  const post = (body) =>
    project.run(`echo '${JSON.stringify({ ...body, metadata: { name: pod } })}' |
      kubectl create --raw /api/v1/namespaces/default/pods/${pod}/${body.kind.toLowerCase()} -f -`);
  await post({ apiVersion: 'v1', kind: 'Binding', target: { name: 'none' } });
  await setStatus(project, pod, { phase: 'Running' });
  await post({ apiVersion: 'policy/v1', kind: 'Eviction' });
  await endPod(project, pod, 137);
}

/** Does the work of a kubelet, with the command and the variables that the controller gave the pod. */
async function runPod(project, pod) {
  const { metadata, spec } = await project.readJson(`kubectl get pod ${pod} -o json`);
  const [{ args, env }] = spec.containers;
  const index = metadata.labels['batch.kubernetes.io/job-completion-index'];
  const variables = env.map(({ name, value = index }) => `${name}=${value}`).join(' ');
  await project.run(`mkdir -p ../pod; export ${variables}; (${args[0]}) > ../pod/${pod} 2>&1`);
  await endPod(project, pod, 0);
}

async function checkJob(project) {
  // So few seeds cannot reach the coverage goals.
  const manifest = readFileSync(join(ROOT, JOB), 'utf8')
    .replace('1..80000', '1..16')
    .replace('--require-coverage', '--json')
    .replaceAll('/tmp/', '../');
  project.write('kubernetes-campaign.yaml', manifest);
  const [apply, ...collect] = manifest.match(/(?<=^# {3}).*/gm);
  await project.install();
  await project.run(`${apply} --validate=strict`);

  await evictPod(project, await findPendingPod(project, EVICTED));
  for (let shard = 1; shard <= 8; shard++) {
    const pod = await findPendingPod(project, shard);
    if (shard === OUT_OF_MEMORY) await endPod(project, pod, 137);
    else await runPod(project, pod);
    if (shard === LOST) await project.run(`rm ../pod/${pod}`);
  }
  await project.run('kubectl wait job --all --for condition=Failed --timeout 3m');

  const readLogs =
    'kubectl() { if [ "$1" = logs ]; then cat "../$2"; else command kubectl "$@"; fi; }';
  const { missing } = await project.readJson([readLogs, ...collect].join('\n'), 2);
  assert.deepEqual(missing, [`${OUT_OF_MEMORY}/8`, `${LOST}/8`]);

  // The guide says how to run a missing shard again.
  const fuzz = /npx .* fuzz [^>]+/.exec(manifest)[0].replaceAll(/\s+/g, ' ');
  for (const shard of missing)
    await project.run(
      `${fuzz.replace('--shard env', `--shard ${shard}`)} > shard-${parseInt(shard)}.json`,
    );
  assert.equal((await project.readJson(collect.at(-1))).passed, 16);
}

export const NIGHTLY_STEP = createProjectStep('nightly', async (project) => {
  const guide = readFileSync(join(ROOT, 'docs/guides/ci.md'), 'utf8');
  await project.install();
  await project.run(/^Every night.*\n\n```shell\n(.+)/m.exec(guide)[1]);
});

export const TEMPLATE_STEPS = [
  {
    name: 'templates/actionlint',
    async run(log) {
      const actionlint = installProgram(PROGRAMS, 'actionlint=1.7', 'actionlint');
      await runLogged(log, [actionlint, ...listFiles(WORKFLOWS)]);
    },
  },
  createProjectStep('templates/kubernetes', (project) =>
    withControlPlane(project, () => checkJob(project)),
  ),
];

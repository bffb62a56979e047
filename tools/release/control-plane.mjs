// A Kubernetes API server and job controller on loopback. Without a kubelet, pods stay pending.
import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { createServer } from 'node:net';
import { delimiter, dirname, join } from 'node:path';

import { installProgram } from '../test/node-binaries.mjs';
import { PROGRAMS } from './command.mjs';

const PACKAGES = {
  etcd: 'etcd=3',
  'kube-apiserver': 'kubernetes-server=1.34',
  kubectl: 'kubernetes-client=1.34',
};

async function findFreePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

function writeCredentials(project, server) {
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
  project.write('../account.key', privateKey.export({ type: 'sec1', format: 'pem' }));
  project.write('../tokens.csv', `${token},admin,1,system:masters\n`);
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: 'default' } }],
    users: [{ name: 'test', user: { token } }],
    clusters: [
      { name: 'test', cluster: { server, 'certificate-authority': 'certs/apiserver.crt' } },
    ],
  };
  project.write('../kubeconfig', JSON.stringify(config));
}

/** Repeats a shell command until it succeeds, and returns its output. */
export async function waitFor(project, command) {
  const { stdout } = await project.run(
    `for attempt in $(seq 90); do ${command} && exit; sleep 2; done; exit 1`,
  );
  return stdout.trim();
}

/** Calls `action` while the project's `kubectl` leads to a new control plane, and to no other. */
export async function withControlPlane(project, action) {
  const folders = Object.entries(PACKAGES).map(([program, spec]) =>
    dirname(installProgram(PROGRAMS, spec, program)),
  );
  Object.assign(project.env, {
    PATH: [...folders, project.env.PATH].join(delimiter),
    KUBECONFIG: join(project.parent, 'kubeconfig'),
    KUBECACHEDIR: join(project.parent, 'cache'),
  });
  const [apiPort, ...etcdPorts] = await findFreePorts(3);
  const [client, peer] = etcdPorts.map((port) => `http://127.0.0.1:${port}`);
  const server = `https://127.0.0.1:${apiPort}`;
  writeCredentials(project, server);

  const output = openSync(`${project.log}.servers`, 'w');
  const started = [];
  const start = (command) => {
    const [program, ...args] = command.split(/\s+/);
    const child = spawn(program, args, {
      cwd: project.parent,
      env: { PATH: project.env.PATH },
      stdio: ['ignore', output, output],
    });
    started.push({ child, closed: once(child, 'close') });
  };
  try {
    start(`etcd --data-dir etcd --unsafe-no-fsync --initial-cluster default=${peer}
      --listen-client-urls ${client} --advertise-client-urls ${client}
      --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer}`);
    start(`kube-apiserver --etcd-servers ${client} --cert-dir certs --token-auth-file tokens.csv
      --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port ${apiPort}
      --endpoint-reconciler-type none --service-cluster-ip-range 127.1.0.0/24
      --service-account-issuer ${server} --service-account-key-file account.key
      --service-account-signing-key-file account.key --disable-admission-plugins ServiceAccount`);
    await waitFor(project, 'kubectl get --raw /readyz');
    start(`kube-controller-manager --kubeconfig kubeconfig --controllers job
      --leader-elect=false --secure-port 0`);
    return await action();
  } finally {
    for (const { child } of started) child.kill('SIGKILL');
    await Promise.all(started.map(({ closed }) => closed));
    closeSync(output);
  }
}

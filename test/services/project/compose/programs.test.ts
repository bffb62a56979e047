import { join } from 'node:path';

import { describe, expect, it } from 'vitest';

import { readApi, readProject } from './read-project.ts';

describe('the command of a service', () => {
  const withImage = (lines: string): Record<string, string> => ({
    Dockerfile: `FROM node\nWORKDIR /app\nCOPY . .\n${lines}\n`,
    'start.sh': '#!/bin/sh\nexec "$@"\n',
  });

  it.each([
    ['', 'CMD npm start', ['sh', '-c', 'npm start']],
    ['', 'CMD ["server.js"]', ['node', 'server.js']],
    ['', 'CMD ["node", "/app/server"]', ['node', 'server']],
    ['command: node "server.js" \'a b\'', 'CMD ["x"]', ['node', 'server.js', 'a b']],
    ['command: server.js', 'ENTRYPOINT ["node"]', ['node', 'server.js']],
    ['entrypoint: npm start', 'CMD ["x"]', ['npm', 'start']],
    ["entrypoint: '', command: npm start", 'ENTRYPOINT ["x"]', ['npm', 'start']],
    ['command: sh -c "node /app/server.js"', '', ['sh', '-c', 'node server.js']],
    [
      '',
      'COPY start.sh /\nENTRYPOINT ["/start.sh"]\nCMD ["npm", "start"]',
      ['./start.sh', 'npm', 'start'],
    ],
  ])('combines { %s } with %j', (keys, lines, expected) => {
    const project = readApi(keys, withImage(lines));
    const words = (project.program().command as string[]).map((word) =>
      word.replace(/\.\/server/, 'server'),
    );
    expect([words, project.problems]).toEqual([expected, []]);
  });

  it('ends at a shell operator, with a note', () => {
    const project = readApi('command: npm start && other');
    expect(project.program().command).toEqual(['npm', 'start']);
    expect(project.notes).toEqual([expect.stringContaining('"&& other"')]);
  });

  const stages = {
    Dockerfile: `
ARG TAG=22
FROM node:\${TAG} AS base
ARG MODE=slow
ENV MODE=$MODE \\
    # A comment inside an instruction.
    TITLE="two words"
ENV OLD older form
WORKDIR /repo
FROM base AS build
COPY . .
RUN <<END
CMD ["wrong"]
END
RUN npm run build
CMD ["npm", "start"]
FROM node:22-slim
WORKDIR /srv
COPY --from=build /repo/apps/api/package*.json ./
COPY --from=build /repo/apps/api/dist ./out
CMD ["node", "out/main.js"]
`,
    'apps/api/package.json': '{}',
  };

  it('follows files through build stages', () => {
    const project = readApi('', { ...stages, 'apps/api/dist/main.js': '' });
    expect(project.program()).toMatchObject({
      cwd: join(project.folder, 'apps/api'),
      command: ['node', './dist/main.js'],
    });
  });

  it('names the build step if its output is missing', () => {
    const [problem] = readApi('', stages).unsupported;
    expect(problem).toMatchObject({
      option: 'command',
      origin: expect.stringMatching(/Dockerfile:21$/) as string,
    });
    expect(problem?.fix).toContain('`npm run build`');
  });

  it('stops at the target stage', () => {
    const project = readProject(
      'services:\n  api: { build: { target: build, args: [MODE=fast] } }',
      stages,
    );
    expect(project.program()).toMatchObject({
      command: ['npm', 'start'],
      env: { MODE: 'fast', TITLE: 'two words', OLD: 'older form' },
    });
  });

  it('runs a bind mount in the Node.js image', () => {
    const project = readProject(
      "services:\n  api: { image: 'node:22', working_dir: /code/web, volumes: ['.:/code', /code/node_modules], command: node main.js }",
      { 'web/main.js': '' },
    );
    expect(project.program().cwd).toBe(join(project.folder, 'web'));
    expect(project.program().volumes).toEqual({
      '/code': { link: project.folder },
      [project.folder]: project.folder,
    });
  });

  it('uses the build of another service with the same image', () => {
    const project = readProject(
      'services:\n  api: { image: app }\n  web: { build: ., image: app }',
    );
    expect(project.program().command).toEqual(['node', 'server.js']);
  });
});

describe('a health check', () => {
  it.each([
    ["[CMD, curl, -f, 'http://localhost:3000/health']", { http: '/health', port: 3000 }],
    ["'curl -fsS localhost:$${PORT:-1}/up || exit 1'", { http: '/up', port: 8080 }],
    ["[CMD, curl, 'http://127.0.0.1:3000/']", { port: 3000 }],
    ["[CMD-SHELL, 'wget -qO- http://api']", { http: '/', port: 80 }],
    ["'wget https://localhost/health'", { port: 443 }],
    ['[CMD, nc, -z, localhost, 4000]', { port: 4000 }],
    ["'echo > /dev/tcp/localhost/4000'", { port: 4000 }],
    [
      '[CMD, node, -e, "fetch(\'http://localhost:3000/up\').then((r) => process.exit(r.ok ? 0 : 1))"]',
      { http: '/up', port: 3000 },
    ],
    [
      '[CMD, node, -e, "fetch(`http://localhost:$${process.env.PORT}/up`)"]',
      { http: '/up', port: 8080 },
    ],
    [
      "[CMD, node, -e, \"require('http').get('http://localhost:' + process.env.PORT + '/up')\"]",
      { http: '/up', port: 8080 },
    ],
    ["'node server.js || exit 1'", { command: 'node server.js' }],
    ['[NONE]', undefined],
  ])('converts %s', (test, ready) => {
    const project = readApi(`environment: [PORT=8080], healthcheck: { test: ${test} }`);
    expect([project.program().ready, project.notes]).toEqual([ready, []]);
  });

  it('comes from the Dockerfile unless it is disabled', () => {
    const files = {
      Dockerfile: 'FROM node\nHEALTHCHECK --interval=5s CMD nc -z localhost 80\nCMD npm start',
    };
    expect(
      readApi('healthcheck: { start_period: 1m30s, retries: 2 }', files).program().ready,
    ).toEqual({ port: 80, timeout: '150s' });
    expect(readApi('healthcheck: { disable: true }', files).program().ready).toBeUndefined();
  });

  it.each(['pgrep node', 'node missing.js', 'node -e "process.exit(0)"'])(
    'gets a note if it cannot be simulated: %s',
    (test) => {
      const project = readApi(`healthcheck: { test: '${test}' }`);
      expect([project.program().ready, project.notes]).toEqual([
        undefined,
        [expect.stringContaining('`ready`')],
      ]);
    },
  );
});

describe('the services together', () => {
  it('have their start order, jobs, replicas and restart policies', () => {
    const project = readProject(`
services:
  db: { image: redis }
  prepare: { build: ., restart: on-failure:2, links: [db] }
  db-seed: { build: . }
  seed-service: { build: ., scale: 1 }
  idle: { build: ., scale: 0 }
  api:
    build: .
    deploy: { replicas: 3, restart_policy: { condition: any } }
    depends_on:
      db: { condition: service_healthy }
      prepare: { condition: service_completed_successfully }
      other: { condition: service_started, required: false }
`);
    expect(project.program()).toMatchObject({ replicas: 3, restart: 'always' });
    expect(project.program().dependsOn).toEqual({ db: 'ready', prepare: 'completed' });
    expect(project.program('prepare')).toMatchObject({
      job: true,
      restart: 'on-failure:2',
      dependsOn: { db: 'started' },
    });
    expect(project.program('db-seed').job).toBe(true);
    expect(project.program('seed-service')).not.toHaveProperty('job');
    expect(project.services).not.toHaveProperty('idle');
  });

  it('have their names and ports', () => {
    const { hosts } = readProject(`
services:
  db: { image: redis, network_mode: host }
  api:
    build: .
    container_name: Shop_API
    hostname: front
    links: ['db:cache']
    networks: { default: { aliases: [api.internal] } }
    extra_hosts: ['laptop:host-gateway']
    ports: [3000, '127.0.0.1:81:80', '[::1]:82-83:92-93', '53:53/udp', { published: 84, target: 80 }]
`);
    expect(hosts).toEqual({
      'host.docker.internal': 'localhost',
      laptop: 'localhost',
      cache: 'db',
      shop_api: 'api',
      front: 'api',
      'api.internal': 'api',
      'localhost:6379': 'db:6379',
      'localhost:81': 'api:80',
      'localhost:82': 'api:92',
      'localhost:83': 'api:93',
      'localhost:84': 'api:80',
    });
  });

  it('get valid node names', () => {
    const names = ['client', 'leader', 'a.b', '1st', 'My_Api', 'web1'];
    const lines = names.map((name) => `  ${name}: { build: . }\n`).join('');
    const { services, hosts } = readProject(`services:\n${lines}  web: { build: ., scale: 2 }`);
    expect(Object.keys(services)).toEqual([
      'client-service',
      'leader-service',
      'a-b',
      'service-1st',
      'My_Api',
      'web1',
      'web-service',
    ]);
    expect(hosts).toMatchObject({ client: 'client-service', 'a.b': 'a-b', web: 'web-service' });
  });

  it('leave out tools and proxies that no program uses', () => {
    const project = readProject(`
services:
  api: { build: ., environment: ['SMTP=smtp://mail:1025'] }
  admin: { image: dpage/pgadmin4, environment: [A=$UNSET] }
  proxy: { image: nginx, depends_on: [api] }
  mail: { image: dockage/mailcatcher, expose: [1025] }
`);
    expect(Object.keys(project.services)).toEqual(['api', 'mail']);
    expect(project.notes).toEqual([
      expect.stringContaining('admin is skipped'),
      expect.stringContaining('proxy is skipped'),
    ]);
    expect(project.problems).toEqual([expect.stringMatching(/^compose.yaml:6 .*mailcatcher/)]);
    expect(project.unsupported[0]?.fix).toContain('{ port: 1025 }');
  });

  it.each([
    ['scale: 1000000000000', {}, 'compose.yaml:2', '64 replicas'],
    ['', { Dockerfile: 'FROM python:3\nCMD python a.py' }, 'compose.yaml:2', 'python:3'],
    ['', { Dockerfile: 'FROM node' }, 'compose.yaml:2', 'no command'],
    ['network_mode: none', {}, 'compose.yaml:2', 'network mode'],
    ['post_start: [{ command: a }]', {}, 'compose.yaml:2', 'post_start'],
    ['env_file: env', { env: '\nTZ=Asia/Tokio' }, 'env:2', 'TZ='],
  ])('name what cannot be simulated: { %s } %j', (keys, files, origin, phrase) => {
    expect(readApi(keys, files).problems).toEqual([
      expect.stringMatching(`^${origin} .*${phrase}`),
    ]);
  });

  it('note settings with a small effect, and accept harmless ones', () => {
    const project = readApi(
      "logging: {}, mem_limit: 1g, read_only: true, volumes: ['/etc/localtime:/etc/localtime', '~/.aws:/root/.aws']",
    );
    expect(project.notes).toEqual([
      expect.stringContaining('read_only'),
      expect.stringContaining('~/.aws'),
    ]);
  });
});

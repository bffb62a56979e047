import { afterEach, describe, expect, it, vi } from 'vitest';

import { readApi, readProject } from './read-project.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

describe('interpolation', () => {
  const files = { '.env': 'SET=one\nEMPTY=\n' };

  it.each([
    ['$SET ${SET}', 'one one'],
    ['${EMPTY:-d} ${EMPTY-d}.', 'd .'],
    ['${NONE:-${ALSO_NONE:-${SET}}}', 'one'],
    ['${SET:+a}${EMPTY:+b}${EMPTY+c}${NONE+d}', 'ac'],
    ['${EMPTY?x}${SET:?x}', 'one'],
    ['${SET:-$NONE}', 'one'],
    ['$$SET $1 5$', '$SET $1 5$'],
  ])('expands %s', (text, expected) => {
    const project = readApi(`environment: { A: '${text}' }`, files);
    expect([project.program().env?.['A'], project.problems]).toEqual([expected, []]);
  });

  it('prefers the option to the shell, and the shell to .env', () => {
    vi.stubEnv('A', 'shell');
    vi.stubEnv('B', 'shell');
    const project = readApi(
      'environment: [A, B, C, D]',
      { '.env': 'A=file\nB=file\nC=file' },
      { env: { A: 'option' } },
    );
    expect(project.program().env).toEqual({ NODE_ENV: null, A: 'option', B: 'shell', C: 'file' });
    expect(project.hostVariables).toEqual(['B']);
  });

  it('reports an unset variable only where it is used', () => {
    const project = readApi(
      "labels: [$LABEL],\n    environment: { A: '${KEY}', B: '${EMPTY:?add a key}' }",
      { '.env': 'EMPTY=' },
    );
    expect(project.problems).toEqual([
      expect.stringMatching(/^compose.yaml:3 .*KEY is not set/),
      expect.stringContaining('(add a key)'),
    ]);
  });

  it('suggests the template of a missing .env file', () => {
    const { unsupported } = readApi('environment: [A=$KEY]', { '.env.example': 'KEY=1' });
    expect(unsupported[0]?.fix).toMatch(/^copy .*\.env\.example/);
  });
});

describe('env_file', () => {
  it('follows the syntax of Compose', () => {
    const text = [
      '# comment',
      'export A = plain # comment',
      'B=a#b',
      'C="$A\\t\\"x\\" \\$A" # comment',
      "D='$A\\t\\'",
      "two'",
      'E',
      'F: colon',
    ].join('\r\n');
    expect(readApi('env_file: app.env', { 'app.env': text }).program().env).toEqual({
      NODE_ENV: null,
      A: 'plain',
      B: 'a#b',
      C: 'plain\t"x" $A',
      D: "$A\\t'\ntwo",
      F: 'colon',
    });
  });

  it('lets later files and `environment` win', () => {
    const keys =
      'environment: { C: 3 }, env_file: [a, { path: b, format: raw }, { path: none, required: false }]';
    const { env } = readApi(keys, { a: 'A=1\nB=1\nC=1', b: 'B="$2"\nC=2' }).program();
    expect(env).toMatchObject({ A: '1', B: '"$2"', C: '3' });
  });

  it('resolves a reference from the project, `environment`, and then the nearest earlier line', () => {
    const { env } = readApi('env_file: [a, b], environment: { OWN: service, ALL: service }', {
      Dockerfile: 'FROM node\nENV LINE=image IMAGE=image\nCMD node server.js',
      '.env': 'ALL=project',
      a: 'LINE=a\nEARLIER=a',
      b: 'ALL=b\nOWN=b\nLINE=b\nSEEN=$ALL $OWN $LINE $EARLIER ${IMAGE:-none}',
    }).program();
    expect(env?.['SEEN']).toBe('project service b a none');
  });

  it.each([
    ['A=x\t#y', { A: 'x\t#y' }],
    ['A= #x', { A: '#x' }],
    ['A="x" B=y', { A: 'x', B: 'y' }],
    ['A="\\f\\0101\\q"', { A: '\fA\\q' }],
    ['É=x', { É: 'x' }],
    ['A=${B:-{}', { A: '{' }],
  ])('reads %j as Compose does', (text, expected) => {
    expect(readApi('env_file: a', { a: text }).program().env).toMatchObject(expected);
  });

  it('reports a missing file', () => {
    expect(readApi('env_file: none').problems).toEqual([expect.stringContaining('file not found')]);
  });
});

describe('several definitions of a service', () => {
  it('expands anchors and merge keys', () => {
    const project = readProject(`
x-env: &env { A: a, B: true }
x-base: &base { build: ., restart: always, x-own: 1 }
services:
  api:
    restart: no
    <<: [*base]
    environment: { <<: *env, B: b }
`);
    expect(project.program()).toMatchObject({ restart: 'no', env: { A: 'a', B: 'b' } });
  });

  it('merges the override file', () => {
    const project = readApi(
      "environment: [A=1, B=1, C=1], command: [node, a.js], ports: ['1:1'], restart: always, volumes: ['./a:/a', './b:/b']",
      {
        'compose.override.yaml': `
services:
  api:
    environment: { B: 2, C: !reset null }
    command: [npm, start]
    ports: ['2:2']
    restart: !reset null
    volumes: !override ['./c:/c']
`,
      },
    );
    const { env, command, restart, volumes = {} } = project.program();
    expect([env, command, restart]).toEqual([
      { NODE_ENV: null, A: '1', B: '2' },
      ['npm', 'start'],
      undefined,
    ]);
    expect(Object.keys(volumes)).toEqual(['/app', '/c']);
    expect(project.hosts).toMatchObject({ 'localhost:1': 'api:1', 'localhost:2': 'api:2' });
  });

  it('resolves `extends` with the paths of the other file', () => {
    const project = readProject(
      'services:\n  api: { extends: { file: sub/base.yml, service: web }, environment: [B=2] }\n  copy: { extends: api }',
      {
        'sub/base.yml': 'services:\n  web: { build: .., env_file: env, environment: { B: 1 } }',
        'sub/env': 'A=1',
      },
    );
    expect(project.program('copy')).toMatchObject({ cwd: project.folder, env: { A: '1', B: '2' } });
  });

  it('includes a project with its own .env', () => {
    const project = readProject(
      'include: [sub/compose.yaml]\nservices:\n  api: { build: ., depends_on: [db] }',
      {
        'sub/compose.yaml':
          'services:\n  db: { image: postgres, environment: [POSTGRES_PASSWORD=$P] }',
        'sub/.env': 'P=secret',
      },
    );
    expect(project.options()).toEqual({ password: 'secret' });
  });

  it('extends an included service, whose env_file does not see its .env', () => {
    const project = readProject(
      'include: [sub/compose.yaml]\nservices: { api: { extends: web } }',
      {
        'sub/compose.yaml': 'services: { web: { build: .., env_file: a } }',
        'sub/.env': 'INNER=seen',
        'sub/a': 'A=${INNER:-unseen}',
      },
    );
    expect(project.program().env?.['A']).toBe('unseen');
  });

  it('keeps a setting that the override file leaves empty, but not a variable', () => {
    const { restart, env } = readApi('restart: always, environment: { A: 1 }', {
      'compose.override.yaml': 'services: { api: { restart: null, environment: { A: null } } }',
    }).program();
    expect([restart, env]).toEqual(['always', { NODE_ENV: null }]);
  });

  it('selects services by profile', () => {
    const text = 'services:\n  api: { build: . }\n  db: { image: redis, profiles: [cache] }';
    expect(Object.keys(readProject(text).services)).toEqual(['api']);
    expect(readProject(text).notes).toEqual([expect.stringContaining('profiles: db')]);
    expect(readProject(text, {}, { profiles: ['cache'] }).services).toHaveProperty('db');
    expect(readProject(text, { '.env': 'COMPOSE_PROFILES=other, cache' }).services).toHaveProperty(
      'db',
    );
    expect(() => readProject(text, {}, { profiles: ['cach'] })).toThrow('did you mean "cache"');
  });
});

describe('the variables of `docker compose`', () => {
  const setMode = (mode: string): string => `services: { api: { environment: { MODE: ${mode} } } }`;
  const files = {
    'dev.yaml': setMode('dev'),
    'compose.override.yaml': setMode('override'),
    'a.env': 'VALUE=a',
    'b.env': 'VALUE=b$VALUE',
  };
  const read = (dotenv: string, input = {}, more = {}): unknown =>
    readApi(
      "environment: { MODE: base, VALUE: '${VALUE:-none}', NAME: $COMPOSE_PROJECT_NAME }",
      { ...files, '.env': dotenv, ...more },
      input,
    ).program().env;

  it.each([
    ['', {}, { MODE: 'override' }],
    ['COMPOSE_FILE=compose.yaml', {}, { MODE: 'base' }],
    ['COMPOSE_FILE=compose.yaml+dev.yaml\nCOMPOSE_PATH_SEPARATOR=+', {}, { MODE: 'dev' }],
    ['COMPOSE_FILE=compose.yaml', { COMPOSE_FILE: 'compose.yaml:dev.yaml' }, { MODE: 'dev' }],
    ['VALUE=dot', { COMPOSE_ENV_FILES: 'a.env,b.env' }, { VALUE: 'ba' }],
    ['VALUE=dot', { COMPOSE_DISABLE_ENV_FILE: 'true' }, { VALUE: 'none' }],
    ['COMPOSE_PROJECT_NAME=own', {}, { NAME: 'own' }],
    ['', {}, { NAME: expect.stringMatching(/^compose-[a-z\d]+$/) as string }],
  ])('apply with %j in .env and %j in the shell', (dotenv, shell, expected) => {
    for (const [name, value] of Object.entries(shell)) vi.stubEnv(name, value);
    expect(read(dotenv)).toMatchObject(expected);
  });

  it('take the name of the project from the last `name`', () => {
    const more = { 'compose.override.yaml': 'name: My Shop-${VALUE}' };
    expect(read('VALUE=2', {}, more)).toMatchObject({ NAME: 'myshop-2' });
  });

  it('report a missing file at the line that lists it', () => {
    expect(() => read('A=1\nCOMPOSE_FILE=none.yaml')).toThrow(/\.env:2:1: COMPOSE_FILE .*none/);
  });
});

describe('input', () => {
  it.each([
    ['1.10', '1.1'],
    ['0755', '493'],
    ['1_000', '1000'],
    ['1234567.5', '1.2345675e+06'],
    ['True', 'true'],
    ['yes', 'yes'],
    ["'1.10'", '1.10'],
    ['2024-06-20', '2024-06-20 00:00:00 +0000 UTC'],
  ])('gives the value %s as %s', (written, expected) => {
    expect(readApi(`environment: { A: ${written} }`).program().env?.['A']).toBe(expected);
  });

  it.each([
    ['environment: [\n"A=x", # it\'s\n    B=y\n    ]', { A: 'x', B: 'y' }],
    ["environment: { A: 'x'#c\n}#c", { A: 'x' }],
    ['environment:\n      - "A=x\n      y"\n      - B=it\'s', { A: 'x y', B: "it's" }],
    ['environment:\n      A: |#c\n        "[\n      B: "it\\\'s"', { A: '"[\n', B: "it's" }],
    ['environment: { A: -, B: "y"}', { A: '-', B: 'y' }],
  ])('may be YAML that only Compose accepts: %j', (keys, expected) => {
    const project = readProject(`services:\n  api:\n    build: .\n    ${keys}\n`);
    expect(project.program().env).toMatchObject(expected);
  });

  it('may not include more and more files', () => {
    const levels = Array.from({ length: 30 }, (_, at) => [
      `${at}.yaml`,
      at === 29 ? 'services: {}' : `include: [${at + 1}.yaml, ${at + 1}.yaml]`,
    ]);
    expect(() => readProject('include: [0.yaml]', Object.fromEntries(levels) as never)).toThrow(
      '500 includes',
    );
  });

  it('may be UTF-16 with CRLF', () => {
    const save = (text: string): Buffer =>
      Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    const project = readProject(
      save('services:\n  api:\n    build: .\n    environment: [A=$A]\n'),
      {
        '.env': save('A=é\n'),
        Dockerfile: save('FROM node\nCMD node \\\n  server.js\n'),
      },
    );
    expect([project.program().env?.['A'], project.problems]).toEqual(['é', []]);
  });

  const bomb = Array.from(
    { length: 12 },
    (_, at) => `x-${at + 1}: &a${at + 1} [${`*a${at},`.repeat(9)}]`,
  ).join('\n');

  it.each([
    ['services:\n\tapi: 1', '2:1', 'tab'],
    ['services:\n  a: { image: redis }\n  a: { image: redis }', '3:3', 'duplicate key "a"'],
    ['services:\n  a: [', '2:7', 'not valid YAML'],
    ['```yaml\nservices: {}\n```', '1:1', 'start with ```'],
    ['', '1:1', '(got 0)'],
    ['- a', '1:1', 'expected a mapping'],
    ['web:\n  image: redis', '1:1', 'v1 format'],
    ['servces: {}', '1:1', 'did you mean "services"'],
    ['services:\n  a:\n    image: redis\n    enviroment: []', '4:5', 'did you mean "environment"'],
    ['services:\n  a: { ports: [] }', '2:3', 'neither `image` nor'],
    ['services:\n  a: *b', '2:3', 'has no anchor'],
    ['services: &a\n  a: *a', '2:3', '64 levels'],
    [`x-0: &a0 a\n${bomb}\nservices:\n  a: *a12`, '15:3', '100000 values'],
    ['services:\n  a: { image: "${A" }', '2:8', 'never closed'],
    ['services:\n  a: { image: "${A/b/c}" }', '2:8', 'variable reference'],
    ['services:\n  a: { extends: a }', '2:8', 'extends itself'],
    ['include: [compose.yaml]', '1:11', 'includes itself'],
    ['services:\n  a: { build: ., depends_on: [b] }', '2:31', 'named "b"'],
    [
      'services:\n  a: { build: ., depends_on: [b] }\n  b: { image: redis, profiles: [p] }',
      '2:31',
      "profiles: ['p']",
    ],
    ['services:\n  a: { build: ., ports: ["80:http"] }', '2:26', 'expected ports'],
    ['services:\n  a: { build: ., restart: often }', '2:18', 'restart policy'],
    ['services:\n  a: { build: ., scale: -1 }', '2:18', 'whole number'],
    ['services:\n  a: { build: ., volumes: ["data:/d"] }', '2:28', 'is not defined'],
    ['services:\n  a: { build: { target: prod } }', '2:17', 'no stage named'],
    ['services:\n  a: { build: ., command: node "a }', '2:18', 'quote'],
  ])('is rejected at its position: %j', (text, position, phrase) => {
    expect(() => readProject(text)).toThrow(
      expect.objectContaining({
        name: 'ScenarioError',
        message: expect.stringMatching(`compose.yaml:${position}: `) as string,
      }) as Error,
    );
    expect(() => readProject(text)).toThrow(phrase);
  });

  it.each([
    ['A=1\nnot a variable', '.env:2:1'],
    ['A="open\nB=2', '.env:1:1'],
    [`A=${'a'.repeat(900_000)}\n${'B=$A\n'.repeat(20)}`, '.env:12:1'],
    [`A=aaaaaaaaaa\n${'A=$A$A$A$A$A$A$A$A$A$A\n'.repeat(9)}`, '.env:7:1'],
  ])('is rejected in .env: case %#', (text, position) => {
    expect(() => readApi('', { '.env': text })).toThrow(position);
  });
});

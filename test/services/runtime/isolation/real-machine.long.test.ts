import { afterEach, describe, expect, test, vi } from 'vitest';

import { matchMessage } from '../../../message.ts';
import { runProject } from './run-project.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

/** Expressions that evaluate the string `code`. */
const IN_THIS_CONTEXT = {
  Function: 'Function(`return ${code}`)()',
  'the constructor of a function': '(() => {}).constructor(`return ${code}`)()',
  'a generator function': '(function* () {}).constructor(`return ${code}`)().next().value',
  'indirect eval': '(0, eval)(code)',
  'direct eval': 'eval(code)',
  'vm.runInThisContext': 'vm.runInThisContext(code)',
  'vm.Script': "new vm.Script(code, { filename: 'rule.js' }).runInThisContext()",
  'vm.compileFunction': 'vm.compileFunction(`return ${code}`)()',
};
const IN_NEW_CONTEXT = {
  'vm.runInNewContext': 'vm.runInNewContext(code)',
  'vm.runInContext': 'vm.runInContext(code, vm.createContext({}))',
  'a sandbox with its own Math': 'vm.runInNewContext(code, { Math, Object })',
  'Script.runInNewContext': 'new vm.Script(code).runInNewContext()',
  'vm.createScript': 'vm.createScript(code).runInNewContext({}, { timeout: 60_000 })',
  'a parsing context':
    'vm.compileFunction(`return ${code}`, [], { parsingContext: vm.createContext() })()',
};

const evaluating = (expression: string, ...codes: string[]): string =>
  `const vm = require('vm'); for (const code of ${JSON.stringify(codes)}) console.log(${expression});`;

describe('evaluated code', () => {
  test.each(Object.entries(IN_THIS_CONTEXT))(
    'sees its own process through %s',
    async (_, expression) => {
      vi.stubEnv('HOST_SECRET', 'leaked');
      const { lines } = await runProject({
        app: evaluating(
          expression,
          '`${process.env.HOST_SECRET} ${process.env.NAME} ${globalThis.process.env.NAME}`',
          'typeof process.mainModule?.require("fs").openSync.original',
          'process.getBuiltinModule("os").hostname()',
          'console.log("printed")',
        ),
      });
      expect(lines).toEqual([
        'app undefined app app',
        'app undefined',
        'app app',
        'app printed',
        'app undefined',
      ]);
    },
  );

  test.each(Object.entries({ ...IN_THIS_CONTEXT, ...IN_NEW_CONTEXT }))(
    'follows the simulated clock and the seed through %s',
    async (_, expression) => {
      const app = evaluating(
        expression,
        'new Date().toISOString()',
        'new (new Date(0).constructor)().getTime() === Date.now()',
        'Date().slice(0, 15)',
        'new Intl.DateTimeFormat("en-US").format()',
        'Math.random()',
      );
      const { lines } = await runProject({ app });
      expect(lines.slice(0, 4)).toEqual([
        'app 2026-01-01T00:00:00.000Z',
        'app true',
        'app Thu Jan 01 2026',
        'app 1/1/2026',
      ]);
      expect((await runProject({ app })).lines).toEqual(lines);
      expect((await runProject({ app }, { seed: '2' })).lines[4]).not.toBe(lines[4]);
    },
  );

  test('finds every global of the process on the global object of a sloppy function', async () => {
    const { lines } = await runProject({
      app: `
        const root = (function () { return this; })();
        const forwarded = ['Math', 'Date', 'Atomics', 'Reflect'];
        const differs = (name) => name in root && !Object.is(root[name], globalThis[name]);
        console.log(Object.getOwnPropertyNames(globalThis).filter((name) => !forwarded.includes(name) && differs(name)));`,
    });
    expect(lines).toEqual(['app []']);
  });

  test('can declare globals, in every replica', async () => {
    const app = `
      const vm = require('vm');
      console.log(vm.runInThisContext('const first = 1; var second = 2; class Third {}; first + second'));
      console.log(vm.runInThisContext('first'), globalThis.second, typeof Third);`;
    const { lines } = await runProject({ one: app, two: app });
    expect(lines).toEqual(['one 3', 'one 1 2 function', 'two 3', 'two 1 2 function']);
    expect('second' in globalThis).toBe(false);
  });

  test("leaves the caller's sandbox object unchanged", async () => {
    const { lines } = await runProject({
      app: `
        const sandbox = { Date: 'mine', count: 1 };
        console.log(require('vm').runInNewContext('count += 1; Date', sandbox), JSON.stringify(sandbox));`,
    });
    expect(lines).toEqual([
      expect.stringMatching(/^app mine \{(?=.*"Date":"mine")(?=.*"count":2)[^,]*,[^,]*\}$/),
    ]);
  });

  test('reports import() as unsupported instead of crashing', async () => {
    const { rejected } = await runProject({ app: `Function('return im' + 'port("node:fs")')();` });
    expect(rejected).toEqual([matchMessage('import()')]);
  });
});

test("Node's own modules read the process's environment, arguments and directory", async () => {
  vi.stubEnv('FORCE_COLOR', '1');
  const { lines } = await runProject({
    app: `
      const util = require('util');
      process.argv.push('--port', '80');
      console.log(util.parseArgs({ strict: false }).positionals);
      console.log(util.styleText('red', 'plain'), require('tty').isatty(1), require('tty').WriteStream.prototype.getColorDepth());
      process.chdir('/tmp');
      console.log(require('path').resolve('a'), require('url').pathToFileURL('b').href);
      process.env.NODE_DEBUG = 'mine';
      util.debuglog('mine')('shown %d', 1);
      util.debuglog('other')('hidden');
      console.log(new Event('x').timeStamp, new File([], 'f').lastModified === Date.now());
      const emitter = new (require('events'))().setMaxListeners(1);
      process.on('warning', ({ name }) => console.log(name));
      emitter.on('x', () => {}).on('x', () => {});`,
  });
  expect(lines.slice(0, 5)).toEqual([
    "app [ '80' ]",
    'app plain false 1',
    'app /tmp/a file:///tmp/b',
    'app MINE 101: shown 1',
    'app 0 true',
  ]);
  expect(lines).toContain('app MaxListenersExceededWarning');
});

test.each([
  ['v8.writeHeapSnapshot', `require('v8').writeHeapSnapshot('real.heapsnapshot')`],
  ['v8.getHeapSnapshot', `require('v8').getHeapSnapshot()`],
  ['inspector.Session.prototype.connect', `new (require('inspector').Session)().connect()`],
  [
    'inspector.Session.prototype.connect',
    `new (require('inspector/promises').Session)().connect()`,
  ],
  ['trace_events.createTracing', `require('trace_events').createTracing({ categories: ['v8'] })`],
  ['wasi.WASI', `new (require('wasi').WASI)({ version: 'preview1', preopens: { '/': '.' } })`],
  ['repl.start', `require('repl').start()`],
  ['tty.WriteStream', `new (require('tty').WriteStream)(1)`],
  ['module.register', `require('module').register('./hooks.mjs', __filename)`],
  ['vm.measureMemory', `require('vm').measureMemory()`],
])('%s is rejected by name, even if the service catches the error', async (feature, call) => {
  const { rejected, messages, lines } = await runProject({
    app: `try {\n${call} } catch ({ code }) { console.log(code); }`,
  });
  expect({ rejected, lines }).toEqual({ rejected: [feature], lines: ['app ERR_NOT_SIMULATED'] });
  expect(messages[0]).toContain(`app uses ${feature} at app.cjs:2`);
});

test('a failed assertion without a message is an ordinary error', async () => {
  const { crashes } = await runProject({
    app: `const assert = require('assert');\nassert(1 > 2);`,
  });
  expect(crashes).toEqual([expect.stringContaining('assert(1 > 2)')]);
});

test('loader hooks of a package are noted, and the compile cache is not written', async () => {
  const { notes, rejected, crashes } = await runProject(
    { app: `require('module').enableCompileCache?.('cache'); require('tracer');` },
    { files: { 'node_modules/tracer/index.js': `require('module').register('./hooks.mjs');` } },
  );
  expect({ rejected, crashes }).toEqual({ rejected: [], crashes: [] });
  expect(notes).toEqual([expect.stringContaining('tracer calls module.register in app')]);
});

test('V8 flags do not reach the host', async () => {
  const { lines, notes } = await runProject({
    app: `
      require('v8').setFlagsFromString('--expose-gc');
      require('v8').setFlagsFromString('--allow-natives-syntax');
      require('vm').runInNewContext('gc')();
      try { eval('%IsSmi(1)'); } catch ({ name }) { console.log(name); }`,
  });
  expect(lines).toEqual(['app SyntaxError']);
  expect(notes[1]).toContain('--allow-natives-syntax');
});

import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const LIBRARY = JSON.stringify(new URL('../../dist/index.js', import.meta.url).href);
const shop = new Workshop();
afterAll(() => {
  shop.remove();
});

function printed(program: string, flags = '') {
  shop.write('program.mjs', program);
  const { stdout, stderr } = shop.shell(`'${process.execPath}' ${flags} program.mjs`);
  expect(stderr).toBe('');
  return stdout.trim();
}

it('reads no file when a node first uses a protocol or the checker during a run', () => {
  const program = `
    import { check, HistoryBuilder, PROTOCOLS, simulate } from ${LIBRARY};
    const seen = [];
    const onStart = () => {
      const history = new HistoryBuilder();
      history.invoke(0, 'write', 'x', 1, 0);
      history.complete(0, 'ok', 1, 1);
      seen.push(PROTOCOLS.saga.name, check(history.build(), { model: 'kv' }).verdict);
    };
    simulate({ seed: '1', nodes: { a: () => ({ onStart }) }, duration: '1ms' });
    console.log(...seen);
  `;
  expect(printed(program)).toBe('saga holds');
});

it('works in a test runner with its own loader and globals', () => {
  const program = `
    import { readFileSync } from 'node:fs';
    import { isBuiltin } from 'node:module';
    import { createContext, runInContext, SourceTextModule, SyntheticModule } from 'node:vm';
    const context = createContext({});
    const own = runInContext('globalThis', context);
    for (const name of Object.getOwnPropertyNames(globalThis)) if (!(name in own)) own[name] = globalThis[name];
    const createBuiltIn = (url) => {
      const exports = { ...process.getBuiltinModule(url), default: process.getBuiltinModule(url) };
      return new SyntheticModule(Object.keys(exports), function () {
        for (const [name, value] of Object.entries(exports)) this.setExport(name, value);
      }, { context });
    };
    const createModule = (url) => new SourceTextModule(readFileSync(new URL(url), 'utf8'), {
      context, identifier: url, initializeImportMeta: (meta) => { meta.url = url; },
      importModuleDynamically: (specifier) => evaluate(new URL(specifier, url).href),
    });
    const modules = {};
    const load = (url) => (modules[url] ??= isBuiltin(url) ? createBuiltIn(url) : createModule(url));
    async function evaluate(url) {
      const module = load(url);
      if (module.status === 'unlinked')
        await module.link((name, { identifier }) => load(isBuiltin(name) ? name : new URL(name, identifier).href));
      await module.evaluate();
      return module;
    }
    const library = await evaluate(${LIBRARY});
    const { compileScenario, PROTOCOLS } = library.namespace;
    // A second copy of the engine would not recognize the protocol's own error.
    try { compileScenario('{ protocol: raft, config: { quorum: x } }', 'a.yaml', PROTOCOLS); }
    catch (error) { console.log(error.name); }
    const onStart = runInContext('() => { Math.random(); }', context);
    try { library.namespace.simulate({ seed: '1', nodes: { a: () => ({ onStart }) }, duration: '1ms' }); }
    catch (error) { console.log(error.api); }
  `;
  expect(printed(program, '--experimental-vm-modules --no-warnings')).toBe(
    'ScenarioError\nMath.random',
  );
});

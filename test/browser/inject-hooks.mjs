import { fileURLToPath } from 'node:url';

import { rolldown } from 'rolldown';

import { SKIP_LAYER_INDEXES } from '../../tools/build/bundle.mjs';

let script;

/** Adds `page-hooks.ts` to every document that the page loads. */
export async function injectHooks(page) {
  await page.addInitScript(await (script ??= bundleHooks()));
}

async function bundleHooks() {
  const build = await rolldown({
    ...SKIP_LAYER_INDEXES,
    input: fileURLToPath(new URL('page-hooks.ts', import.meta.url)),
    transform: { define: { 'import.meta.url': 'undefined' } },
  });
  const { output } = await build.generate({ format: 'iife' });
  await build.close();
  return output[0].code;
}

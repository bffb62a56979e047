import type { Plugin } from 'vitest/config';

/** A plugin for the test runner: exports of the modules in `source` are values, not getters. */
export function plainExports(source: string): Plugin;

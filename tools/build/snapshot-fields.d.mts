import type { Plugin } from 'vitest/config';

/** A plugin for the bundler and for the test runner: the classes that a world is made of tell their fields. `source`: the folder `src`. */
export function snapshotFields(source: string): Plugin;
export function opened(code: string, file: string, withCalls: boolean): string;

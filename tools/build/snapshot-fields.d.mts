import type { Plugin } from 'vitest/config';

/**
 * A plugin that lets `explore` read and write the fields of classes. Throws if a folder is missing.
 */
export function snapshotFields(sourceDir: string): Plugin;

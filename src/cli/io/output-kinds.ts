// How each output of a command starts, which distinguishes an earlier output from the user's files.

import type { OutputKind } from '../../util/index.ts';

export const JUNIT_REPORT: OutputKind = {
  name: 'a JUnit report of splitbrain',
  start: /^<\?xml [^>]*>\n<testsuites name="splitbrain /,
  flag: '--junit',
};

export const LCOV_REPORT: OutputKind = {
  name: 'an lcov file of splitbrain',
  start: /^TN:splitbrain\n/,
  flag: '--lcov',
};

export const EVENT_LOG: OutputKind = {
  name: 'an event stream of splitbrain',
  start: /^\{"event":"campaign\.start","scenarios":/,
  flag: '--jsonl',
};

/** Other steps of the job write to it too, and it is only appended to. */
export const STEP_SUMMARY: OutputKind = { name: 'a file', start: /^/, flag: 'GITHUB_STEP_SUMMARY' };

export const HTML_REPORT: OutputKind = {
  name: 'a page of splitbrain',
  start:
    /^<!doctype html>[^]{0,400}"default-src 'none';[^]{0,400}<title>(?:[^<]* - splitbrain|splitbrain playground)<\/title>/,
  flag: '-o',
};

export const EXPORTED_PAGE: OutputKind = { ...HTML_REPORT, flag: '--export' };

export const SHRUNK_SCENARIO: OutputKind = {
  name: 'an unedited scenario that `shrink -o` wrote',
  isSealed: true,
  // A corpus entry keeps the comment, but has no `origin`.
  start: /^# (?:The smallest run found|An experiment) that fails with: [^]*\norigin:/,
  flag: '-o',
};

export const COUNTEREXAMPLE: OutputKind = {
  name: 'an unedited scenario that `explore -o` wrote',
  isSealed: true,
  start: /^# Violates .* steps\.\n(?:#.*\n)*# Found by exploring /,
  flag: '-o',
};

/** A scenario is recognized by the expectation next to it, so the caller checks that. */
export const CORPUS_FILE: OutputKind = {
  name: 'part of a corpus entry',
  start: /^/,
  flag: '--dir',
};

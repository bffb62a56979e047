import { Option } from 'commander';

import type { CommandOptions } from '../../report/index.ts';
import { jsonOption, parseWholeNumber } from './options.ts';

/** The options of `check`, which `report` takes for a history too. */
export function listCheckOptions(): Option[] {
  return [
    new Option(
      '-c, --consistency <model...>',
      'consistency levels from the list in `check --help`, or all (default: linearizable, or serializable for transactions)',
    ),
    new Option(
      '-m, --model <type>',
      'a model from the list in `check --help`, or a file with a user-defined specification (default: detected from the operations)',
    ),
    new Option(
      '--format <format>',
      'input format: auto, csv, jsonl, json, edn, jepsen-text, porcupine, porcupine-json or kv',
    ).default('auto'),
    new Option(
      '--field <name=role>',
      'give a field (such as user or http.code) or a column of a history a role: client, op, key, value, input, output, status, error, start, end, time or ignore (repeatable)',
    ).argParser(addPair),
    new Option(
      '--op <name=operation>',
      'rename an operation of a history, as in put-item=add (repeatable)',
    ).argParser(addPair),
    new Option(
      '--status <value=outcome>',
      'read a status, an error or a result of a history as ok, fail, info, not-found or mismatch (repeatable)',
    ).argParser(addPair),
    new Option(
      '--initial <value>',
      'the state before the first operation, as JSON, or unknown to take it from the first read of each key',
    ),
    new Option(
      '--nil-read <meaning>',
      'whether a read of null saw the value null, or gives no information',
    ).choices(['value', 'unknown']),
    new Option(
      '--cas-fail <meaning>',
      'what a failed compare-and-set implies; compare-if-reported assumes a mismatch only after HTTP 412, or if the error mentions "compare"',
    ).choices(['no-effect', 'compare-failed', 'compare-if-reported']),
    new Option(
      '--independent',
      'treat values as [key, value] pairs (default: detected from the values)',
    ),
    new Option('--no-independent', 'treat a pair as a single value'),
    new Option('--allow-negative', 'allow negative balances in the bank model'),
    new Option(
      '--order <by>',
      'take the real-time order from line numbers or from timestamps (default: both must give the same verdict)',
    ).choices(['line', 'time']),
    new Option(
      '--date-order <order>',
      'how to read a date such as 01/02/2026 (needed only if it changes the order of the events)',
    ).choices(['day-first', 'month-first']),
    new Option(
      '--budget <configurations>',
      'maximum number of search states before the result is inconclusive',
    ).argParser(parseWholeNumber),
    new Option('--witness', 'print a linearization that explains every response'),
    jsonOption(),
  ];
}

/** Returns those of the parsed options that belong to `check` and differ from their default. */
export function selectCheckOptions(parsed: object): CommandOptions {
  const selected = listCheckOptions().flatMap((option) => {
    const value = (parsed as CommandOptions)[option.attributeName()];
    const isPassed = value !== undefined && value !== option.defaultValue;
    return isPassed && option.negate === (value === false)
      ? [[option.name(), option.negate || value] as const]
      : [];
  });
  return Object.fromEntries(selected);
}

function addPair(pair: string, earlier: readonly string[] | undefined): string[] {
  return [...(earlier ?? []), pair];
}
